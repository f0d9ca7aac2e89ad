"""Reads SQLModel rows from JSON. A class with `table=True` validates nothing, so a Decimal would stay a string.

`model_validate` is no remedy. A row from the database has passed no validator or constraint, so these could change or
refuse its copy.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache, partial
from types import GenericAlias, UnionType
from typing import Annotated, Any, Union, get_args, get_origin

import msgspec

from simpul.common.payload.orm_rows import may_hold_rows, rows_in
from simpul.common.payload.parts import is_table_model, written_fields

_JSON_TYPES = (str, int, float, list, dict)
Decoder = Callable[[bytes], Any]


def converting_rows(kind: Any, validate: Decoder) -> Decoder:
    """`validate`, which also converts the columns of the rows in its result."""
    if "sqlmodel" not in sys.modules or not may_hold_rows(kind):
        return validate
    from pydantic import TypeAdapter  # noqa: PLC0415 - there if the program has SQLModel

    if get_origin(kind) and (guarded := _with_guards(kind)) is not kind:
        validate = partial(_first_valid, [TypeAdapter(guarded).validate_json, validate])

    def decode(raw: bytes) -> Any:
        try:
            value = validate(raw)
        except (TypeError, AttributeError):
            if not is_table_model(kind):
                raise
            # A model validator does run, and has got a string in place of a number or a date.
            _convert_columns(value := kind(**msgspec.json.decode(raw)))
            return kind.__pydantic_validator__.validate_python(value)
        for row in rows_in(value):
            if row._sa_instance_state.transient:  # a validator may have looked up a row in the database
                _convert_columns(row)
        return value

    return decode


def _convert_columns(row: Any) -> None:
    """A value that does not fit its annotation and its column stays plain JSON."""
    values = vars(row)  # setattr would run the validators of SQLAlchemy again
    for name, stored_type, decoders in _columns(row.__class__):
        given_type = type(values.get(name))
        if given_type in _JSON_TYPES and (given_type is not stored_type or given_type is list):
            with suppress(TypeError, ValueError):
                (converted,) = _first_valid(decoders, msgspec.json.encode([values[name]]))
                if isinstance(converted, stored_type):
                    values[name] = converted


@lru_cache(maxsize=1024)
def _columns(kind: Any) -> list[tuple[str, type, list[Decoder]]]:
    """The name of each column, the type that the database returns, and decoders for a list with one value."""
    if not is_table_model(kind):
        return []
    from pydantic import ConfigDict, PydanticUserError, TypeAdapter  # noqa: PLC0415

    config = ConfigDict(val_json_bytes=kind.model_config.get("ser_json_bytes", "utf8"))
    columns = []
    for name, field in kind.model_fields.items():
        column = kind.__mapper__.columns.get(name)
        if column is None or (stored_type := _stored_type(column.type)) is None:
            continue
        decoders: list[Decoder] = []
        for annotation in (field.annotation, stored_type):  # the first may have a constraint, as PastDate
            listed: Any = GenericAlias(list, annotation)
            with suppress(PydanticUserError):  # a type that Pydantic does not know
                decoders.append(TypeAdapter(listed, config=config).validate_json)
        if decoders:
            columns.append((name, stored_type, decoders))
    return columns


def _stored_type(column_type: Any) -> Any:
    """`object` if it is unknown, and None for plain JSON."""
    sqlmodel = sys.modules["sqlmodel"]
    if isinstance(column_type, sqlmodel.JSON):
        return None
    if isinstance(column_type, sqlmodel.TypeDecorator):
        return str if type(column_type) is sqlmodel.AutoString else object
    try:
        return column_type.python_type
    except NotImplementedError:
        return object


def _first_valid(decoders: list[Decoder], raw: bytes) -> Any:
    for decoder in decoders[:-1]:
        with suppress(ValueError):
            return decoder(raw)
    return decoders[-1](raw)


def _with_guards(kind: Any) -> Any:
    """The type, in which a row matches only an object with its own keys. In a union, it would match any object."""
    from pydantic import BeforeValidator  # noqa: PLC0415

    origin, args = get_origin(kind), get_args(kind)
    if origin is None and is_table_model(kind):
        keys = {kind.model_fields[name].serialization_alias or name for name in written_fields(kind)}
        keys |= {field.alias or name for name, field in kind.model_computed_fields.items()}
        return Annotated[kind, BeforeValidator(partial(_require_keys, keys))]
    if (guarded := tuple(map(_with_guards, args))) == args:
        return kind
    generic: Any = Union if origin is UnionType else origin
    return generic[guarded]


def _require_keys(keys: set[str], data: Any) -> Any:
    if not isinstance(data, dict) or data.keys() != keys:
        raise ValueError("the keys are not those of this table")
    return data
