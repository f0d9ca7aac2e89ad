"""Compares the export of an imported topic with the file that was imported."""

import json
import math
import time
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


def _still_kept(export: str, now_ms: float) -> list[dict[str, Any]]:
    """Without the finished messages whose time is over. An export has them only until a node removes them."""
    return [message for message in messages_of(export) if not _is_overdue(message, now_ms)]


def _is_overdue(message: dict[str, Any], now_ms: float) -> bool:
    return message["state"] == "finished" and message.get("until_ms", math.inf) <= now_ms


def assert_has_all(export: str, earlier_export: str) -> None:
    now_ms = time.time() * 1000
    for message, earlier in zip(_still_kept(export, now_ms), _still_kept(earlier_export, now_ms), strict=True):
        assert {field: message.get(field) for field in earlier} == earlier
