"""The name of a queue of signals, on which its senders and its reader must agree."""

from __future__ import annotations

import hashlib

_NUMBERED_BYTES_MAX = 480
_NAME_BYTES_MAX = 512


def queue_name(name: str) -> str:
    """The name as plain text, or its hash if it leaves no room for a number. All clients derive it in this way."""
    encoded = name.encode()
    if _NUMBERED_BYTES_MAX < len(encoded) <= _NAME_BYTES_MAX:
        return hashlib.sha256(encoded).hexdigest()
    return encoded.decode()
