"""Refusals as application/problem+json (RFC 9457)."""

from typing import Any

import msgspec

from simpul_server.errors import SimpulError
from simpul_server.runtime import system_calls

RETRY_AFTER_S = 1
RETRY_AFTER_S_MAX = 3
"""The largest Retry-After for `store_busy`. The value is random, so that clients do not all retry at the same time."""
_TOO_MANY = "store_busy"
ALIKE_ON_EVERY_NODE = frozenset(
    (
        *("locks_held_back", "generation_delayed", "generation_exhausted", _TOO_MANY, "quota_exceeded", "topic_full"),
        *("store_out_of_memory", "store_nearly_full", "long_lease_refused", "store_disk_failed"),
    )
)
"""The error codes with status 429 or 5xx that every other node would return, too.

After any other 429 or 5xx, the node closes the connection. Behind a load balancer, only a new connection can reach
another node.
"""
CLOSE = (b"connection", b"close")
_encode = msgspec.json.Encoder().encode

Headers = list[tuple[bytes, bytes]]
HttpResponse = tuple[int, Headers | None, bytes]
"""Status, headers and body. None means the headers of a plain 200."""
JSON = "application/json"


def headers_of(body: bytes, content_type: str = JSON) -> Headers:
    return [(b"content-type", content_type.encode()), (b"content-length", b"%d" % len(body))]


def closing(headers: Headers) -> Headers:
    """The headers of the last response on a connection."""
    return headers if CLOSE in headers else [*headers, CLOSE]


def problem(error: SimpulError, extra: dict[str, Any] | None = None) -> tuple[int, Headers, bytes]:
    """Return the status, headers and body for an error. `type` is a path at which every node explains the error.

    This also clears the error's traceback. Its frames refer to the request, which may refer to the error, and only the
    garbage collector would free that reference cycle.
    """
    error.__traceback__ = error.__context__ = None
    document = {
        **(extra or {}),
        "type": f"/problems/{error.code}",
        "title": error.title,
        "status": error.status,
        "code": error.code,
        "detail": error.detail,
        "action": error.advice,
        "retry": error.retry,
        **error.fields,
    }
    body = _encode(document)
    headers = headers_of(body, "application/problem+json")
    if error.status in (429, 503):
        is_one_of_many = error.code == _TOO_MANY
        pause_s = system_calls.rng.randint(1, RETRY_AFTER_S_MAX) if is_one_of_many else RETRY_AFTER_S
        headers.append((b"retry-after", b"%d" % pause_s))
    if (error.status == 429 or error.status >= 500) and error.code not in ALIKE_ON_EVERY_NODE:
        headers.append(CLOSE)
    if error.status == 415:
        headers.append((b"accept-encoding", b"identity"))
    if "allowed" in error.fields:
        headers.append((b"allow", str(error.fields["allowed"]).encode()))
    return error.status, headers, body
