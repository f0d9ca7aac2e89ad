"""Finds the threads that async code may be awaiting, as with `asyncio.to_thread`.

A cancelled task leaves such a thread running, and releases the locks that protect its work. Nothing says to which job a
thread belongs, so any busy thread of a pool counts.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Callable
from traceback import walk_stack
from types import FrameType

_POLL_S = 0.02


async def until_thread_pools_are_idle(*, unless: Callable[[], bool]) -> None:
    """Checks twice, so that a task gets the result of a thread that has just ended."""
    was_idle = False
    while not unless():
        stacks = map(walk_stack, sys._current_frames().values())
        is_idle = not any(_runs_pool_item(frame) for stack in stacks for frame, _ in stack)
        if is_idle and was_idle:
            return
        was_idle = is_idle
        await asyncio.sleep(_POLL_S)


def _runs_pool_item(frame: FrameType) -> bool:
    function = frame.f_globals.get("__name__"), frame.f_code.co_qualname
    if function == ("anyio._backends._asyncio", "WorkerThread.run"):
        return "func" in frame.f_locals
    return function == ("concurrent.futures.thread", "_WorkItem.run")
