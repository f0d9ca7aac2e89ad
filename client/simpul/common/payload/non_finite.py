"""Refuses NaN and infinity, because the encoders write null in their place."""

from __future__ import annotations

import json
import math
import re
from contextlib import suppress
from enum import Enum
from functools import lru_cache
from typing import Any

import msgspec

from simpul.common.payload.core_schemas import schemas_in
from simpul.common.payload.parts import SCALARS, inherits_from_pydantic
from simpul.common.payload.scan import parts_by_class

_NO_FLOATS = SCALARS - {float}
_PACKED_FLOAT = b"\xcb"
_PACKED_NON_FINITE = re.compile(_PACKED_FLOAT + rb"[\x7f\xff][\xf0-\xff]")
"""In MessagePack, the marker of a float, its sign, and an exponent whose bits are all set."""
_SCHEMAS_WITHOUT_FLOATS = ("str", "int", "bool", "none", "decimal", "date", "datetime", "time", "uuid")


def may_show_nan(raw: bytes) -> bool:
    """Whether this JSON has a word that an encoder writes for NaN or infinity."""
    # The search for one byte is several times as fast as that for a word.
    return b"null" in raw or (b"N" in raw and b"NaN" in raw) or (b"I" in raw and b"Infinity" in raw)


def may_hold_nan(value: Any) -> bool:
    """A cheap test that spares most values `refuse_nan`."""
    with suppress(TypeError, ValueError, OverflowError):  # for a model, or another part that MessagePack lacks
        if not _may_pack_nan(value):
            return False
    for kind, parts in parts_by_class(value, skipped=_NO_FLOATS):
        if issubclass(kind, float):
            is_suspect = not all(map(math.isfinite, parts))
        elif issubclass(kind, Enum):
            is_suspect = may_hold_nan([member.value for member in {id(part): part for part in parts}.values()])
        else:
            is_suspect = hasattr(parts[0], "model_dump_json") and _may_compute_floats(kind)  # also a lazy proxy
        if is_suspect:
            return True
    return False


def _may_pack_nan(value: Any) -> bool:
    """Writing MessagePack and searching it is several times as fast as a walk through a nested value."""
    packed = msgspec.msgpack.encode(value)
    first, last = packed.find(_PACKED_FLOAT), packed.rfind(_PACKED_FLOAT)  # these skip a long text faster
    return first >= 0 and _PACKED_NON_FINITE.search(packed, first, last + 3) is not None


@lru_cache(maxsize=1024)
def _may_compute_floats(kind: Any) -> bool:
    """Whether the JSON of a model can have floats that are not the values of its fields."""
    schema = kind.__pydantic_core_schema__ if inherits_from_pydantic(kind, "model_dump_json") else None
    return not isinstance(schema, dict) or any(map(_is_float_function, schemas_in(schema)))


def _is_float_function(schema: dict[str, Any]) -> bool:
    """Whether this is a computed field or a serializer of the program that may return a float."""
    function = schema.get("function")  # that of a validator is wrapped in a dictionary
    is_serializer = callable(function) and _is_of_program(function)
    return (is_serializer or schema["type"] == "computed-field") and not _has_no_floats(schema.get("return_schema"))


def _is_of_program(function: Any) -> bool:
    return not str(getattr(function, "__module__", "")).startswith("pydantic.")


def _has_no_floats(schema: Any) -> bool:
    if isinstance(schema, dict) and schema.get("type") == "nullable":
        schema = schema["schema"]
    return isinstance(schema, dict) and schema.get("type") in _SCHEMAS_WITHOUT_FLOATS


def refuse_nan(value: Any, raw: bytes, place: str = "") -> None:
    """Raises ValueError. `value` consists of built-in collections, and `raw` is what an encoder wrote for it."""
    try:
        _encode_strictly(value)
    except (TypeError, ValueError):
        # Or a key is neither a text nor a number, or the model writes these numbers in a form of its own.
        _find_nan(value, json.loads(raw, parse_constant=_nothing), place)


def _find_nan(value: Any, written: Any, place: str) -> None:
    if written is None and isinstance(value, float) and not math.isfinite(value):
        raise ValueError(
            f"{place.lstrip('.') or 'the value'} is {value}: NaN and infinity have no form in JSON. Send None or a "
            "text instead"
        )
    if isinstance(value, dict) and isinstance(written, dict):
        for (key, part), written_part in zip(value.items(), written.values(), strict=False):
            _find_nan(part, written_part, f"{place}.{key}")
    elif isinstance(value, (list, tuple, set, frozenset)) and isinstance(written, list):
        for at, (part, written_part) in enumerate(zip(value, written, strict=False)):
            _find_nan(part, written_part, f"{place}[{at}]")


def _nothing(_: Any) -> None:
    """Stands for a value of a type that an encoder does not know."""


_encode_strictly = json.JSONEncoder(allow_nan=False, default=_nothing).encode
