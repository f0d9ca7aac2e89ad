"""A caller in another process. It may have an API key, and may disconnect before it has its response."""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import AbstractContextManager
from typing import Any, Protocol, cast

from simpul_server.api.caller import UNCOUNTED, Caller, Result, WaitKind
from simpul_server.api.quotas.tenant_use import TenantUse
from simpul_server.api.scope import Access
from simpul_server.error_registry import KeyExpired, KeyMissing, KeysUnconfirmed, KeyUnknown, ScopeMissing

ACCESS_REFUSALS = (KeyMissing, KeyUnknown, KeyExpired, KeysUnconfirmed, ScopeMissing)


class CallerGone(Exception):
    """The caller has disconnected, so no response can be sent."""


class CallerConnection(Protocol):
    """The connection to a caller."""

    is_throttled: bool
    """Whether a rate limit is delaying the current request. Such a connection may be closed to admit a new one."""

    @property
    def address(self) -> str: ...

    @property
    def is_abandoned(self) -> bool: ...


class RemoteCaller(Caller):
    """A caller behind a connection. A subclass for each transport reads the API key and reports a disconnect."""

    connection: CallerConnection
    tenant_use: TenantUse | None = None
    rollback: Callable[[], None] | None = None
    """Undoes what the response grants. The transport calls it if the response does not reach the caller."""

    def authenticate(self, path: str, *, needs_key: bool) -> Access:
        """The caller's permissions at this moment, which are also stored in `access`. With `needs_key`, raises
        KeyMissing, KeyUnknown, KeyExpired or KeysUnconfirmed.
        """
        raise NotImplementedError

    def watch(self, end: Callable[[Exception], None]) -> None:
        """Call `end` with an error if the caller disconnects or its API key becomes invalid, until `unwatch`."""
        raise NotImplementedError

    def unwatch(self, end: Callable[[Exception], None]) -> None:
        raise NotImplementedError

    @property
    def address(self) -> str:
        return self.connection.address

    @property
    def is_abandoned(self) -> bool:
        return self.connection.is_abandoned

    def on_response_lost(self, rollback: Callable[[], None]) -> None:
        self.rollback = rollback

    async def wait_for_admission(self, admission: Awaitable[object]) -> None:
        """Wait until a rate limit lets the request continue. Raises CallerGone if the caller has disconnected."""
        self.connection.is_throttled = True
        try:
            await admission
        finally:
            self.connection.is_throttled = False
        if self.is_abandoned:
            raise CallerGone

    def parked(self, kind: WaitKind = "requests", /) -> AbstractContextManager[None]:
        return UNCOUNTED if self.tenant_use is None else self.tenant_use.track_parked(kind)

    def may_park(self) -> bool:
        return self.tenant_use is None or self.tenant_use.may_park("requests")

    async def while_connected(self, waiting: Coroutine[Any, Any, Result]) -> Result:
        # The work runs in the request's own task, so its result is sent in the same event-loop iteration.
        task = cast("asyncio.Task[Any]", asyncio.current_task())
        reasons: list[Exception] = []
        is_waiting, is_interrupted = True, False

        def interrupt() -> None:
            nonlocal is_interrupted
            is_interrupted = is_waiting and task.cancel()

        def end(reason: Exception) -> None:
            if not reasons:
                reasons.append(reason)
                task.get_loop().call_soon(interrupt)  # deferred, because the task itself may be calling `end`

        self.watch(end)
        try:
            if reasons:
                waiting.close()
                raise reasons[0]
            return await waiting
        except asyncio.CancelledError:
            if not is_interrupted or task.cancelling() > 1:
                raise
            raise reasons[0] from None
        finally:
            is_waiting = False
            self.unwatch(end)
            reasons.clear()  # breaks a reference cycle, because the reason's traceback refers to this list
            if is_interrupted:
                task.uncancel()
