"""An event loop on virtual time, for tests without sockets. When it is idle, it jumps to the next timer.

    @pytest.fixture
    def anyio_backend() -> Backend:
        return VIRTUAL_TIME

With this fixture, a file's async tests run on the loop. The service's clocks follow the loop's time.
"""

import asyncio
import selectors
from collections.abc import Awaitable, Callable
from typing import Any

from simpul_server.runtime import background, system_calls

Backend = tuple[str, dict[str, Any]]
"""The type that the fixture `anyio_backend` returns."""
BEGINS_AT_S = 1_000_000.0
PHASE_S = 0.123
"""Replaces the random phase of background work, so that it is done at the same times in each run of a test.
It is no round number, so that this work does not fall on the moments at which tests check."""


class VirtualTime(asyncio.SelectorEventLoop):
    def __init__(self) -> None:
        self._now_s = BEGINS_AT_S
        self._real = system_calls.clock_s, background.phase_s
        system_calls.clock_s, background.phase_s = lambda _: self._now_s, PHASE_S
        super().__init__(_Skipping(self))

    def time(self) -> float:
        return self._now_s

    def pass_time(self, seconds: float) -> None:
        """Advance the clock at once, as if the process had been paused."""
        self._now_s += seconds

    def run_in_executor(self, executor: Any, func: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:  # type: ignore[override]
        """Call `func` at once. This loop has no threads."""
        done = self.create_future()
        try:
            done.set_result(func(*args))
        except Exception as error:
            done.set_exception(error)
        return done

    def close(self) -> None:
        system_calls.clock_s, background.phase_s = self._real
        super().close()


class _Skipping(selectors.DefaultSelector):
    """A selector that advances the clock instead of blocking."""

    def __init__(self, loop: VirtualTime) -> None:
        super().__init__()
        self._loop = loop

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        ready = super().select(0)
        if not ready:
            assert timeout is not None, "nothing is left that could happen"
            self._loop.pass_time(max(0.0, timeout))
        return ready


async def until(condition: Callable[[], object], within_s: float = 60.0) -> None:
    """Poll `condition` every 10 ms until it holds. Raises TimeoutError after `within_s`."""
    async with asyncio.timeout(within_s):
        while not condition():  # noqa: ASYNC110 - an arbitrary condition can only be polled
            await asyncio.sleep(0.01)


async def turns_of(work: Awaitable[object]) -> int:
    """Do `work`, and return how often other tasks could run meanwhile."""
    task, turns = asyncio.ensure_future(work), -1
    while not task.done():
        await asyncio.sleep(0)
        turns += 1
    task.result()
    return turns


VIRTUAL_TIME: Backend = "asyncio", {"loop_factory": VirtualTime}
