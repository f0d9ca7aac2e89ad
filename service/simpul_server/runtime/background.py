"""Tasks that a node cannot do without: if one ends because of a defect, the node logs this and stops.

Regular tasks also share their points in time, because to wake an idle process costs more than the work itself.
"""

import asyncio
import logging
from collections.abc import Awaitable, Coroutine
from typing import Any, TypeVar

from simpul_server.runtime import system_calls

Result = TypeVar("Result")

log = logging.getLogger("simpul.node")

phase_s = system_calls.rng.random()
"""A random offset, so that the nodes on one machine do not all wake at the same time."""
has_failed = False
"""Whether the node stops because of a defect. Its supervisor must then see a failure."""
_TOO_SOON_S = 0.05
"""A timer may fire slightly early, and work that was just done need not be repeated."""


class Daemon:
    """A part of a node that works in the background from `start` to `stop`. A subclass names its work, and does it in
    `_run`, which never ends by itself."""

    _work = ""
    _task: "asyncio.Task[None] | None" = None

    def __init_subclass__(cls, work: str) -> None:
        cls._work = work

    def start(self) -> None:
        self._task = start(self._run(), self._work)

    async def stop(self) -> None:
        await stop(self._task)

    async def _run(self) -> None:
        raise NotImplementedError


def start(work: Coroutine[Any, Any, None], name: str) -> "asyncio.Task[None]":
    task = asyncio.create_task(work, name=name)
    task.add_done_callback(_ended)
    return task


def finite(work: Coroutine[Any, Any, Result], name: str) -> "asyncio.Task[Result]":
    """Like `start`, but for work that may end normally. Only a defect in it stops the node."""
    task = asyncio.create_task(work, name=name)
    task.add_done_callback(_failed)
    return task


def until_beat_s(every_s: float) -> float:
    """Seconds until the next time for work that is done every `every_s` seconds; about `every_s` at most. All such work
    is done at the same moment.
    """
    left_s = every_s - (asyncio.get_running_loop().time() + phase_s) % every_s
    return left_s if left_s > _TOO_SOON_S * every_s else left_s + every_s


async def stop(task: "asyncio.Task[None] | None") -> None:
    if task is not None:
        task.cancel()
        await asyncio.wait([task])


async def first_of(events: tuple[Awaitable[object], ...], within_s: float | None = None) -> None:
    """Wait for the first of these events, but at most `within_s` seconds."""
    tasks = [asyncio.ensure_future(event) for event in events]
    try:
        await asyncio.wait(tasks, timeout=within_s, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()


def _failed(task: "asyncio.Task[Any]") -> None:
    if not task.cancelled() and task.exception() is not None:
        _ended(task)


def _ended(task: "asyncio.Task[Any]") -> None:
    global has_failed  # noqa: PLW0603 - it describes the process
    if task.cancelled():
        return
    has_failed = True
    error = task.exception()
    log.critical("%s ended unexpectedly; this node stops", task.get_name(), exc_info=error)
    system_calls.stop_process()
