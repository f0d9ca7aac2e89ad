"""Compares the export of an imported topic with the file that was imported."""

import json
from typing import Any

_USER_VALUES = ("data", "result")


def _without_nulls(value: Any) -> Any:
    """A release may omit a field that is null, but not inside a value of the user."""
    if isinstance(value, list):
        return [_without_nulls(item) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        name: field if name in _USER_VALUES else _without_nulls(field)
        for name, field in value.items()
        if field is not None
    }


def messages_of(export: str) -> list[dict[str, Any]]:
    """The messages without what an import changes on purpose: deliveries end, and batches are left behind."""
    lines = [_without_nulls(json.loads(line)) for line in export.splitlines()]
    messages = [line["message"] for line in lines if "message" in line]
    for message in messages:
        message.pop("in_batch", None)
        if message.pop("cancelling", False) or message.pop("follows_batch", False):
            message["state"] = "dead"
        elif message["state"] == "inflight":
            message["state"] = "ready"
    return sorted(messages, key=lambda message: message["id"])


def assert_has_all(export: str, earlier_export: str) -> None:
    for message, earlier in zip(messages_of(export), messages_of(earlier_export), strict=True):
        assert {field: message.get(field) for field in earlier} == earlier
