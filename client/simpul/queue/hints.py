"""Passes on what a node says about the messages that a request has not reached. Results keep their types."""

from __future__ import annotations

import logging
from collections.abc import Iterable

import msgspec

from simpul.api_types import Elsewhere
from simpul.common.warn_once import warn_once
from simpul.error import SimpulError
from simpul.queue.message import Source

_KNOWN_MAX = 10_000
_LEAVE_SUBSCRIPTIONS = " To leave them out on purpose, call topic.status() first, which lists them."
_log = logging.getLogger("simpul")
_known_subscriptions: set[tuple[str, str]] = set()


def note_subscriptions(topic: str, subscriptions: Iterable[str]) -> None:
    """The program has listed or addressed these subscriptions, so it needs no hint about them."""
    if len(_known_subscriptions) >= _KNOWN_MAX:
        _known_subscriptions.clear()
    _known_subscriptions.update((topic, subscription) for subscription in subscriptions)


class Hints:
    """Logs the hints of one call. The command line prints them instead."""

    def __init__(self, operation: str, source: Source | None = None) -> None:
        self.operation = operation
        self._topic = source.name if source else ""
        if source and source.subscription is not None:
            note_subscriptions(source.name, [source.subscription])

    def elsewhere(self, found: Elsewhere | None) -> None:
        """A program may know of the other queues and call in a loop, so each hint is logged once."""
        if found and not self._is_known(found):
            subject = found.dead_letter_topic if found.moved_ids else found.detail  # that detail names each job
            advice = _LEAVE_SUBSCRIPTIONS if _has_only_subscriptions(found) else ""
            warn_once((self.operation, subject), "%s(): %s%s", self.operation, found.detail, advice)

    def _is_known(self, found: Elsewhere) -> bool:
        if not _has_only_subscriptions(found):
            return False
        return all((self._topic, subscription) in _known_subscriptions for subscription in found.subscriptions or ())

    def warning(self, text: str | None) -> None:
        if text:
            _log.warning("%s(): %s", self.operation, text)

    def warning_once(self, text: str | None) -> None:
        """For a call about one job, which a program may make for thousands."""
        if text:
            warn_once((self.operation, text), "%s(): %s", self.operation, text)


def _has_only_subscriptions(found: Elsewhere) -> bool:
    return bool(found.subscriptions) and not (found.dead_letter_topic or found.source_topics or found.withheld)


class _Response(msgspec.Struct):
    elsewhere: Elsewhere | None = None


def elsewhere_in(body: bytes) -> Elsewhere | None:
    return msgspec.json.decode(body, type=_Response).elsewhere


def elsewhere_of(error: SimpulError) -> Elsewhere | None:
    return msgspec.convert(error.fields, _Response).elsewhere


def warn_of_subscriptions(operation: str, source: Source, error: SimpulError) -> None:
    """For a call that swallows MessageUnknown. A dead-letter topic alone gets no warning, because such a job has
    usually finished."""
    found = elsewhere_of(error)
    if found and (found.subscriptions or "subscriptions" in (found.withheld or ())):
        Hints(operation, source).elsewhere(found)
