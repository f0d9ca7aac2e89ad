"""Texts that identify the contents of a value in any process, for notes."""

from __future__ import annotations

import hashlib
from typing import Any

from simpul.common.payload import to_json
from simpul.common.payload.parts import fields_of, shape_of


def selector_of(member: Any) -> str:
    """Finds a key or a member of a set in any process and any order. A scalar has the text that JSON has for it."""
    if type(member) is str:
        return member
    return _text_of(member) if shape_of(member) == "leaf" else digest_of(member)


def digest_of(value: Any) -> str:
    """A checksum of the value's contents, without its classes and time zones."""
    return hashlib.sha256(_text_of(value).encode(errors="replace")).hexdigest()[:16]


def _text_of(value: Any) -> str:
    shape = shape_of(value)
    if shape == "leaf":
        return _text_of_leaf(value)
    if shape in ("record", "dict"):
        pairs = fields_of(value) if shape == "record" else value
        return repr(sorted(map(_text_of, pairs.items())))
    texts = [_text_of(item) for item in value]
    return repr(sorted(texts) if shape == "set" else texts)


def _text_of_leaf(value: Any) -> str:
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    try:
        return to_json(value).decode().strip('"')
    except (TypeError, ValueError):  # only Pydantic can write it, such as a URL
        return str(value)
