"""The result of a step whose function has no return annotation. The job gets it in its JSON form.

A Decimal and bytes would become text, and so would a key of any other type. A program goes on with such a value as if
it were the original, and computes "1212" in place of 24. So notes mark these parts, and only an annotated function can
read the result. All else, such as a UUID, a time, a set, a dataclass or a model, has a JSON form that programs rely on.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import msgspec

from simpul.common.payload import decode, encode
from simpul.common.payload.notes import StoredNotes
from simpul.common.payload.parts import shape_of
from simpul.common.payload.scan import NonTextKeys, parts_by_class
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import Packed, pack, unpack

_MISTAKEN_FOR_TEXT = (Decimal, bytes, bytearray, memoryview)
_SEQUENCES = ("list", "tuple", "deque", "set")


def packed(result: Any) -> Packed:
    """Raises what `encode` raises."""
    json = encode(result)
    if not _has_misleading_part(result):
        return Packed(json)
    return pack(_with_only_misleading_parts(result), None, "the result", "job", json=json)


def read(raw: bytes | msgspec.Raw, notes: StoredNotes, name: str) -> Any:
    """Raises ValueChanged for a result with a marked part."""
    try:
        return unpack(raw, None, notes, name)
    except ValueChanged as error:
        raise ValueChanged(
            f"{error}. The step's function needs a return annotation whose names are imported at run time, or "
            "`-> Any` for the JSON form"
        ) from None


def _has_misleading_part(result: Any) -> bool:
    groups = parts_by_class(result, enters_records=False)
    return any(issubclass(kind, (*_MISTAKEN_FOR_TEXT, NonTextKeys)) for kind, _ in groups)


def _with_only_misleading_parts(value: Any) -> Any:
    """Gives all other parts their JSON form, so that they get no notes, and an annotation need not restore them."""
    shape = shape_of(value)
    if shape == "dict":
        return {_plain_if_text(key): _with_only_misleading_parts(item) for key, item in value.items()}
    if shape in _SEQUENCES:
        return [_with_only_misleading_parts(item) for item in value]
    return value if isinstance(value, _MISTAKEN_FOR_TEXT) else decode(encode(value))


def _plain_if_text(key: Any) -> Any:
    return str.__str__(key) if isinstance(key, str) else key
