"""Attributes that most locks and holds never use, and that are costly to create."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Generic, TypeVar

Value = TypeVar("Value")


class LazyAttribute(Generic[Value]):
    """Creates the value at its first use. Unlike with `cached_property`, concurrent threads get the same value, and
    there is no mutex that a forked child could inherit in its locked state.

    A copy of the instance shares the value only if it exists, so the class's `__getstate__` must use the attribute.
    """

    def __init__(self, create: Callable[[], Value]) -> None:
        self._create = create

    def __set_name__(self, _: type, name: str) -> None:
        self._name = name

    def __get__(self, instance: Any, _: type | None = None) -> Value:
        if instance is None:
            return self  # type: ignore[return-value]
        attributes: dict[str, Value] = vars(instance)
        return attributes.setdefault(self._name, self._create())
