"""The headers of a POST that set a field of its request, or say how long its outcome is kept for retries."""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

from simpul_server.api.operation import Operation
from simpul_server.error_registry import FieldInvalid
from simpul_server.http.codec.body import (
    idempotency_key,
)
from simpul_server.http.codec.conditions import condition_of
from simpul_server.http.problem import Headers
from simpul_server.limits import INTEGER_MAX
from simpul_server.settings.config import Config

_REQUEST_ID_TTL_MS_MIN = 1_000


def apply_field_headers(declared: Operation, headers: Headers, request: Any) -> None:
    """Set `request_id` from Idempotency-Key, and `if_version` from If-Match or If-None-Match. Raises FieldInvalid."""
    given = dict(headers)
    if b"idempotency-key" in given and _takes_request_id(declared):
        _apply_idempotency_key(headers, request)
    if b"if-match" in given or b"if-none-match" in given:
        if not declared.takes_condition:
            field = "If-Match" if b"if-match" in given else "If-None-Match"
            raise FieldInvalid(field=field, reason="works only for a put of one value")
        _make_conditional(headers, request)


def _takes_request_id(declared: Operation) -> bool:
    return "request_id" in declared.request.__struct_fields__


def _apply_idempotency_key(headers: Headers, request: Any) -> None:
    key = idempotency_key(headers)
    if request.request_id not in (None, key):
        raise FieldInvalid(field="request_id", reason="differs from the Idempotency-Key header")
    request.request_id = key


def _make_conditional(headers: Headers, request: Any) -> None:
    if_version = condition_of(headers)
    if request.if_version not in (None, if_version):
        raise FieldInvalid(field="if_version", reason="differs from the If-Match or If-None-Match header")
    request.if_version = if_version


def request_id_ttl_parser(declared: Operation, config: Config) -> Callable[[bytes], int]:
    """Return the operation's parser of the header Simpul-Request-Id-Ttl-Ms.

    The parser returns how long the request's outcome is kept for retries, or 0 for the default, and raises
    FieldInvalid. It caches its results, because a client sends the same header with every request.
    """
    takes_ttl = _takes_request_id(declared) and not declared.has_fixed_outcome_ttl

    @lru_cache(maxsize=8)
    def parse(header: bytes) -> int:
        if not takes_ttl:
            return 0
        digits = header.strip()
        if not digits.isdigit() or len(digits) > len(str(INTEGER_MAX)):
            raise FieldInvalid(field="Simpul-Request-Id-Ttl-Ms", reason="is not a whole number of milliseconds")
        return min(max(int(digits), _REQUEST_ID_TTL_MS_MIN), config.outcome_keep_ms)

    return parse
