"""What client generators need of the OpenAPI document. Each rule holds for the whole document."""

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from simpul_server.catalog import OPERATIONS, SECTIONS
from simpul_server.http.api_document.descriptions import structs_in
from simpul_server.http.api_document.openapi import document
from simpul_server.http.endpoints.event_stream import CONTENT_TYPE as EVENT_STREAM
from tests.harness.support import ROOT

DOCUMENT: dict[str, Any] = document(SECTIONS)
SCHEMAS: dict[str, Any] = DOCUMENT["components"]["schemas"]
ENDPOINTS = {f"{verb} {path}": one for path, verbs in DOCUMENT["paths"].items() for verb, one in verbs.items()}
EXAMPLE_BYTES_MAX = 2_000


def parts(of: Any, at: str = "") -> Iterator[tuple[str, dict[str, Any]]]:
    """Every object of a part of the document with its place; examples are no part of it."""
    if isinstance(of, dict):
        yield at, of
        for name, one in of.items():
            if name not in ("example", "examples"):
                yield from parts(one, f"{at}/{name}")
    elif isinstance(of, list):
        for place, one in enumerate(of):
            yield from parts(one, f"{at}/{place}")


def schema_of(answer: dict[str, Any]) -> dict[str, Any]:
    found: dict[str, Any] = SCHEMAS[answer["$ref"].rpartition("/")[2]]
    return found


def test_operations_have_names_that_read_like_functions() -> None:
    names = [one["operationId"] for one in ENDPOINTS.values()]
    assert len(set(names)) == len(names), "Give each @operation another `name`"
    assert [name for name in names if not re.fullmatch(r"[a-z]+([A-Z][a-z]+)+", name)] == [], (
        "Use a verb and a noun, as in name='incrementValue'"
    )


def test_each_operation_belongs_to_one_of_eight_described_groups() -> None:
    described = {tag["name"] for tag in DOCUMENT["tags"] if tag["description"]}
    assert len(described) == 8
    assert {tag for one in ENDPOINTS.values() for tag in one["tags"]} == described
    assert all(len(one["tags"]) == 1 for one in ENDPOINTS.values())


def test_everything_is_described() -> None:
    silent = [name for name, one in ENDPOINTS.items() if not (one["summary"] and one["description"])]
    silent += [
        f"{name} {p['name']}"
        for name, one in ENDPOINTS.items()
        for p in one.get("parameters", ())
        if not p["description"]
    ]
    silent += [name for name, schema in SCHEMAS.items() if not schema["description"]]
    silent += [
        f"{name}.{field}"
        for name, schema in SCHEMAS.items()
        for field, about in schema.get("properties", {}).items()
        if not about.get("description")
    ]
    assert silent == [], "Give these functions, types and fields a docstring"


def test_null_stands_beside_another_type_only() -> None:
    """Go has no type for it."""
    alone = [at for at, part in parts(SCHEMAS) if part.get("type") == "null" and not re.search(r"/anyOf/\d+$", at)]
    assert alone == []


def test_integers_are_as_long_as_tokens() -> None:
    """Go and Java take 32 bits otherwise."""
    kinds = [(at, part) for at, part in parts(DOCUMENT) if part.get("type") in ("integer", ["integer", "null"])]
    assert kinds
    assert [at for at, part in kinds if part.get("format") != "int64"] == []


def test_numbers_with_many_digits_are_doubles() -> None:
    """Go takes a float32 otherwise. That holds the milliseconds of a `timeout`, whose generated type stays."""
    kinds = [(at, part) for at, part in parts(DOCUMENT) if part.get("type") in ("number", ["number", "null"])]
    others = {(at.rpartition("/")[2], part.get("maximum")) for at, part in kinds if part.get("format") != "double"}
    assert others == {("timeout", 300)}


def test_linked_file_has_no_aliases() -> None:
    """openapi-generator refuses more than 50."""
    assert re.findall(r" [&*]id\d+$", (ROOT / "docs/api_spec.yaml").read_text(encoding="utf-8"), re.MULTILINE) == []


def test_booleans_have_no_constant_value() -> None:
    """Java would have an enum for it, which does not compile."""
    kinds = [(at, part) for at, part in parts(DOCUMENT) if part.get("type") == "boolean"]
    assert kinds
    assert [at for at, part in kinds if "const" in part or "enum" in part] == []


def test_responses_allow_additional_fields_and_requests_do_not() -> None:
    """Responses allow them implicitly: otherwise TypeScript would accept every name as a field of unknown type."""
    forms = [kind for one in OPERATIONS for kind in one.requests]
    objects = {name: schema for name, schema in SCHEMAS.items() if schema["type"] == "object"}
    said = {
        name: schema["additionalProperties"] for name, schema in objects.items() if "additionalProperties" in schema
    }
    assert said == {**dict.fromkeys(structs_in(forms), False), "Problem": True}, (
        "Set forbid_unknown_fields=True on request types, and only on those"
    )


def test_response_variants_are_unambiguous() -> None:
    """Java takes the first type whose required fields are all there."""
    taken = []
    for name, one in ENDPOINTS.items():
        for media in one["responses"]["200"]["content"].values():
            kinds = media["schema"].get("anyOf", ())
            needed = [set(schema_of(kind)["required"]) for kind in kinds]
            taken += [
                (name, first, later) for at, first in enumerate(needed) for later in needed[at + 1 :] if first <= later
            ]
    assert taken == []


def test_a_field_with_a_default_may_be_left_out() -> None:
    """openapi-typescript wants every field that has a `default`, so defaults are said in words."""
    assert [at for at, part in parts(SCHEMAS) if "default" in part and not at.endswith("/properties")] == []


def test_enums_are_named_schemas() -> None:
    """Within a field they become `Mode7`. A word stands in one set alone, for Go makes a constant of each."""
    named = [schema["enum"] for schema in SCHEMAS.values() if "enum" in schema]
    words = [word for one in named for word in one]
    assert len(words) == len(set(words))
    unnamed = [part["enum"] for at, part in parts(SCHEMAS) if "enum" in part and at.count("/") > 1]
    assert [one for one in unnamed if len(one) == 1 or not set(one) & set(words)] == [], (
        "Assign the Literal to a name with a docstring, as LockMode does"
    )


def test_every_request_and_response_has_a_short_example() -> None:
    contents: dict[str, dict[str, Any]] = {}
    for name, one in ENDPOINTS.items():
        contents |= {f"{name} asks": one["requestBody"]["content"]} if "requestBody" in one else {}
        contents[f"{name} answers"] = one["responses"]["200"]["content"]
    for name, content in contents.items():
        for kind, media in content.items():
            if kind != EVENT_STREAM:
                assert media["examples"], name
                sizes = [len(msgspec.json.encode(example["value"])) for example in media["examples"].values()]
                assert 0 < max(sizes) < EXAMPLE_BYTES_MAX, name


def test_each_example_shows_a_response_of_its_operation() -> None:
    for operation in OPERATIONS:
        examples = (*operation.examples, *(operation.variant.examples if operation.variant else ()))
        assert {type(example.response) for example in examples} <= set(operation.replies), operation.path
