"""`simpul queue cancel --key`: cancels the jobs of one ordering key, and leaves those that undo earlier work."""

from __future__ import annotations

import re
import sys
from collections import Counter
from collections.abc import Mapping
from typing import Literal, NamedTuple

import msgspec

from simpul.blocking.topic import Topic
from simpul.cli.output import echo
from simpul.cli.queue_commands.queue_hints import PrintedHints
from simpul.cli.queue_commands.queue_options import check_topic_name
from simpul.common.output.wording import counted
from simpul.errors import FieldInvalid, MessageUnknown, ScopeMissing, SubscriptionUnknown
from simpul.queue.search import searching
from simpul.queue.topic_admin import Found, cancel_state

_ORDER = ("waiting", "delayed", "ready", "inflight", "dead")
"""Waiting jobs go first, because the end of a job that holds the key would start the next one."""
_FAMILY_ID = re.compile(r"(?P<cleanup>cleanup-[0-9a-f]+)|child-[0-9a-f]+-\d+")
"""The ids that nodes give to cleanups and children."""
_Kind = Literal["job", "cleanup", "unknown"]


class _Address(NamedTuple):
    topic: str
    subscription: str | None
    job_id: str


class _Ancestry:
    """Finds whether a job is a cleanup or descends from one. Each ancestor is read once."""

    def __init__(self, source: Topic) -> None:
        self._client = source._client
        self._kinds: dict[_Address, _Kind] = {}

    def kind_of(self, headers: Mapping[str, str]) -> _Kind:
        """A publisher may set any headers, so they may form a cycle, or a chain of any length."""
        ancestors: list[_Address] = []
        found = _kind_or_parent(headers)
        while isinstance(found, _Address):
            parent = found
            if parent in self._kinds:
                found = self._kinds[parent]
            else:
                self._kinds[parent] = "unknown"  # ends a cycle
                ancestors.append(parent)
                found = self._read(parent)
        self._kinds.update(dict.fromkeys(ancestors, found))
        return found

    def _read(self, job: _Address) -> _Kind | _Address:
        try:
            found = Topic(self._client, job.topic, job.subscription, msgspec.Raw).find(job.job_id)
        except FieldInvalid:
            return "job"  # no node has written these headers
        except (MessageUnknown, ScopeMissing, SubscriptionUnknown):
            return "unknown"
        return _kind_or_parent(found.message.headers)


def _kind_or_parent(headers: Mapping[str, str]) -> _Kind | _Address:
    """The kind of a job if its headers show it, and else the parent whose kind it has."""
    if "cleanup-of" in headers:
        return "cleanup"
    parent_id = _FAMILY_ID.match(headers.get("parent-id", ""))
    if parent_id is None or "parent-topic" not in headers:
        return "job"
    if parent_id["cleanup"]:
        return "cleanup"
    return _Address(headers["parent-topic"], headers.get("parent-subscription"), headers["parent-id"])


def cancel_by_key(source: Topic, key: str, *, dry_run: bool) -> bool:
    """Returns False if a job stays that may be one to cancel."""
    hints, ancestry = PrintedHints(), _Ancestry(source)
    ids: dict[_Kind, list[str]] = {"job": [], "cleanup": [], "unknown": []}
    for found in _cancellable(source, key, hints):
        ids[ancestry.kind_of(found.message.headers)].append(found.message.id)
    outcomes = Counter[str]()
    for number, job_id in enumerate(ids["job"], 1):
        outcome = "would be cancelled" if dry_run else _cancel(source, job_id, hints)
        outcomes[outcome] += 1
        echo(f"[{number}/{len(ids['job'])}] {job_id}: {outcome}")
    for job_id in ids["cleanup"]:
        hints.warning(f"skipped {job_id}: it is a cleanup, or descends from one")
    for job_id in ids["unknown"]:
        command = hints.command("cancel", topic=source.name, subscription=source.subscription, ids=(job_id,))
        hints.warning(
            f"skipped {job_id}: it may descend from a cleanup, because a job above it is gone, or your API key "
            f"cannot read it. To cancel it anyway: {command}"
        )
    summary = ", ".join(f"{counted(count, 'job')} {outcome}" for outcome, count in outcomes.items())
    hints.warning(summary or f"{source.name} has nothing to cancel with the key {key!r}")
    return not ids["unknown"]


def _cancellable(source: Topic, key: str, hints: PrintedHints) -> list[Found]:
    """The newest come first, so that a job which starts meanwhile has not passed a cancelled one."""
    echo(f"simpul: searching {source.name}", err=True)
    requests = searching(source, None, source._kind, key=key, state=None, limit=sys.maxsize, hints=hints)
    matches = source._client._run(requests)
    if not matches and not hints.has_named_other_queue:
        check_topic_name(source)
    unfinished = [found for found in matches if not found.message.ended]
    return sorted(unfinished, key=lambda found: (_ORDER.index(found.state), -(found.message.published_at or 0)))


def _cancel(source: Topic, job_id: str, hints: PrintedHints) -> str:
    try:
        state = source._client._run(cancel_state(source, job_id, hints))
    except MessageUnknown:
        state = "unknown"
    outcomes = {"cancelled": "cancelled", "cancelling": "asked to stop", "dead": "moved to a dead-letter topic"}
    return outcomes.get(state, "ended meanwhile")
