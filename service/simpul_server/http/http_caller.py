"""The client of one HTTP request. Its key is in the header `Authorization`."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from starlette.types import Receive, Scope

from simpul_server.access.keyring import Keyring
from simpul_server.api.remote_caller import CallerGone, Line, RemoteCaller
from simpul_server.api.scope import ANYBODY, Access
from simpul_server.errors import SimpulError
from simpul_server.http.exchange import key_in

CONNECTION = "simpul.connection"
"""The name of the connection in the extensions of an ASGI scope."""


class WatchedLine(Line, Protocol):
    def watch_departure(self, end: Callable[[Exception], None] | None) -> None: ...


@dataclass
class _ForeignLine:
    """A connection of another ASGI server, which tells only its address."""

    address: str
    is_abandoned = is_waiting_for_turn = False


class HttpCaller(RemoteCaller):
    refusal: SimpulError | None = None
    """Why its key was not accepted when the head of its request arrived. Then the body was not kept."""

    def __init__(self, keyring: Keyring, authorization: bytes | None, line: Line) -> None:
        self._keyring = keyring
        self._authorization = authorization
        self.line = line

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
        self._watch_departure(end)

    def unwatch(self, end: Callable[[Exception], None]) -> None:
        self._keyring.unwatch(end)
        self._watch_departure(None)

    def _watch_departure(self, end: Callable[[Exception], None] | None) -> None:
        """`end` gets CallerGone when the client has left. None ends the watch."""
        raise NotImplementedError


class ConnectedCaller(HttpCaller):
    """The client of a request that its connection answers."""

    line: WatchedLine

    def _watch_departure(self, end: Callable[[Exception], None] | None) -> None:
        self.line.watch_departure(end)


class AsgiCaller(HttpCaller):
    """The client of an ASGI application."""

    _leaving: "asyncio.Task[None]"

    def __init__(self, keyring: Keyring, scope: Scope, receive: Receive) -> None:
        line = scope.get("extensions", {}).get(CONNECTION) or _ForeignLine((scope.get("client") or ("",))[0])
        super().__init__(keyring, key_in(scope["headers"]), line)
        self._receive = receive

    async def has_left(self) -> bool:
        leaving = asyncio.create_task(self._departure(lambda _: None))
        await asyncio.sleep(0)
        return not leaving.cancel()

    def _watch_departure(self, end: Callable[[Exception], None] | None) -> None:
        if end is None:
            self._leaving.cancel()
        else:
            self._leaving = asyncio.create_task(self._departure(end))

    async def _departure(self, end: Callable[[Exception], None]) -> None:
        while (await self._receive())["type"] != "http.disconnect":
            continue
        end(CallerGone())


def refusal_of_key(keyring: Keyring, authorization: bytes | None) -> SimpulError | None:
    try:
        keyring.access_of(authorization)
    except SimpulError as refusal:
        return refusal.with_traceback(None)
    return None
