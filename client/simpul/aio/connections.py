"""The connections of one event loop: a pool for each address."""

from __future__ import annotations

import io
import socket
import ssl
from collections.abc import Mapping
from contextlib import nullcontext
from weakref import WeakSet

import aiohttp
from yarl import URL

from simpul.aio.silent_nodes import SilentNodes
from simpul.transport.call import Call
from simpul.transport.nodes import Headers
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.silent_nodes import LIVENESS_PROBE, PROBE_TIMEOUT_S, is_watched

_CLOSED = (aiohttp.ServerDisconnectedError, aiohttp.ClientOSError, aiohttp.ClientPayloadError)
"""Errors that aiohttp raises when a node has closed the connection after a request was sent."""


class _Pool:
    """The connections to one address. aiohttp cannot close only the idle ones, so a pool is replaced as a whole."""

    def __init__(self, url: str, headers: Mapping[str, str], connector: aiohttp.TCPConnector) -> None:
        self.session = aiohttp.ClientSession(
            headers=headers,
            connector=connector,
            cookie_jar=aiohttp.DummyCookieJar(),
            skip_auto_headers=("User-Agent", "Accept", "Accept-Encoding"),
            auto_decompress=False,
        )
        self.requests = 0
        """How many requests use it now."""
        self._url = url
        self._targets: dict[str, URL] = {}

    def target(self, call: Call) -> URL:
        """Parses the address of an operation once, because parsing takes as long as the rest of a request."""
        if not call.body:
            return URL(self._url + call.path, encoded=True)
        return self._targets.get(call.path) or self._targets.setdefault(call.path, URL(self._url + call.path))


class Connections:
    def __init__(self, headers: Headers, tls: ssl.SSLContext | None) -> None:
        self._headers = headers
        self._tls = tls
        self._pools: dict[str, _Pool] = {}
        """The pools that get new requests. Any other one is closed by its last request."""
        self._is_closed = False
        self._sockets: WeakSet[socket.socket] = WeakSet()
        self._silent_nodes = SilentNodes(self._is_alive)

    async def send(
        self,
        url: str,
        call: Call,
        headers: Mapping[str, str],
        connect_timeout_s: float,
        response_timeout_s: float,
    ) -> tuple[int, str | None, bytes]:
        """Send a request. Returns status, Retry-After and body of the response. Raises ConnectionFailed.

        After a failure or a 503, no idle connection to this address is used again. They may all lead to one useless
        node behind a balancer, or the balancer may have forgotten them.
        """
        pool = self._pools.get(url) or self._open(url)
        pool.requests += 1
        timeout = aiohttp.ClientTimeout(total=response_timeout_s, connect=connect_timeout_s)
        # aiohttp warns of larger bytes, which it would write in one piece.
        body = io.BytesIO(call.body) if len(call.body) > 1024 * 1024 else call.body or None
        try:
            request = pool.session.request(
                call.method, pool.target(call), data=body, headers=headers or None, timeout=timeout
            )
            async with self._silent_nodes.watch(url) if is_watched(call) else nullcontext(), request as response:
                content = await response.read()
            if response.status == 503:
                self._retire(url, pool)
            return response.status, response.headers.get("Retry-After"), content
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            self._retire(url, pool)
            was_sent = not isinstance(error, (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError))
            raise ConnectionFailed(
                ConnectionResetError() if was_sent and isinstance(error, _CLOSED) else error,
                was_reused=isinstance(error, aiohttp.ServerDisconnectedError),
                was_sent=was_sent,
            ) from error
        finally:
            pool.requests -= 1
            if not pool.requests and self._pools.get(url) is not pool:
                await pool.session.close()

    async def close(self) -> None:
        """Close the connections. Those of in-flight and later requests are closed after their responses."""
        self._is_closed = True
        idle = [pool for pool in self._pools.values() if not pool.requests]
        self._pools.clear()
        for pool in idle:
            await pool.session.close()

    def abandon(self) -> None:
        """Close the sockets after their event loop was closed, which can no longer do it."""
        for sock in [*self._sockets]:
            sock.close()
        while self._pools:
            # Without a loop this has nothing to wait for. It keeps aiohttp from logging an unclosed session.
            closing = self._pools.popitem()[1].session.close()
            next(closing.__await__(), None)

    def _open(self, url: str) -> _Pool:
        connector = aiohttp.TCPConnector(limit=0, ssl=self._tls or True, socket_factory=self._new_socket)
        pool = _Pool(url, self._headers.of(url), connector)
        if not self._is_closed:
            self._pools[url] = pool
        return pool

    def _new_socket(self, address: aiohttp.AddrInfoType) -> socket.socket:
        sock = socket.socket(*address[:3])
        self._sockets.add(sock)
        return sock

    def _retire(self, url: str, pool: _Pool) -> None:
        if self._pools.get(url) is pool:
            del self._pools[url]

    async def _is_alive(self, url: str) -> bool:
        try:
            await self.send(url, LIVENESS_PROBE, {}, PROBE_TIMEOUT_S, PROBE_TIMEOUT_S)
        except ConnectionFailed as error:
            return error.was_reused  # the node may only have closed an idle connection
        return True
