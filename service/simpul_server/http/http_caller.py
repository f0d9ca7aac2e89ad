"""The client of one HTTP request. Its key is in the header `Authorization`."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from starlette.types import Receive, Scope

from simpul_server.access.keyring import Keyring
from simpul_server.api.remote_caller import CallerConnection, CallerGone, RemoteCaller
from simpul_server.api.scope import ANYBODY, Access
from simpul_server.errors import SimpulError
from simpul_server.http.exchange import key_in

CONNECTION = "simpul.connection"
"""The name of the connection in the extensions of an ASGI scope."""


class WatchedConnection(CallerConnection, Protocol):
    def watch_disconnect(self, end: Callable[[Exception], None] | None) -> None: ...


@dataclass
class _ForeignConnection:
    """A connection of another ASGI server, which exposes only its address."""

    address: str
    is_abandoned = is_throttled = False


class HttpCaller(RemoteCaller):
    refusal: SimpulError | None = None
    """Why its key was not accepted when the head of its request arrived. Then the body was not kept."""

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
            refusal.__traceback__ = None  # it refers to this object
        if self.access is ANYBODY and needs_key and keyring.has_keys:
            keyring.keyless.note(self.address, path)
        return self.access

    def is_still_admitted(self) -> bool:
        """Whether the key with which a stream began is still valid."""
        return refusal_of_key(self._keyring, self._authorization) is None

    def watch(self, end: Callable[[Exception], None]) -> None:
        self._keyring.watch(self.access, end)
        self._watch_disconnect(end)

    def unwatch(self, end: Callable[[Exception], None]) -> None:
        self._keyring.unwatch(end)
        self._watch_disconnect(None)

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        """`end` gets CallerGone when the client has disconnected. None ends the watch."""
        raise NotImplementedError


class ConnectedCaller(HttpCaller):
    """The client of a request that its connection handles."""

    connection: WatchedConnection

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        self.connection.watch_disconnect(end)


class AsgiCaller(HttpCaller):
    """The client of an ASGI application."""

    _disconnect_task: "asyncio.Task[None]"

    def __init__(self, keyring: Keyring, scope: Scope, receive: Receive) -> None:
        connection = scope.get("extensions", {}).get(CONNECTION) or _ForeignConnection(
            (scope.get("client") or ("",))[0]
        )
        super().__init__(keyring, key_in(scope["headers"]), connection)
        self._receive = receive

    async def has_disconnected(self) -> bool:
        disconnect_task = asyncio.create_task(self._wait_for_disconnect(lambda _: None))
        await asyncio.sleep(0)
        return not disconnect_task.cancel()

    def _watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        if end is None:
            self._disconnect_task.cancel()
        else:
            self._disconnect_task = asyncio.create_task(self._wait_for_disconnect(end))

    async def _wait_for_disconnect(self, end: Callable[[Exception], None]) -> None:
        while (await self._receive())["type"] != "http.disconnect":
            continue
        end(CallerGone())


def refusal_of_key(keyring: Keyring, authorization: bytes | None) -> SimpulError | None:
    try:
        keyring.access_of(authorization)
    except SimpulError as refusal:
        return refusal.with_traceback(None)
    return None
