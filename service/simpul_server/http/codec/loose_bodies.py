"""Reads bodies that the strict decoder refuses although their meaning is certain.

Those have a byte order mark or are UTF-16, have a null for a field that is left out, `SHARED` for `shared`,
`30000.0` for an integer, or a `request_id` that the operation does not need. Nothing here runs before the strict
decoder has failed, so other requests cost no more.
"""

import operator
from decimal import Context, Inexact
from functools import cache, reduce
from typing import Any

import msgspec
from msgspec import UNSET, Raw, UnsetType
from msgspec import inspect as types

from simpul_server.api.names import RequestId
from simpul_server.api.operation import Operation
from simpul_server.http.codec.body import GOT_A_FRACTION, decode
from simpul_server.http.codec.text_count import alternatives

_NULL = b"null"


@cache
def decoders_of_whole_numbers(strict: "msgspec.json.Decoder[Any]") -> tuple["msgspec.json.Decoder[Any]", ...]:
    """Three decoders, of which the last makes a request with `30000.0` or `3e4` for an integer.

    It would also take "1" for a number and 1 for true, which the first one refuses. And it would take a fraction that
    is lost in a float, which the second one refuses.
    """
    request: Any = strict.type
    kind = types.type_info(request)
    return (
        msgspec.json.Decoder(_json_type(kind, float)),
        msgspec.json.Decoder(_json_type(kind, Any), float_hook=_refuse_rounded),
        msgspec.json.Decoder(request, strict=False),
    )


def _refuse_rounded(text: str) -> None:
    exact = Context(prec=len(text), traps=[])
    if exact.create_decimal(text) != float(text) or exact.flags[Inexact]:
        raise ValueError(f"expected an integer, {GOT_A_FRACTION}")


def _json_type(kind: types.Type, integer: Any) -> Any:
    """The same type without its limits, and with `integer` in the place of an integer."""
    if isinstance(kind, types.Metadata):
        return _json_type(kind.type, integer)
    if isinstance(kind, types.UnionType):
        return reduce(operator.or_, (_json_type(member, integer) for member in kind.types))
    if isinstance(kind, types.ListType):
        return list.__class_getitem__(_json_type(kind.item_type, integer))
    if isinstance(kind, types.DictType):
        return dict.__class_getitem__((str, _json_type(kind.value_type, integer)))
    if isinstance(kind, types.StructType):
        fields = [(field.name, _json_type(field.type, integer), UNSET) for field in kind.fields]
        names = {field.name: field.encode_name for field in kind.fields}
        return msgspec.defstruct(kind.cls.__name__, fields, rename=names, tag=kind.tag, tag_field=kind.tag_field)
    plain = {**_PLAIN, types.IntType: integer}
    return type(kind.values[0]) if isinstance(kind, types.LiteralType) else plain.get(type(kind), Raw)


_PLAIN: dict[type, type] = {
    types.FloatType: float,
    types.BoolType: bool,
    types.StrType: str,
    types.NoneType: type(None),
}


class LooseFields:
    """The nullable fields and the choices of one operation, whose requests may have several forms."""

    def __init__(self, declared: Operation) -> None:
        fields = [field for kind in declared.requests for field in msgspec.structs.fields(kind)]
        self._meaningful = {
            field.encode_name
            for field in fields
            if field.default is not None and _takes_null(types.type_info(field.type))
        }.difference(declared.null_means_unset)
        """Fields in which null has a meaning: payloads, and settings that a null resets."""
        self._choices = {field.encode_name for field in fields if _is_choice(types.type_info(field.type))}
        named = dict.fromkeys(field.encode_name for field in fields)
        shape: list[Any] = [(f"field_{place}", Raw | UnsetType, UNSET) for place in range(len(named))]
        # Some names, such as "all", are not possible as names of fields in Python, but they are in JSON.
        self._names = {f"field_{place}": name for place, name in enumerate(named)}
        self._ignores_request_id = declared.ignores_request_id
        if declared.ignores_request_id:
            shape.append(("request_id", RequestId | None, None))
        kind = msgspec.defstruct("Fields", shape, rename=self._names, forbid_unknown_fields=True)
        self._decoder = msgspec.json.Decoder(kind)

    def normalized(self, body: bytes) -> bytes:
        """The same request without fields that have no meaning, and with choices in lower case. Raises the errors of
        `decode` for fields that no form has."""
        if _NULL not in body and not self._choices and not self._ignores_request_id:
            return body
        found = decode(self._decoder, body, "body")
        values = ((name, getattr(found, attribute)) for attribute, name in self._names.items())
        given = {name: bytes(value) for name, value in values if value is not UNSET}
        kept = {name: value for name, value in given.items() if value != _NULL or name in self._meaningful}
        kept |= {name: kept[name].lower() for name in self._choices & kept.keys()}
        if kept == given and not self._ignores_request_id:
            return body
        return b"{" + b",".join(b'"%b":%b' % (name.encode(), value) for name, value in kept.items()) + b"}"


def _is_choice(kind: types.Type) -> bool:
    return any(isinstance(member, types.LiteralType) for member in alternatives(kind))


def _takes_null(kind: types.Type) -> bool:
    if isinstance(kind, types.Metadata):
        return _takes_null(kind.type)
    if isinstance(kind, types.UnionType):
        return any(map(_takes_null, kind.types))
    return isinstance(kind, types.NoneType | types.RawType | types.AnyType)
