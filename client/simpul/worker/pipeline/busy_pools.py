"""Finds work in thread pools and process pools that async code may be awaiting, as with `asyncio.to_thread`.

A cancelled task leaves such work running, and releases the locks that protect it. Nothing says to which job the work
belongs, so any busy pool counts. Pools have no public state, so this reads the stacks of their threads.
"""

from __future__ import annotations

import asyncio
import gc
import sys
import threading
from collections.abc import Callable, Iterator
from traceback import walk_stack
from types import FrameType
from typing import Any

_POLL_S = 0.02


async def until_pools_are_idle(*, unless: Callable[[], bool]) -> None:
    """Checks twice, so that a task gets the result of work that has just ended."""
    stacks = _Stacks()
    was_idle = False
    while not unless():
        is_idle = not any(map(_shows_busy_pool, stacks.frames()))
        if is_idle and was_idle:
            return
        was_idle = is_idle
        await asyncio.sleep(_POLL_S)


def _shows_busy_pool(frame: FrameType) -> bool:
    match frame.f_globals.get("__name__"), frame.f_code.co_qualname:
        case "concurrent.futures.thread", "_WorkItem.run":
            return True
        case "anyio._backends._asyncio", "WorkerThread.run":
            return "func" in frame.f_locals
        case _, "_ExecutorManagerThread.run":  # of a ProcessPoolExecutor, or of loky's variant
            return bool(getattr(frame.f_locals.get("self"), "pending_work_items", None))
        case "multiprocessing.pool", "Pool._handle_results":
            return bool(frame.f_locals.get("cache"))
    return False


class _Stacks:
    """The stacks of all threads, including those that gevent has turned into greenlets."""

    def __init__(self) -> None:
        self._threads: list[threading.Thread] = []
        self._greenlets: list[Any] = []

    def frames(self) -> Iterator[FrameType]:
        # Finding greenlets reads the whole heap, so only a change of the threads repeats it.
        if (threads := threading.enumerate()) != self._threads:
            self._threads, self._greenlets = threads, _gevent_greenlets()
        suspended = [greenlet.gr_frame for greenlet in self._greenlets]
        for innermost in filter(None, [*sys._current_frames().values(), *suspended]):
            yield from (frame for frame, _ in walk_stack(innermost))


def _gevent_greenlets() -> list[Any]:
    greenlet = getattr(sys.modules.get("greenlet"), "greenlet", None)  # another thread may still be importing gevent
    if greenlet is None or "gevent" not in sys.modules:
        return []
    # Not isinstance, which would evaluate a lazy object such as Django's settings.
    return [candidate for candidate in gc.get_objects() if issubclass(type(candidate), greenlet)]
