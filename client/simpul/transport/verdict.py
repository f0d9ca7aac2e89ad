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
from simpul.transport.call import UPKEEP, Call
from simpul.transport.error_messages import detail_and_action

_SIGNS_OF_SUCCESS = {
    path: re.compile(pattern)
    for path, pattern in {
        "/cache/put": rb'"version"',
        "/lock/acquire": rb'"granted"',
        "/lock/downgrade": rb'"downgraded"',
        "/lock/release": rb'"released"',
        "/lock/renew": rb'"renewed"',
        "/queue/ack": rb'"ack"',
        "/queue/bury": rb'"buried"',
        "/queue/consume": rb'"receipt"|"messages"|"message":\s*null',
        "/queue/extend": rb'"extended"',
        "/queue/heartbeat": rb'"cancelling"',
        "/queue/nack": rb'"nack"',
        "/queue/publish": rb'"ids?"',
        "/queue/step": rb'"state"|"steps"',
        "/queue/steps": rb'"steps"',
        "/queue/suspend": rb'"suspended"',
        "/queue/undeliver": rb'"undelivered"',
    }.items()
}
"""What the success of a node of any release contains. A gateway's maintenance response may be JSON with status 200."""
_NO_GATEWAY_FIELD = re.compile(rb'^\{(?!\s*"(code|detail|errors?|maintenance|message|msg|status|statusCode|success)")')
"""For the other paths: no node begins their responses as gateways do."""
_OPERATOR_PATH = re.compile(
    r"/(access|cluster|health|scripts|test)\b|/(lock/force-release|queue/(delete|import|kick|pause|purge|settings))$"
)
"""Paths that a proxy may close on purpose."""
_CLOSED = (401, 403, 404, 405)
_SMALL_BYTES = 1024
"""No proxy's size limit is below this."""


def is_success(call: Call, status: int, body: bytes) -> bool:
    """Whether a node has accepted the request."""
    # GET /queue/ack reads a topic of that name.
    sign = _SIGNS_OF_SUCCESS.get(call.path, _NO_GATEWAY_FIELD) if call.body else _NO_GATEWAY_FIELD
    return status < 300 and body.startswith(b"{") and sign.search(body) is not None


def refusal_of(status: int, body: bytes) -> SimpulError | None:
    """The error in a node's problem document, or None if this is none. Many gateways send a `code`, too."""
    try:
        fields = msgspec.json.decode(body, type=dict[str, Any])
    except (msgspec.DecodeError, UnicodeDecodeError):
        return None
    if not isinstance(fields.get("code"), str) or fields.get("retry") not in ("no", "later", "same-id"):
        return None
    error = BY_CODE.get(fields["code"], SimpulError)(*detail_and_action(fields), fields)
    error.code, error.status, error.retry = fields["code"], status, fields["retry"]
    return error


def foreign_error(call: Call, status: int, body: bytes, address: str, *, has_reached_node: bool) -> SimpulError:
    """The error for a response that is not a node's. It is final only if it shows a mistake in the configuration: a
    size limit, a closed path, or an address at which this client has never reached a node.
    """
    excerpt = " ".join(body[:200].decode(errors="replace").split())
    detail = f"{address} does not respond like a Simpul node: HTTP {status}, {excerpt}"
    action = "Check what is listening at this address."
    if status == 413 and len(call.body) > _SMALL_BYTES and call.path != "/lock/renew":
        error = SimpulError(
            f"A proxy at {address} refuses the {len(call.body)} bytes of {call.path} as too large (HTTP 413).",
            "Raise its limit for request bodies to 4 MB: in nginx, that is client_max_body_size.",
        )
    elif status in _CLOSED and _OPERATOR_PATH.match(call.path):
        error = SimpulError(detail, f"{action} If it is a proxy, it must pass on {call.path}.")
    elif 400 <= status < 500 and not has_reached_node and call.path not in UPKEEP:
        error = SimpulError(detail, action)
    else:
        error = NoAnswer(detail, f"{action} The request may have been executed.")
    error.status = status
    return error
