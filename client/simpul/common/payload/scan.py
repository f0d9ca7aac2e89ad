"""Finds the classes of all parts of a value. Each question of the form "does it contain …?" uses this one walk.

The JSON cannot answer those: it is the same for a Decimal and a string, or for a set and a list.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import reduce
from itertools import chain
from operator import iadd, methodcaller
from typing import Any

from simpul.common.payload.parts import (
    SCALARS,
    field_columns,
    fields_of,
    is_model,
    item_columns,
    shape_of_class,
    written_fields,
)

_DEPTH_WITHOUT_CYCLE_CHECK = 3
"""Most values end above this depth, and so do not pay for the check."""
_TEXT = frozenset({str})
_values_of = methodcaller("values")


class NonTextKeys:
    """Stands for the class of a group of mappings, some of whose keys are not strings."""


def parts_by_class(
    *values: Any, skipped: frozenset[type] = SCALARS, enters_records: bool = True
) -> Iterator[tuple[Any, Sequence[Any]]]:
    """Yields groups of parts that have one class and one place, such as one field of many records.

    So the loops over the parts run in C. A value may contain itself, and no column of a database row is loaded.
    """
    pending: list[tuple[Sequence[Any], int]] = [(values, 0)]
    seen: dict[int, Any] = {}
    while pending:
        parts, depth = pending.pop()
        kinds: set[Any] = set(map(type, parts))
        for kind in kinds - skipped:
            group = parts if len(kinds) == 1 else [part for part in parts if type(part) is kind]
            shape = shape_of_class(kind)
            if shape != "leaf" and depth >= _DEPTH_WITHOUT_CYCLE_CHECK and not (group := _unseen(group, seen)):
                continue
            yield kind, group
            if shape == "dict":
                if len(group) > 1 and (columns := item_columns(group)):
                    pending += [(column, depth + 1) for column in columns.values()]
                    continue
                key_kinds = set(map(type, group[0] if len(group) == 1 else set().union(*group)))
                if not key_kinds <= _TEXT:
                    if not all(issubclass(key_kind, str) for key_kind in key_kinds):
                        yield NonTextKeys, group
                    pending.append((list(chain.from_iterable(group)), depth + 1))
                items = chain.from_iterable(map(dict.values if kind is dict else _values_of, group))
                pending.append((list(items), depth + 1))
            elif shape == "record":
                if enters_records:
                    pending += [(column, depth + 1) for column in _fields(group)]
            elif shape != "leaf":
                pending.append((_joined(group), depth + 1))


def _joined(collections: Sequence[Any]) -> list[Any]:
    """Extending a list is faster than a chain, which makes an iterator for each collection."""
    return reduce(iadd, collections, [])


def _unseen(parts: Sequence[Any], seen: dict[int, Any]) -> list[Any]:
    by_id = dict(zip(map(id, parts), parts, strict=True))
    for repeated in by_id.keys() & seen.keys():
        del by_id[repeated]
    seen.update(by_id)
    return list(by_id.values())


def _fields(records: Sequence[Any]) -> Iterable[list[Any]]:
    kind: Any = type(records[0])
    if not is_model(kind) and hasattr(kind, "__mapper__"):  # the attributes of a mapped dataclass load themselves
        return [[vars(row).get(name) for row in records] for name in written_fields(kind)]
    columns = field_columns(records) if len(records) > 1 else None
    if columns is None:
        return [[field for record in records for field in fields_of(record).values()]]
    return columns.values()
