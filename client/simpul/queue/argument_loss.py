"""Finds what an argument of a task would lose in its round trip through JSON, so that the caller can be warned."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Any

import msgspec

_SCALARS = (str, int, float, type(None))


def is_plain(value: Any) -> bool:
    """Whether the value is usable without type information. A tuple arrives as a list, which serves as well."""
    if isinstance(value, dict):
        return all(isinstance(key, str) and is_plain(part) for key, part in value.items())
    if isinstance(value, (list, tuple)):
        return all(map(is_plain, value))
    return isinstance(value, _SCALARS) and not isinstance(value, Enum)


def losses(given: Any, arrived: Any, path: str) -> Iterator[str]:
    """Describes what Pydantic models in `given` did not read back from their own JSON. They raise no error for it."""
    if isinstance(given, _SCALARS):
        return
    if hasattr(given, "get_secret_value") and hasattr(arrived, "get_secret_value"):
        if given.get_secret_value() != arrived.get_secret_value():
            yield (
                f"{path} is a secret, which Pydantic writes as asterisks. Pass a name by which the task can look it "
                "up, or reveal it with a field_serializer: whoever may read the topic then sees it"
            )
    elif isinstance(given, (list, tuple)) and isinstance(arrived, (list, tuple)):
        for index, (part, copy) in enumerate(zip(given, arrived, strict=False)):
            yield from losses(part, copy, f"{path}[{index}]")
    elif isinstance(given, Mapping) and isinstance(arrived, Mapping):
        for (key, part), copy in zip(given.items(), arrived.values(), strict=False):
            yield from losses(part, copy, f"{path}.{key}")
    else:
        for name in _fields_of(arrived):
            if not hasattr(given, name):
                continue
            part, copy = getattr(given, name), getattr(arrived, name)
            if _was_not_read(given, arrived, name) and part != copy:
                yield (
                    f"{path}.{name} would be lost: {type(arrived).__name__} does not read it under the name that it "
                    "writes. Give the field one alias for both"
                )
            yield from losses(part, copy, f"{path}.{name}")


def first_change(given: Any, arrived: Any, path: str) -> str | None:
    """Describes the first difference between a value and its copy. It names types, because values may be secret."""
    pending = [(given, arrived, path)]
    while pending:
        given, arrived, path = pending.pop()
        if _is_equal(given, arrived):
            continue
        if isinstance(given, Mapping) and isinstance(arrived, Mapping):
            for key in given:
                if key not in arrived:
                    return f"{path} has a key of type {type(key).__name__} that would arrive changed"
            parts = [(given[key], arrived[key], f"{path}[{key!r}]") for key in given]
        elif type(given) is not type(arrived):
            return f"{path} would arrive as {type(arrived).__name__} instead of {type(given).__name__}"
        elif isinstance(given, (list, tuple)) and len(given) == len(arrived):
            parts = [(item, arrived[index], f"{path}[{index}]") for index, item in enumerate(given)]
        elif _is_record(given):
            parts = [
                (getattr(given, name), getattr(arrived, name, None), f"{path}.{name}") for name in _fields_of(given)
            ]
        else:
            return f"{path} would arrive with another value"
        pending += reversed(parts)
    return None


def _is_equal(given: Any, arrived: Any) -> bool:
    try:
        return bool(given == arrived)
    except Exception:
        return False  # a class may expect only its own instances in `__eq__`


def _is_record(value: Any) -> bool:
    """Records are also compared by their fields, because they need not define equality."""
    return hasattr(value, "model_fields_set") or dataclasses.is_dataclass(value) or isinstance(value, msgspec.Struct)


def _fields_of(record: Any) -> list[str]:
    """Without those that a model leaves out on purpose."""
    if hasattr(record, "model_fields_set"):
        return [name for name, field in type(record).model_fields.items() if not field.exclude]
    if dataclasses.is_dataclass(record):
        return [field.name for field in dataclasses.fields(record) if hasattr(record, field.name)]
    return list(record.__struct_fields__) if isinstance(record, msgspec.Struct) else []


def _was_not_read(given: Any, arrived: Any, name: str) -> bool:
    return name in getattr(given, "model_fields_set", ()) and name not in getattr(arrived, "model_fields_set", (name,))
