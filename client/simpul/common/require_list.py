"""Checks lists that users pass."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TypeVar

Value = TypeVar("Value")


def require_list(field: str, values: Iterable[str]) -> list[str]:
    """Raises TypeError for a string, which would otherwise be taken for a list of its letters."""
    if isinstance(values, str):
        raise TypeError(f'{field}: give a list, as ["{values}"]')
    return list(values)


def require_values(field: str, values: Iterable[Value]) -> list[Value]:
    """Raises TypeError for one value that Python can take apart: a text, a dictionary or a Pydantic model."""
    if isinstance(values, (str, bytes, Mapping)) or hasattr(values, "model_dump"):
        raise TypeError(f"{field}: give a list, as [{values!r}]")
    return list(values)
