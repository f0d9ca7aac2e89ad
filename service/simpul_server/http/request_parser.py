"""Parses the bytes of one connection into complete requests, within the limits for heads and bodies.

A protocol upgrade is ignored, and the request is read without it. Otherwise httptools would take
the body of such a request for the next request. Java's HttpClient and `curl --http2` ask for such upgrades.
"""

from collections.abc import Callable
from typing import Any

import httptools

from simpul_server.api.invoke import internal_error
from simpul_server.error_registry import BodyTooLarge, HeadTooLarge, RequestMalformed
from simpul_server.errors import SimpulError
from simpul_server.http.connection_limits import Step
from simpul_server.http.exchange import Exchange
from simpul_server.http.heads import Heads, without_upgrade
from simpul_server.http.known_heads import HEAD_END
from simpul_server.http.problem import Headers
from simpul_server.settings.config import Config

BYTES_PER_ITERATION = 64 * 1024
"""How many bytes of one connection are parsed in one event-loop iteration."""
PIECE_COST_BYTES = 64
"""Each piece, and each chunk in it, counts as this many additional bytes."""
CHUNKED_PIECE_BYTES = 4 * 1024
"""How many bytes of a chunked body are parsed at once. There may be only one byte in each chunk."""

_IDLE, _HEAD, _BODY = Step.IDLE, Step.HEAD, Step.BODY
_HEAD_END_BYTES = len(HEAD_END)
_SPACE = 0x20
ExchangeCallback = Callable[[Exchange], None]


class RequestParser:
    """The methods that parse raise a refusal, after which the connection must end. httptools calls the `on_` ones."""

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
        """Release an incomplete request, which may have 4 MB, and what refers to this object or its connection."""
        self.arriving, self._body, self._other_bytes = None, bytearray(), 0
        del self._parser, self._on_head, self._on_request

    @property
    def held_bytes(self) -> int:
        return self._other_bytes if self.step is _HEAD else len(self._body)

    def parse_short(self, data: bytes) -> bool:
        """Parse bytes with exactly one short head, as almost all are. Returns False, and does nothing, for others."""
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
        if self.step is _HEAD:  # a part of the next head follows, or the empty line stands before this one
            self._other_bytes = len(data) - body_at - self.body_bytes if exchange else len(data)
        elif exchange is not None and self.body_bytes == len(data) - body_at:
            self._heads.known.keep(data[:body_at], exchange.head, self.body_bytes)
        return True

    def end_of_piece(self, data: bytes, at: int) -> int:
        """Up to where to parse, so that no piece contains the end of two requests. A request ends after its declared
        length or with an empty line. Bytes that may be the beginning of an empty line have to wait. An empty line
        within a chunked body is also taken for an end, which does no harm."""
        declared_bytes: int | None = self.arriving.head.declared_bytes if self.step is _BODY else None
        if declared_bytes is not None:
            return min(len(data), at + declared_bytes - self.body_bytes)
        until = min(len(data), at + (CHUNKED_PIECE_BYTES if self.step is _BODY else BYTES_PER_ITERATION))
        found = data.find(HEAD_END, at, until)
        return found + len(HEAD_END) if found >= 0 else max(at, until - len(HEAD_END) + 1)

    def parse_piece(self, data: bytes) -> int:
        """Parse a piece, and return its cost in bytes. Everything that is not body is limited like a head: also the
        sizes of chunks, and headers after a chunked body.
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
        """Returns the request that became complete, if any."""
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserUpgrade as stop:
            rest = data[stop.args[0] :]
        except httptools.HttpParserError as error:
            cause = error.__context__  # an error of one of the methods below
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
        if self.step is _BODY:  # otherwise it asks for an upgrade, and is parsed again
            exchange = self._completed = self.arriving
            self.step, self.arriving, exchange.body = _IDLE, None, bytes(self._body)
            self._body.clear()
            self._on_request(exchange)
