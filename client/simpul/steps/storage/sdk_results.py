"""The rules for a step whose return type has the models of an SDK. See common/payload/sdk_models.py."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import msgspec

from simpul.common.payload import decode, encode
from simpul.common.payload.comparison import compare
from simpul.common.payload.sdk_models import (
    decode_or_construct,
    encode_all_fields,
    encode_set_fields,
    has_sdk_model,
    is_sdk_model,
)
from simpul.common.payload.values import Packed, pack_result

MISMATCH_ADVICE = "annotate the full type, as in -> ParsedChatCompletion[City], or return a dict"


def packed(result: Any, kind: Any) -> Packed:
    """Raises what `encode` raises. An SDK may return its own subclass of the declared model, which is read as that."""
    json = _stored_json(result, kind)
    if is_sdk_model(type(result)) and kind in type(result).__mro__[1:]:
        return Packed(json)
    return pack_result(result, kind, json=json, read=read)


def read(raw: bytes | msgspec.Raw, kind: Any) -> Any:
    """`decode`, but it constructs the SDK models that fail validation, as their SDK does."""
    try:
        return decode(raw, kind)
    except ValueError:
        if has_sdk_model(kind):
            with suppress(TypeError, ValueError):  # the error of the validation says more
                return decode_or_construct(raw, kind)
        raise


def _stored_json(result: Any, kind: Any) -> bytes:
    """Without the unset fields of its SDK models, if that is read back equal."""
    with suppress(Exception):  # storing and reading the ordinary form reports the error
        json = encode_set_fields(result)
        # If only the full form passes validation, a replay need not construct that one.
        may_omit_fields = _is_valid(json, kind) or not _is_valid(encode_all_fields(result), kind)
        if may_omit_fields and not compare(result, read(json, kind), "", tuples_as_lists=True).change:
            return json
    return encode(result)


def _is_valid(raw: bytes, kind: Any) -> bool:
    try:
        decode(raw, kind)
    except ValueError:
        return False
    return True
