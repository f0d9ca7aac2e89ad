"""The relay: it publishes the rows whose jobs the cluster lacks, and deletes those whose jobs have ended."""

from __future__ import annotations

import asyncio
import logging
import time
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Coroutine, Iterable, Iterator, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Any

from simpul.error import NoAnswer
from simpul.outbox.publishing import Item, RowPublisher, by_topic, described
from simpul.outbox.rows import Row
from simpul.outbox.store import Store
from simpul.transport.call import Flow

SWEEP_INTERVAL_S = 2.0
_DELETE_INTERVAL_S = 0.25
"""The jobs that end within this time share their queries."""
_ENDED_MAX = 100_000
"""While the database hangs, earlier ends are forgotten, and left to the sweeps."""
_BATCH_SIZE = 100
_STOP_TIMEOUT_S = 5.0
_UNREADABLE = "its table cannot be read"
_UNDELETED = "the rows of ended jobs cannot be deleted"
_log = logging.getLogger("simpul")

Send = Callable[[Flow[Any]], Awaitable[Any]]
Query = Callable[[Callable[[], Any]], Awaitable[Any]]


class Sweeper:
    """Compares rows with the cluster. `send` sends requests, and `query` runs the queries of the store."""

    def __init__(self, store: Store, publisher: RowPublisher, send: Send, query: Query) -> None:
        self._store = store
        self._publisher = publisher
        self._send = send
        self._query = query

    async def due(self, topics: Sequence[str], before: float | None) -> dict[str, list[str]]:
        """The ids by topic. Transactions commit out of order, so no position is kept from one sweep to the next."""
        return by_topic(await self._query(partial(self._store.due, topics, before)))

    async def check(self, topic: str, ids: Sequence[str], before: float | None = None) -> None:
        """Raises the errors of the database, and SimpulError if no row of the topic can be published for now."""
        for batch in batches(ids):
            # Reading each batch anew skips the rows that another relay has checked in the meantime.
            rows = await self._query(partial(self._store.read, topic, batch, before))
            checked = await self._send(self._publisher.check(rows))
            await self._delete(topic, checked.ended)
            if checked.check_at:
                await self._query(partial(self._store.postpone, topic, checked.check_at))
            if checked.error is not None:
                raise checked.error.with_traceback(None)

    async def delete_ended(self, topic: str, ended_at: dict[str, float]) -> None:
        """A row that was enqueued after the end is left to the sweeps: it may be a new job with the same id."""
        for batch in batches(list(ended_at)):
            rows = await self._query(partial(self._store.read, topic, batch, None))
            await self._delete(topic, [row for row in rows if row.enqueued_at <= ended_at.get(row.id, 0)])

    async def _delete(self, topic: str, rows: Sequence[Row]) -> None:
        for batch in batches(rows):
            await self._query(partial(self._store.delete, topic, batch))


def check_blocking(store: Store, publisher: RowPublisher, client: Any, topic: str, ids: Sequence[str]) -> None:
    """`Sweeper.check` in the calling thread, with a blocking client. It sees that thread's open transaction."""

    async def send(flow: Flow[Any]) -> Any:
        return client._run(flow)

    async def query(function: Callable[[], Any]) -> Any:
        return function()

    with suppress(StopIteration):  # nothing in it suspends, so it needs no event loop
        Sweeper(store, publisher, send, query).check(topic, ids).send(None)


class Relay:
    """Runs beside the workers of `client`, however they are started."""

    def __init__(self, client: Any, store: Store, publisher: RowPublisher) -> None:
        self._store = store
        self._publisher = publisher
        self._runs: dict[asyncio.AbstractEventLoop, _Run] = {}
        client._relays.append(self)

    @asynccontextmanager
    async def running(self, sender: Any, topics: Sequence[str]) -> AsyncIterator[None]:
        loop = asyncio.get_running_loop()
        self._runs[loop] = run = _Run(self._store, self._publisher, sender._run, topics)
        try:
            yield
        finally:
            self._runs.pop(loop, None)
            await run.stop()

    def on_ended(self, topic: str, ids: Collection[str]) -> None:
        if run := self._runs.get(asyncio.get_running_loop()):
            run.on_ended(topic, ids)


class _Run:
    """A relay in one event loop. It uses one database connection at a time, and none between its queries."""

    def __init__(self, store: Store, publisher: RowPublisher, send: Send, topics: Sequence[str]) -> None:
        self._store = store
        self._topics = topics
        self._sweeper = Sweeper(store, publisher, send, self._query)
        self._querying = asyncio.Lock()
        self._unswept: dict[str, list[str]] | None = None
        """The rows that existed at the start, by topic, until they have been checked."""
        self._ended: deque[tuple[str, tuple[str, float]]] = deque(maxlen=_ENDED_MAX)
        """Jobs whose end the workers have seen confirmed: the topic, the id and the time. Their rows need no lookup."""
        self._wake_deleter = asyncio.Event()
        self._is_stopping = False
        self._problems: dict[str, type[Exception]] = {}
        """What has been logged and still fails."""
        self._sweeping = asyncio.create_task(self._sweep_repeatedly(), name="simpul outbox sweeps")
        self._deleting = asyncio.create_task(self._delete_repeatedly(), name="simpul outbox deletions")

    def on_ended(self, topic: str, ids: Iterable[str]) -> None:
        now = time.time()
        self._ended += ((topic, (id, now)) for id in ids)
        self._wake_deleter.set()

    async def stop(self) -> None:
        """Deletes the last rows first: the cluster may have forgotten their jobs when a relay next runs."""
        self._is_stopping = True
        self._wake_deleter.set()
        try:
            async with asyncio.timeout(_STOP_TIMEOUT_S):
                async with self._querying:  # a cancelled query costs the pool its connection
                    self._sweeping.cancel()
                await asyncio.wait([self._sweeping, self._deleting])
        except TimeoutError:
            _log.warning("The outbox relay stops without waiting for its database. The next relay checks its rows.")
        finally:
            self._sweeping.cancel()
            self._deleting.cancel()

    async def _query(self, function: Callable[[], Any]) -> Any:
        async with self._querying:
            return await self._store.run(function)

    async def _sweep_repeatedly(self) -> None:
        while True:
            await self._attempt(_UNREADABLE, self._sweep())
            await asyncio.sleep(SWEEP_INTERVAL_S)

    async def _sweep(self) -> None:
        """The first sweep checks all rows, because Redis may have lost jobs while no worker ran."""
        if self._unswept is None:
            self._unswept = await self._sweeper.due(self._topics, None)
        for topic, ids in list(self._unswept.items()):
            while ids and await self._check(topic, ids[:_BATCH_SIZE], None):
                del ids[:_BATCH_SIZE]
            if not ids:
                del self._unswept[topic]
        now = time.time()
        for topic, ids in (await self._sweeper.due(self._topics, now)).items():
            if topic not in self._unswept:
                await self._check(topic, ids, now)

    async def _check(self, topic: str, ids: Sequence[str], before: float | None) -> bool:
        return await self._attempt(f"the rows of {topic!r} cannot be checked", self._sweeper.check(topic, ids, before))

    async def _delete_repeatedly(self) -> None:
        """What fails here is left to the sweeps."""
        while self._ended or not self._is_stopping:
            await self._wake_deleter.wait()
            self._wake_deleter.clear()
            ended = by_topic(self._ended)
            self._ended.clear()
            for topic, ended_at in ended.items():
                await self._attempt(_UNDELETED, self._sweeper.delete_ended(topic, dict(ended_at)))
            if not self._is_stopping:
                await asyncio.sleep(_DELETE_INTERVAL_S)

    async def _attempt(self, problem: str, work: Coroutine[Any, Any, None]) -> bool:
        """Returns whether the work has succeeded. A problem is logged once while it lasts."""
        try:
            await work
        except Exception as error:
            # The client itself logs that no node responds.
            if self._problems.get(problem) is not type(error) and not isinstance(error, NoAnswer):
                _log.warning("The outbox relay will retry, because %s: %s", problem, described(error))
            self._problems[problem] = type(error)
            return False
        self._problems.pop(problem, None)
        return True


def batches(items: Sequence[Item]) -> Iterator[Sequence[Item]]:
    return (items[start : start + _BATCH_SIZE] for start in range(0, len(items), _BATCH_SIZE))
