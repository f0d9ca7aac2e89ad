"""Columns: the parts of a value that have the same place in their parents, such as one field of many records.

Notes are written and applied column by column. So a rule runs once for all rows, and the loops over rows run in C.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from itertools import accumulate, chain, pairwise
from operator import methodcaller
from typing import Any, TypeVar

from simpul.common.cached_property import cached_property
from simpul.common.payload.parts import shape_of

Key = TypeVar("Key", bound=Hashable)
_values_of = methodcaller("values")


def by_group(keys: Iterable[Key], handle: Callable[[Key, list[int]], Sequence[Any]]) -> list[Any]:
    """Calls `handle` with each distinct key and its rows, and returns its results in the order of all rows."""
    groups = defaultdict[Key, list[int]](list)
    for row, key in enumerate(keys):
        groups[key].append(row)
    results: list[Any] = [None] * sum(map(len, groups.values()))
    for key, rows in groups.items():
        for row, result in zip(rows, handle(key, rows), strict=True):
            results[row] = result
    return results


def pick(column: Sequence[Any], rows: Iterable[int]) -> list[Any]:
    return [column[row] for row in rows]


def has_one_class(column: Sequence[Any]) -> bool:
    return len(column) == 1 or len(set(map(type, column))) == 1


class Items:
    """The items of several collections of one class, joined to one column."""

    def __init__(self, collections: Sequence[Any]) -> None:
        self._collections = collections
        self.shape = shape_of(collections[0])
        self.sizes = list(map(len, collections))
        self.members = list(chain.from_iterable(collections))
        """The items of sequences, the members of sets, or the keys of mappings."""

    @cached_property
    def _starts(self) -> list[int]:
        return list(accumulate(self.sizes, initial=0))

    @property
    def is_ordered(self) -> bool:
        """Whether a position identifies an item."""
        return self.shape not in ("dict", "set")

    def values(self) -> list[Any]:
        """The values of mappings, in the order of their keys."""
        return list(chain.from_iterable(map(_values_of, self._collections)))

    def positions(self) -> Iterable[int]:
        return chain.from_iterable(map(range, self.sizes))

    def split(self, column: list[Any]) -> list[list[Any]]:
        """The part of a column that belongs to each collection."""
        return [column[start:end] for start, end in pairwise(self._starts)]

    def owner_of(self, row: int) -> tuple[int, int]:
        """The collection that has an item, and the item's position in it."""
        owner = bisect_right(self._starts, row) - 1
        return owner, row - self._starts[owner]

    def path(self, of_collection: str, row: int, *, is_value: bool) -> str:
        """How a message names an item. `is_value`: the value of a mapping is meant, and not its key."""
        if self.is_ordered:
            return f"{of_collection}[{self.owner_of(row)[1]}]"
        if is_value:
            return f"{of_collection}[{self.members[row]!r}]"
        return f"a {'key' if self.shape == 'dict' else 'member'} of {of_collection}"
