"""Makes the request of a read from a URL, with the name at the end of its path and the parameters of its query.

Both are fields of the request struct. Their types define the allowed values, as for the body of a POST.
"""

from functools import cache
from typing import Any, NamedTuple, get_args
from urllib.parse import parse_qsl

import msgspec

from simpul_server.api.read import Read
from simpul_server.error_registry import FieldInvalid, FieldUnknown
from simpul_server.http.codec.body import refusal_of
from simpul_server.http.codec.field_hints import FieldHints
from simpul_server.http.codec.paths import decode_name

_DOT_SEGMENTS = (".", "..")
"""Browsers and many HTTP libraries remove these from a path, also if they are escaped."""


class Parameter(NamedTuple):
    """A parameter of the query. `schema` is a JSON schema: an enum, an integer with bounds, a string, or a list of
    strings (given repeatedly).
    """

    name: str
    schema: dict[str, Any]


@cache
def parameters_of(read: Read) -> tuple[Parameter, ...]:
    """The parameters that a read accepts in the query of its URL."""
    fields = (field for field in msgspec.structs.fields(read.request) if field.name != read.name_field)
    return tuple(Parameter(field.name, _schema_of(field)) for field in fields)


def _schema_of(field: msgspec.structs.FieldInfo) -> dict[str, Any]:
    schema = msgspec.json.schema(field.type)
    if "enum" in schema:
        return {"type": "string", "enum": list(get_args(field.type)), "default": field.default}
    if schema["type"] == "integer":
        return {**schema, "format": "int64", "default": field.default}
    return schema


class UrlReader:
    def __init__(self, read: Read) -> None:
        self._request = read.request
        self._name_field = read.name_field
        self._name_at = len(read.before_name)
        self._schemas = dict(parameters_of(read))
        self._explained = FieldHints(read.request).explained

    def _take_dot_name(self, query: str) -> tuple[str, str]:
        """The name `.` or `..` from the query, or an empty name if it has neither, and the rest of the query."""
        parameters = query.split("&")
        for name in _DOT_SEGMENTS:
            if (parameter := f"{self._name_field}={name}") in parameters:
                parameters.remove(parameter)
                return name, "&".join(parameters)
        return "", query

    def request(self, path: str, query: str) -> msgspec.Struct:
        """Make the request. Raises PathEscaped, PathNotUnicode, FieldUnknown or FieldInvalid."""
        given: dict[str, Any] = {self._name_field: decode_name(path[self._name_at :])} if self._name_field else {}
        if query and given.get(self._name_field) == "":
            given[self._name_field], query = self._take_dot_name(query)
        # A read without parameters ignores any that are sent: monitoring tools add some to avoid caches.
        if not query or not self._schemas:
            return self._request(**given)
        for name, value in parse_qsl(query, keep_blank_values=True):
            if name not in self._schemas:
                raise self._explained(FieldUnknown(field=name))
            if "\ufffd" in value:  # invalid UTF-8 was replaced while decoding
                raise FieldInvalid(field=name, reason="is not UTF-8")
            if self._schemas[name]["type"] == "array":
                given[name] = list(dict.fromkeys((*given.get(name, ()), value)))
            elif name in given:
                raise FieldInvalid(field=name, reason="is given more than once")
            else:
                given[name] = value.lower() if "enum" in self._schemas[name] else value
        try:
            return msgspec.convert(given, self._request, strict=False)
        except msgspec.ValidationError as error:
            refusal = refusal_of(error, b"", "")
            field = str(refusal.fields["field"]).partition("[")[0]  # not the position in the list
            raise self._explained(type(refusal)(**{**refusal.fields, "field": field})) from None
