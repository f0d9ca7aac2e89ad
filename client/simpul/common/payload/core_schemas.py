"""Reads Pydantic's core schema of a model, which also describes the types of its fields at any depth."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

_NO_SCHEMAS = ("default", "metadata")


def schemas_in(schema: Any) -> Iterator[dict[str, Any]]:
    """The schema and all that it contains, including those of serializers and computed fields."""
    pending = [schema]
    while pending:
        part = pending.pop()
        if isinstance(part, (list, tuple)):
            pending += part
        elif isinstance(part, dict) and isinstance(part.get("type"), str):
            yield part
            pending += [inner for key, inner in part.items() if key not in _NO_SCHEMAS]
        elif isinstance(part, dict):  # its keys are the names of fields, or the tags of a union
            pending += part.values()
