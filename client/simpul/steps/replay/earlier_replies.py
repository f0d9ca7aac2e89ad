"""Decides whether an earlier run has sent a message, and finds the reply that it has stored.

A replay may skip a message, as one behind a condition or in a retry loop. Its reply must not go to a later message with
the same content, which would then be lost. So a reply whose record the caller has passed is used only while the run has
stored calls left to make, as when a loop over a set takes another order.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any, NamedTuple

import msgspec

from simpul.api_types import RunJournal
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.replay.branch_places import BranchPlaces
from simpul.steps.replay.reached_calls import ReachedCalls

Reply = Any
"""Any JSON but null. In a record, null voids the reply that an earlier record has under the same key."""
DIGEST_CHARS = 11


class Entry(NamedTuple):
    key: str
    """The digest of a message, followed by the number of its occurrence unless it is the first."""
    reply: Reply
    steps_before: int
    """How many entries of the journal precede its record."""


class EarlierReplies:
    def __init__(self, places: BranchPlaces, reached: ReachedCalls) -> None:
        self.occurrences: dict[str, int] = {}
        """By digest, the last occurrence that a record has."""
        self._places = places
        self._reached = reached
        self._unused: dict[str, list[Entry]] = defaultdict(list)
        """By digest, the replies that this run has not returned yet, oldest first."""
        self._steps_before_gap: int | None = None
        """Of the record which says that replies are missing for lack of room."""
        self._calls_left: list[str] = []
        """The stored calls outside of steps, up to the last that this run may not have made."""

    def on_loaded(self, stored: RunJournal) -> None:
        entries: dict[str, Entry] = {}
        for record in stored.sent or ():
            replies = msgspec.json.decode(record.replies)
            if replies is None:
                self._steps_before_gap = record.steps_before
            else:
                entries.update((key, Entry(key, reply, record.steps_before)) for key, reply in replies.items())
        for key, entry in entries.items():
            digest, occurrence = key[:DIGEST_CHARS], int(key[DIGEST_CHARS:] or 1)
            self.occurrences[digest] = max(self.occurrences.get(digest, 0), occurrence)
            if entry.reply is not None:
                self._unused[digest].append(entry)
        self._calls_left = [step.name for step in stored.steps if not step.nested]

    def take(self, digest: str) -> Entry | None:
        entries = self._unused.get(digest)
        if not entries:
            return None
        last_call = self._places.of_caller().last_call
        for index, entry in enumerate(entries):
            if entry.steps_before > last_call:
                return entries.pop(index)
        return entries.pop(0) if self._has_calls_left() else None

    def may_lack_reply(self) -> bool:
        """Whether the caller may have sent a message here whose reply did not fit into the journal."""
        if self._steps_before_gap is None:
            return False
        return self._steps_before_gap > self._places.of_caller().last_call or self._has_calls_left()

    def _has_calls_left(self) -> bool:
        caller = Activity("", "send", None)
        while self._calls_left and self._reached.includes(self._calls_left[-1], caller):
            self._calls_left.pop()
        return bool(self._calls_left)
