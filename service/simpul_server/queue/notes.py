"""Notes: JSON that a client stores beside a payload or a result, for what that value's JSON cannot say.

A stored value is followed by a separator and its notes, if it has any. Scripts treat the whole as one opaque payload,
so notes go wherever their value goes, and count wherever its size counts. A value without notes is stored as it is.
"""

from collections.abc import Sequence

from msgspec import UNSET, Raw, UnsetType

from simpul_server.api.payload import check_payload
from simpul_server.error_registry import PayloadTooLarge
from simpul_server.limits import PAYLOAD_BYTES_MAX

SEPARATOR = b"\3"
"""JSON cannot contain this byte, and neither message records nor journals use it."""
_NULL = b"null"


def check_with_notes(
    field: str, value: Raw, notes_field: str, notes: Raw | UnsetType, limit_bytes: int = PAYLOAD_BYTES_MAX
) -> bytes:
    """Validate a value and its notes, which share `limit_bytes`, and return their stored form.

    Raises PayloadTooLarge or FieldInvalid with the name of a field.
    """
    checked = check_payload(field, value, limit_bytes)
    if notes is UNSET:
        return checked
    stored = join_notes(checked, check_payload(notes_field, notes, limit_bytes))
    if len(stored) > limit_bytes:
        raise PayloadTooLarge(field=field, size_bytes=len(stored), limit_bytes=limit_bytes)
    return stored


def join_notes(value: Raw | bytes, notes: Raw | bytes | UnsetType) -> bytes:
    """The stored form of a valid value and its notes. Notes that are null are not stored."""
    if notes is UNSET or bytes(notes) == _NULL:
        return bytes(value)
    return SEPARATOR.join((value, notes))


def split_notes(stored: bytes) -> tuple[Raw, Raw | UnsetType]:
    """The value and the notes in a stored form."""
    value, _, notes = stored.partition(SEPARATOR)
    return Raw(value), Raw(notes) if notes else UNSET


def join_as_lists(stored_values: Sequence[bytes]) -> bytes:
    """Combine stored values into one: a JSON list, whose notes are a list with null for each value that has none."""
    parts = [stored.partition(SEPARATOR) for stored in stored_values]
    values = b"[%b]" % b",".join(value for value, _, _ in parts)
    if not any(notes for _, _, notes in parts):
        return values
    return join_notes(values, b"[%b]" % b",".join(notes or _NULL for _, _, notes in parts))
