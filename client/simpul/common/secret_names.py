"""Recognizes the names of fields whose values may be secret, and must not be stored unless the program asks for it."""

from __future__ import annotations

import re

_SECRET_NAME = re.compile(r"token|secret|passw|pwd|credential|auth|key|cookie|session|signature|dsn|card_?n|cvc|^pin$")


def suggests_secret(name: str) -> bool:
    return bool(_SECRET_NAME.search(name.lower().lstrip("_")))
