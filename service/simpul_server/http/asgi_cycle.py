"""A request that a connection has passed to the Starlette application.

Middleware may delay or replace what an endpoint sends and receives. So this class, which is below all middleware,
decides whether the client has disconnected and whether a grant or a delivery has reached it.
"""

import asyncio
from collections.abc import Callable
from typing import Any, Protocol

from uvicorn.protocols.http.httptools_impl import RequestResponseCycle

from simpul_server.api.remote_caller import CallerConnection, CallerGone
from simpul_server.http.exchange import Exchange

CYCLE = "simpul.cycle"
"""The key of the `AsgiCycle` in an ASGI scope."""


class WatchedConnection(CallerConnection, Protocol):
    is_cut_short: bool

    def has_hung_up(self) -> bool: ...

    def watch_disconnect(self, end: Callable[[Exception], None] | None) -> None: ...


class _Ended(asyncio.Event):
    """uvicorn sets this event when the client has disconnected or the response is complete."""

    callback: Callable[[Exception], None] | None = None

    def set(self) -> None:
        super().set()
        if self.callback is not None:
            self.callback(CallerGone())


class AsgiCycle(RequestResponseCycle):
    """uvicorn's request cycle, for a request whose whole body has arrived."""

    message_event: _Ended
    body: Any
    _is_body_received = False
    _status = 0
    """The status that was written to the client, if any."""
    _rollback: Callable[[], None] | None = None

    def __init__(self, connection: WatchedConnection, exchange: Exchange, **of_uvicorn: Any) -> None:
        super().__init__(
            message_event=_Ended(), expect_100_continue=False, keep_alive=exchange.keep_alive, **of_uvicorn
        )
        self.connection = connection
        self.body = exchange.body

    @property
    def on_disconnect(self) -> Callable[[Exception], None] | None:
        return self.message_event.callback

    @on_disconnect.setter
    def on_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        self.message_event.callback = end

    def forget_request(self) -> None:
        self.body = b""

    def watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        if end is None:
            self.on_disconnect = None
        elif self.response_complete:  # middleware has responded, and the connection may have its next request
            end(CallerGone())
        else:
            self.connection.watch_disconnect(end)

    def roll_back_unless_sent(self, rollback: Callable[[], None]) -> None:
        """Calls `rollback` once it is certain that the client does not get the endpoint's response."""
        self._rollback = rollback
        if self.disconnected or self.response_complete or self._status >= 400:
            self._roll_back()

    def _roll_back(self) -> None:
        rollback, self._rollback = self._rollback, None
        if rollback is not None:
            rollback()

    async def run_asgi(self, app: Any) -> None:
        # The application gets a copy of the scope, which avoids a reference cycle.
        await super().run_asgi(lambda scope, receive, send: app({**scope, CYCLE: self}, receive, send))
        if not self._status:
            self._roll_back()
        self._rollback = None

    async def receive(self) -> Any:
        """Returns the body even after a disconnect, because a client need not wait for the response to a release."""
        if not self._is_body_received:
            self._is_body_received = True
            return {"type": "http.request", "body": self.body, "more_body": False}
        await self.message_event.wait()
        return {"type": "http.disconnect"}

    async def send(self, message: Any) -> None:
        # A client that disconnects after the first write may have read its grant, so that rolls nothing back.
        is_first = not self.response_started
        if self.transport.is_closing():
            self.disconnected = True
        elif is_first and self._rollback and self.connection.has_hung_up():
            self.disconnected = True
            self.transport.close()
        await super().send(message)
        if is_first:
            self._status = message["status"] if self.response_started else 0
            if not 0 < self._status < 400:
                self._roll_back()
        elif self._rollback and self.flow.write_paused:
            await self.flow.drain()
            if self.connection.is_cut_short:
                self._roll_back()
