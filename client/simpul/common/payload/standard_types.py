"""The types that notes can restore without an annotation. No other class is ever built from a name in the notes."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from decimal import Decimal
from types import GenericAlias
from typing import Any
from uuid import UUID

import msgspec

from simpul.common.payload.parts import SCALARS

TIMES: frozenset[type] = frozenset({date, datetime, time, timedelta})
TEXT_FORMS: frozenset[type] = TIMES | {Decimal, UUID, bytes}
"""JSON has these as strings."""
SETS: frozenset[type] = frozenset({set, frozenset})
BYTES: frozenset[type] = frozenset({bytes, bytearray, memoryview})
RESTORED_NAMES = frozenset(kind.__name__ for kind in TEXT_FORMS | SETS | {int})
"""A part that the reader's annotation leaves open gets one of these types back. Only a key loses the type `int`."""
_BY_NAME = {kind.__name__: kind for kind in TEXT_FORMS | SETS | SCALARS | {list, tuple, dict}}


def is_text_form(kind: type) -> bool:
    """A driver's own class of the same name counts too, such as the UUID of asyncpg."""
    standard = _BY_NAME.get(kind.__name__)
    return standard in TEXT_FORMS and issubclass(kind, standard)


def as_standard(parts: list[Any], name: str) -> list[Any]:
    """Converts decoded JSON values to the type of that name. Raises ValueError, whose text quotes no value."""
    if name not in _BY_NAME:
        raise ValueError("this client does not know that type")
    kind = _BY_NAME[name]
    try:
        converted: list[Any] = (
            list(map(int, parts)) if kind is int else msgspec.convert(parts, GenericAlias(list, kind))
        )
    except (TypeError, ValueError):
        raise ValueError("its JSON has another form") from None
    if kind in SETS and list(map(len, converted)) != list(map(len, parts)):
        raise ValueError("two members have the same JSON")
    return converted
