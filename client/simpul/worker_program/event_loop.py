"""Chooses the event loop of a worker's process: the one that `asyncio.run` would use."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress


@contextmanager
def program_runner() -> Iterator[asyncio.Runner]:
    """Call this after the program's import. The end of the block cancels the tasks that jobs have left behind."""
    loop = _shared_loop()
    if loop is None:
        with closing(asyncio.Runner()) as runner:  # it creates its loop only when that is needed
            yield runner
        return
    earlier_tasks = asyncio.all_tasks(loop)
    try:
        yield asyncio.Runner(loop_factory=lambda: loop)
    finally:
        # The loop stays open for the program's exit handlers.
        if leftovers := asyncio.all_tasks(loop) - earlier_tasks:
            for task in leftovers:
                task.cancel()
            loop.run_until_complete(asyncio.wait(leftovers))


def _shared_loop() -> asyncio.AbstractEventLoop | None:
    """With nest_asyncio, all calls of `asyncio.run` share one loop, in which the import may have opened connections.
    A loop that the program already runs in another thread is left alone.
    """
    if hasattr(asyncio, "_nest_patched"):
        with suppress(RuntimeError):  # the program has since installed a policy that has no loop
            loop = asyncio.get_event_loop()
            return None if loop.is_closed() or loop.is_running() else loop
    return None
