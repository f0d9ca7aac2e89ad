"""The caller of an operation.

An answer may give the caller a lock or a message. If the answer does not reach the caller, this is taken back at once.
An operation that gives something says how to undo this, with `Caller.on_unheard`.
"""

import asyncio
from collections.abc import Callable, Coroutine
from contextlib import AbstractContextManager, nullcontext
from typing import Any, Literal, TypeVar

from simpul_server.api.scope import ANYBODY, Access
from simpul_server.runtime import background

Result = TypeVar("Result")
WaitKind = Literal["requests", "heartbeats"]
"""The quota of waiting requests applies to each kind by itself, so a worker's heartbeat never keeps its consume out."""

TAKE_BACK_S_MAX = 1.0
"""How many seconds a stopping node continues to take back what it gave to callers that have left."""
UNCOUNTED = nullcontext()


class Caller:
    """A caller that stays until it has its answer. A `RemoteCaller` may leave earlier."""

    __slots__ = ()
    access: Access = ANYBODY
    """What the caller may do."""

    async def wait(self, waiting: Coroutine[Any, Any, Result], kind: WaitKind = "requests") -> Result:
        """Run the part of an operation that waits. Raises what `parked` and `while_there` raise."""
        try:
            with self.parked(kind):
                return await self.while_there(waiting)
        finally:
            waiting.close()

    def parked(self, _kind: WaitKind = "requests", /) -> AbstractContextManager[None]:
        """Count the request among the waiting requests of its tenant. Raises QuotaExceeded."""
        return UNCOUNTED

    def may_park(self) -> bool:
        """Whether `parked` would accept the request now."""
        return True

    async def while_there(self, waiting: Coroutine[Any, Any, Result]) -> Result:
        """Run something, and cancel it if the caller leaves or its key becomes invalid. Then raises CallerGone,
        KeyUnknown or KeyExpired."""
        return await waiting

    def on_unheard(self, take_back: Callable[[], None]) -> None:
        """Register `take_back`, which undoes what the answer gives. It is called if the answer does not reach the
        caller.
        """


PRESENT = Caller()


class TakeBacks:
    """Work that continues after its caller has left."""

    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[object]] = set()

    def start(self, work: Coroutine[Any, Any, object]) -> None:
        task = background.finite(work, "taking back what a caller that left was given")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def stop(self) -> None:
        """Wait for the remaining work when the node stops, for at most TAKE_BACK_S_MAX seconds."""
        if self._tasks:
            await asyncio.wait(self._tasks, timeout=TAKE_BACK_S_MAX)
