"""The fields of a record that get their values from its class: defaults, and fields with `init=False`.

Nothing validates a default, so it may be plain JSON that lacks its field's type, as in `vat: Decimal = 0.19`.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from functools import lru_cache, partial
from types import SimpleNamespace
from typing import Any, NamedTuple, get_type_hints

import msgspec

from simpul.common.payload import _pydantic_decoder, decode, to_json
from simpul.common.payload.declared_types import field_type
from simpul.common.payload.parts import PLAIN_COLLECTIONS, is_equal, is_model, shape_of_class
from simpul.common.payload.scan import parts_by_class
from simpul.common.payload.standard_types import BYTES

_UNKNOWN: Any = object()
_PURE_FACTORIES = (list, tuple, dict, set, frozenset, str, int, float)
"""Another factory is not called, because it may have side effects."""


class _Field(NamedTuple):
    default: Any
    is_computed: bool = False


def is_computed(kind: Any, name: str) -> bool:
    """Whether the constructor does not take this field."""
    field = _fields(kind).get(name)
    return field is not None and field.is_computed


def is_converted_default(record: Any, name: str, value: Any, copy: Any) -> bool:
    """Whether the field has a default of plain JSON, and its copy is what the field's type makes of that."""
    kind: Any = type(record)
    if is_model(kind):
        is_default = name not in record.model_fields_set
    else:
        default = _default_of(kind, name)
        is_default = type(value) is type(default) and is_equal(value, default)
    return is_default and _is_plain(value) and is_equal(_converted(kind, name, value), copy)


def equals_default(kind: Any, name: str, copy: Any) -> bool:
    """Whether the copy of a field is the default of this class, in the field's type."""
    default = _default_of(kind, name)
    return default is not _UNKNOWN and is_equal(_converted(kind, name, default), copy)


def may_be_reset(kind: Any, name: str, copy: Any) -> bool:
    """Whether a field may have its default because it was not read, and not because its type has converted the JSON.

    Only Pydantic models record which fields had their defaults, so this is for other records.
    """
    return name.startswith("_") or is_computed(kind, name) or _is_plain(copy)


def _is_plain(value: Any) -> bool:
    return all(part in PLAIN_COLLECTIONS for part, _ in parts_by_class(value))


def _converted(kind: Any, name: str, default: Any) -> Any:
    """What the field's type makes of a default, without validators."""
    try:
        converted = _decoder_of_field(kind, name)(to_json(default))
    except Exception:  # an annotation of the program may raise anything
        return _UNKNOWN
    classes = {part for part, _ in parts_by_class(converted)}
    has_run_validators = "record" in map(shape_of_class, classes)
    has_read_base64 = not is_model(kind) and not classes.isdisjoint(BYTES)
    return _UNKNOWN if default and (has_run_validators or has_read_base64) else converted


@lru_cache(maxsize=1024)
def _decoder_of_field(kind: Any, name: str) -> Callable[[bytes], Any]:
    annotated = SimpleNamespace(__annotations__={name: field_type(kind, name)})
    without_metadata = get_type_hints(annotated, {})[name]
    return _pydantic_decoder(without_metadata) if is_model(kind) else partial(decode, kind=without_metadata)


def _default_of(kind: Any, name: str) -> Any:
    field = _fields(kind).get(name)
    return _UNKNOWN if field is None else field.default


@lru_cache(maxsize=1024)
def _fields(kind: Any) -> dict[str, _Field]:
    if is_model(kind):
        return {
            name: _Field(_UNKNOWN if field.is_required() else _default(field.default, field.default_factory))
            for name, field in kind.model_fields.items()
        }
    if dataclasses.is_dataclass(kind):
        return {
            field.name: _Field(_default(field.default, field.default_factory), not field.init)
            for field in dataclasses.fields(kind)
        }
    if issubclass(kind, msgspec.Struct):
        fields = msgspec.structs.fields(kind)
        return {field.name: _Field(_default(field.default, field.default_factory)) for field in fields}
    return {
        field.name: _Field(_default(field.default, getattr(field.default, "factory", None)), not field.init)
        for field in kind.__attrs_attrs__
    }


def _default(default: Any, factory: Any) -> Any:
    """A library's marker for a missing default may stay, because it equals no value and has no JSON."""
    if factory in _PURE_FACTORIES:
        return factory()
    return _UNKNOWN if callable(factory) else default
