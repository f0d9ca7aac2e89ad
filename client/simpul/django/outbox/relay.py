"""The relay: it publishes the rows whose jobs the cluster does not have, and deletes those whose jobs have ended."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from django.db import connections

from simpul import MessageUnknown, SimpulError
from simpul.django.outbox.store import FIRST_CHECK_S, Outbox, is_outage, job_of

_SWEEP_INTERVAL_S = 2.0
_BATCH_SIZE = 100
_BACKOFF_S_MAX = 5 * 60
_DELAYED_BACKOFF_S_MAX = 60 * 60
_STOP_TIMEOUT_S = 1.0
_ENDED = ("done", "dead", "cancelled", "expired")

_log = logging.getLogger("simpul")


@contextmanager
def relaying(outbox: Outbox, queues: Sequence[str]) -> Iterator[None]:
    """In this block, a thread sweeps the rows of these queues: all at first, and then those that are due."""
    stop = threading.Event()
    thread = threading.Thread(target=_relay, args=(outbox, queues, stop), name="simpul-outbox", daemon=True)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(_STOP_TIMEOUT_S)  # a sweep may be abandoned at any point


def _relay(outbox: Outbox, queues: Sequence[str], stop: threading.Event) -> None:
    swept: set[str] = set()
    while not stop.is_set():
        for queue in queues:
            try:
                sweep(outbox, queue, everything=queue not in swept)
                swept.add(queue)
            except Exception as error:
                _log.warning("The outbox relay of the queue %s will retry: %s: %s", queue, type(error).__name__, error)
                connections.close_all()  # those of this thread, which may be broken
        stop.wait(_SWEEP_INTERVAL_S)
    connections.close_all()


def sweep(outbox: Outbox, queue: str, *, everything: bool = False) -> None:
    """Check the rows of a queue that are due, or all. Raises SimpulError if no row can be published for now.

    Transactions commit out of order, so no position is remembered from one sweep to the next.
    """
    rows = outbox.rows().filter(queue=queue).order_by("check_at")
    if not everything:
        rows = rows.filter(check_at__lte=time.time())
    ids = list(rows.values_list("id", flat=True))
    for start in range(0, len(ids), _BATCH_SIZE):
        # Reading each batch anew skips the rows that another relay has checked in the meantime.
        _check_batch(outbox, list(rows.filter(id__in=ids[start : start + _BATCH_SIZE])))


def _check_batch(outbox: Outbox, rows: list[Any]) -> None:
    ended, pending = [], []
    try:
        for row in rows:
            if (delay := _check(outbox, row)) is None:
                ended.append(row.id)
            else:
                row.check_at = time.time() + delay
                pending.append(row)
    finally:
        outbox.rows().filter(id__in=ended).delete()
        outbox.rows().bulk_update(pending, ["check_at"])


def _check(outbox: Outbox, row: Any) -> float | None:
    """Publish the row if its job is missing. Returns the seconds until its next check, or None if the job has ended."""
    backoff = min(max((time.time() - row.enqueued_at) / 2, FIRST_CHECK_S), _BACKOFF_S_MAX)
    try:
        job = job_of(row)
        try:
            if outbox.client.job(outbox.topic_of(row.queue), row.id).status().state in _ENDED:
                return None
        except MessageUnknown:
            outbox.publish(row.queue, job)
    except Exception as error:
        if is_outage(error) or (isinstance(error, SimpulError) and error.retry != "no"):
            raise
        _log.exception("Task %s could not be published, and stays in the outbox", row.id)  # it must not block others
        return backoff
    if job.at is not None and job.at > time.time():
        # A delayed job is not missed before it is due, but its cancellation must be noticed while it is kept.
        return min(job.at - time.time(), _DELAYED_BACKOFF_S_MAX)
    return backoff
