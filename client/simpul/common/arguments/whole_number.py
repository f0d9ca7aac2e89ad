"""Reads an argument that the client itself needs as an integer."""

from __future__ import annotations

from enum import Enum
from typing import SupportsIndex


def whole_number(argument: str, value: object) -> int:
    """Takes what nodes take for an integer, such as 100.0 or a member of an enumeration. Raises TypeError."""
    number = value.value if isinstance(value, Enum) else value
    if isinstance(number, SupportsIndex) or (isinstance(number, float) and number.is_integer()):
        return int(number)
    raise TypeError(f"{argument}: {value!r} is not an integer")
