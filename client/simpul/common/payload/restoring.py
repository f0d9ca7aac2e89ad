"""Applies notes to a value that was just decoded, column by column, as columns.py describes.

Notes come from the network. They only select parts of a value that its annotation has already built, and a class is
only compared with the name in them, unless it is one of standard_types.py.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, MutableMapping, MutableSequence
from datetime import datetime, time
from functools import partial
from itertools import repeat
from typing import Any

import msgspec

from simpul.common.payload.columns import Items, by_group, has_one_class, pick
from simpul.common.payload.declared_types import (
    Declared,
    has_open_part,
    is_open,
    item_types,
    key_types,
    promises_only_items,
    varies_by_item,
)
from simpul.common.payload.defaults import equals_default, may_be_reset
from simpul.common.payload.digests import digest_of, selector_of
from simpul.common.payload.hidden_state import PrivateAttributes
from simpul.common.payload.notes import ItemNotes, Notes, StoredNotes
from simpul.common.payload.orm_rows import leave_unloaded
from simpul.common.payload.parts import (
    class_name,
    field_columns,
    fields_of,
    is_model,
    is_table_model,
    set_field,
    shape_of,
)
from simpul.common.payload.standard_types import RESTORED_NAMES, as_standard
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.zones import all_in_zone, zone_named

PathOf = Callable[[int], str]
"""Names a row of a column in a message."""
_JSON_CLASS_NAMES = frozenset({"str", "int", "float", "list", "dict"})
_decode_notes = msgspec.json.Decoder(Notes | None).decode


def restore(copy: Any, notes: StoredNotes, name: str, declared: Declared = ()) -> Any:
    """Completes a value, mostly in place. Raises ValueChanged, whose text begins with `name`.

    Where the `declared` types leave a part open, outside of records, it gets the standard type that it had.
    """
    if not notes:
        return copy
    try:
        decoded = _decode_notes(notes)
    except (ValueError, RecursionError) as error:
        raise ValueChanged(f"{name} has notes that this client cannot read: {error}") from None
    return _restored([copy], decoded, lambda _: name, declared)[0]


def _restored(copies: list[Any], notes: Notes | None, path_of: PathOf, declared: Declared = ()) -> list[Any]:
    """The notes apply to each of the copies. A note on a part that the reader's type does not have is ignored."""
    if notes is None or not copies:
        return copies
    if not has_one_class(copies):
        return _in_groups(map(type, copies), copies, notes, path_of, declared)
    copies = _with_standard_type(copies, notes, path_of, declared)
    if notes.type == "set" and type(copies[0]) is list and promises_only_items(declared):
        notes = msgspec.structs.replace(notes, type=None)
    _require_unchanged(copies, notes, path_of)
    shape = shape_of(copies[0])
    if shape == "record":
        _restore_records(copies, notes, path_of)
    elif shape == "dict" and (notes.keys or notes.items):
        return _restored_mappings(copies, notes, path_of, declared)
    elif shape not in ("dict", "leaf") and notes.items:
        return _restored_collections(copies, notes.items, path_of, declared)
    elif notes.zone and isinstance(copies[0], (datetime, time)):
        zone = zone_named(notes.zone)
        if zone is None:
            raise ValueChanged(f"{path_of(0)} has the time zone {notes.zone!r}, which is unknown here. Update tzdata")
        return all_in_zone(copies, zone)
    return copies


def _in_groups(keys: Iterable[Any], copies: list[Any], notes: Notes, path_of: PathOf, declared: Declared) -> list[Any]:
    return by_group(keys, lambda _, rows: _restored(pick(copies, rows), notes, _of_rows(path_of, rows), declared))


def _of_rows(path_of: PathOf, rows: list[int]) -> PathOf:
    return lambda row: path_of(rows[row])


def _with_standard_type(copies: list[Any], notes: Notes, path_of: PathOf, declared: Declared) -> list[Any]:
    name = notes.standard or (notes.type if notes.type in RESTORED_NAMES else None)
    if name is None or (notes.json is None and not is_open(declared)):
        return copies
    try:
        return as_standard(copies if notes.json is None else [msgspec.json.decode(notes.json) for _ in copies], name)
    except ValueError as error:
        raise ValueChanged(
            f"{path_of(0)} cannot be read as {name}: {error}. Deploy code that annotates its type"
        ) from None


def _require_unchanged(copies: list[Any], notes: Notes, path_of: PathOf) -> None:
    if notes.lost and notes.json is None:
        raise ValueChanged(
            f"{path_of(0)} was not stored as it was, as happens with a secret, a serializer that rounds, or a time "
            "zone without a name. Deploy a type without that part, or correct the type and compute the value again"
        )
    if notes.type and notes.type != (name := class_name(copies[0])):
        raise ValueChanged(
            f"{path_of(0)} would be read as {name} instead of {notes.type}. Deploy code that annotates its type"
        )
    for row, copy in enumerate(copies if notes.digest else ()):
        if notes.digest != digest_of(copy):
            raise ValueChanged(
                f"{path_of(row)} would be read with another value than was stored. Deploy a type that reads its own "
                "JSON unchanged: validators and `__post_init__` run again"
            )


# -- records


def _restore_records(records: list[Any], notes: Notes, path_of: PathOf) -> None:
    fields = field_columns(records) if notes.fields else {}
    if fields is None:
        _in_groups(map(tuple, map(fields_of, records)), records, notes, path_of, ())
        return
    kind: Any = type(records[0])
    for name, field_notes in notes.fields:
        if name not in fields or _are_defaults(kind, name, fields[name], notes, field_notes):
            continue
        restored = _restored(fields[name], field_notes, partial(_path_of_field, path_of, name))
        if restored is not fields[name]:
            set_field(records, name, restored)
    if is_table_model(kind):
        _restore_rows(records, notes, path_of)
    elif is_model(kind):
        _restore_models(records, notes, path_of)


def _path_of_field(path_of: PathOf, name: str, row: int) -> str:
    return f"{path_of(row)}.{name}"


def _are_defaults(kind: Any, name: str, copies: list[Any], of_record: Notes, notes: Notes) -> bool:
    """Whether the writer has noted the class of a default that lacked its field's type, and the copies are right."""
    of_item = notes.items.usual if notes.items else None
    was_plain = notes.type in _JSON_CLASS_NAMES or (not notes.type and of_item and of_item.type in _JSON_CLASS_NAMES)
    if not was_plain or notes.json:
        return False
    was_default = name in of_record.unset if is_model(kind) else not may_be_reset(kind, name, copies[0])
    return was_default and all(equals_default(kind, name, copy) for copy in copies)


def _restore_rows(rows: list[Any], notes: Notes, path_of: PathOf) -> None:
    for index, row in enumerate(rows):
        if row._sa_instance_state.transient:  # otherwise a validator has looked up the row in the database
            row.model_fields_set.difference_update(notes.unset)
            _restore_private([row], notes, _of_rows(path_of, [index]))
            if notes.absent:
                leave_unloaded(row, notes.absent, partial(_raise_absent, path_of(index)))


def _raise_absent(path: str, name: str) -> None:
    raise ValueChanged(f"{path}.{name} was not stored with its row. Load the row from the database to read it")


def _restore_models(models: list[Any], notes: Notes, path_of: PathOf) -> None:
    if notes.unset:
        for model in models:
            model.__pydantic_fields_set__.difference_update(notes.unset)
    if not (notes.given or notes.absent or notes.private):
        return
    kind: Any = type(models[0])
    for name in kind.model_fields.keys() & notes.given:
        for model in models:
            model.__pydantic_fields_set__.add(name)
    for name in kind.model_fields.keys() & notes.absent:
        for model in models:
            vars(model).pop(name, None)
    _restore_private(models, notes, path_of)
    if absent := frozenset((kind.__private_attributes__.keys() & notes.absent) - dict(notes.private).keys()):
        for model in models:
            attributes = PrivateAttributes(kind.__name__, model.__pydantic_private__, absent)
            object.__setattr__(model, "__pydantic_private__", attributes)


def _restore_private(models: list[Any], notes: Notes, path_of: PathOf) -> None:
    for name, of_value in notes.private:
        if name in models[0].__private_attributes__:
            values = _restored([None] * len(models), of_value, partial(_path_of_field, path_of, name))
            for model, value in zip(models, values, strict=True):
                model.__pydantic_private__[name] = value


# -- collections


def _restored_mappings(mappings: list[Any], notes: Notes, path_of: PathOf, declared: Declared) -> list[Any]:
    items, kind = Items(mappings), type(mappings[0])
    of_keys = key_types(declared, kind)
    if notes.keys and items.members and not is_open(of_keys):
        _require_declared_keys(items, notes.keys, path_of, declared)
    path_of_key = partial(_path_of_item, path_of, items, is_value=False)
    path_of_value = partial(_path_of_item, path_of, items, is_value=True)
    keys = _restored_items(items, items.members, notes.keys, path_of_key, lambda _: of_keys, varies=False)
    values = _restored_items(
        items,
        items.values(),
        notes.items,
        path_of_value,
        partial(item_types, declared, kind),
        varies=varies_by_item(declared),
    )
    pairs = map(zip, items.split(keys), items.split(values))
    if not issubclass(kind, MutableMapping):
        return [kind(dict(own)) for own in pairs]  # as for MappingProxyType
    for mapping, own in zip(mappings, pairs, strict=True):
        mapping.clear()
        mapping.update(dict(own))
    return mappings


def _require_declared_keys(items: Items, notes: ItemNotes, path_of: PathOf, declared: Declared) -> None:
    """`dict[str, Any]` is the usual annotation of any dictionary, so it does not ask for other keys as strings."""
    had_types = any(of_key and of_key.standard for of_key in (notes.usual, *(other for other, _ in notes.others)))
    if had_types and any(map(has_open_part, declared)) and all(type(key) is str for key in items.members):
        raise ValueChanged(
            f"the keys of {path_of(0)} would be read as strings, but the sender has passed another type. Deploy code "
            "that annotates their type"
        )


def _restored_collections(collections: list[Any], notes: ItemNotes, path_of: PathOf, declared: Declared) -> list[Any]:
    items, kind = Items(collections), type(collections[0])
    declared_of = partial(item_types, declared, kind)
    if not items.is_ordered and _has_selectors_of(int, notes) and is_open(declared_of(None)):
        raise ValueChanged(f"{path_of(0)} was a list with items of several types. Deploy code that annotates it as one")
    path_of_item = partial(_path_of_item, path_of, items, is_value=False)
    members = _restored_items(items, items.members, notes, path_of_item, declared_of, varies=varies_by_item(declared))
    if not issubclass(kind, MutableSequence):
        return list(map(getattr(kind, "_make", kind), items.split(members)))
    if members is not items.members:
        for collection, own in zip(collections, items.split(members), strict=True):
            collection.clear()
            collection.extend(own)
    return collections


def _restored_items(
    items: Items,
    column: list[Any],
    notes: ItemNotes | None,
    path_of: PathOf,
    declared_of: Callable[[Any], Declared],
    *,
    varies: bool,
) -> list[Any]:
    """`column` has a part for each member of the collections. `varies`: `declared_of` depends on the selector."""
    if notes is None:
        return column
    if not notes.others and not varies:
        return _restored(column, notes.usual, path_of, declared_of(None))
    # A list that was a set has the selectors of a set.
    by_position = items.is_ordered and not _has_selectors_of(str, notes)
    selectors: list[Any] = list(items.positions() if by_position else map(selector_of, items.members))
    others = {selector: of_item for of_item, own in notes.others for selector in own}

    def restore_group(key: tuple[Notes | None, Any], rows: list[int]) -> list[Any]:
        of_item, selector = key
        return _restored(pick(column, rows), of_item, _of_rows(path_of, rows), declared_of(selector))

    of_items = map(others.get, selectors, repeat(notes.usual))
    return by_group(zip(of_items, selectors if varies else repeat(None), strict=False), restore_group)


def _has_selectors_of(kind: type, notes: ItemNotes) -> bool:
    return any(isinstance(selector, kind) for _, selectors in notes.others for selector in selectors[:1])


def _path_of_item(path_of: PathOf, items: Items, row: int, *, is_value: bool) -> str:
    owner, _ = items.owner_of(row)
    return items.path(path_of(owner), row, is_value=is_value)
