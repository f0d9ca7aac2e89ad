"""Converts the models of an SDK such as `openai`, which builds them without validation and sends only their set fields.

Such a model is a Pydantic class whose own package overrides `model_construct`. Only the results of steps use this.
"""

from __future__ import annotations

from contextlib import suppress
from functools import lru_cache
from typing import Any, Literal, get_args, get_origin, get_type_hints

import msgspec

from simpul.common.payload import _as_json, _from_json, to_json
from simpul.common.payload.unions import Codec, alias_target, is_record_type, with_placeholders


def is_sdk_model(kind: Any) -> bool:
    if not isinstance(kind, type) or not hasattr(kind, "__pydantic_generic_metadata__"):
        return False
    model: Any = kind.__pydantic_generic_metadata__["origin"] or kind
    package = _package_of(model)
    return package != "pydantic" and _package_of(model.model_construct) == package


def _package_of(definition: Any) -> str:
    return str(definition.__module__).partition(".")[0]


def has_sdk_model(kind: Any) -> bool:
    """Whether a type is an SDK model or contains one. The fields of other Pydantic models do not count."""
    try:
        return _has_sdk_model(kind)
    except TypeError:  # a type that cannot be hashed
        return _has_sdk_model.__wrapped__(kind)


@lru_cache
def _has_sdk_model(kind: Any) -> bool:
    pending, seen = [kind], list[Any]()
    while pending:
        part = pending.pop()
        if is_sdk_model(part):
            return True
        if not any(part is earlier for earlier in seen):
            seen.append(part)
            pending += _inner_types(part)
    return False


def _inner_types(kind: Any) -> list[Any]:
    if origin := get_origin(kind):
        return [origin, *get_args(kind)]
    with suppress(Exception):  # an annotation that cannot be resolved is reported where the value is decoded
        if is_record_type(kind):
            return list(get_type_hints(kind).values())
        if type(kind).__name__ in ("TypeAliasType", "NewType"):
            return [alias_target(kind)]
    return []


# -- writing


def encode_all_fields(value: Any) -> bytes:
    """Like `to_json`, without Pydantic's warnings about the invalid fields of SDK models."""
    return _all_fields_encoder.encode(value)


def encode_set_fields(value: Any) -> bytes:
    """Like `encode_all_fields`, without the unset fields of SDK models."""
    return _set_fields_encoder.encode(value)


def _all_fields(value: Any) -> Any:
    if not is_sdk_model(type(value)):
        return _as_json(value)
    return value.model_dump(mode="json", by_alias=True, warnings=False)


def _set_fields(value: Any) -> Any:
    """The required keys of an outermost model stay, so that a later run can distinguish its class from another."""
    fields = _all_fields(value)
    if not is_sdk_model(type(value)):
        return fields
    required = _required_keys(type(value))
    kept = _without_unset(value, fields)
    return {key: kept.get(key, field) for key, field in fields.items() if key in kept or key in required}


def _without_unset(value: Any, dumped: Any) -> Any:
    """Pydantic's `exclude_unset` would also apply to a model of the program inside, whose defaults may change."""
    if isinstance(value, (list, tuple)) and isinstance(dumped, list):
        return [_without_unset(item, dumped_item) for item, dumped_item in zip(value, dumped, strict=True)]
    if not isinstance(dumped, dict):
        return dumped
    if isinstance(value, dict):
        return {key: _without_unset(value.get(key), part) for key, part in dumped.items()}
    if not is_sdk_model(type(value)):
        return dumped
    keys = {name: field.serialization_alias or name for name, field in type(value).model_fields.items()}
    unset = {key for name, key in keys.items() if name not in value.model_fields_set}
    parts = {keys.get(name, name): part for name, part in value}
    return {key: _without_unset(parts.get(key), part) for key, part in dumped.items() if key not in unset}


def _required_keys(kind: Any) -> set[str]:
    return {field.alias or name for name, field in kind.model_fields.items() if field.is_required()}


_all_fields_encoder = msgspec.json.Encoder(enc_hook=_all_fields)
_set_fields_encoder = msgspec.json.Encoder(enc_hook=_set_fields)


# -- reading


def decode_or_construct(raw: bytes | msgspec.Raw, kind: Any) -> Any:
    """Like `decode`, but an SDK model that fails validation is built as its SDK does. Raises ValueError."""
    codec = Codec(_decode_part, _matching_fields)
    return msgspec.json.decode(raw, type=with_placeholders(kind, codec), dec_hook=_validated_or_constructed)


def _decode_part(kind: Any, plain: Any) -> Any:
    return decode_or_construct(to_json(plain), kind)


def _validated_or_constructed(kind: Any, plain: Any) -> Any:
    try:
        return _from_json(kind, plain)
    except ValueError:
        # A generic model holds a class of the program, which must be validated.
        if not is_sdk_model(kind) or any(kind.__pydantic_generic_metadata__.values()):
            raise
        if not isinstance(plain, dict) or not plain.keys() >= _required_keys(kind):
            raise
        return kind.model_construct(**plain)


def _matching_fields(member: Any) -> Any:
    """The JSON by which the members of a union are compared. The tag of another class counts as a lost field."""
    fields = msgspec.json.decode(encode_set_fields(member))
    if not is_sdk_model(type(member)):
        return fields
    for name, field in type(member).model_fields.items():
        tags = get_args(field.annotation) if get_origin(field.annotation) is Literal else ()
        if len(tags) == 1 and getattr(member, name) != tags[0]:
            fields.pop(field.serialization_alias or name, None)
    return fields
