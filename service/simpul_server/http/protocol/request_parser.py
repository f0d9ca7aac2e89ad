"""Parses the bytes of one connection into complete requests, within the size limits.

The head of a request is its request line and headers. A piece is a slice of the input that is passed to httptools in
one call. It completes at most one request, so that the connection can pause after each.

A protocol upgrade is ignored, and the request is parsed again without it. Otherwise httptools would take the body of
such a request for the next request. Java's HttpClient and `curl --http2` ask for such upgrades.
"""

from collections.abc import Callable
from typing import Any

import httptools

from simpul_server.api.bound_operation import internal_error
from simpul_server.error_registry import BodyTooLarge, HeadTooLarge, RequestMalformed
from simpul_server.errors import SimpulError
from simpul_server.http.connection_limits import Step
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import Headers
from simpul_server.http.protocol.heads import Heads, without_upgrade
from simpul_server.http.protocol.known_heads import HEAD_END
from simpul_server.settings.config import Config

BYTES_PER_ITERATION = 64 * 1024
"""How many bytes of one connection are parsed in one event-loop iteration."""
PIECE_COST_BYTES = 64
"""The bytes that each piece and each chunk count towards BYTES_PER_ITERATION in addition to their length."""
CHUNKED_PIECE_BYTES = 4 * 1024
"""The largest piece of a chunked body. It is small because, at worst, each byte of the body is a separate chunk."""

_IDLE, _HEAD, _BODY = Step.IDLE, Step.HEAD, Step.BODY
_HEAD_END_BYTES = len(HEAD_END)
_SPACE = 0x20
ExchangeCallback = Callable[[Exchange], None]


class RequestParser:
    """The parser of one connection. httptools calls its `on_` methods.

    The `parse_` methods raise SimpulError for an invalid request. The connection must then be closed.
    """

    arriving: Any = None
    """The Exchange whose body is arriving, while `step` is BODY."""

    def __init__(self, heads: Heads, limits: Config, on_head: ExchangeCallback, on_request: ExchangeCallback) -> None:
        self._heads, self._limits, self._on_head, self._on_request = heads, limits, on_head, on_request
        self._known_heads = heads.known.whole
        self.step = _IDLE
        self.body_bytes = self._chunks = 0
        self._other_bytes = 0
        """Bytes parsed since the request began, or since its body last grew."""
        self._url = b""
        self._headers: Headers = []
        self._body = bytearray()
        self._completed: Exchange | None = None
        self._parser = self._new_parser()

    def _new_parser(self) -> httptools.HttpRequestParser:
        parser = httptools.HttpRequestParser(self)
        parser.set_dangerous_leniencies(lenient_data_after_close=True)
        return parser

    def close(self) -> None:
        """Free an incomplete request, which may have 4 MB, and break the reference cycles of this parser."""
        self.arriving, self._body, self._other_bytes = None, bytearray(), 0
        del self._parser, self._on_head, self._on_request

    @property
    def held_bytes(self) -> int:
        return self._other_bytes if self.step is _HEAD else len(self._body)

    def parse_short(self, data: bytes) -> bool:
        """Parse input that is short and has exactly one head, which is the usual case.

        Returns False, and consumes nothing, for any other input. The caller must then use `parse_piece`.
        """
        body_at = data.find(HEAD_END) + _HEAD_END_BYTES
        known = self._known_heads.get(data[:body_at])
        if known is not None and len(data) == body_at + known[1]:
            self._on_request(Exchange(known[0], data[body_at:]))
            return True
        if len(data) == body_at and (head := self._heads.known.of_read(data)):
            self._on_request(Exchange(head))
            return True
        if len(data) > self._limits.head_bytes_max or data.count(HEAD_END) != 1:
            return False
        if data[-1] < _SPACE and not data.endswith(HEAD_END):
            return False  # this may be the beginning of an empty line
        exchange = self._parse(data)
        # The parser is inside a head if the next request has begun, or if the empty line came before this request.
        if self.step is _HEAD:
            self._other_bytes = len(data) - body_at - self.body_bytes if exchange else len(data)
        elif exchange is not None and self.body_bytes == len(data) - body_at:
            self._heads.known.keep(data[:body_at], exchange.head, self.body_bytes)
        return True

    def end_of_piece(self, data: bytes, at: int) -> int:
        """Return the end of the piece that begins at `at`, so that the piece completes at most one request.

        A request ends after its Content-Length or with an empty line. Trailing bytes that may begin an empty line are
        left for the next piece. An empty line within a chunked body also ends a piece, which does no harm.
        """
        declared_bytes: int | None = self.arriving.head.declared_bytes if self.step is _BODY else None
        if declared_bytes is not None:
            return min(len(data), at + declared_bytes - self.body_bytes)
        until = min(len(data), at + (CHUNKED_PIECE_BYTES if self.step is _BODY else BYTES_PER_ITERATION))
        found = data.find(HEAD_END, at, until)
        return found + len(HEAD_END) if found >= 0 else max(at, until - len(HEAD_END) + 1)

    def parse_piece(self, data: bytes) -> int:
        """Parse a piece, and return how much of BYTES_PER_ITERATION it has used.

        The size limit for heads applies to all bytes outside the body, including chunk sizes and trailers.
        """
        limits, was_body, body_bytes, self._chunks = self._limits, self.step is _BODY, self.body_bytes, 0
        self._other_bytes += len(data)
        if was_body or self._other_bytes <= limits.head_bytes_max:
            is_complete = self._parse(data) is not None
            if is_complete or (self.step is _BODY and (not was_body or self.body_bytes > body_bytes)):
                self._other_bytes = 0
        if self._other_bytes > limits.head_bytes_max:
            raise HeadTooLarge(limit=limits.head_bytes_max, unit="bytes")
        if was_body and len(self._headers) > limits.headers_max:
            raise HeadTooLarge(limit=limits.headers_max, unit="headers")
        return len(data) + PIECE_COST_BYTES * (1 + self._chunks)

    def _parse(self, data: bytes) -> Exchange | None:
        """Feed bytes to httptools, and return the request that they have completed, if any."""
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserUpgrade as stop:
            rest = data[stop.args[0] :]
        except httptools.HttpParserError as error:
            cause = error.__context__  # httptools wraps the exceptions of the `on_` callbacks
            if isinstance(cause, SimpulError):
                raise cause from None
            if isinstance(cause, Exception) and not isinstance(cause, httptools.HttpParserError | UnicodeError):
                raise internal_error(cause, "a request") from None
            raise RequestMalformed(reason=str(cause or error).rstrip(".")) from None
        else:
            completed, self._completed = self._completed, None
            return completed
        head = without_upgrade(self._parser, self._url, self._headers)
        self._parser = self._new_parser()
        return self._parse(head + rest)

    def on_message_begin(self) -> None:
        self.step, self._url, self._headers = _HEAD, b"", []

    def on_url(self, url: bytes) -> None:
        self._url += url

    def on_header(self, name: bytes, value: bytes) -> None:
        self._headers.append((name.lower(), value))

    def on_headers_complete(self) -> None:
        if not self._parser.should_upgrade():
            self.arriving = Exchange(self._heads.read(self._parser, self._url, self._headers))
            # Headers after a chunked body do not belong to the request's headers (RFC 9110, section 6.5).
            self.step, self.body_bytes, self._url, self._headers = _BODY, 0, b"", []
            self._on_head(self.arriving)

    def on_chunk_header(self) -> None:
        self._chunks += 1
        headers = () if self.body_bytes else self.arriving.head.headers
        if headers and (b"transfer-encoding", b"chunked") not in [
            (name, value.strip().lower()) for name, value in headers
        ]:
            raise RequestMalformed(reason="its Transfer-Encoding is not chunked")

    def on_body(self, body: bytes) -> None:
        self.body_bytes += len(body)
        if self.body_bytes > self._limits.body_bytes_max:
            raise BodyTooLarge(limit_bytes=self._limits.body_bytes_max)
        if self.arriving.refusal is None:
            self._body += body

    def on_message_complete(self) -> None:
        if self.step is _BODY:  # otherwise the request asks for an upgrade, and `_parse` parses it again
            exchange = self._completed = self.arriving
            self.step, self.arriving, exchange.body = _IDLE, None, bytes(self._body)
            self._body.clear()
            self._on_request(exchange)
