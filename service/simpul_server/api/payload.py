"""JSON payloads of users. They are stored byte for byte, and checked when they arrive so that every client can read
them.
"""

from itertools import accumulate

import msgspec
import orjson

from simpul_server.error_registry import FieldInvalid, PayloadTooLarge
from simpul_server.limits import PAYLOAD_BYTES_MAX, PAYLOAD_DEPTH_MAX

_BRACKETS = b"[]{}"
_STEPS = bytes.maketrans(_BRACKETS, b"\x01\xff\x01\xff")
"""Maps opening brackets to 1 and closing brackets to -1, as signed bytes. Their running sum is the nesting depth."""
_OTHERS = bytes(set(range(256)).difference(_BRACKETS))

_PARSED_BYTES_MAX = 4096
"""Up to this size, parsing a payload is faster than the checks for longer ones."""
_NUMBERS = bytes.maketrans(b"123456789E", b"000000000e")
"""Maps every digit to 0, and E to e, so that two substring searches find every number that may overflow a double."""
_LARGE_EXPONENT = b"0e000"
_MANY_DIGITS = b"0" * 200
_skipping = msgspec.json.Decoder(msgspec.Raw)


def check_payload(field: str, raw: msgspec.Raw, limit_bytes: int = PAYLOAD_BYTES_MAX) -> bytes:
    """Validate a payload, and return its bytes. Raises PayloadTooLarge or FieldInvalid with the name of the field."""
    payload = bytes(raw)
    if len(payload) > limit_bytes:
        raise PayloadTooLarge(field=field, size_bytes=len(payload), limit_bytes=limit_bytes)
    try:
        if len(payload) <= _PARSED_BYTES_MAX or not _is_certainly_valid(payload):
            orjson.loads(payload)
    except orjson.JSONDecodeError as error:
        raise FieldInvalid(field=field, reason=f"is not JSON that every reader accepts ({error.msg})") from None
    if len(payload) > 2 * PAYLOAD_DEPTH_MAX and _count_opening_brackets(payload) > PAYLOAD_DEPTH_MAX < _depth(payload):
        raise FieldInvalid(field=field, reason=f"is nested deeper than {PAYLOAD_DEPTH_MAX} levels")
    return payload


def _is_certainly_valid(payload: bytes) -> bool:
    """Whether orjson would certainly accept the payload. If this returns False, orjson has to decide.

    Parsing a long payload could create a hundred thousand objects, and block the event loop. msgspec validates it
    without creating them, but accepts two things that orjson refuses: invalid UTF-8, and numbers that overflow a
    double. So those two are checked separately.
    """
    try:
        payload.decode()
        _skipping.decode(payload)
    except (UnicodeDecodeError, msgspec.DecodeError, RecursionError):
        return False
    numbers = payload.translate(_NUMBERS, b"+")
    return _LARGE_EXPONENT not in numbers and _MANY_DIGITS not in numbers


def _count_opening_brackets(payload: bytes) -> int:
    """An upper bound of the depth that is fast to compute."""
    return payload.count(b"[") + payload.count(b"{")


def _depth(payload: bytes) -> int:
    """The deepest nesting of valid JSON. Brackets within strings do not count."""
    outside = b"".join(payload.replace(b"\\\\", b"").replace(b'\\"', b"").split(b'"')[::2])
    return max(accumulate(memoryview(outside.translate(_STEPS, _OTHERS)).cast("b")), default=0)
