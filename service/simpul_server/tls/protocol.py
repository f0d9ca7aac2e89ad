"""TLS for connections that other programs open to this node.

An event loop informs the protocol about a TLS connection only after the handshake. Until then, a client that connects
and sends nothing would not count for any limit. So here the protocol above TLS is informed at once, and can end
connections that take too long.
"""

import asyncio
import ssl
from typing import Any, Protocol, cast

import uvloop.loop

# uvloop does not document this class. If a release lacks it, nodes without TLS must still start.
_SSLProtocol: Any = getattr(uvloop.loop, "SSLProtocol", object)
IS_TLS_SUPPORTED = hasattr(_SSLProtocol, "_get_app_transport")
UNLIMITED_S = 1e9
_NEVER_FULL_BYTES = 1 << 30


class AboveTls(Protocol):
    """A protocol that knows about its connections before the TLS handshake."""

    def accepted(self, wire: asyncio.Transport) -> None:
        """A client has connected. Unless this method ends `wire`, the handshake begins, and `connection_made` follows
        after it.
        """

    def wire_lost(self) -> None:
        """The connection has ended. `connection_lost` is called only if `connection_made` was called before."""

    def pause_writing(self) -> None:
        """The connection accepts no more data at present."""

    def resume_writing(self) -> None: ...


class TlsProtocol(_SSLProtocol):  # type: ignore[misc]
    """The TLS layer between a connection and the protocol above.

    uvloop's own version pauses the protocol above only when the TLS layer has too much data. Data that was passed on to
    the connection does not count, although a single long response is passed on at once. So here the connection itself
    pauses the protocol."""

    def __init__(
        self,
        above: AboveTls,
        context: ssl.SSLContext,
        *,
        handshake_s: float = UNLIMITED_S,
        goodbye_s: float = UNLIMITED_S,
    ) -> None:
        """`goodbye_s`: how long a closed connection has to send all its data, and the other side to close, too. Without
        these limits, the protocol above must end connections that take too long."""
        super().__init__(
            asyncio.get_running_loop(),
            above,
            context,
            None,
            server_side=True,
            ssl_handshake_timeout=handshake_s,
            ssl_shutdown_timeout=goodbye_s,
        )
        self._get_app_transport().set_write_buffer_limits(_NEVER_FULL_BYTES)
        self._above: AboveTls | None = above
        """None once the connection has ended. It refers to this object, and only a garbage collection would free such a
        cycle."""
        self._is_full = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        wire = cast("asyncio.Transport", transport)
        if self._above is not None:
            self._above.accepted(wire)
        if not wire.is_closing():
            super().connection_made(wire)

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        above, self._above = self._above, None
        if above is not None:
            above.wire_lost()

    def pause_writing(self) -> None:
        super().pause_writing()
        self._is_full = True
        if self._above is not None:
            self._above.pause_writing()

    def resume_writing(self) -> None:
        self._is_full = False
        super().resume_writing()
        if not self._is_full and self._above is not None:  # if it is full, more has been written
            self._above.resume_writing()
