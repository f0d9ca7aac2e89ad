"""Warns of fields that Pydantic writes under one name and reads under another. It silently gives them their default."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec

_log = logging.getLogger("simpul")
_NO_SCHEMAS = ("default", "metadata")


class _Field(NamedTuple):
    label: str
    """Its class and its name."""
    written_as: str


_warned: set[_Field] = set()


def warning_of_aliases(
    schema: Any, validate: Callable[[bytes], Any], encode: Callable[[Any], bytes]
) -> Callable[[bytes], Any]:
    """`validate`, which also logs once for each field of the core schema whose value it has lost."""
    fields = set(_unread_fields(schema, "", {}))
    if not fields:
        return validate

    def checked(raw: bytes) -> Any:
        value = validate(raw)
        for field in fields - _warned:
            with suppress(TypeError, ValueError, RecursionError):  # a type that is only read need not be encodable
                if _is_lost(field, raw, encode(value)):
                    _warned.add(field)
                    _log.warning(
                        "%s has lost its value: it is written as %r, and not read under that name. Give the field one "
                        "alias for both. This is logged once.",
                        *field,
                    )
        return value

    return checked


def _unread_fields(schema: Any, owner: str, config: dict[str, Any]) -> Iterator[_Field]:
    if isinstance(schema, (list, tuple)):
        for part in schema:
            yield from _unread_fields(part, owner, config)
    elif isinstance(schema, dict):
        if isinstance(schema.get("cls"), type):
            owner, config = schema["cls"].__name__, schema.get("config", {})
        if schema.get("type") in ("model-fields", "typed-dict", "dataclass-args"):
            fields = schema["fields"]
            for name, field in (
                fields.items() if isinstance(fields, dict) else [(item["name"], item) for item in fields]
            ):
                # Outside of a model, msgspec writes a dataclass, and knows no aliases.
                written = {field.get("serialization_alias", name), *([name] if isinstance(fields, list) else [])}
                yield from (_Field(f"{owner}.{name}", key) for key in written if not _reads(field, name, key, config))
                yield from _unread_fields(field, owner, config)
        else:
            yield from _unread_fields([part for key, part in schema.items() if key not in _NO_SCHEMAS], owner, config)


def _reads(field: dict[str, Any], name: str, key: str, config: dict[str, Any]) -> bool:
    if key == name and (config.get("validate_by_name") or config.get("populate_by_name")):
        return True
    alias = field.get("validation_alias", name) if config.get("validate_by_alias", True) else name
    return alias in (key, [key]) or (isinstance(alias, list) and [key] in alias)


def _is_lost(field: _Field, stored: bytes, copy: bytes) -> bool:
    before, after = (list(_values_of(field.written_as, msgspec.json.decode(raw))) for raw in (stored, copy))
    return bool(before) and bool(after) and before != after


def _values_of(key: str, data: Any) -> Iterator[Any]:
    if isinstance(data, dict) and key in data:
        yield data[key]
    for part in data.values() if isinstance(data, dict) else data if isinstance(data, list) else ():
        yield from _values_of(key, part)
