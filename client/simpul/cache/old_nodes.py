"""Explains why nodes or scripts of an earlier release refuse a request."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from simpul.errors import FieldUnknown, ScriptAbsent


@contextmanager
def needing(feature: str, release: str) -> Iterator[None]:
    try:
        yield
    except (FieldUnknown, ScriptAbsent) as error:
        detail = f"{feature} needs release {release} on all nodes."
        error._reword(detail, "Upgrade them, and activate their scripts.")
        raise
