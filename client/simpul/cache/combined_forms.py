"""What differs between combined puts, increments and rate limits. `aio/combined_calls.py` has what they share."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

import msgspec

from simpul.cache import put_validity


class CombinedForm(NamedTuple):
    """The request form that carries several calls of one operation."""

    path: str
    field: bytes
    """The field of the request that lists the calls."""
    looks_valid: Callable[[bytes], bool] | None
    """Whether a node will probably accept a call's body. None if only such calls have `may_combine`."""
    split_response: Callable[[bytes], list[bytes | None]]
    """Returns what each caller reads of the response that it would have got alone, or None for a skipped call."""
    warns_of_loss: bool
    """Whether to log a warning if the event loop shuts down before a node has confirmed a call."""


class _Stored(msgspec.Struct):
    versions: list[int]


class _Added(msgspec.Struct):
    values: list[int | None]
    """The sum of each call, or None if it was skipped."""


class _Decided(msgspec.Struct):
    admitted_ms: int
    verdicts: list[int]
    """Two numbers for each call: its `retry_after_ms`, or -1 if it was skipped, and its `remaining`."""


_decode_stored = msgspec.json.Decoder(_Stored).decode
_decode_added = msgspec.json.Decoder(_Added).decode
_decode_decided = msgspec.json.Decoder(_Decided).decode


def _split_versions(body: bytes) -> list[bytes | None]:
    return [b'{"ok":true,"version":%d}' % version for version in _decode_stored(body).versions]


def _split_sums(body: bytes) -> list[bytes | None]:
    return [None if value is None else b'{"value":%d}' % value for value in _decode_added(body).values]


def _split_verdicts(body: bytes) -> list[bytes | None]:
    decided = _decode_decided(body)
    allowed = b'{"allowed":true,"remaining":%%d,"retry_after_ms":0,"admitted_ms":%d}' % decided.admitted_ms
    responses: list[bytes | None] = []
    for retry_after_ms, remaining in zip(decided.verdicts[::2], decided.verdicts[1::2], strict=True):
        if retry_after_ms == 0:
            responses.append(allowed % remaining)
        elif retry_after_ms > 0:
            responses.append(b'{"allowed":false,"remaining":%d,"retry_after_ms":%d}' % (remaining, retry_after_ms))
        else:
            responses.append(None)
    return responses


PUTS = CombinedForm("/cache/put", b"puts", put_validity.looks_valid, _split_versions, warns_of_loss=True)
INCREMENTS = CombinedForm("/cache/increment", b"increments", put_validity.looks_valid, _split_sums, warns_of_loss=True)
# A correct program may end while its requests wait for their verdicts.
RATE_LIMITS = CombinedForm("/cache/rate-limit", b"calls", None, _split_verdicts, warns_of_loss=False)
AFTER_RATE_LIMITS = frozenset(
    ("/cache/rate-limit", "/cache/rate-limits", "/cache/correct-rate-limit", "/cache/reset-rate-limit")
)
"""The paths whose requests must not overtake an earlier rate limit, because they use the same counts."""
