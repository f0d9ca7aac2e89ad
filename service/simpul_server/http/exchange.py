"""One in-flight request of a connection."""

from collections.abc import Callable, Mapping
from typing import Any, Protocol

import msgspec

from simpul_server.api.invoke import BoundOperation
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.api.request import Fields
from simpul_server.errors import SimpulError
from simpul_server.http.body import UNREADABLE
from simpul_server.http.compression import takes_gzip
from simpul_server.http.problem import Headers, HttpResponse

_FOR_FIELDS = frozenset((b"idempotency-key", b"if-match", b"if-none-match"))


class RequestHandler(Protocol):
    """An endpoint, as a connection sees it."""

    operation: BoundOperation
    with_combining: "RequestHandler"
    """Handles the requests that have the header `Simpul-Combine`."""

    async def handle(self, exchange: "Exchange", caller: RemoteCaller, /) -> HttpResponse: ...

    async def decode(self, exchange: "Exchange", /) -> Any: ...


class Head(msgspec.Struct):
    """What the head of a request says. Requests with the same bytes in their heads may share one."""

    endpoint: RequestHandler | None
    """None if the application handles the request."""
    target: bytes
    """The path and the query."""
    headers: Headers
    keep_alive: bool = False
    authorization: bytes | None = None
    takes_gzip: bool = False
    has_fields: bool = False
    """Whether a header stands for a field of the request."""
    is_in_step: bool = False
    """Whether the request comes from a step of a durable job."""
    request_id_ttl_ms: bytes | None = None
    """The header with the time for which the client needs its request id."""
    expects_continue: bool = False
    """Whether the client waits for a `100 Continue` before it sends the body."""
    scope: dict[str, Any] | None = None
    """The request's own part of the ASGI scope, if the application handles the request."""

    @classmethod
    def of(
        cls, endpoint: RequestHandler | None, target: bytes, headers: Headers, names: Mapping[bytes, bytes]
    ) -> "Head":
        """`names`: the headers by name."""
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
    """Why its key was not accepted. Then its body is not kept."""
    warning: str | None = None
    """What the response says about an ignored query."""
    on_disconnect: Callable[[Exception], None] | None = None
    """Set while the request waits."""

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
        """Release the raw request after it is decoded. So a waiting request uses no more memory than its fields."""
        self.head, self.body = _FORGOTTEN, b""

    @property
    def message_event(self) -> "Exchange":
        return self

    def set(self) -> None:
        """Called by uvicorn, through `message_event`, when the client has disconnected."""
        if self.on_disconnect is not None:
            self.on_disconnect(CallerGone())


def key_in(headers: Headers) -> bytes | None:
    """The value of the header `Authorization`."""
    for name, value in headers:
        if name == b"authorization":
            return value
    return None
