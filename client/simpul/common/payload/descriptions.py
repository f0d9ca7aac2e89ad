"""The notes on a value whose reader's annotation is unknown. That reader may choose other classes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import msgspec

from simpul.common.payload import plain
from simpul.common.payload.compared_columns import Column
from simpul.common.payload.comparison import NotesColumn, Walk
from simpul.common.payload.digests import selector_of
from simpul.common.payload.notes import Notes, encode_notes
from simpul.common.payload.parts import PLAIN_COLLECTIONS, SCALARS, shape_of_class
from simpul.common.payload.scan import NonTextKeys, parts_by_class
from simpul.common.payload.standard_types import SETS, is_text_form
from simpul.common.payload.values import count_bytes

_INT = Notes(standard="int")


class Description(NamedTuple):
    notes: msgspec.Raw | None
    has_only_json_values: bool
    """A record counts as a dictionary, because the reader may lack its class."""
    names_all_types: bool
    """Whether the notes restore the value without any annotation."""
    bytes_count: int = 0
    """See `count_bytes`."""


def describe(value: Any) -> Description:
    """Encode the value first: it must not contain itself."""
    groups = list(parts_by_class(value))
    if all(kind in PLAIN_COLLECTIONS for kind, _ in groups):
        return Description(None, has_only_json_values=True, names_all_types=False)
    has_only_json_values, is_restorable = True, True
    for kind, parts in groups:
        shape = shape_of_class(kind)  # NonTextKeys counts as a leaf
        if shape == "record":
            is_restorable = False
        elif shape not in ("dict", "list", "tuple") and not _is_json_scalar(parts[0]):
            has_only_json_values = False
            is_restorable = is_restorable and _is_standard(kind, parts)
    names_all_types = is_restorable and not has_only_json_values
    walk = _StandardTypesWalk() if names_all_types else _ClasslessWalk()
    (notes,) = walk.notes(Column.of(value))
    return Description(encode_notes(notes), has_only_json_values, names_all_types, count_bytes(groups))


def _is_json_scalar(value: Any) -> bool:
    return isinstance(plain(value), (str, int, float))


def _is_standard(kind: type, parts: Sequence[Any]) -> bool:
    if kind is NonTextKeys:
        return all(_has_standard_members(mapping, (str, int)) for mapping in parts)
    if kind in SETS:
        return all(_has_standard_members(members, tuple(SCALARS)) for members in parts)
    return is_text_form(kind)


def _has_standard_members(collection: Any, scalars: tuple[type, ...]) -> bool:
    """Whether notes can restore all keys or members. They cannot if two have the same text, as 7 and "7" do."""
    kinds = set(map(type, collection))
    if not all(kind in scalars or issubclass(kind, str) or is_text_form(kind) for kind in kinds):
        return False
    return len(kinds) == 1 or len(set(map(selector_of, collection))) == len(collection)


class _ClasslessWalk(Walk):
    """Notes no class, so that no reader refuses the classes that it has chosen."""

    def _of_class_change(self, column: Column, row: int) -> Notes | None:
        return None


class _StandardTypesWalk(Walk):
    """Notes the standard type of each part that JSON does not have as it is."""

    def _of_class_change(self, column: Column, row: int) -> Notes | None:
        kind = type(column.values[row])
        return Notes(standard=kind.__name__) if kind in SETS or is_text_form(kind) else None

    def _of_keys(self, keys: Column) -> NotesColumn:
        return [_INT if type(key) is int else notes for key, notes in zip(keys.values, self.notes(keys), strict=True)]
