"""The connections of one event loop: a pool for each address."""

from __future__ import annotations

import asyncio
import socket
import ssl
from collections import deque
from collections.abc import Mapping
from urllib.parse import urljoin, urlsplit
from weakref import WeakSet

import msgspec

from simpul.aio.silent_nodes import SilentNodes
from simpul.aio.wire import Connection, Connector
from simpul.common.clock import steady_s
from simpul.transport.call import Call
from simpul.transport.nodes import Headers
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.silent_nodes import LIVENESS_PROBE, PROBE_TIMEOUT_S, is_watched
from simpul.transport.wire import Endpoint, Response

IDLE_S = 15.0
"""How many seconds an idle connection is kept. A balancer or a NAT may forget an older one without a reset."""
_REDIRECTS_MAX = 10


class _Pool:
    """The idle connections to one address. The one that was used last is taken first, so surplus ones expire."""

    def __init__(self, endpoint: Endpoint, connector: Connector) -> None:
        self.endpoint = endpoint
        self.connector = connector
        self.generation = 0
        """Counts the calls of `clear`. A connection that was in flight during one is not kept either."""
        self._idle: deque[Connection] = deque()
        self._expiry: asyncio.TimerHandle | None = None

    def take(self) -> Connection | None:
        while self._idle:
            connection = self._idle.pop()
            # The timer is late if the loop was blocked or stopped.
            if connection.is_usable() and steady_s() - connection.idle_since < IDLE_S:
                return connection
            connection.close()
        return None

    def keep(self, connection: Connection) -> None:
        connection.idle_since = steady_s()
        self._idle.append(connection)
        if self._expiry is None:
            self._expiry = asyncio.get_running_loop().call_later(IDLE_S, self._close_expired)

    def clear(self) -> None:
        self.generation += 1
        self.connector.forget_addresses()
        while self._idle:
            self._idle.pop().close()
        if self._expiry is not None:
            self._expiry.cancel()
            self._expiry = None

    def _close_expired(self) -> None:
        while self._idle and steady_s() - self._idle[0].idle_since >= IDLE_S:
            self._idle.popleft().close()
        self._expiry = asyncio.get_running_loop().call_later(IDLE_S, self._close_expired) if self._idle else None


class Connections:
    def __init__(self, headers: Headers, tls: ssl.SSLContext | None) -> None:
        self._headers = headers
        self._tls = tls
        self._pools: dict[tuple[str, str], _Pool] = {}
        """By node and address. These differ only after a redirect."""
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
        loop, address, redirects = asyncio.get_running_loop(), url, 0
        ends_at = loop.time() + response_timeout_s
        while True:
            try:
                response = await self._request(url, address, call, headers, (connect_timeout_s, response_timeout_s))
            except ConnectionFailed as error:
                error.was_sent |= redirects > 0
                raise
            redirected = None if response.redirects_to is None else _redirected(address, call, response)
            if redirected is None or redirects == _REDIRECTS_MAX:
                return response.status, response.retry_after, response.content
            (address, call), redirects = redirected, redirects + 1
            response_timeout_s = ends_at - loop.time()
            connect_timeout_s = min(connect_timeout_s, response_timeout_s)

    async def _request(
        self, node: str, address: str, call: Call, headers: Mapping[str, str], timeouts_s: tuple[float, float]
    ) -> Response:
        connect_timeout_s, response_timeout_s = timeouts_s
        pool = self._pools.get((node, address)) or self._open(node, address)
        data, generation, connection = pool.endpoint.encode(call, headers), pool.generation, pool.take()
        is_reused = connection is not None
        if connection is None:
            began_at = asyncio.get_running_loop().time()
            try:
                connection = await pool.connector.connect(connect_timeout_s)
            except (OSError, UnicodeError) as error:
                pool.clear()
                raise ConnectionFailed(error, was_reused=False, was_sent=False) from error
            response_timeout_s -= min(asyncio.get_running_loop().time() - began_at, connect_timeout_s)
        if is_long_poll := is_watched(call):
            self._silent_nodes.watch(connection, node)
        try:
            response = await connection.request(data, response_timeout_s)
        except OSError as error:
            connection.close()
            pool.clear()
            was_reused = is_reused and isinstance(error, ConnectionError)
            raise ConnectionFailed(error, was_reused=was_reused, was_sent=True) from error
        except BaseException:
            # The response to an aborted request must not be read as the response to the next one.
            connection.close()
            raise
        finally:
            if is_long_poll:
                self._silent_nodes.unwatch(connection)
        if response.status == 503:
            pool.clear()
        if response.will_close or generation != pool.generation or self._is_closed:
            connection.close()
        else:
            pool.keep(connection)
        return response

    async def close(self) -> None:
        """Close the connections. Those of in-flight and later requests are closed after their responses."""
        self._is_closed = True
        for pool in self._pools.values():
            pool.clear()
        await asyncio.sleep(0)  # the loop closes the sockets

    def abandon(self) -> None:
        """Close the sockets after their event loop was closed, which can no longer do it."""
        for sock in [*self._sockets]:
            sock.close()

    def _open(self, node: str, address: str) -> _Pool:
        """Raises ConnectionFailed."""
        headers = dict(self._headers.of(node))
        if _origin_of(address) != _origin_of(node):
            headers.pop("Authorization", None)
        try:
            endpoint = Endpoint(address, headers)
        except UnicodeError as error:
            raise ConnectionFailed(error, was_reused=False, was_sent=False) from error
        pool = self._pools[node, address] = _Pool(endpoint, Connector(endpoint, self._tls, self._sockets))
        return pool

    async def _is_alive(self, url: str) -> bool:
        try:
            await self.send(url, LIVENESS_PROBE, {}, PROBE_TIMEOUT_S, PROBE_TIMEOUT_S)
        except ConnectionFailed as error:
            return error.was_reused  # the node may only have closed an idle connection
        return True


def _redirected(address: str, call: Call, response: Response) -> tuple[str, Call] | None:
    """The address and the request that a redirect names, or None if its location is invalid. Only a 303 turns a POST
    into a GET, because the GET of a path is another operation."""
    try:
        target = urlsplit(urljoin(address + call.path, response.redirects_to))
        if target.scheme not in ("http", "https") or not target.hostname or target.port == 0:
            return None
    except ValueError:
        return None
    path = (target.path or "/") + (f"?{target.query}" if target.query else "")
    redirected = msgspec.structs.replace(call, path=path, body=b"" if response.status == 303 else call.body)
    return f"{target.scheme}://{target.netloc.rpartition('@')[2]}", redirected


def _origin_of(url: str) -> tuple[str, str | None, int]:
    parts = urlsplit(url)
    return parts.scheme, parts.hostname, parts.port or (443 if parts.scheme == "https" else 80)
