"""Explains NaN and infinity in the fields of a request.

JSON has neither, so they are sent as null. A node then refuses the request for a reason that hides the cause, or uses
the field's default. The request is still sent, because that default may be what the program relies on.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from simpul.common.warn_once import warn_once
from simpul.error import SimpulError

NonFinite = tuple[tuple[str, float], ...]
"""The names and values of such fields."""

_ITEMS_MAX = 8
"""How many items of a list are checked. A batch has up to 1000, which usually share their options."""
_UNLIMITED_BY_DEFAULT = ("max_length", "concurrency", "rate", "key_rate", "rate_per_s")
"""The settings of a topic for which null has the effect that infinity asks for."""


def find_non_finite(fields: Mapping[str, Any]) -> NonFinite:
    return tuple(_non_finite_in(fields, ""))


def _non_finite_in(fields: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, float]]:
    for name, value in fields.items():
        if isinstance(value, float):
            if not math.isfinite(value) and not (value > 0 and name in _UNLIMITED_BY_DEFAULT):
                yield prefix + name, value
        elif isinstance(value, list):
            for index, item in enumerate(value[:_ITEMS_MAX]):
                if isinstance(item, msgspec.Struct):
                    yield from _non_finite_in(msgspec.structs.asdict(item), f"{prefix}{name}[{index}].")


def warn_of_defaults(path: str, fields: NonFinite) -> None:
    """Call this when a node has accepted the request."""
    for name, value in fields:
        text = "%s=%s is not a finite number, so %s has used the default. Pass an integer, or leave it out."
        warn_once((path, name.rpartition(".")[2]), text, name, value, path)


def explain_refusal(error: SimpulError, fields: NonFinite) -> None:
    """Rewrites the message of a refusal that names one of these fields."""
    if error.code not in ("field_missing", "field_invalid"):
        return
    for name, value in fields:
        if re.search(rf"\b{re.escape(name)}\b", error.detail):
            error._reword(f"{name}: {value} is not a finite number.", "Pass an integer. Nothing was changed.")
            return
