"""The rules for a step whose return type has the models of an SDK. See common/payload/sdk_models.py."""

from __future__ import annotations

from typing import Any

import msgspec

from simpul.common.payload import decode
from simpul.common.payload.sdk_models import decode_or_construct, encode_all_fields, encode_set_fields, is_sdk_model
from simpul.common.payload.value_changes import differences

MISMATCH_ADVICE = "annotate the full type, as in -> ParsedChatCompletion[City], or return a dict"


def stored_form(result: Any, kind: Any) -> Any:
    """The result as JSON without the unset fields of its SDK models, if that is read back equal, or else unchanged.
    Raises TypeError or ValueError for a result that does not fit its type in any form.
    """
    raw = encode_set_fields(result)
    try:
        copy = decode(raw, kind)
    except ValueError:
        if _is_valid(encode_all_fields(result), kind):
            return result  # that form passes validation, so a replay need not construct it
        copy = decode_or_construct(raw, kind)
    return result if any(differences(result, copy, "")) else msgspec.Raw(raw)


def _is_valid(raw: bytes, kind: Any) -> bool:
    try:
        decode(raw, kind)
    except ValueError:
        return False
    return True


def constructed(raw: bytes | msgspec.Raw, kind: Any, returned: Any) -> Any:
    """Reads a result that has failed validation. Raises ValueError, also if the function has `returned` something
    else in place of an SDK model, such as a dict.
    """
    copy = decode_or_construct(raw, kind)
    if returned is msgspec.UNSET:  # a replay
        return copy
    for difference in differences(returned, copy, "the result"):
        declared = type(difference.arrived)
        if is_sdk_model(declared) and not isinstance(difference.given, declared):
            raise ValueError(difference.text)
    return copy
