"""Checks lists that users pass."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, TypeVar

from simpul.common.payload import plain

Value = TypeVar("Value")
# Any stands for an iterable. With that type, checkers would refuse an override that takes only the first form.
NameOrNames = str | Any
MappingOrPairs = Mapping[str, Any] | Any


def require_list(field: str, values: Iterable[str]) -> list[str]:
    """Raises TypeError for a string, which would otherwise be taken for a list of its letters."""
    if isinstance(values, str):
        raise TypeError(f'{field}: give a list, as ["{values}"]')
    try:
        iterator = iter(values)
    except TypeError as error:
        raise TypeError(f"{field}: give a list of strings, not {type(values).__name__}") from error
    return list(iterator)


def require_values(field: str, values: Iterable[Value]) -> list[Value]:
    """Raises TypeError for one value that Python can take apart: a text, a dictionary or a Pydantic model."""
    if _is_single(values):
        raise TypeError(f"{field}: give a list, as [{values!r}]")
    return list(values)


def flattened(arguments: Iterable[Any]) -> tuple[str, ...]:
    """The names of a call that takes them one by one, or as a list."""
    names: list[str] = []
    for argument in arguments:
        is_list = not _is_single(plain(argument)) and isinstance(argument, Iterable)
        names += argument if is_list else [argument]
    return tuple(names)


def by_key(values: Mapping[str, Value] | Iterable[tuple[str, Value]]) -> dict[str, Value]:
    """Raises TypeError for a list of keys, because `dict` would split a key of two letters."""
    if hasattr(values, "items"):
        return dict(values.items())
    pairs = list(values)
    if any(map(_is_single, pairs)):
        raise TypeError('values: give a dictionary or pairs of key and value, as {"a": 1}')
    return dict(pairs)


def _is_single(value: object) -> bool:
    return isinstance(value, (str, bytes, Mapping)) or hasattr(value, "model_dump")
