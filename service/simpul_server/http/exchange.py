"""One in-flight request of a connection."""

from collections.abc import Callable, Mapping
from typing import Any, Protocol

import msgspec

from simpul_server.api.bound_operation import BoundOperation
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.api.request import Fields
from simpul_server.errors import SimpulError
from simpul_server.http.codec.body import UNREADABLE
from simpul_server.http.codec.compression import takes_gzip
from simpul_server.http.problem import Headers, HttpResponse

_FOR_FIELDS = frozenset((b"idempotency-key", b"if-match", b"if-none-match"))
_DIGITS_MAX = 15


class RequestHandler(Protocol):
    """An endpoint, as a connection sees it."""

    operation: BoundOperation
    with_combining: "RequestHandler"
    """Handles the requests that have the header `Simpul-Combine`."""

    async def handle(self, exchange: "Exchange", caller: RemoteCaller, /) -> HttpResponse: ...

    async def decode(self, exchange: "Exchange", /) -> Any: ...


class Head(msgspec.Struct):
    """The parsed request line and headers. Requests whose heads have identical bytes may share one instance."""

    endpoint: RequestHandler | None
    """The handler on the fast path (see protocol/fast_path.py), or None if the ASGI application handles the request."""
    target: bytes
    """The path and the query."""
    headers: Headers
    keep_alive: bool = False
    authorization: bytes | None = None
    takes_gzip: bool = False
    has_fields: bool = False
    """Whether there is a header that sets a request field: Idempotency-Key, If-Match or If-None-Match."""
    is_in_step: bool = False
    """Whether the request comes from a step of a durable job."""
    request_id_ttl_ms: bytes | None = None
    """The header Simpul-Request-Id-Ttl-Ms, which says how long the request's outcome must be kept for retries."""
    request_id_min_ttl_ms: int = 0
    """The header Simpul-Request-Id-Min-Ttl-Ms, which permits a shorter time. It is 0 unless that header is a number."""
    expects_continue: bool = False
    """Whether the client waits for a `100 Continue` before it sends the body."""
    scope: dict[str, Any] | None = None
    """The request's own part of the ASGI scope, if the application handles the request."""

    @classmethod
    def of(
        cls, endpoint: RequestHandler | None, target: bytes, headers: Headers, names: Mapping[bytes, bytes]
    ) -> "Head":
        """Build a head from parsed headers. `names` has the same headers as a mapping."""
        return cls(
            endpoint.with_combining if endpoint and b"simpul-combine" in names else endpoint,
            target,
            headers,
            False,
            key_in(headers) if b"authorization" in names else None,
            b"accept-encoding" in names and takes_gzip(headers),
            not _FOR_FIELDS.isdisjoint(names),
            names.get(b"simpul-in-step", b"").strip() == b"1",
            names.get(b"simpul-request-id-ttl-ms"),
            _milliseconds(names.get(b"simpul-request-id-min-ttl-ms", b"")),
        )

    @property
    def declared_bytes(self) -> int | None:
        """The length of the body, if the head declares it."""
        declared = next((value for name, value in self.headers if name == b"content-length"), None)
        return None if declared is None else int(declared.lstrip(b"0") or b"0")


_FORGOTTEN = Head(None, b"", [])


class Exchange:
    """A request and the state of its response. uvicorn's protocol uses it like its own RequestResponseCycle."""

    disconnected = response_complete = False
    task: Any = None
    refusal: SimpulError | None = None
    """The error for the request's API key, if it was refused. The body of such a request is discarded."""
    warning: str | None = None
    """The warning to add to the response if the request's query string was ignored."""
    on_disconnect: Callable[[Exception], None] | None = None
    """Called if the client disconnects. It is set only while the request waits, as for a lock or a message."""

    def __init__(self, head: Head, body: bytes = b"") -> None:
        self.head = head
        self.body = body
        self.keep_alive = head.keep_alive

    @property
    def is_in_step(self) -> bool:
        return self.head.is_in_step

    def decode(self) -> Any:
        return self.head.endpoint.decode(self)  # type: ignore[union-attr]  # only an endpoint hands it to `invoke`

    def peek(self, kind: type[Fields]) -> Fields | None:
        try:
            return msgspec.json.decode(self.body, type=kind)
        except UNREADABLE:
            return None

    def forget_request(self) -> None:
        """Free the head and body after decoding, so that a waiting request keeps only its decoded fields in memory."""
        self.head, self.body = _FORGOTTEN, b""

    @property
    def message_event(self) -> "Exchange":
        return self

    def set(self) -> None:
        """Called by uvicorn, through `message_event`, when the client has disconnected."""
        if self.on_disconnect is not None:
            self.on_disconnect(CallerGone())


def _milliseconds(header: bytes) -> int:
    digits = header.strip()
    return int(digits) if digits.isdigit() and len(digits) <= _DIGITS_MAX else 0


def key_in(headers: Headers) -> bytes | None:
    """The value of the header `Authorization`."""
    for name, value in headers:
        if name == b"authorization":
            return value
    return None
