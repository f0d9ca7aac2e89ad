"""The JSON schemas of the API document, in a form that works well with client generators.

msgspec generates them from the types. They are then changed, for the following reasons:

* every integer is an `int64`, so that Go and Java do not truncate tokens;
* other numbers are `double`, because Go would keep only 7 digits. `timeout` has at most 6, and keeps its types;
* enums have a name (`LockMode`), so that no client calls them `Mode7`;
* a default is given in the description, since TypeScript takes a field with a default for one that is always there;
* a field of a request that may be left out is not also null, since null means the same;
* a boolean has no constant value: the Java client would not compile (openapi-generator, issue 9005).
"""

from collections.abc import Iterable
from typing import Any

import msgspec

from simpul_server import limits
from simpul_server.http.api_document import descriptions

Schema = dict[str, Any]
REF = "#/components/schemas/{name}"
_NULL = {"type": "null"}
_JSON_TYPES: dict[type, str] = {str: "string", int: "integer"}
PAYLOAD_BYTES_MAX = {
    "data": limits.PAYLOAD_BYTES_MAX,
    "value": limits.PAYLOAD_BYTES_MAX,
    "result": limits.PAYLOAD_BYTES_MAX,
    "notes": limits.PAYLOAD_BYTES_MAX,
    "result_notes": limits.PAYLOAD_BYTES_MAX,
    "progress": limits.PROGRESS_BYTES_MAX,
    "metadata": limits.LOCK_METADATA_BYTES_MAX,
}


def components(requests: Iterable[descriptions.Struct], responses: Iterable[descriptions.Struct]) -> dict[str, Schema]:
    """The schema of each type and of those that it needs, by name."""
    made: dict[str, Schema] = {}
    requests, responses = list(requests), list(responses)
    choices = descriptions.choices_in(list(descriptions.structs_in([*requests, *responses]).values()))
    for kinds, is_request in ((requests, True), (responses, False)):
        _, found = msgspec.json.schema_components(kinds, ref_template=REF)
        structs = descriptions.structs_in(kinds)
        made |= {name: _of_struct(structs[name], schema, choices, is_request) for name, schema in found.items()}
        used = msgspec.json.encode(made).decode()
        made |= {
            name: {"type": "string", "enum": list(words), **({"description": text} if text else {})}
            for words, (name, text) in choices.items()
            if f'"{REF.format(name=name)}"' in used
        }
    return made


def any_of(kinds: Iterable[descriptions.Struct]) -> Schema:
    """A schema for one of these types."""
    refs = [{"$ref": REF.format(name=kind.__name__)} for kind in kinds]
    return refs[0] if len(refs) == 1 else {"anyOf": refs}


def any_response_of(kinds: Iterable[descriptions.Struct]) -> Schema:
    """A schema for one of these responses. Clients take the first type that fits, so the one with most required fields
    comes first.
    """
    return any_of(sorted(kinds, key=lambda kind: len(_always_sent(kind)), reverse=True))


def _always_sent(kind: descriptions.Struct) -> list[str]:
    """Fields that are always in a response: those without a default, and those whose default is sent, too."""
    config = kind.__struct_config__
    tag = [config.tag_field] if config.tag_field else []
    fields = msgspec.structs.fields(kind)
    has_all = not config.omit_defaults
    return tag + [
        field.encode_name for field in fields if field.required or (has_all and field.default is not msgspec.UNSET)
    ]


def _of_struct(kind: descriptions.Struct, schema: Schema, choices: descriptions.Choices, is_request: bool) -> Schema:
    properties = {
        name: _described(kind, name, about, choices, is_request) for name, about in schema["properties"].items()
    }
    required = schema.get("required", []) if is_request else _always_sent(kind)
    return {
        "type": "object",
        "description": schema.get("description", ""),
        "properties": properties,
        **({"required": [name for name in properties if name in required]} if required else {}),
        **({"additionalProperties": False} if is_request else {}),
    }


def _described(
    kind: descriptions.Struct, name: str, about: Schema, choices: descriptions.Choices, is_request: bool
) -> Schema:
    if name == kind.__struct_config__.tag_field:
        return {**_normalized(about, choices), "description": "Identifies the operation."}
    default = about.get("default")
    schema = _normalized({key: value for key, value in about.items() if key != "default"}, choices)
    if is_request and "default" in about and default is None:
        schema = _without_null(schema)
    if is_request and name == "timeout":
        del schema["format"]
    if schema == _NULL:
        schema = {}  # most languages could not declare this
    text = descriptions.of_field(kind, name, schema.pop("description", ""))
    if is_request and not schema and name in PAYLOAD_BYTES_MAX:
        text += f" At most {PAYLOAD_BYTES_MAX[name]} bytes."
    if is_request and default is not None:
        text += f" Default: {_in_json(default)}."
    return {**schema, "description": text}


def _in_json(value: Any) -> str:
    return f"`{value:g}`" if isinstance(value, float) else f"`{msgspec.json.encode(value).decode()}`"


def _without_null(schema: Schema) -> Schema:
    if isinstance(schema.get("type"), list):
        return {**schema, "type": schema["type"][0]}
    if "anyOf" in schema:
        kept = [member for member in schema["anyOf"] if member != _NULL]
        return kept[0] if len(kept) == 1 else {**schema, "anyOf": kept}
    return schema


def _normalized(schema: Schema, choices: descriptions.Choices) -> Schema:
    """The same values in a form that client generators understand."""
    if "anyOf" in schema:
        return _normalized_union(schema, choices)
    if "enum" in schema:
        words = schema["enum"]
        if isinstance(words[0], bool):
            return {"type": "boolean", **{key: value for key, value in schema.items() if key == "description"}}
        if len(words) == 1:
            return {"type": _JSON_TYPES[type(words[0])], "const": words[0]}
        names = (name for known, (name, _) in choices.items() if set(words) <= set(known))
        return next(({"$ref": REF.format(name=name)} for name in names), {"type": "string", **schema})
    made = dict(schema)
    if made.get("type") == "integer":
        made["format"] = "int64"
    elif made.get("type") == "number":
        made["format"] = "double"
    for key in ("items", "additionalProperties"):
        if isinstance(made.get(key), dict):
            made[key] = _normalized(made[key], choices)
    return made


def _normalized_union(schema: Schema, choices: descriptions.Choices) -> Schema:
    kinds = [_normalized(member, choices) for member in schema["anyOf"]]
    others = [member for member in kinds if member != _NULL]
    if {} in kinds:
        return {}
    if len(others) == 1 and len(kinds) == 2 and "type" in others[0]:
        return {**others[0], "type": [others[0]["type"], "null"]}
    if "discriminator" in schema:
        return {"oneOf": kinds, "discriminator": schema["discriminator"]}
    return {**schema, "anyOf": kinds}
