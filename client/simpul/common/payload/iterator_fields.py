"""Reads the fields that Pydantic holds as iterators, such as `items: Iterable[Order]`, without exhausting them.

Otherwise the caller of a cached function would get a model without items, because storing it has consumed them.
"""

from __future__ import annotations

from collections.abc import Generator, Iterable, Iterator
from functools import lru_cache
from typing import Any, get_args, get_origin


@lru_cache(maxsize=1024)
def iterator_fields(model: Any) -> tuple[str, ...]:
    """The fields of this class that may hold an iterator."""
    return tuple(
        name
        for name, field in model.model_fields.items()
        if any(map(_is_iterable_type, (field.annotation, *get_args(field.annotation))))
    )


def _is_iterable_type(kind: Any) -> bool:
    return any(origin in (Iterable, Generator) for origin in (kind, get_origin(kind)))


def peek(model: Any) -> dict[str, list[Any]]:
    """The items of each field that is an iterator. The field gets a new iterator over that same list."""
    kind: Any = type(model)
    fields, peeked = vars(model), {}
    for name in iterator_fields(kind):
        if not isinstance(fields.get(name), Iterator):
            continue
        items: list[Any] = []
        try:
            items.extend(fields[name])
        except Exception as error:  # Pydantic validates each item only now
            fields[name] = _failing_after(items, error)
        else:
            fields[name], peeked[name] = iter(items), items
    return peeked


def _failing_after(items: list[Any], error: Exception) -> Iterator[Any]:
    yield from items
    raise error


def rewind(model: Any, peeked: dict[str, list[Any]]) -> None:
    vars(model).update({name: iter(items) for name, items in peeked.items()})
