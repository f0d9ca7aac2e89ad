"""Reads a request body within its size limit, and decodes it into a request type. Refusals name the field."""

import asyncio
import re
from collections.abc import Callable, Iterable
from typing import TypeVar

import msgspec
import orjson
from simpul.common.saved_text import NotUnicode, text_of
from starlette.types import Receive

from simpul_server.api.remote_caller import CallerGone
from simpul_server.error_registry import BodyNotJson, FieldInvalid, FieldMissing, FieldUnknown
from simpul_server.errors import SimpulError

Request = TypeVar("Request", bound=msgspec.Struct)

LONG_BYTES = 256 * 1024
"""The size above which a body or response takes several event-loop iterations, so that other requests can run."""


async def read_body(receive: Receive, limit_bytes: int) -> bytes:
    """The body, or enough of it to show that it exceeds the limit. Raises CallerGone."""
    chunks: list[bytes] = []
    size = 0
    while size <= limit_bytes:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise CallerGone
        chunks.append(message.get("body", b""))
        size += len(chunks[-1])
        if not message.get("more_body", False):
            break
    return b"".join(chunks)


async def pause_after(body: bytes) -> None:
    """Let other requests run between two passes over a long body."""
    if len(body) > LONG_BYTES:
        await asyncio.sleep(0)


def idempotency_key(headers: Iterable[tuple[bytes, bytes]]) -> str | None:
    """The value of the Idempotency-Key header, which can replace `request_id`. Raises FieldInvalid."""
    for name, value in headers:
        if name == b"idempotency-key":
            try:
                return str(value, "utf-8")
            except UnicodeDecodeError:
                raise FieldInvalid(field="Idempotency-Key", reason="is not UTF-8") from None
    return None


FIELD_ERRORS = (FieldInvalid, FieldMissing, FieldUnknown)
"""Errors that `decode` raises if the JSON does not fit the requested type."""
UNREADABLE = (msgspec.DecodeError, RecursionError, UnicodeDecodeError)
"""Errors that the decoder itself raises."""

EXPLAINED_BYTES_MAX = 64 * 1024
"""Maximum size of JSON that is parsed again to explain what is wrong with it."""
_PATH_CHARS_MAX = 200
"""The longest field path that is recognized. A long error message keeps this many characters at each end."""
_PATH = re.compile(r" - at `\$\.?(?:\[\.\.\.\])?([\w.\[\]-]*)`$")
"""Matches the field path at the end of a msgspec error message, such as " - at `$.messages[0].id`".

msgspec writes `[...]` for the key of a mapping, and that is dropped at the start of a path.
Only the end is matched, because the text before it may quote a name from the client that looks like a path.
"""
_JSON_WORDS = {
    "str": "a string",
    "int": "an integer",
    "float": "a number",
    "bool": "true or false",
    "array": "an array",
    "object": "an object",
    "null": "null",
}
GOT_A_FRACTION = f"got {_JSON_WORDS['float']}"
"""How the reason in FieldInvalid ends if an integer field has a number such as 1000.0 or 1e3.

body_decoder.py looks for this ending, and then accepts the number if its value is whole.
"""
_NAMED = re.compile(r"`([^`]*)`")


def in_utf8(body: bytes) -> bytes:
    """The body in UTF-8 without a byte order mark. Raises BodyNotJson."""
    try:
        return text_of(body).encode()
    except NotUnicode as error:
        raise BodyNotJson(reason=str(error)) from None


def decode(decoder: "msgspec.json.Decoder[Request]", body: bytes, payload_field: str) -> Request:
    """Decode a body. Raises BodyNotJson, FieldMissing, FieldUnknown or FieldInvalid."""
    try:
        return decoder.decode(body)
    except UNREADABLE as error:
        raise refusal_of(error, body, payload_field) from None


def refusal_of(error: Exception, body: bytes, payload_field: str) -> SimpulError:
    """The refusal for an error of the decoder."""
    if isinstance(error, msgspec.ValidationError):
        return _field_error(str(error))
    if isinstance(error, RecursionError):
        return FieldInvalid(field=payload_field, reason="is nested too deeply")
    return BodyNotJson(reason=_why_not_json(body, error))


def _field_error(text: str) -> SimpulError:
    """Convert the message of a msgspec ValidationError, which has no structured fields, to an error of the API."""
    if len(text) > 2 * _PATH_CHARS_MAX:  # it may contain long texts from the client
        text = f"{text[:_PATH_CHARS_MAX]}...{text[-_PATH_CHARS_MAX:]}"
    reason, where = text, _PATH.search(text, max(0, len(text) - _PATH_CHARS_MAX))
    path = where[1] if where else ""
    if where:
        reason = text[: where.start()]
    if reason.startswith("Object missing required field"):
        return FieldMissing(field=_path_of_named_field(reason, path))
    if reason.startswith("Object contains unknown field"):
        return FieldUnknown(field=_path_of_named_field(reason, path))
    words = _NAMED.sub(_in_json_words, reason)
    return FieldInvalid(field=path or "body", reason=words.replace("Expected", "expected"))


def _path_of_named_field(reason: str, object_path: str) -> str:
    """The full path of the field that `reason` quotes, given the path of the object that contains it."""
    named = _NAMED.search(reason)
    if named is None:
        return ""
    return f"{object_path}.{named[1]}" if object_path else named[1]


def _in_json_words(types: re.Match[str]) -> str:
    """Translate the type names of msgspec, so that `int | null` becomes "an integer or null"."""
    return " or ".join(_JSON_WORDS.get(kind, kind) for kind in types[1].split(" | "))


def _why_not_json(body: bytes, error: Exception) -> str:
    """Why the text is not JSON. A full parser explains this better than the decoder, which skips over payloads."""
    if not body:
        return "it is empty"
    if len(body) > EXPLAINED_BYTES_MAX:
        return str(error)
    try:
        orjson.loads(body)
    except orjson.JSONDecodeError as better:
        return str(better)
    return str(error)


def finder(*names: str) -> Callable[[bytes], list[str]]:
    """Returns a function that reports which of these fields a JSON object has. For other JSON, the result is empty."""
    kind = msgspec.defstruct("Fields", [(name, msgspec.Raw | msgspec.UnsetType, msgspec.UNSET) for name in names])
    decoder = msgspec.json.Decoder(kind)

    def found_in(body: bytes) -> list[str]:
        try:
            fields = decoder.decode(body)
        except UNREADABLE:
            return []
        return [name for name in names if getattr(fields, name) is not msgspec.UNSET]

    return found_in
