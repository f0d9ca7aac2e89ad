"""The client of one HTTP request: authenticates its API key, and reports when it disconnects."""

from collections.abc import Callable
from dataclasses import dataclass

from starlette.types import Message, Scope, Send

from simpul_server.access.keyring import Keyring
from simpul_server.api.remote_caller import CallerConnection, CallerGone, RemoteCaller
from simpul_server.api.scope import ANYBODY, Access
from simpul_server.errors import SimpulError
from simpul_server.http.asgi_cycle import CYCLE, AsgiCycle, WatchedConnection
from simpul_server.http.exchange import Exchange, key_in

CONNECTION = "simpul.connection"
"""The name of the connection in the extensions of an ASGI scope."""


@dataclass
class _ForeignConnection:
    """Stands in for the connection when tests run the application on another ASGI server. It never disconnects."""

    address: str
    is_abandoned = is_throttled = False


class HttpCaller(RemoteCaller):
    refusal: SimpulError | None = None
    """The error for the API key, if it was refused when the headers arrived. It is final, as the body was discarded."""

    def __init__(self, keyring: Keyring, authorization: bytes | None, connection: CallerConnection) -> None:
        self._keyring = keyring
        self._authorization = authorization
        self.connection = connection

    def authenticate(self, path: str, *, needs_key: bool) -> Access:
        keyring = self._keyring
        if self._authorization is None and not keyring.must_check and self.refusal is None:
            return ANYBODY
        self.access = ANYBODY
        try:
            if self.refusal is not None:
                raise self.refusal.with_traceback(None)
            self.access = keyring.access_of(self._authorization)
        except SimpulError as refusal:
            if needs_key:
                raise
            refusal.__traceback__ = None  # breaks a reference cycle, because the traceback refers to this object
        if self.access is ANYBODY and needs_key and keyring.has_keys:
            keyring.keyless.note(self.address, path)
        return self.access

    def is_still_admitted(self) -> bool:
        """Whether the API key with which a stream began is still valid."""
        return refusal_of_key(self._keyring, self._authorization) is None

    def watch(self, end: Callable[[Exception], None]) -> None:
        self._keyring.watch(self.access, end)
        self._watch_disconnect(end)

    def unwatch(self, end: Callable[[Exception], None]) -> None:
        self._keyring.unwatch(end)
        self._watch_disconnect(None)

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        """Call `end` with CallerGone if the client disconnects. Pass None to stop watching."""
        raise NotImplementedError


class ConnectedCaller(HttpCaller):
    """The client of a request on the fast path, which bypasses ASGI (see http/protocol/fast_path.py)."""

    connection: WatchedConnection

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        self.connection.watch_disconnect(end)


class AsgiCaller(HttpCaller):
    """The client of a request that passes through the ASGI application."""

    exchange: Exchange | None = None
    is_cancelled = is_response_started = False
    _end: Callable[[Exception], None] | None = None

    def __init__(self, keyring: Keyring, scope: Scope, send: Send) -> None:
        cycle: AsgiCycle | None = scope.get(CYCLE)
        connection = cycle.connection if cycle else _ForeignConnection((scope.get("client") or ("",))[0])
        super().__init__(keyring, key_in(scope["headers"]), connection)
        self._cycle, self._send = cycle, send

    @property
    def is_abandoned(self) -> bool:
        return self.is_cancelled or self.connection.is_abandoned

    async def send(self, message: Message) -> None:
        if "headers" in message:  # the list is copied, because responses may share it and middleware may append to it
            message["headers"] = list(message["headers"])
        self.is_response_started = True
        if not self.is_cancelled:
            await self._send(message)

    def cancel(self) -> None:
        """Middleware has stopped waiting for the response. To the operation, that is a disconnect."""
        self.is_cancelled = True
        if self._end is not None:
            self._end(CallerGone())

    def roll_back_unless_sent(self) -> None:
        if self.rollback is None:
            return
        if self.is_cancelled:
            self.rollback()
        elif self._cycle:
            self._cycle.roll_back_unless_sent(self.rollback)

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        self._end = end
        if self.exchange:
            self.exchange.forget_request()
        if end and self.is_cancelled:
            end(CallerGone())
        elif self._cycle:
            self._cycle.watch_disconnect(end)


def refusal_of_key(keyring: Keyring, authorization: bytes | None) -> SimpulError | None:
    try:
        keyring.access_of(authorization)
    except SimpulError as refusal:
        return refusal.with_traceback(None)
    return None
