"""Refuses to lose a field that Pydantic writes under one name and reads under another, which gives it its default."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import msgspec

from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.common.payload.value_changed import ValueChanged

_NO_SCHEMAS = ("default", "metadata")


class _Field(NamedTuple):
    label: str
    """Its class and its name."""
    written_as: str
    read_as: frozenset[str]
    """The keys with which its value, or the path to it, may begin."""
    record: frozenset[str]
    """The keys that its class writes."""


def refusing_alias_loss(
    schema: Any, validate: Callable[[bytes], Any], encode: Callable[[Any], bytes]
) -> Callable[[bytes], Any]:
    """`validate`, which raises ValueChanged if a field of the core schema has lost its value."""
    fields = _unread(set(_fields_of(schema, "", {})))
    if not fields:
        return validate

    def checked(raw: bytes) -> Any:
        value = validate(raw)
        try:
            copy = msgspec.json.decode(encode(value))
        except (TypeError, ValueError, RecursionError):  # a type that is only read need not be encodable
            return value
        for before, after in _paired_objects(msgspec.json.decode(raw), copy):
            if field := next((field for field in fields if _is_lost(field, before, after)), None):
                problem = f"{field.label} would lose its value: it is written as {field.written_as!r}, and not read"
                raise as_misfit(ValueChanged(f"{problem} under that name. Give the field one alias for both"))
        return value

    return checked


def _unread(fields: set[_Field]) -> list[_Field]:
    """The fields whose key is read neither by their own class, nor by another whose JSON may look the same."""
    suspects = [field for field in fields if field.written_as not in field.read_as]
    return [
        field
        for field in suspects
        if not any(field.written_as in other.read_as and field.record <= other.record for other in fields)
    ]


def _fields_of(schema: Any, owner: str, config: dict[str, Any]) -> Iterator[_Field]:
    if isinstance(schema, (list, tuple)):
        for part in schema:
            yield from _fields_of(part, owner, config)
    elif isinstance(schema, dict):
        if isinstance(schema.get("cls"), type):
            owner, config = schema["cls"].__name__, schema.get("config", {})
        if schema.get("type") in ("model-fields", "typed-dict", "dataclass-args"):
            yield from _fields_of_record(schema["fields"], owner, config)
        else:
            yield from _fields_of([part for key, part in schema.items() if key not in _NO_SCHEMAS], owner, config)


def _fields_of_record(fields: Any, owner: str, config: dict[str, Any]) -> Iterator[_Field]:
    is_dataclass = isinstance(fields, list)
    by_name = {field["name"]: field for field in fields} if is_dataclass else fields
    written = {name: field for name, field in by_name.items() if not field.get("serialization_exclude")}
    spellings = [{name: field.get("serialization_alias", name) for name, field in written.items()}]
    if is_dataclass:  # outside of a model, msgspec writes it, and knows no aliases
        spellings.append({name: name for name in written})
    for keys in spellings:
        for name, key in keys.items():
            yield _Field(f"{owner}.{name}", key, _read_keys(by_name[name], name, config), frozenset(keys.values()))
    yield from _fields_of(list(by_name.values()), owner, config)


def _read_keys(field: dict[str, Any], name: str, config: dict[str, Any]) -> frozenset[str]:
    alias = field.get("validation_alias", name) if config.get("validate_by_alias", True) else name
    if isinstance(alias, str):
        keys = {alias}
    else:  # a path, or a list of paths
        keys = {path[0] for path in (alias if isinstance(alias[0], list) else [alias])}
    if config.get("validate_by_name") or config.get("populate_by_name"):
        keys.add(name)
    return frozenset(keys)


def _is_lost(field: _Field, before: dict[str, Any], after: dict[str, Any]) -> bool:
    """Whether an object of the field's class has its value only under the key that is not read."""
    if field.written_as not in before or not field.record <= after.keys() or not field.read_as.isdisjoint(before):
        return False
    return bool(before[field.written_as] != after[field.written_as])


def _paired_objects(before: Any, after: Any) -> Iterator[tuple[dict[str, Any], dict[str, Any]]]:
    """The objects that two JSON values have at the same path."""
    if isinstance(before, dict) and isinstance(after, dict):
        yield before, after
        for key in before.keys() & after.keys():
            yield from _paired_objects(before[key], after[key])
    elif isinstance(before, list) and isinstance(after, list):
        for pair in zip(before, after, strict=False):
            yield from _paired_objects(*pair)
