"""The state of a record that reading its JSON does not rebuild: private attributes, excluded and computed fields."""

from __future__ import annotations

from datetime import datetime, time
from decimal import Decimal
from enum import Enum
from functools import lru_cache
from typing import Any

from simpul.common.payload import decode, to_json
from simpul.common.payload.notes import Notes
from simpul.common.payload.parts import is_equal
from simpul.common.payload.standard_types import TIMES, as_standard
from simpul.common.payload.zones import has_changing_offset, in_zone, zone_name_of, zone_named
from simpul.common.secret_names import suggests_secret_number

_MISSING: Any = object()
_NEVER_TEXT = TIMES | {type(None), bool, int, float, Decimal}


def notes_with_value(value: Any) -> Notes | None:
    """Notes that contain the value itself. None unless it has a standard type, and they restore all of it."""
    zone_name = zone_name_of(value) if isinstance(value, (datetime, time)) else None
    if zone_name is None and isinstance(value, (datetime, time)) and has_changing_offset(value):
        return None
    try:
        json = to_json(value)
        (copy,) = as_standard([decode(json)], type(value).__name__)
    except (TypeError, ValueError):
        return None
    if zone_name and (zone := zone_named(zone_name)):
        copy = in_zone(copy, zone)
    if type(copy) is not type(value) or not is_equal(copy, value):
        return None
    return Notes(zone=zone_name, standard=type(value).__name__, json=json.decode())


def notes_with_private_value(name: str, value: Any) -> Notes | None:
    """Only numbers and times travel. Any text may be a secret, which the program has kept out of the JSON."""
    return notes_with_value(value) if type(value) in _NEVER_TEXT and not suggests_secret_number(name) else None


@lru_cache(maxsize=1024)
def excluded_fields(model: Any) -> tuple[str, ...]:
    return tuple(name for name, field in model.model_fields.items() if field.exclude)


def changed_excluded_fields(model: Any, copy: Any) -> list[str]:
    """The fields with `exclude=True`, unless the copy has the same value from a default or a validator."""
    kind: Any = type(model)
    values, copies = vars(model), getattr(copy, "__dict__", {})
    return [
        name
        for name in excluded_fields(kind)
        if name not in values or not is_equal(values[name], copies.get(name, _MISSING))
    ]


def private_attributes(model: Any) -> dict[str, Any]:
    attributes = getattr(model, "__pydantic_private__", None)
    return {} if attributes is None else attributes


def changed_private_attributes(model: Any, copy: Any) -> list[str]:
    """The private attributes that the copy would lack, or show with another value. An object that equals only itself,
    such as a connection or a lock, is left to the copy to create.
    """
    values, copies = private_attributes(model), private_attributes(copy)
    lost_earlier = values.absent if isinstance(values, PrivateAttributes) else ()
    changed = []
    for name in dict.fromkeys([*copies, *values, *sorted(lost_earlier)]):
        value = values.get(name, _MISSING)
        is_resource = _has_default_equality(type(value)) and not isinstance(value, (Enum, type(None)))
        if value is _MISSING or not (is_resource or is_equal(value, copies.get(name, _MISSING))):
            changed.append(name)
    return changed


def _has_default_equality(kind: type) -> bool:
    return not any("__eq__" in vars(base) for base in kind.__mro__[:-1])


class PrivateAttributes(dict[str, Any]):
    """The private attributes of a copy. Reading one that has not arrived raises an error that names the cure."""

    def __init__(self, model: str, present: dict[str, Any], absent: frozenset[str]) -> None:
        super().__init__({name: value for name, value in present.items() if name not in absent})
        self._model, self.absent = model, absent

    def __missing__(self, name: str) -> Any:
        if name not in self.absent:
            raise KeyError(name)
        raise AttributeError(
            f"{self._model}.{name} was not stored with its model: a private attribute travels only if it is None, a "
            "bool, a number or a time, and its name suggests no secret. For a memo, use functools.cached_property. "
            "For other data, use a field"
        )
