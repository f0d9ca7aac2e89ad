"""Predicts whether a node accepts a put. Only the node refuses one, so a doubt merely keeps it out of a group."""

from __future__ import annotations

import re
from typing import Annotated

import msgspec

from simpul.api_types import CACHE_TTL_MS_MAX, NAME_BYTES_MAX, PAYLOAD_DEPTH_MAX

_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f]")
_ALIKE = bytes.maketrans(b"123456789{", b"000000000[")
"""Makes all digits alike, and all opening brackets."""
_DIGITS_OF_LARGEST_DOUBLE = b"0" * 309


class _CheckedFields(msgspec.Struct):
    key: str
    ttl_ms: Annotated[int, msgspec.Meta(ge=1, le=CACHE_TTL_MS_MAX)] | None = None


_decode = msgspec.json.Decoder(_CheckedFields).decode


def looks_valid(body: bytes) -> bool:
    """`body` is the request of a small put without options."""
    if len(body) > 2 * PAYLOAD_DEPTH_MAX:
        outline = body.translate(_ALIKE)
        if outline.count(b"[") > PAYLOAD_DEPTH_MAX or _DIGITS_OF_LARGEST_DOUBLE in outline:
            return False
    try:
        key = _decode(body).key
    except msgspec.DecodeError:
        return False
    return 0 < len(key.encode()) <= NAME_BYTES_MAX and (key.isprintable() or not _CONTROL.search(key))
