"""A pool of connections. A request takes an idle one or opens a new one, and returns it afterwards."""

from __future__ import annotations

import select
import ssl
import sys
from collections import defaultdict, deque
from collections.abc import Mapping
from functools import lru_cache
from http.client import HTTPConnection, HTTPException, HTTPSConnection, RemoteDisconnected
from urllib.parse import urlsplit
from weakref import finalize

from simpul.blocking.silent_nodes import SilentNodes
from simpul.blocking.wire import RequestWriter, read
from simpul.transport.call import Call
from simpul.transport.nodes import Headers
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.silent_nodes import LIVENESS_PROBE, PROBE_TIMEOUT_S, is_watched

IDLE_MAX = 64
"""Maximum number of idle connections to one node."""
_Idle = defaultdict[str, deque[HTTPConnection]]
"""Idle connections by the address of the node."""


class Connections:
    def __init__(self, headers: Headers, tls: ssl.SSLContext | None) -> None:
        self._writer_for = lru_cache(lambda url: RequestWriter(url, headers.of(url)))
        self._tls = tls
        self._idle: _Idle = defaultdict(deque)
        self._silent_nodes = SilentNodes(self._is_alive)
        # Python warns of sockets that are never closed, and many programs never close their client.
        finalize(self, _close, self._idle)

    def send(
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
        connection, is_reused = self._take(url, connect_timeout_s)
        was_sent = False
        try:
            if not is_reused:
                connection.connect()
            was_sent = True
            sock = connection.sock
            if sock.gettimeout() != response_timeout_s:  # setting it is a system call
                sock.settimeout(response_timeout_s)
            self._writer_for(url).write(sock, call, headers)
            if is_watched(call):
                with self._silent_nodes.watch(url, sock):
                    response = read(sock)
            else:
                response = read(sock)
        except (OSError, HTTPException) as error:
            connection.close()
            _close_all(self._idle[url])
            was_reused = is_reused and isinstance(error, (RemoteDisconnected, ConnectionResetError, BrokenPipeError))
            raise ConnectionFailed(error, was_reused=was_reused, was_sent=was_sent) from error
        except BaseException:
            # The response to an aborted request must not be read as the response to the next one.
            connection.close()
            raise
        if response.status == 503:
            connection.close()
            _close_all(self._idle[url])
        elif response.will_close or len(self._idle[url]) >= IDLE_MAX:
            connection.close()
        else:
            self._idle[url].append(connection)
        return response.status, response.retry_after, response.content

    def close(self) -> None:
        _close(self._idle)

    def _is_alive(self, url: str) -> bool:
        try:
            self.send(url, LIVENESS_PROBE, {}, PROBE_TIMEOUT_S, PROBE_TIMEOUT_S)
        except ConnectionFailed as error:
            return error.was_reused  # the node may only have closed an idle connection
        return True

    def _take(self, url: str, connect_timeout_s: float) -> tuple[HTTPConnection, bool]:
        while connection := _pop(self._idle[url]):
            if connection.sock is not None and not _has_ended(connection):
                return connection, True
            connection.close()
        parts = urlsplit(url)
        host = parts.hostname or ""
        if parts.scheme == "https":
            return HTTPSConnection(host, parts.port, timeout=connect_timeout_s, context=self._tls), False
        return HTTPConnection(host, parts.port, timeout=connect_timeout_s), False


def _close(connections: _Idle) -> None:
    for idle in [*connections.values()]:
        _close_all(idle)


def _close_all(idle: deque[HTTPConnection]) -> None:
    while connection := _pop(idle):
        connection.close()


def _pop(idle: deque[HTTPConnection]) -> HTTPConnection | None:
    """Another thread may take the last one at any moment."""
    try:
        return idle.pop()
    except IndexError:
        return None


def _has_ended(connection: HTTPConnection) -> bool:
    """Whether the node has closed an idle connection: otherwise there is nothing to read from it."""
    if sys.platform != "win32" and hasattr(select, "poll"):
        # Outside Windows, `select` refuses descriptors from 1024 on.
        poll = select.poll()
        poll.register(connection.sock, select.POLLIN)
        return bool(poll.poll(0))
    return bool(select.select([connection.sock], [], [], 0)[0])
