"""GET /history: data of the last 24 hours, for the charts of the console."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from typing import NamedTuple

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s, wall_s

EVERY_S = 60.0
MOMENTS_KEPT = 24 * 60


class Counted(NamedTuple):
    """Counters and current values of a node at one moment."""

    requests: int
    errors: int
    lock_waiters: int
    messages: int | None = None
    """Number of messages; None if Redis did not respond."""
    dead_letters: int | None = None


class Day(msgspec.Struct):
    """One value for each minute, the latest last. The history is reset when the node restarts."""

    at_ms: list[int]
    """End of each minute, in milliseconds since 1970 by the clock of this node."""
    requests_per_s: list[float]
    """Requests that this node handled, per second."""
    errors_per_s: list[float]
    """Requests to which this node responded with a status of 500 or above, per second."""
    lock_waiters: list[int]
    """Number of requests that waited for a lock on this node."""
    messages: list[int | None]
    """Messages in all topics of the cluster, without dead letters; null if Redis did not respond."""
    dead_letters: list[int | None]
    """Dead letters in all topics of the cluster; null if Redis did not respond."""


class History(background.Daemon, work="history"):
    def __init__(self, count: Callable[[], Awaitable[Counted]]) -> None:
        self._count = count
        self._before = Counted(0, 0, 0)
        self._before_at_s = steady_s()
        self._day = deque[tuple[int, float, float, int, int | None, int | None]](maxlen=MOMENTS_KEPT)

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(background.until_beat_s(EVERY_S))
            await self.keep_moment()

    async def keep_moment(self) -> None:
        now, now_s = await self._count(), steady_s()
        took_s = now_s - self._before_at_s
        requests = (now.requests - self._before.requests) / took_s
        errors = (now.errors - self._before.errors) / took_s
        rates = round(requests, 2), round(errors, 2)
        self._day.append((int(wall_s() * 1000), *rates, now.lock_waiters, now.messages, now.dead_letters))
        self._before, self._before_at_s = now, now_s

    @property
    def day(self) -> Day:
        columns = [list(column) for column in zip(*self._day, strict=True)] or [[] for _ in Day.__struct_fields__]
        return Day(*columns)


@read(
    "/history",
    name="getHistory",
    needs=(Need("cluster:read"),),
    example=Day([1_763_890_000_123], [812.4], [0.0], [3], [120], [1]),
    asks_redis=False,
)
async def show_history(history: History) -> Day:
    """Show the last 24 hours of this node, minute by minute."""
    return history.day
