"""Finds what an argument of a task would lose in its round trip through JSON, so that the caller can be warned."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Any

from simpul.common.payload.orm_rows import LOAD_ADVICE, unloaded_columns
from simpul.common.payload.value_changes import fields_of, first_change

__all__ = ["first_change", "is_plain", "losses"]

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
        unloaded = unloaded_columns(given)  # reading an attribute loads them
        for name in fields_of(arrived):
            if not hasattr(given, name):
                continue
            part, copy = getattr(given, name), getattr(arrived, name)
            if _was_not_read(given, arrived, name) and part != copy:
                yield f"{path}.{name} would be lost: " + (
                    f"the column is expired or not loaded. {LOAD_ADVICE}"
                    if name in unloaded
                    else f"{type(arrived).__name__} does not read it under the name that it writes. Give the field "
                    "one alias for both"
                )
            yield from losses(part, copy, f"{path}.{name}")


def _was_not_read(given: Any, arrived: Any, name: str) -> bool:
    return name in getattr(given, "model_fields_set", ()) and name not in getattr(arrived, "model_fields_set", (name,))
