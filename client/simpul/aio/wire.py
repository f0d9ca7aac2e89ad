"""One connection of the async client to a node, and how it is opened."""

from __future__ import annotations

import asyncio
import socket
import ssl
import sys
from contextlib import suppress
from functools import lru_cache
from typing import Any, cast
from weakref import WeakSet

import aiohappyeyeballs

from simpul.common.clock import steady_s
from simpul.transport.wire import Endpoint, Response, ResponseParser

_NEXT_ADDRESS_AFTER_S = 0.25
"""How long one address of a host name may take to accept a connection before the next is tried, too (RFC 8305)."""
_ADDRESSES_KEPT_S = 10.0
_LOOKUP_FLAGS = 0 if sys.platform == "win32" else socket.AI_ADDRCONFIG
"""With this flag, Windows does not resolve localhost while the machine has no network."""


class Connection(asyncio.Protocol):
    """Carries one request at a time."""

    _transport: asyncio.Transport
    _parser: ResponseParser
    _response: asyncio.Future[Response] | None = None
    _is_spent = False
    """Whether it must not carry another request."""
    _is_lost = False
    idle_since = 0.0

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()

    def is_usable(self) -> bool:
        return not self._is_spent and not self._transport.is_closing()

    async def request(self, data: bytes, timeout_s: float) -> Response:
        """Raises OSError. After any exception, the connection must be closed."""
        if not self.is_usable():
            raise ConnectionResetError
        self._parser = ResponseParser()
        response: asyncio.Future[Response] = self._loop.create_future()
        self._response = response
        self._transport.write(data)
        timer = self._loop.call_later(timeout_s, self.time_out)
        try:
            return await response
        finally:
            timer.cancel()
            self._response = None

    def time_out(self) -> None:
        """Lets the request in flight raise TimeoutError."""
        self._fail(TimeoutError())

    def close(self) -> None:
        """Closes the socket in the next iteration of the loop, without waiting for the node."""
        if not self._is_lost and not self._loop.is_closed():
            self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        if self._response is None or self._response.done():
            self._is_spent = True  # these bytes belong to no request
            return
        try:
            response = self._parser.feed(data)
        except OSError as error:
            self._fail(error)
            return
        if response is not None:
            self._response.set_result(response)

    def eof_received(self) -> None:
        self._is_spent = True
        self.data_received(b"")

    def connection_lost(self, exc: Exception | None) -> None:
        self._is_lost = True
        if exc is None:
            self.eof_received()
        else:
            self._fail(exc if isinstance(exc, OSError) else ConnectionResetError(exc))

    def _fail(self, error: OSError) -> None:
        self._is_spent = True
        if self._response is not None and not self._response.done():
            self._response.set_exception(error)


class Connector:
    """Opens connections to one endpoint. If its host name has several addresses, each begins with the next one."""

    def __init__(self, endpoint: Endpoint, tls: ssl.SSLContext | None, sockets: WeakSet[socket.socket]) -> None:
        """Adds each new socket to `sockets`."""
        self._endpoint = endpoint
        self._tls = tls
        self._sockets = sockets
        self._addresses: list[Any] = []
        self._addresses_expire_at = 0.0
        self._looking_up = asyncio.Lock()
        self._attempts = 0

    async def connect(self, timeout_s: float) -> Connection:
        """Raises OSError, or UnicodeError for an invalid host name."""
        tls: dict[str, Any] = {}
        if self._endpoint.is_tls:
            context = self._tls or _default_context(ssl.get_default_verify_paths())
            tls = {"ssl": context, "server_hostname": self._endpoint.host.rstrip(".")}
        async with asyncio.timeout(timeout_s):
            addresses = await self._resolve()
            first = self._attempts % len(addresses)
            self._attempts += 1
            try:
                sock = await aiohappyeyeballs.start_connection(
                    addresses[first:] + addresses[:first],
                    happy_eyeballs_delay=_NEXT_ADDRESS_AFTER_S,
                    socket_factory=self._new_socket,
                )
            except RuntimeError as error:  # uvloop reports some failed connections this way
                raise OSError(str(error)) from error
            _, connection = await asyncio.get_running_loop().create_connection(Connection, sock=sock, **tls)
        return connection

    def forget_addresses(self) -> None:
        self._addresses = []

    async def _resolve(self) -> list[Any]:
        host, port = self._endpoint.host, self._endpoint.port
        with suppress(socket.gaierror):
            # An IP address needs no thread. The program may keep all threads of the loop's executor busy.
            return socket.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST)
        async with self._looking_up:
            if not self._addresses or steady_s() >= self._addresses_expire_at:
                loop = asyncio.get_running_loop()
                self._addresses = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=_LOOKUP_FLAGS)
                self._addresses_expire_at = steady_s() + _ADDRESSES_KEPT_S
            return self._addresses

    def _new_socket(self, address: aiohappyeyeballs.AddrInfoType) -> socket.socket:
        # asyncio turns Nagle's algorithm off only for a socket that names its protocol.
        sock = socket.socket(address[0], socket.SOCK_STREAM, socket.IPPROTO_TCP)
        self._sockets.add(sock)
        return sock


@lru_cache(1)
def _default_context(_locations: ssl.DefaultVerifyPaths) -> ssl.SSLContext:
    """Loading the machine's authorities blocks for many milliseconds, so it is done once for their locations."""
    context = ssl.create_default_context()
    context.set_alpn_protocols(["http/1.1"])
    return context
