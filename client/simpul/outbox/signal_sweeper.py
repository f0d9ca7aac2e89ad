"""Compares the rows of signals with their jobs: it sends what a job lacks, and deletes the rows after the job's end."""

from __future__ import annotations

import logging
from collections import deque
from collections.abc import Awaitable, Callable, Collection, Sequence
from contextlib import suppress
from functools import partial

from simpul.outbox.batching import batches, concurrently
from simpul.outbox.failures import affects_all_rows, described, log_bad_row
from simpul.outbox.publishing import RowPublisher
from simpul.outbox.rows import Row
from simpul.outbox.signal_sender import FINISHED, JOB_UNKNOWN, Signals, Target, by_target, find, follow_renames
from simpul.outbox.store import Query, Send, Store
from simpul.transport.call import Flow

_log = logging.getLogger("simpul")


class SignalSweeper:
    """`send` sends requests, and `query` runs the queries of the store."""

    def __init__(self, store: Store, publisher: RowPublisher, send: Send, query: Query, concurrency: int) -> None:
        self._store = store
        self._sender = publisher.signal_sender
        self._keep_s = publisher.least_keep
        self._send = send
        self._query = query
        self._concurrency = concurrency

    async def check(self, topic: str, row_ids: Sequence[str], before: float | None = None) -> None:
        """Checks all signals to a job together, also those that are not due, so that they arrive in order."""
        for number, batch in enumerate(batches(list(dict.fromkeys(row_ids)))):
            due_ids: Collection[str] = batch
            if number and before is not None:  # another relay may have checked them in the meantime
                due_ids = {row.id for row in await self._read(topic, batch, before)}
            if rows := await self._read(topic, due_ids, None):
                await self._check_rows(topic, rows)

    async def delete_ended(self, topic: str, rows: Sequence[Row]) -> None:
        """Deletes the signals to jobs whose end a worker has seen. A dead letter first gets those that it lacks.

        A signal that names a task needs the cluster's confirmation, because the end may be that of another task's job.
        """
        unconfirmed = {row for signals in by_target(rows).values() for row in signals if signals[row].job_task}

        async def send_if_dead(target: Target, signals: Signals) -> None:
            with suppress(*JOB_UNKNOWN):
                found = await self._send(find(target))
                if found.state == "dead":
                    await self._send(self._sender.send_missing(target, signals, found))
                if found.state in (*FINISHED, "dead"):
                    unconfirmed.difference_update(signals)

        await self._for_each(by_target(rows), send_if_dead)
        await self._delete(topic, [row for row in rows if row not in unconfirmed])

    async def _check_rows(self, topic: str, rows: Sequence[Row]) -> None:
        obsolete: dict[Target, Signals] = {}
        unknown: dict[Target, str] = {}

        async def check_target(target: Target, signals: Signals) -> None:
            try:
                if await self._send(self._deliver(target, signals)):
                    obsolete[target] = signals
            except JOB_UNKNOWN as error:
                unknown[target] = described(error)
                if overdue := {row: signal for row, signal in signals.items() if row.age_s() >= self._keep_s}:
                    obsolete[target] = overdue

        await self._for_each(by_target(rows), check_target)
        # While a job has its own row, it can be published again, and then needs its signals.
        with_row = {row.id for row in await self._read(topic, {target.job_id for target in obsolete}, None)}
        obsolete = {target: signals for target, signals in obsolete.items() if target.job_id not in with_row}
        deleted = {row for signals in obsolete.values() for row in signals}
        await self._delete(topic, list(deleted))
        for target in obsolete.keys() & unknown.keys():
            for row in obsolete[target]:
                _log.warning(
                    "%s is deleted from the outbox after %g hours, and may not have been delivered. The job was never "
                    "enqueued, was lost, or has ended and is not kept. %s",
                    row.label(),
                    self._keep_s / 3600,
                    unknown[target],
                )
        for batch in batches([row for row in rows if row not in deleted]):
            await self._query(partial(self._store.postpone, topic, {row: row.next_check_at(None) for row in batch}))

    def _deliver(self, target: Target, signals: Signals) -> Flow[bool]:
        """Returns whether the job has ended. Raises one of JOB_UNKNOWN."""
        found = yield from find(target)
        yield from self._sender.send_missing(target, signals, found)
        return found.state in (*FINISHED, "dead")

    async def _for_each(
        self, targets: dict[Target, Signals], handle: Callable[[Target, Signals], Awaitable[None]]
    ) -> None:
        """Raises an error that affects all rows, and logs one that concerns a single job."""
        unhandled = deque(targets.items())

        async def work() -> None:
            while unhandled:
                target, signals = unhandled.popleft()
                try:
                    for job, signals_to_job in (await self._send(follow_renames(target, signals))).items():
                        await handle(job, signals_to_job)
                except Exception as error:
                    if affects_all_rows(error):
                        unhandled.clear()
                        raise
                    log_bad_row(next(iter(signals)))

        await concurrently(work, min(self._concurrency, len(targets)))

    async def _read(self, topic: str, ids: Collection[str], before: float | None) -> Sequence[Row]:
        return await self._query(partial(self._store.read, topic, ids, before)) if ids else []

    async def _delete(self, topic: str, rows: Sequence[Row]) -> None:
        for batch in batches(rows):
            await self._query(partial(self._store.delete, topic, batch))
