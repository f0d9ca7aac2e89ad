"""The caller of an operation.

A response may grant a lock or deliver a message. If it does not reach the caller, that is rolled back immediately.
Such an operation registers its rollback with `Caller.on_response_lost`.
"""

import asyncio
from collections.abc import Callable, Coroutine
from contextlib import AbstractContextManager, nullcontext
from typing import Any, Literal, TypeVar

from simpul_server.api.scope import ANYBODY, Access
from simpul_server.runtime import background

Result = TypeVar("Result")
WaitKind = Literal["requests", "heartbeats"]
"""The kinds of waiting requests. A tenant's quota counts each separately, so heartbeats cannot block consumes."""

ROLLBACK_S_MAX = 1.0
"""How many seconds a stopping node waits for the rollbacks of disconnected callers."""
UNCOUNTED = nullcontext()


class Caller:
    """The base class of callers, which has no quota and never disconnects. `RemoteCaller` adds both."""

    __slots__ = ()
    access: Access = ANYBODY
    """What the caller may do."""

    async def wait(self, waiting: Coroutine[Any, Any, Result], kind: WaitKind = "requests") -> Result:
        """Run the part of an operation that waits. Raises what `parked` and `while_connected` raise."""
        try:
            with self.parked(kind):
                return await self.while_connected(waiting)
        finally:
            waiting.close()

    def parked(self, _kind: WaitKind = "requests", /) -> AbstractContextManager[None]:
        """Count the request among the waiting requests of its tenant. Raises QuotaExceeded."""
        return UNCOUNTED

    def may_park(self) -> bool:
        """Whether `parked` would accept the request now."""
        return True

    async def while_connected(self, waiting: Coroutine[Any, Any, Result]) -> Result:
        """Run a coroutine, and cancel it if the caller disconnects or its API key becomes invalid.

        Raises CallerGone, KeyUnknown or KeyExpired in those cases.
        """
        return await waiting

    def on_response_lost(self, rollback: Callable[[], None]) -> None:
        """Register `rollback`, which undoes what the response grants. It is called if the response does not reach the
        caller.
        """


PRESENT = Caller()


class Rollbacks:
    """Runs rollbacks as background tasks, so that they continue after their request has ended."""

    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[object]] = set()

    def start(self, work: Coroutine[Any, Any, object]) -> None:
        task = background.finite(work, "rolling back the request of a disconnected caller")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def stop(self) -> None:
        """Wait for the remaining work when the node stops, for at most ROLLBACK_S_MAX seconds."""
        if self._tasks:
            await asyncio.wait(self._tasks, timeout=ROLLBACK_S_MAX)
