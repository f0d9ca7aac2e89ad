"""The API key, which identifies a program and its permissions."""

from __future__ import annotations

import os
import re
from pathlib import Path

from simpul.common.saved_text import NotUnicode, trimmed, unquoted, value_in

_ALLOWED = re.compile(r"[!-~]*")


def find_key(given: str | None) -> str | None:
    """The given key, else the one in SIMPUL_KEY, else the one in the file that SIMPUL_KEY_FILE names. Raises
    ValueError.
    """
    key = given or os.environ.get("SIMPUL_KEY")
    if not key and (path := os.environ.get("SIMPUL_KEY_FILE")):
        try:
            key = value_in(Path(os.path.expanduser(unquoted(trimmed(path)))))
        except (OSError, NotUnicode) as error:
            reason = getattr(error, "strerror", None) or error
            raise ValueError(f"SIMPUL_KEY_FILE: {path} cannot be read: {reason}") from None
    # A file or a Kubernetes secret ends with a line break.
    key = unquoted(trimmed(key or ""))
    if not _ALLOWED.fullmatch(key):
        # The message never contains the key itself, because it may be logged.
        raise ValueError("the key contains an invalid character: check where SIMPUL_KEY or `key` comes from")
    if key and not key.startswith("simpul_"):
        raise ValueError("a key begins with simpul_, and this one does not: check where SIMPUL_KEY or `key` comes from")
    return key or None


def headers_with(key: str | None) -> dict[str, str]:
    """Request headers that contain the key."""
    return {"Authorization": f"Bearer {key}"} if key else {}
