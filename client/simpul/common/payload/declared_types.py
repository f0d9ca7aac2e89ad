"""Follows an annotation into a value, to learn which type the program has declared for a part of it."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import lru_cache
from types import UnionType
from typing import Any, TypeVar, Union, get_args, get_origin, get_type_hints

from simpul.common.payload.parts import is_model
from simpul.common.payload.unions import alias_target, bound_variables, substituted

Declared = tuple[Any, ...]
"""The types that a part may have, without unions, aliases and qualifiers. Empty if nothing is known."""
_ANYTHING: Declared = (Any,)
_QUALIFIERS = ("Annotated", "Required", "NotRequired", "ReadOnly", "Final")
_MODULES_OF_COLLECTIONS = ("builtins", "collections", "collections.abc")


def alternatives(kind: Any) -> Declared:
    """None stands for a missing annotation."""
    origin = get_origin(kind)
    if kind is None:
        return _ANYTHING
    if origin in (Union, UnionType):
        return _joined(get_args(kind))
    if isinstance(kind, TypeVar):
        return _joined(kind.__constraints__ or [kind.__bound__])
    if getattr(origin, "__name__", None) in _QUALIFIERS:
        return alternatives(get_args(kind)[0])
    if target := alias_target(origin or kind):
        return alternatives(substituted(target, bound_variables(kind)))
    return (kind,)


def _origin_of(kind: Any) -> Any:
    return get_origin(kind) or kind


def _joined(kinds: Iterable[Any]) -> Declared:
    return tuple(alternative for kind in kinds for alternative in alternatives(kind))


def is_open(declared: Declared) -> bool:
    """Whether any JSON is accepted, so that nobody has chosen the type of this part."""
    return any(kind is Any or kind is object for kind in declared)


def has_open_part(kind: Any) -> bool:
    """Whether an annotation accepts any JSON somewhere outside of records."""
    if parts := get_args(kind):
        return any(map(has_open_part, parts))
    return _origin_of(kind) in (None, Any, object, dict, list)


def promises_only_items(declared: Declared) -> bool:
    """Whether a list serves as well as a set."""
    return any(_origin_of(kind) in (Iterable, Collection) for kind in declared)


def key_types(declared: Declared, mapping: type) -> Declared:
    if is_open(declared):
        return _ANYTHING
    return _joined((get_args(kind) or _ANYTHING)[0] for kind in declared if _is_declared_by(mapping, kind))


def item_types(declared: Declared, collection: type, selector: Any) -> Declared:
    """`selector` is the item's position or key. It matters only if `varies_by_item`."""
    if is_open(declared):
        return _ANYTHING
    found = []
    for kind in declared:
        arguments = get_args(kind) or _ANYTHING
        if _is_typed_dict(kind) and issubclass(collection, Mapping):
            hint = field_type(_origin_of(kind), selector)
            found += [] if hint is None else [substituted(hint, bound_variables(kind))]
        elif _is_fixed_tuple(kind) and issubclass(collection, tuple):
            found += arguments[selector : selector + 1] if isinstance(selector, int) else ()
        elif _is_declared_by(collection, kind):
            found.append(arguments[-1] if issubclass(collection, Mapping) else arguments[0])
    return _joined(found)


def varies_by_item(declared: Declared) -> bool:
    return any(_is_typed_dict(kind) or _is_fixed_tuple(kind) for kind in declared)


def _is_declared_by(collection: type, kind: Any) -> bool:
    origin = _origin_of(kind)
    return isinstance(origin, type) and origin.__module__ in _MODULES_OF_COLLECTIONS and issubclass(collection, origin)


def _is_typed_dict(kind: Any) -> bool:
    return hasattr(_origin_of(kind), "__required_keys__")


def _is_fixed_tuple(kind: Any) -> bool:
    return get_origin(kind) is tuple and bool(get_args(kind)) and get_args(kind)[-1] is not ...


def field_type(record: Any, name: Any) -> Any:
    """The annotation of a field of this class. None if it is unknown."""
    return _field_types(record).get(name)


@lru_cache(maxsize=1024)
def _field_types(record: Any) -> dict[str, Any]:
    if is_model(record):
        return {name: field.annotation for name, field in record.model_fields.items()}
    with suppress(Exception):  # an annotation that cannot be resolved is reported where the value is decoded
        return get_type_hints(record)
    return {}


def mentions_bytes(kind: Any) -> bool:
    """Whether an annotation has `bytes` or `bytearray` outside of records."""
    try:
        return _mentions_bytes(kind)
    except TypeError:  # a type that cannot be hashed
        return _mentions_bytes.__wrapped__(kind)


@lru_cache(maxsize=1024)
def _mentions_bytes(kind: Any) -> bool:
    pending, seen = [kind], list[Any]()
    while pending:
        part = pending.pop()
        if not any(part is earlier for earlier in seen):  # an alias may be recursive
            seen.append(part)
            pending += [*get_args(part), alias_target(_origin_of(part))]
    return any(part is bytes or part is bytearray for part in seen)
