"""The requests of an outbox. They publish rows, and find out which jobs have ended."""

from __future__ import annotations

import logging
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any, TypeVar

from simpul.error import NoAnswer, SimpulError
from simpul.errors import MessageUnknown, SubscriptionUnknown
from simpul.outbox.rows import FIRST_CHECK_S, Row
from simpul.queue.publishing import publish_all
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import status_of
from simpul.tasks import jobs
from simpul.transport.call import Flow

Item = TypeVar("Item")

_OUTAGE_PAUSE_S = 10.0
_BACKOFF_S_MAX = 5 * 60
_DELAYED_BACKOFF_S_MAX = 60 * 60
_log = logging.getLogger("simpul")


@dataclass
class Checked:
    """What a relay has found out about some rows of a topic."""

    ended: list[Row] = field(default_factory=list)
    check_at: dict[str, float] = field(default_factory=dict)
    """When to check each of the other rows again."""
    error: SimpulError | None = None
    """Why the remaining rows were not checked."""


@dataclass
class _Queue:
    name: str
    subscription: str | None = None


class _Lookup:
    """Finds the jobs of one topic. If the topic has subscriptions, each of them has a copy."""

    def __init__(self) -> None:
        self._subscriptions: Sequence[str] | None = None

    def has_ended(self, row: Row) -> Flow[bool | None]:
        """None if the cluster lacks the job."""
        with suppress(MessageUnknown):
            return (yield from jobs.has_ended(_Queue(row.topic), row.id))
        if self._subscriptions is None:
            self._subscriptions = status_of((yield read_topic(row.topic)).body).subscriptions
        copies: list[bool] = []
        for subscription in self._subscriptions:
            with suppress(MessageUnknown, SubscriptionUnknown):
                copies.append((yield from jobs.has_ended(_Queue(row.topic, subscription), row.id)))
        return all(copies) if copies else None


class RowPublisher:
    """Publishes rows with the topic settings that `client` declares. Any client of the cluster may send the requests.

    `keep` applies to the rows that name none.
    """

    def __init__(self, client: Any, keep: float | None) -> None:
        self._client = client
        self._keep = keep
        self._paused_until = 0.0
        """In an outage, callers leave publishing to the relays for a while, so that not every commit waits."""

    def publish_committed(self, rows: Sequence[Row]) -> Flow[None]:
        """Raises no error, because the caller has committed."""
        for topic, of_topic in by_topic((row.topic, row) for row in rows).items():
            if time.monotonic() < self._paused_until:
                warn_unpublished(of_topic, "the cluster was unavailable a moment ago")
                continue
            try:
                yield from self._publish(topic, of_topic)
            except Exception as error:
                if is_outage(error):
                    self._paused_until = time.monotonic() + _OUTAGE_PAUSE_S
                warn_unpublished(of_topic, described(error))

    def check(self, rows: Sequence[Row]) -> Flow[Checked]:
        """Looks up the job of each row of one topic, and publishes those that the cluster lacks."""
        checked, lookup = Checked(), _Lookup()
        for row in rows:
            wait_s: float | None
            try:
                wait_s = yield from self._check(row, lookup)
            except Exception as error:
                if isinstance(error, SimpulError) and _affects_all_rows(error):
                    checked.error = error
                    break
                _log.exception("Job %r of %r could not be published, and stays in the outbox", row.id, row.topic)
                wait_s = _backoff_s(row)
            if wait_s is None:
                checked.ended.append(row)
            else:
                checked.check_at[row.id] = time.time() + wait_s
        return checked

    def _check(self, row: Row, lookup: _Lookup) -> Flow[float | None]:
        """The seconds until the row's next check, or None if its job has ended."""
        job, has_ended = row.stored_job(), (yield from lookup.has_ended(row))
        if has_ended:
            return None
        if has_ended is None:
            if row.is_expired(job):
                _log.warning("Job %r of %r has expired in the outbox, and is not published", row.id, row.topic)
                return None
            yield from self._publish(row.topic, [row])
        # A delayed job is not missed before it is due, but its cancellation must be noticed while it is kept.
        return min(row.delay_left_s(job), _DELAYED_BACKOFF_S_MAX) or _backoff_s(row)

    def _publish(self, topic: str, rows: Sequence[Row]) -> Flow[None]:
        source, declared = _Queue(topic), self._client._declared
        yield from declared.send(source)
        keep = (declared.value(source, "keep_finished_ms") or 0) / 1000 if self._keep is None else self._keep
        messages = [row.message(row.stored_job(), keep) for row in rows]
        yield from publish_all(topic, [message for message in messages if message is not None])


def by_topic(items: Iterable[tuple[str, Item]]) -> dict[str, list[Item]]:
    groups: dict[str, list[Item]] = {}
    for topic, item in items:
        groups.setdefault(topic, []).append(item)
    return groups


def warn_unpublished(rows: Sequence[Row], problem: str) -> None:
    others = f", with {len(rows) - 1} more," if len(rows) > 1 else ""
    _log.warning(
        "Job %r of %r%s stays in the outbox for a worker to publish: %s", rows[0].id, rows[0].topic, others, problem
    )


def described(error: BaseException) -> str:
    """An error in one line. Those of database drivers have several."""
    return " ".join(f"{type(error).__name__}: {error}".split())


def is_outage(error: Exception) -> bool:
    """Whether the cluster is unavailable, as opposed to refusing one request."""
    return isinstance(error, NoAnswer) or (isinstance(error, SimpulError) and error.status >= 500)


def _affects_all_rows(error: SimpulError) -> bool:
    """Such rows stay due, for a later sweep or for a relay with another API key."""
    return is_outage(error) or error.retry != "no" or error.status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


def _backoff_s(row: Row) -> float:
    return min(max((time.time() - row.enqueued_at) / 2, FIRST_CHECK_S), _BACKOFF_S_MAX)
