"""Recognizes the parts of an error that may be secrets, by their names and their form."""

from __future__ import annotations

import re

_RAW_DATA_NAME = re.compile(r"url|uri|header|body|content|payload|data|request|response|param|doc|cmd|out|stderr|env")
_HARMLESS_NAME = re.compile(r"(^|_)(code|type|status|reason|name|message|id|param|retry-after)$")
_SECRET_TEXT = re.compile(r"://|^(Bearer|Basic) |^[sr]k[-_]")
"""URLs, authorization headers and common API keys, under any name."""
_SECRETS_IN_MESSAGES = (
    re.compile(r"(://[^\s/:@]*:)[^\s/]+(?=@)"),  # the password in a URL
    re.compile(r"(?i)([?&][\w.-]*(?:token|secret|passw|pwd|credential|auth|key|sig)[\w.-]*=)[^\s&#'\"]+"),
    re.compile(r"(?m)(^\[parameters: ).*(?=\]$)"),  # the values of a statement, as SQLAlchemy lists them
)


def is_raw_data_name(name: str) -> bool:
    """Whether the field may hold a request, a response or the output of a command."""
    return bool(_RAW_DATA_NAME.search(name.lower()))


def is_harmless_name(name: str) -> bool:
    """Whether the field holds a code or the like, also inside a request or a response."""
    return bool(_HARMLESS_NAME.search(name.lower()))


def is_secret_text(text: str) -> bool:
    return bool(_SECRET_TEXT.search(text))


def redact(message: str) -> str:
    """Replaces the secrets that HTTP and database libraries put into their messages."""
    for pattern in _SECRETS_IN_MESSAGES:
        message = pattern.sub(r"\1***", message)
    return message
