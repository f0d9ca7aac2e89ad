"""Refuses or explains NaN and infinity in the fields of a request.

JSON has neither, so they are sent as null. A node then refuses the request for a reason that hides the cause, or uses
the field's default.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator

import msgspec

from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.error import SimpulError


def require_finite(argument: str, value: object) -> None:
    """Checks an integer argument for which a node would take null as the default. Raises ValueError."""
    if _is_not_finite(value):
        raise as_misfit(ValueError(f"{argument}: {value} is not a finite number. Pass an integer, or leave it out."))


def explain_refusal(error: SimpulError, request: msgspec.Struct | None) -> None:
    """Rewrites the message of a refusal that names a field which was NaN or infinite."""
    if request is None or error.code not in ("field_missing", "field_invalid"):
        return
    for name, value in _fields_of(request):
        if _is_not_finite(value) and re.search(rf"\b{re.escape(name)}\b", error.detail):
            error._reword(f"{name}: {value} is not a finite number.", "Pass an integer. Nothing was changed.")
            return


def _is_not_finite(value: object) -> bool:
    return isinstance(value, float) and not math.isfinite(value)


def _fields_of(request: msgspec.Struct, prefix: str = "") -> Iterator[tuple[str, object]]:
    """The fields of a request and of the items of its lists, with names such as `limits[0].cost`."""
    for name, value in msgspec.structs.asdict(request).items():
        yield prefix + name, value
        if isinstance(value, list):
            for index, item in enumerate(value):
                if isinstance(item, msgspec.Struct):
                    yield from _fields_of(item, f"{prefix}{name}[{index}].")
