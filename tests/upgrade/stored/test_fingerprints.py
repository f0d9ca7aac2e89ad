"""A request id that one release answered is recognised by the next: the fingerprint of a request stays the same.

fingerprinted_fields.json has the fields that are always part of it, for each request type of a release.
"""

import json
from collections.abc import Iterator
from pathlib import Path

from msgspec import NODEFAULT, UNSET
from msgspec.inspect import Field, StructType, Type, type_info

from simpul_server.catalog import OPERATIONS

RELEASED = json.loads(Path(__file__).with_name("fingerprinted_fields.json").read_text())


def is_always_encoded(field: Field) -> bool:
    return field.required or field.default not in (UNSET, NODEFAULT) or field.default_factory is not NODEFAULT


def structs_in(kind: Type) -> Iterator[tuple[str, str]]:
    if isinstance(kind, StructType):
        yield kind.cls.__name__, " ".join(field.encode_name for field in kind.fields if is_always_encoded(field))
    inner = [getattr(kind, name) for name in ("type", "item_type") if hasattr(kind, name)]
    for one in (*inner, *getattr(kind, "types", ()), *(field.type for field in getattr(kind, "fields", ()))):
        yield from structs_in(one)


def test_a_field_that_is_added_to_a_request_defaults_to_unset() -> None:
    today = dict(one for operation in OPERATIONS for kind in operation.requests for one in structs_in(type_info(kind)))
    assert {name: today[name] for name in RELEASED} == RELEASED, (
        "Declare the new field as `name: Type | UnsetType = UNSET`"
    )
