"""Keeps the JSON and the notes of a task call from the moment when it was made, and notices edits of the call.

A program may change a value after it has passed it, as in `calls.append(store.call(chunk)); chunk.clear()`. That must
not change the call, while an edit of `call.args` must. So the call holds its own copy of each mutable argument.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from typing import Any, Protocol

import msgspec

from simpul.common.payload import decode, encode, plain, to_json
from simpul.common.payload.parts import shape_of
from simpul.common.payload.standard_types import SETS
from simpul.common.payload.values import Packed, is_plain_json, is_plain_with_tuples

_NUMBERS = frozenset({int, float, bool})


class Call(Protocol):
    task: str
    args: list[Any]
    kwargs: dict[str, Any]


class CallEncoding:
    __slots__ = ("_contents", "_parts", "pack_again", "packed")

    def __init__(self, call: Call, packed: Packed, pack_again: Callable[[Any], Packed], *, is_editable: bool) -> None:
        """`pack_again` checks and encodes the call after an edit. A call that is published at once is not editable."""
        self.packed = packed
        self.pack_again = pack_again
        self._parts = _parts_of(call) if is_editable else None
        has_contents = any(map(_is_mutable, self._parts or ()))
        self._contents = encode(call, has_notes=True) if has_contents else None
        """Shows an edit inside an argument. It can differ from `packed`, for example in the order of a set."""

    def is_current(self, call: Call) -> bool:
        if self._parts is None:
            return True
        parts = _parts_of(call)
        if len(parts) != len(self._parts) or not all(map(operator.is_, parts, self._parts)):
            return False
        return self._contents is None or self._contents == encode(call, has_notes=True)


def _parts_of(call: Call) -> tuple[Any, ...]:
    """The None separates the positional arguments from the keywords."""
    return call.task, *call.args, None, *call.kwargs, *call.kwargs.values()


def _is_mutable(value: Any) -> bool:
    return shape_of(value) != "leaf" or isinstance(value, (bytearray, memoryview))


def own_copy(value: Any, raw: msgspec.Raw, read_as_worker: Callable[[], Any]) -> Any:
    """A copy of an argument that shares no mutable part with it. `raw` is its JSON."""
    if not _is_mutable(value):
        return plain(value)
    if is_plain_with_tuples(value):
        return msgspec.to_builtins(value)
    if is_plain_json(value, raw, tuples_as_lists=True):
        return decode(raw)
    with suppress(TypeError, ValueError):  # a job may pass a value for which the worker waits
        return read_as_worker()
    with suppress(Exception):  # a class of the program may raise anything
        return deepcopy(value)
    return value


def with_sorted_sets(value: Any) -> Any:
    """A value with the same JSON, whose sets outside of records have the same order in every process.

    A replay recognizes the calls of its children and cleanups by their JSON.
    """
    kind = type(value)
    if kind is dict:
        return {key: with_sorted_sets(item) for key, item in value.items()}
    if kind in (list, tuple):
        return list(map(with_sorted_sets, value))
    if kind in SETS:
        if _NUMBERS.issuperset(map(type, value)):
            return sorted(value)
        return sorted(map(with_sorted_sets, value), key=to_json)
    return value
