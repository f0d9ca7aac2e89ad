"""Decides whether a response is from a node, and what one from a proxy means.

A node has accepted a request, a node has refused it, or its outcome is unknown. A proxy's response is the third case,
so callers see it as NoAnswer. `refusals.ts` has the same rules.
"""

from __future__ import annotations

import re
from typing import Any

import msgspec

from simpul.error import NoAnswer, SimpulError
from simpul.errors import BY_CODE
from simpul.transport.call import Call
from simpul.transport.error_messages import detail_and_action
from simpul.transport.paths import OPERATOR_PATHS, OPERATOR_PREFIX, PLAIN_OK, SETTLED, SUCCESS_PATTERNS, UPKEEP

_UPKEEP_PATTERNS = dict.fromkeys(UPKEEP, SETTLED + b"|" + PLAIN_OK)
_SIGNS_OF_SUCCESS = {path: re.compile(pattern) for path, pattern in (_UPKEEP_PATTERNS | SUCCESS_PATTERNS).items()}
"""What the client needs from these responses. A gateway's maintenance notice may be JSON with status 200."""
_NOTICE_FIELD = re.compile("code|detail|errors?|maintenance|message|msg|ok|status|statusCode|success")
"""On other paths, a notice has only these fields. A node sends some of them among others, in any order."""
_MAY_BE_NOTICE = re.compile(rb'\{\s*"(%b)"' % _NOTICE_FIELD.pattern.encode())
_CONFLICTS = (409, 412, 422)
"""Statuses that only the application behind a proxy sends."""
_TRANSIENT = (404, 408, 429)
"""A proxy's 4xx that may end by itself. Traefik responds with 404 while it has no route."""
_CLOSED = (401, 403, 404, 405)
_SMALL_BYTES = 1024
"""No proxy's size limit is below this."""


def is_success(call: Call, status: int, body: bytes) -> bool:
    """Whether a node has accepted the request."""
    if status >= 300 or not body.startswith(b"{"):
        return False
    if call.body and (sign := _SIGNS_OF_SUCCESS.get(call.path)):  # GET /queue/publish reads a topic of that name
        return sign.search(body) is not None
    if body.startswith(b'{"ok":true') or not _MAY_BE_NOTICE.match(body) or re.search(PLAIN_OK, body):
        return True
    return not all(map(_NOTICE_FIELD.fullmatch, _fields_of(body)))


def refusal_of(status: int, body: bytes) -> SimpulError | None:
    """The error in a problem document, or None if this is none."""
    fields = _fields_of(body)
    if not isinstance(code := fields.get("code"), str) or not code or not isinstance(fields.get("action", ""), str):
        return None
    error = BY_CODE.get(code, SimpulError)(*detail_and_action(fields), fields)
    error.code, error.status, error.retry = code, status, fields.get("retry", "no")
    return error


def is_from_node(call: Call, refusal: SimpulError) -> bool:
    """Nodes of all releases send `retry`, but a mock of one may not. Gateways send a `code` too, with a `message`."""
    if refusal.fields.get("retry") in ("no", "later", "same-id") or refusal.status in _CONFLICTS:
        return True
    return not _concerns_lease(call) and "message" not in refusal.fields


def _fields_of(body: bytes) -> dict[str, Any]:
    try:
        return msgspec.json.decode(body, type=dict[str, Any])
    except (msgspec.DecodeError, UnicodeDecodeError):
        return {}


def _concerns_lease(call: Call) -> bool:
    return bool(call.body) and (call.path in UPKEEP or call.path == "/queue/consume" or call.is_atomic_ack)


def _is_for_operators(path: str) -> bool:
    """Whether a proxy may close this path on purpose."""
    return path in OPERATOR_PATHS or re.match(OPERATOR_PREFIX, path) is not None


def is_denial(status: int) -> bool:
    """Whether a proxy's status says that it does not pass on such a request."""
    return 400 <= status < 500 and status not in _TRANSIENT


def foreign_error(
    call: Call, status: int, body: bytes, address: str, *, has_reached_node: bool, previous_status: int = 0
) -> SimpulError:
    """The error for a response that is not a node's. It is final only if it shows a mistake in the configuration: a
    size limit, a closed path, an address at which this client has never reached a node, or a repeated denial.
    """
    is_denied = status == previous_status and status not in _TRANSIENT and not _concerns_lease(call)
    excerpt = " ".join(body[:200].decode(errors="replace").split())
    detail = f"{address} does not respond like a Simpul node: HTTP {status}, {excerpt}"
    action = "Check what is listening at this address."
    if status == 413 and len(call.body) > _SMALL_BYTES and call.path != "/lock/renew":
        error = SimpulError(
            f"A proxy at {address} refuses the {len(call.body)} bytes of {call.path} as too large (HTTP 413).",
            "Raise its limit for request bodies to 4 MB: in nginx, that is client_max_body_size.",
        )
    elif status in _CLOSED and _is_for_operators(call.path):
        error = SimpulError(detail, f"{action} If it is a proxy, it must pass on {call.path}.")
    elif 400 <= status < 500 and (is_denied or not (has_reached_node or call.path in UPKEEP)):
        error = refusal_of(status, body) or SimpulError(detail, action)
    else:
        error = NoAnswer(detail, f"{action} The request may have been executed.")
    error.status = status
    return error
