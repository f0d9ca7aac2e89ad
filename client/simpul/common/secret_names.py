"""Recognizes the names of fields whose values may be secret, and must not be stored unless the program asks for it."""

from __future__ import annotations

import re

_SECRET_NAME = re.compile(r"token|secret|passw|pwd|credential|auth|key|cookie|session|signature|dsn|card_?n|cvc|^pin$")
_SECRET_NUMBER = re.compile(
    r"cvv|passcode|(^|_)(pin|[ht]?otp|mfa|2fa|ssn|pan)(_|$)|(verification|security|access)_code"
)


def suggests_secret(name: str) -> bool:
    return bool(_SECRET_NAME.search(name.lower().lstrip("_")))


def suggests_secret_number(name: str) -> bool:
    """Also recognizes the usual names of numeric codes."""
    return suggests_secret(name) or bool(_SECRET_NUMBER.search(name.lower()))
