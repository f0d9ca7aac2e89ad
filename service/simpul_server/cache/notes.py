"""The notes of a cache value: JSON that a writer stores beside the value, and that every read returns."""

from msgspec import UNSET, Raw, UnsetType

from simpul_server.api.payload import check_payload
from simpul_server.error_registry import PayloadTooLarge
from simpul_server.limits import PAYLOAD_BYTES_MAX

_JSON_NULL = Raw(b"null")


def checked_notes(field_prefix: str, notes: Raw | UnsetType, value: bytes) -> bytes:
    """The notes to store, which share the limit of their value. Notes that are null are not stored.

    `field_prefix` precedes the names of fields in errors, such as `items[3].`. Raises FieldInvalid, PayloadTooLarge.
    """
    if notes is UNSET or notes == _JSON_NULL:
        return b""
    checked = check_payload(f"{field_prefix}notes", notes)
    if (size_bytes := len(value) + len(checked)) > PAYLOAD_BYTES_MAX:
        raise PayloadTooLarge(field=f"{field_prefix}value", size_bytes=size_bytes, limit_bytes=PAYLOAD_BYTES_MAX)
    return checked
