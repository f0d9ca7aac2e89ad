"""Fields that several cache operations have."""

from typing import Annotated, Literal

from msgspec import Meta, UnsetType

from simpul_server.api.names import Name, encode_name
from simpul_server.keys import Partition
from simpul_server.limits import CACHE_TTL_MS_MAX, INTEGER_MAX, TAGS_MAX

Version = Annotated[
    int, Meta(ge=0, le=INTEGER_MAX, description="Version that the key must have. 0 means that the key must not exist.")
]
Lifetime = Annotated[int, Meta(ge=1, le=CACHE_TTL_MS_MAX, description="Lifetime in milliseconds.")]
Tags = Annotated[list[Name], Meta(max_length=TAGS_MAX)]
Summand = Annotated[
    int, Meta(ge=-INTEGER_MAX, le=INTEGER_MAX, description="Number to add. A negative number subtracts.")
]
MaxAge = Annotated[int, Meta(ge=0, le=CACHE_TTL_MS_MAX)]
Consistency = Literal["local", "strong"]
"""`local` accepts the copy of a node, `strong` asks Redis."""

FOR_EVER_MS = 0
"""Value that scripts take for an unlimited lifetime."""

REQUEST_TEXTS = {
    "key": "Key of the value.",
    "value": "Any JSON. It is stored byte for byte.",
    "consistency": "`local` accepts the copy of this node. `strong` reads from Redis.",
    "max_age_ms": (
        "Accepts the copy of this node only if it reflects all writes from more than this many milliseconds ago. "
        "With it, values have `fresh_ms`."
    ),
}
RESPONSE_TEXTS = {
    "found": "Whether there is a value.",
    "version": "Version of the value.",
    "source": "`local` if the copy of this node was used, `redis` if Redis was asked.",
    "fresh_ms": (
        "Milliseconds, counted from when the request was sent, for which the reader may serve this value itself. "
        "Only with `max_age_ms`."
    ),
    "maker": "The `maker` of the value's put, if that had one.",
    "notes": "The `notes` of the value's put, if that had any.",
    "absent": "True if it is known that there is no value, because of `negative_ttl_ms`.",
}
"""Meaning of a field in every request or response that has it, unless the field has its own description."""


def tag_keys(partition: Partition, tags: list[str] | UnsetType) -> tuple[bytes, ...]:
    """The Redis keys of these tags, without duplicates. Raises FieldInvalid."""
    if not tags:
        return ()
    named = (partition.tag + encode_name(f"tags[{position}]", tag) for position, tag in enumerate(tags))
    return tuple(dict.fromkeys(named))
