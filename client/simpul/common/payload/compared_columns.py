"""Pairs the parts of a value with those of its copy, column by column, and finds out where a part is."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from itertools import repeat
from typing import Any, NamedTuple

from simpul.common.payload.columns import Items, by_group, pick
from simpul.common.payload.declared_types import Declared, alternatives, field_type, item_types
from simpul.common.payload.digests import selector_of
from simpul.common.payload.notes import Notes
from simpul.common.payload.parts import is_equal, is_model


class _NoCopy:
    pass


NO_COPY: Any = _NoCopy()
"""Stands for a copy that could not be read, or for a part that it lacks."""


class Location(NamedTuple):
    path: str
    declared: Callable[[], Declared]
    model_field: tuple[Any, Any, str] | None = None
    """The innermost Pydantic model around the part, its copy, and the field that has the part."""


class Column:
    __slots__ = ("copies", "locate", "values")

    def __init__(self, values: list[Any], copies: list[Any], locate: Callable[[int], Location]) -> None:
        """`locate` is called only for a row that differs, so no time is spent on the paths of the others."""
        self.values = values
        self.copies = copies
        self.locate = locate

    @staticmethod
    def of(value: Any, copy: Any = NO_COPY, name: str = "", declared: Callable[[], Declared] = tuple) -> Column:
        return Column([value], [copy], lambda _: Location(name, declared))

    def without_notes(self) -> list[Notes | None]:
        return [None] * len(self.values)

    def with_copies(self, copies: list[Any]) -> Column:
        return Column(self.values, copies, self.locate)

    def rows(self, rows: list[int]) -> Column:
        return Column(pick(self.values, rows), pick(self.copies, rows), lambda row: self.locate(rows[row]))

    def in_groups(self, keys: Iterable[Hashable], walk: Callable[[Column], list[Notes | None]]) -> list[Notes | None]:
        """Walks the rows that have the same key together."""
        all_keys = list(keys)
        if all_keys.count(all_keys[0]) == len(all_keys):
            return walk(self)
        return by_group(all_keys, lambda _, rows: walk(self.rows(rows)))

    def field(self, name: str, values: list[Any], copies: list[Any]) -> Column:
        def locate(row: int) -> Location:
            record, outer = self.values[row], self.locate(row)
            model_field = (record, self.copies[row], name) if is_model(type(record)) else outer.model_field
            return Location(f"{outer.path}.{name}", lambda: alternatives(field_type(type(record), name)), model_field)

        return Column(values, copies, locate)

    def item(self, key: str, values: list[Any], copies: list[Any]) -> Column:
        def locate(row: int) -> Location:
            outer = self.locate(row)
            return Location(
                f"{outer.path}[{key!r}]", lambda: item_types(outer.declared(), dict, key), outer.model_field
            )

        return Column(values, copies, locate)

    def items(self, items: Items, values: list[Any], copies: list[Any], *, is_value: bool) -> Column:
        def locate(row: int) -> Location:
            owner, position = items.owner_of(row)
            outer, collection = self.locate(owner), type(self.copies[owner])
            selector = position if items.is_ordered else items.members[row]
            path = items.path(outer.path, row, is_value=is_value)
            return Location(path, lambda: item_types(outer.declared(), collection, selector), outer.model_field)

        return Column(values, copies, locate)


class PairedItems(NamedTuple):
    members: Column
    values: Column | None
    """Only mappings have values besides their members."""
    unpaired: list[int]
    """The collections whose copies have other members. Their items have no copies."""


def paired_items(column: Column, items: Items) -> PairedItems:
    is_mapping, unpaired = items.shape == "dict", []
    if column.copies[0] is NO_COPY:
        member_copies = value_copies = [NO_COPY] * len(items.members)
    elif _have_same_order(items, copies := Items(column.copies)):
        member_copies, value_copies = copies.members, copies.values() if is_mapping else []
    else:
        member_copies, value_copies = [], []
        for row, (collection, copy) in enumerate(zip(column.values, column.copies, strict=True)):
            matching = _matching_members(collection, copy, is_ordered=items.is_ordered)
            if matching is None:
                unpaired.append(row)
                member_copies += repeat(NO_COPY, len(collection))
                value_copies += repeat(NO_COPY, len(collection))
            else:
                member_copies += matching
                value_copies += [copy[key] for key in matching] if is_mapping else ()
    members = column.items(items, items.members, member_copies, is_value=False)
    values = column.items(items, items.values(), value_copies, is_value=True) if is_mapping else None
    return PairedItems(members, values, unpaired)


def _have_same_order(items: Items, copies: Items) -> bool:
    return items.sizes == copies.sizes and (items.is_ordered or is_equal(items.members, copies.members))


def _matching_members(collection: Any, copy: Any, *, is_ordered: bool) -> list[Any] | None:
    """The members of the copy, in the order of their originals. None if one has no counterpart."""
    if len(collection) != len(copy):
        return None
    if is_ordered:
        return list(copy)
    try:
        equal = dict(zip(copy, copy, strict=True))
        return [equal[member] for member in collection]
    except Exception:  # a member has changed its class, and an `__eq__` of the program may raise anything
        by_selector = {selector_of(member): member for member in copy}
    matching = [by_selector.get(selector_of(member), NO_COPY) for member in collection]
    return None if any(member is NO_COPY for member in matching) else matching
