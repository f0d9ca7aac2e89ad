"""Requests whose fields do not fit together are refused by the name of a field, before Redis is asked."""

from typing import Any

import pytest

from simpul_server import limits
from simpul_server.error_registry import FieldInvalid, FieldMissing, PayloadTooLarge
from tests.harness.in_process.direct_node import DirectNode

RECEIPT = "1.1.1763890000123.m"
LONG = "ö" * limits.NAME_BYTES_MAX
"""A name of few enough characters and too many bytes."""
BATCH = [{"data": 1, "id": "a"}, {"data": 2}]


@pytest.mark.parametrize(
    ("path", "body", "field"),
    [
        ("/queue/publish", {"topic": "t"}, "data"),
        ("/queue/publish", {"data": 1, "id": LONG}, "id"),
        ("/queue/publish", {"data": 1, "key": LONG}, "key"),
        ("/queue/publish", {"data": 1, "topic": LONG}, "topic"),
        ("/queue/publish", {"data": 1, "headers": {"a": "x" * limits.HEADERS_BYTES_MAX}}, "headers"),
        ("/queue/publish", {"messages": BATCH, "data": 1}, "messages"),
        ("/queue/publish", {"messages": BATCH, "priority": 1}, "messages"),
        ("/queue/publish", {"messages": [*BATCH, {"data": 1, "id": LONG}]}, "messages[2].id"),
        ("/queue/publish", {"messages": [*BATCH, {"data": 1, "id": "a"}]}, "messages[2].id"),
        ("/queue/publish", {"messages": [*BATCH, {"data": 1, "key": LONG}]}, "messages[2].key"),
        ("/queue/ack", {}, "receipt"),
        ("/queue/ack", {"id": "m", "receipt": RECEIPT}, "receipt"),
        ("/queue/ack", {"id": LONG}, "id"),
        ("/queue/ack", {"receipts": [RECEIPT, "m"]}, "receipts[1]"),
        ("/queue/ack", {"id": "m", "max": 2}, "then"),
        ("/queue/ack", {"id": "m", "wait_ms": 1}, "then"),
        ("/queue/ack", {"id": "m", "visibility_ms": 1_000}, "then"),
        ("/queue/ack", {"id": "m", "then": "consume", "consumer": LONG}, "consumer"),
        ("/queue/bury", {"receipt": RECEIPT, "reason": LONG}, "reason"),
        ("/queue/consume", {"consumer": LONG}, "consumer"),
        ("/queue/settings", {"topic": "t"}, "a setting"),
        ("/queue/settings", {"topic": "t", "dead_letter_topic": "t"}, "dead_letter_topic"),
        ("/queue/settings", {"topic": "t", "dead_letter_topic": LONG}, "dead_letter_topic"),
        # Each dead letter would come again to all subscriptions.
        ("/queue/settings", {"topic": "t", "subscription": "s", "dead_letter_topic": "t"}, "dead_letter_topic"),
        ("/queue/pause", {"topic": "t"}, "publish"),
        ("/queue/purge", {"topic": "t"}, "state"),
        ("/queue/purge", {"topic": "t", "state": "ready", "group": "3f1c0a9be274"}, "group"),
        ("/queue/search", {"topic": "t"}, "text"),
        ("/queue/search", {"key": LONG}, "key"),
        ("/queue/redrive", {"topic": "t", "to": LONG}, "to"),
        ("/queue/redrive", {"topic": "t", "ids": ["a", LONG]}, "ids[1]"),
        ("/queue/schedule", {"name": "s", "data": 1}, "cron"),
        ("/queue/schedule", {"name": "s", "data": 1, "cron": " "}, "cron"),
        ("/queue/schedule", {"name": "s", "data": 1, "cron": "1 2 3"}, "cron"),
        ("/queue/schedule", {"name": "s", "data": 1, "cron": "0 0 30 2 *"}, "cron"),
        ("/queue/schedule", {"name": "s", "data": 1, "cron": "* * * * *", "every_ms": 1_000}, "every_ms"),
        ("/queue/schedule", {"name": "s", "data": 1, "cron": "* * * * *", "time_zone": "Mars"}, "time_zone"),
        (
            "/queue/schedule",
            {"name": "s", "data": 1, "every_ms": 1_000, "starts_at_ms": 9, "ends_at_ms": 8},
            "ends_at_ms",
        ),
        ("/queue/schedule", {"name": "n" * (limits.SCHEDULE_NAME_BYTES_MAX + 1), "data": 1, "every_ms": 1_000}, "name"),
        ("/queue/schedule", {"name": "s", "data": "x" * limits.SCHEDULE_DATA_BYTES_MAX, "every_ms": 1_000}, "data"),
        ("/schedules", {"topic": "a\n"}, "topic"),
        ("/queues", {"prefix": "a\n"}, "prefix"),
        ("/queues", {"cursor": "abc"}, "cursor"),
        ("/cache/put", {"key": "k"}, "value"),
        ("/cache/put", {"key": LONG, "value": 1}, "key"),
        ("/cache/put", {"key": "k", "value": 1, "tags": ["t", LONG]}, "tags[1]"),
        ("/cache/put", {"key": "k", "value": 1, "stale_ms": 5}, "stale_ms"),
        ("/cache/put", {"key": "k", "value": 1, "negative_ttl_ms": 5}, "value"),
        ("/cache/put", {"key": "k", "negative_ttl_ms": 5, "ttl_ms": 5}, "ttl_ms"),
        ("/cache/put", {"key": "k", "negative_ttl_ms": 5, "tags": ["t"]}, "tags"),
        ("/cache/mput", {"items": [{"key": "k", "value": 1}] * 2}, "items[1].key"),
        ("/cache/mput", {"items": [{"key": "k", "value": 1}, {"key": LONG, "value": 1}]}, "items[1].key"),
        ("/cache/invalidate", {}, "key"),
        ("/cache/invalidate", {"all": True}, "prefix"),
        ("/cache/invalidate", {"key": "k", "keys": ["k"]}, "keys"),
        ("/cache/invalidate", {"key": "k", "tag": "t"}, "tag"),
        ("/cache/invalidate", {"key": "k", "all": True}, "all"),
        ("/cache/invalidate", {"keys": ["k"], "if_version": 5}, "if_version"),
        ("/cache/invalidate", {"tag": "t", "fill_token": "5"}, "fill_token"),
        ("/cache/invalidate", {"tag": LONG}, "tag"),
        ("/cache/invalidate", {"prefix": "ab"}, "prefix"),
        ("/cache/invalidate", {"prefix": "ab", "all": False}, "prefix"),
        ("/cache/invalidate", {"prefix": LONG}, "prefix"),
    ],
    ids=lambda value: repr(value)[:60],
)
async def test_contradicting_field_is_named(
    direct_node: DirectNode, path: str, body: dict[str, Any], field: str
) -> None:
    refused = await direct_node.refusal(path, **body)
    assert isinstance(refused, FieldInvalid | FieldMissing | PayloadTooLarge)
    assert (refused.fields["field"], direct_node.scripts.calls) == (field, [])


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/queue/publish", {"data": None, "messages": BATCH}),
        ("/queue/ack", {"receipts": []}),
        ("/queue/schedule", {"name": "n" * limits.SCHEDULE_NAME_BYTES_MAX, "data": 1, "every_ms": 1_000}),
        ("/queue/schedule", {"name": "s", "data": 1, "every_ms": 1_000, "starts_at_ms": 2**42, "ends_at_ms": 2**42}),
        ("/cache/invalidate", {"prefix": "abc"}),
        ("/cache/invalidate", {"prefix": "", "all": True}),
        ("/cache/put", {"key": "k", "value": None, "negative_ttl_ms": 5, "tags": []}),
    ],
    ids=lambda value: repr(value)[:60],
)
async def test_empty_fields_contradict_nothing(direct_node: DirectNode, path: str, body: dict[str, Any]) -> None:
    assert await direct_node.ask(path, **body)


async def test_schedule_without_times_is_refused_with_the_missing_fields(direct_node: DirectNode) -> None:
    assert (await direct_node.refusal("/queue/schedule", name="s", data=1)).code == "field_missing"
