"""Validates names, and builds the identity by which a retried request is recognized.

A name has 1-512 bytes of UTF-8 without control characters, so that it can be part of Redis keys and log lines.
"""

import re
from collections.abc import Sequence
from contextvars import ContextVar
from hashlib import blake2b
from typing import Annotated

import msgspec

from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import NAME_BYTES_MAX
from simpul_server.runtime import system_calls

Name = Annotated[
    str,
    msgspec.Meta(
        min_length=1,
        max_length=NAME_BYTES_MAX,
        extra_json_schema={"pattern": r"^[^\x00-\x1f\x7f-\x9f]+$"},
    ),
]
"""Decoding checks the length in characters. `encode_name` checks the rest."""
RequestId = Annotated[
    Name,
    msgspec.Meta(
        description="Makes it safe to repeat the request. A repeat with the same id gets the"
        " result of the first request."
    ),
]

_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f]")


def encode_name(field: str, name: str) -> bytes:
    """Validate a name, and encode it for use in Redis keys. Raises FieldInvalid with the name of the field."""
    try:
        encoded = name.encode()
    except UnicodeEncodeError:
        raise FieldInvalid(field=field, reason="contains an unpaired surrogate") from None
    if not name.isprintable() and _CONTROL.search(name):
        raise FieldInvalid(field=field, reason="contains a control character")
    if not 0 < len(encoded) <= NAME_BYTES_MAX:
        raise FieldInvalid(field=field, reason=f"has {len(encoded)} bytes, a name has 1 to {NAME_BYTES_MAX}")
    return encoded


def encode_names(field: str, names: Sequence[str]) -> list[bytes]:
    """Like `encode_name`, for a list of names. The error includes the position of the invalid name."""
    return [
        name.encode()
        # A fast check that is enough for most names.
        if name.isascii() and name.isprintable() and 0 < len(name) <= NAME_BYTES_MAX
        else encode_name(f"{field}[{place}]", name)
        for place, name in enumerate(names)
    ]


class RequestIdentity:
    """What a script needs to recognize a retried request.

    The script stores its reply, the outcome, under a Redis key that ends with `key_suffix`, the request id.
    `fingerprint` is a hash of the request, which distinguishes a retry from a different request with the same id.
    """

    __slots__ = ("fingerprint", "keep_ms", "key_suffix")

    def __init__(self, key_suffix: bytes = b"", fingerprint: bytes = b"", keep_ms: int = 0) -> None:
        """`keep_ms` is how long Redis keeps the outcome, or 0 for the node's default."""
        self.key_suffix = key_suffix
        self.fingerprint = fingerprint
        self.keep_ms = keep_ms


NOT_REPEATED = RequestIdentity()
"""The identity of a request without a request id. No outcome is stored for it."""
REQUEST_ID_TTL_MS = ContextVar("request_id_ttl_ms", default=0)
"""How long the client of the current request wants its outcomes to be kept, or 0 for the node's default."""
REQUEST_ID_MIN_TTL_MS = ContextVar("request_id_min_ttl_ms", default=0)
"""The shorter time that this client permits instead, or 0 if it permits none (see `RateOutcomes`)."""


_GENERATED_ID_PREFIX = b"\x01"
"""The prefix of the request ids that the node generates. No client's id can contain this control character."""


def own_identity(keep_ms: int) -> RequestIdentity:
    """Generate an identity for a request without an id, so that a call whose reply was lost can be sent again."""
    token = system_calls.token().encode()
    return RequestIdentity(_GENERATED_ID_PREFIX + token, token, keep_ms)


def request_id_of(client: str, request_id: str) -> str:
    """Hash a request id with its client's name, because different clients may use the same id. Raises FieldInvalid."""
    named = encode_name("request_id", request_id)
    return blake2b(client.encode() + b"\0" + named, digest_size=16).hexdigest()


def identity_of(operation: str, request: msgspec.Struct, request_id: str | None) -> RequestIdentity:
    """Return the identity of a request, or NOT_REPEATED if it has no request id. Raises FieldInvalid.

    The fingerprint includes fields that have their default value. So a new request field must default to UNSET, which
    is not encoded. Otherwise, the retry of a request that an earlier release handled would count as a different
    request.
    """
    if request_id is None:
        return NOT_REPEATED
    contents = operation.encode() + b"\n" + msgspec.json.encode(request)
    fingerprint = blake2b(contents, digest_size=12).hexdigest().encode()
    return RequestIdentity(encode_name("request_id", request_id), fingerprint, REQUEST_ID_TTL_MS.get())
