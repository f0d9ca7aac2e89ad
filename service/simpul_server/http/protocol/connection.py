"""One client's connection: it handles one request at a time, and closes gracefully.

* The next request is parsed only when the previous response has been written. Bytes that arrive earlier
  are buffered unparsed. So responses are in order, there is at most one unfinished response, and a disconnect is
  noticed.
* A client that exceeds a limit gets an error that names it, and the connection is closed.
"""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Any

from uvicorn.protocols.http.httptools_impl import STATUS_LINE, HttpToolsProtocol
from uvicorn.protocols.utils import get_remote_addr

from simpul_server.api import limit_counts
from simpul_server.api.limit_counts import Limit, LimitCounts
from simpul_server.api.remote_caller import CallerGone
from simpul_server.error_registry import BuffersFull, ConnectionsFull, HeadTooLarge, RequestTimeout
from simpul_server.errors import SimpulError
from simpul_server.http.connection_limits import LONG_BYTES, Clients, State, Step
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import Headers, closing, problem
from simpul_server.http.protocol.heads import Heads
from simpul_server.http.protocol.request_parser import BYTES_PER_ITERATION, RequestParser
from simpul_server.settings.config import Config

TLS_CLOSE_TIMEOUT_S = 1.0
_IDLE, _HEAD, _BODY = Step.IDLE, Step.HEAD, Step.BODY


class Connection(HttpToolsProtocol):
    """Reads requests and enforces the limits. A subclass handles the requests, and sets the four attributes below."""

    limits: Config
    clients: Clients
    limits_met: LimitCounts
    heads: Heads

    cycle: Any
    """The latest complete request: an Exchange, or an AsgiCycle if the ASGI application handles it."""
    is_throttled = False
    _requests = 0
    _parser: RequestParser
    _is_open = False
    """Whether `connection_made` has been called. With TLS, that happens only after the handshake."""
    _wire: asyncio.Transport
    """The TCP transport. With TLS, `transport` wraps it. Without TLS, the two are the same."""
    _default_headers: Headers | None = None
    _default_lines = b""

    def on_head(self, exchange: Exchange) -> None:
        """Called when the head (request line and headers) has arrived. Raises SimpulError to refuse the request."""
        raise NotImplementedError

    def on_request(self, exchange: Exchange) -> None:
        """Called when a request is complete. It must set `cycle` and `_is_busy`, and start handling the request.

        The handler must call `on_response_complete` when it has written the response.
        """
        raise NotImplementedError

    # -- called by the transport

    def accepted(self, wire: asyncio.Transport) -> None:
        """Admit a new TCP connection, or close it if there are too many. With TLS, this precedes the handshake."""
        self._wire = wire
        self.client = get_remote_addr(wire)
        if self.clients.opened(self):
            return
        self.limits_met.count(limit_counts.CONNECTIONS, self.address)
        if self._is_open:
            self._refuse(ConnectionsFull(limit=self.clients.most), None)
        self.close()

    def wire_lost(self) -> None:
        """The connection has ended. Under TLS, the handshake may not have been completed."""
        self.clients.closed(self)

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._parser = RequestParser(self.heads, self.limits, self.on_head, self.on_request)
        self._is_open = True
        self._is_busy = False
        """Whether a request is being handled, or its response is still being sent. Bytes that arrive now are buffered
        until then."""
        self._buffer = b""
        self._buffer_offset = 0
        self._is_reading_paused = False
        """Whether reading is paused because too many bytes are buffered."""
        self._refusal: SimpulError | None = None
        """The error that ends this connection. It is sent as the last response, and further input is discarded."""
        self._is_refusal_sent = False
        if self.scheme == "http":
            self.accepted(transport)

    def eof_received(self) -> bool:  # type: ignore[override]
        """Schedule the closing of the connection, because the client has closed its side.

        Thousands of clients may disconnect at once, so their connections are closed a few at a time. A TLS connection
        is closed immediately, because it cannot stay half open.
        """
        if self.scheme == "https":
            return False
        self.clients.disconnects.call(self.close)
        return True

    def connection_lost(self, exc: Exception | None) -> None:
        if self.cycle is not None:
            self.cycle.disconnected = True
        # The cleanup is also done a few connections at a time, because ending a waiting request is expensive.
        self.clients.disconnects.call(partial(self._clean_up, exc))

    def _clean_up(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        if self._refusal is None:
            self._parser.close()
        self.cycle = None
        self.clients.closed(self)

    def close(self) -> None:
        """Close the connection after everything is sent."""
        if not self._is_open:
            self._wire.abort()
            return
        self.transport.close()
        if self.scheme == "https":
            self.loop.call_later(TLS_CLOSE_TIMEOUT_S, self._finish_tls_close)

    def _finish_tls_close(self) -> None:
        """Abort a closing TLS connection once all responses are sent.

        The TLS transport would otherwise wait for the client's close_notify, which some clients never send.
        """
        if self in self.connections and self._unsent_bytes():
            self.loop.call_later(TLS_CLOSE_TIMEOUT_S, self._finish_tls_close)
        else:
            self._wire.abort()

    def _unsent_bytes(self) -> int:
        """Bytes of responses that have not left this node yet."""
        size = self._wire.get_write_buffer_size()
        return size if self._wire is self.transport else size + self.transport.get_write_buffer_size()

    def pause_writing(self) -> None:
        super().pause_writing()
        self.clients.note_long(self)

    def resume_writing(self) -> None:
        super().resume_writing()
        if self._is_busy and not self._is_responding():
            self.loop.call_soon(self._parse_buffered)

    def data_received(self, data: bytes) -> None:
        if self._refusal is not None:
            return
        if not self._is_busy and not self._buffer and self._parser.step is _IDLE:
            try:
                if self._parser.parse_short(data):
                    return
            except SimpulError as refusal:
                self._refuse_unparsed(refusal)
                return
        self._buffer, self._buffer_offset = self._buffer[self._buffer_offset :] + data, 0
        if self._is_busy:
            self._enforce_buffer_limit()
        else:
            self._is_busy = True
            self.clients.parsing.call(self._parse_buffered)

    # -- one request at a time

    def _enforce_buffer_limit(self) -> None:
        if len(self._buffer) > LONG_BYTES:
            self.clients.note_long(self)
        if len(self._buffer) > self.limits.pipeline_bytes_max and not self._is_reading_paused:
            self._is_reading_paused = True
            self.transport.pause_reading()
            if self.cycle is not None and self.cycle.on_disconnect is not None:
                self._abort_if_reading_paused()

    def _parse_buffered(self) -> None:
        """Parses the buffered bytes up to the end of one request, within the budget of one event-loop iteration."""
        if self.transport.is_closing():
            return
        if self._refusal is not None:
            self._send_refusal()
            return
        data, at, cost_bytes = self._buffer, self._buffer_offset, 0
        self._is_busy = False
        try:
            while not self._is_busy and (end := self._parser.end_of_piece(data, at)) > at:
                if cost_bytes > BYTES_PER_ITERATION:
                    self._is_busy = True
                    self.loop.call_soon(self.clients.parsing.call, self._parse_buffered)
                    break
                cost_bytes += self._parser.parse_piece(data[at:end])
                at = end
        except SimpulError as refusal:
            self._refuse_unparsed(refusal)
        self._buffer, self._buffer_offset = (data, at) if at < len(data) and self._refusal is None else (b"", 0)
        if self._is_reading_paused and len(self._buffer) - self._buffer_offset <= self.limits.pipeline_bytes_max:
            self._is_reading_paused = False
            self.transport.resume_reading()
        if self.held_bytes() > LONG_BYTES:
            self.clients.note_long(self)

    def on_response_complete(self) -> None:
        self._requests += 1
        if self.flow.write_paused:
            return  # wait until the response is flushed: see resume_writing
        if self._buffer or self._refusal is not None:
            self.loop.call_soon(self._parse_buffered)
        else:
            self._is_busy = False

    # -- closing

    def _refuse_unparsed(self, error: SimpulError) -> None:
        has_many_headers = isinstance(error, HeadTooLarge) and error.fields["unit"] == "headers"
        limit = limit_counts.HEAD_BYTES if isinstance(error, HeadTooLarge) else limit_counts.OF_ERROR.get(error.code)
        error.__context__ = None
        self._refuse(error, limit_counts.HEADERS if has_many_headers else limit)

    def _refuse(self, error: SimpulError, limit: Limit | None) -> None:
        """Refuses a request and ends the connection, once the previous response is sent."""
        if self._refusal is not None:
            return
        if limit is not None:
            self.limits_met.count(limit, self.address)
        self._refusal = error.with_traceback(None)
        self._buffer, self._buffer_offset = b"", 0
        self._parser.close()
        if not self._is_responding():
            self._send_refusal()
        self._is_busy = True

    def _send_refusal(self) -> None:
        if self._is_refusal_sent or self._refusal is None or self.transport.is_closing():
            return
        self._is_refusal_sent = True
        status, headers, body = problem(self._refusal)
        self.write_response(status, closing(headers), body)
        if self._is_reading_paused:
            self.transport.resume_reading()
        # Only the sending side is closed. A full close while the client is still sending would reset the connection,
        # and the client might never read the refusal.
        if self.transport.can_write_eof():
            self.transport.write_eof()
        else:
            self.close()

    def write_response(self, status: int, headers: Headers, body: bytes) -> None:
        self.transport.write(b"%b%b%b\r\n%b" % (STATUS_LINE[status], self.default_lines(), lines_of(headers), body))

    def default_lines(self) -> bytes:
        """The header lines of every response. uvicorn replaces them once a second, because of the date."""
        defaults = self.server_state.default_headers
        if Connection._default_headers is not defaults:
            Connection._default_headers, Connection._default_lines = defaults, lines_of(defaults)
        return Connection._default_lines

    def _abort_for_limit(self, limit: Limit) -> None:
        self.limits_met.count(limit, self.address)
        if self.cycle is not None:
            self.cycle.disconnected = True
            self.cycle.message_event.set()
        self.transport.abort()

    def watch_disconnect(self, end: Callable[[Exception], None] | None) -> None:
        """Call `end` with CallerGone if the client disconnects while its request waits. Pass None to stop watching.

        This also frees the request's raw bytes, because the wait may be long.
        """
        exchange = self.cycle
        if exchange is not None:
            exchange.on_disconnect = end
        if end is None:
            return
        if exchange is None or exchange.disconnected:
            end(CallerGone())
            return
        exchange.forget_request()
        self._buffer, self._buffer_offset = self._buffer[self._buffer_offset :], 0
        self._abort_if_reading_paused()

    def _abort_if_reading_paused(self) -> None:
        """Ends the connection if it is not being read, because a disconnect of its client would not be noticed."""
        if self._is_reading_paused:
            self._abort_for_limit(limit_counts.PIPELINE)

    def shutdown(self) -> None:
        """The node stops: the current request is the last one on this connection."""
        if self._is_responding():
            self.cycle.keep_alive = False
        else:
            self.close()

    # -- called by `Clients`, which enforces the timeouts and limits of all connections

    @property
    def address(self) -> str:
        return self.client[0] if self.client else ""

    @property
    def is_abandoned(self) -> bool:
        return self.transport.is_closing()

    def state(self) -> State:
        unread_bytes = 0
        if not self._is_open:
            step = Step.SILENT
        elif self._is_refusal_sent:
            step = Step.REFUSED
        elif self.flow.write_paused or self.transport.is_closing():
            step, unread_bytes = Step.UNREAD, self._unsent_bytes()
        elif self._is_responding():
            step = Step.IDLE if self.is_throttled else Step.RESPONDING
        elif self._parser.step is _IDLE and not self._buffer:
            step = Step.IDLE if self._requests else Step.SILENT
        else:
            step = _BODY if self._parser.step is _BODY else _HEAD
        return State(step, self._requests, unread_bytes)

    def held_bytes(self) -> int:
        body_bytes = len(self.cycle.body) if self._is_responding() else 0
        return len(self._buffer) + self._parser.held_bytes + body_bytes + self._unsent_bytes()

    def time_out(self, step: Step) -> None:
        limits = self.limits
        if step is _HEAD:
            self._refuse(RequestTimeout(part="head", limit_ms=limits.head_ms_max), limit_counts.HEAD_TIME)
        elif step is _BODY:
            self._refuse(RequestTimeout(part="body", limit_ms=limits.body_ms_max), limit_counts.BODY_TIME)
        elif step is Step.UNREAD:
            self._abort_for_limit(limit_counts.STALL)
        elif step is Step.REFUSED:
            self.transport.abort()
        else:
            if step is Step.SILENT:
                self.limits_met.count(limit_counts.HEAD_TIME, self.address)
            self.close()

    def evict(self) -> None:
        if self._parser.step is _BODY:
            self._refuse(BuffersFull(limit_bytes=self.limits.buffer_bytes_max), limit_counts.BUFFERS)
        else:
            self._abort_for_limit(limit_counts.BUFFERS)

    def abort(self) -> None:
        self._wire.abort()

    def _is_responding(self) -> bool:
        return self.cycle is not None and not self.cycle.response_complete


def lines_of(headers: Headers) -> bytes:
    return b"".join(b"%b: %b\r\n" % header for header in headers)
