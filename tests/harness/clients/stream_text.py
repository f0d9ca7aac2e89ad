"""What a reader of a job's stream shows."""

from collections.abc import Iterable
from typing import Any

Item = tuple[str, str | None, Any]
"""Kind, step and value."""
GAP: Item = ("gap", None, None)


def begin(step: str | None) -> Item:
    return "begin", step, None


def value(step: str | None, emitted: Any) -> Item:
    return "value", step, emitted


def items_in(page: dict[str, Any]) -> list[Item]:
    """The items in a response of /queue/read-stream."""
    return [(item["kind"], item["step"], item["value"]) for item in page["items"]]


def texts_of(items: Iterable[Item]) -> dict[str | None, str]:
    """The text of each step that has any, by the rules of the manual."""
    texts: dict[str | None, str] = {}
    for kind, step, emitted in items:
        if kind == "value":
            texts[step] = texts.get(step, "") + emitted
        elif kind == "begin":
            texts.pop(step, None)
        else:
            texts.clear()
    return texts
