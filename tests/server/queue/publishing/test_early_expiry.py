"""A message that would expire before it is due is refused."""

import asyncio
import time
from typing import Any

import pytest

from simpul_server.error_registry import ExpiresBeforeDue
from tests.harness.in_process.direct_node import DirectNode

HOUR = 3_600_000
DELAYED = {"data": 1, "delay_ms": 2 * HOUR}


async def publish(node: DirectNode, **fields: Any) -> Any:
    return await node.ask("/queue/publish", topic="t", data=1, **fields)


async def stored_count(node: DirectNode, **queue: str) -> int:
    state = await node.ask("/queue/{topic}", topic="t", **queue)
    return int(state["ready"] + state["delayed"])


@pytest.mark.parametrize("ttl_ms", [HOUR, 2 * HOUR])
async def test_delay_beyond_the_ttl_is_refused(direct_node, ttl_ms):
    with pytest.raises(ExpiresBeforeDue, match=f"delay is 7200000 ms, but its ttl_ms ends it {ttl_ms} ms after"):
        await publish(direct_node, delay_ms=2 * HOUR, ttl_ms=ttl_ms)
    assert await stored_count(direct_node) == 0


@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("/queue/publish", {"data": 1, "ttl_ms": HOUR, "deliver_at_ms": int(time.time() * 1000) + 48 * HOUR}),
        ("/queue/publish", {**DELAYED, "ttl_ms": HOUR, "key": "k", "coalesce": True}),
        ("/queue/batch", {"messages": [{"data": 0}, {**DELAYED, "ttl_ms": HOUR}]}),
    ],
    ids=["moment", "coalescing", "batch"],
)
async def test_every_way_to_publish_checks_the_ttl(direct_node, path, fields):
    with pytest.raises(ExpiresBeforeDue, match="its ttl_ms"):
        await direct_node.ask(path, topic="t", **fields)
    assert await stored_count(direct_node) == 0


@pytest.mark.parametrize(("retention_ms", "ttl_ms"), [(HOUR, None), (2 * HOUR, 3 * HOUR)])
async def test_delay_beyond_the_retention_is_refused(direct_node, retention_ms, ttl_ms):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=retention_ms)
    with pytest.raises(ExpiresBeforeDue, match="delay is 7200000 ms, but the topic's retention"):
        await publish(direct_node, delay_ms=2 * HOUR, ttl_ms=ttl_ms)
    assert await stored_count(direct_node) == 0


@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("/queue/publish", {"data": 1, "deliver_at_ms": int(time.time() * 1000) + 48 * HOUR}),
        ("/queue/publish", {"messages": [{"data": 0}, DELAYED]}),
        ("/queue/publish", {**DELAYED, "key": "k", "coalesce": True}),
        ("/queue/batch", {"messages": [{"data": 0}, DELAYED]}),
    ],
    ids=["moment", "several", "coalescing", "batch"],
)
async def test_every_way_to_publish_is_refused_whole(direct_node, path, fields):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    with pytest.raises(ExpiresBeforeDue):
        await direct_node.ask(path, topic="t", **fields)
    assert await stored_count(direct_node) == 0


async def test_concurrent_publishes_are_refused_one_by_one(direct_node):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    direct_node.queues.topics.get("t").is_busy = True
    publishes = [publish(direct_node, delay_ms=delay_ms) for delay_ms in (1000, 2 * HOUR, 0)]
    results = await asyncio.gather(*publishes, return_exceptions=True)
    assert [type(result) for result in results] == [dict, ExpiresBeforeDue, dict]
    assert "queue.publish_each" in direct_node.scripts.calls


async def test_messages_that_are_due_in_time_are_stored(direct_node):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=2 * HOUR)
    await publish(direct_node, delay_ms=HOUR, ttl_ms=HOUR + 1)
    await publish(direct_node, deliver_at_ms=int(time.time() * 1000) + HOUR)
    await publish(direct_node, deliver_at_ms=int(time.time() * 1000) - HOUR, ttl_ms=HOUR)
    assert await stored_count(direct_node) == 3


async def test_retry_of_a_stored_publish_succeeds_after_the_retention_was_shortened(direct_node):
    first = await publish(direct_node, delay_ms=2 * HOUR, request_id="request-0123456789")
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    assert await publish(direct_node, delay_ms=2 * HOUR, request_id="request-0123456789") == first


async def test_retention_of_permanent_subscriptions_refuses_a_publish(direct_node):
    await direct_node.ask("/queue/subscribe", topic="t", subscription="audit")
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    await direct_node.ask("/queue/subscribe", topic="t", subscription="live", idle_ms=HOUR)
    await publish(direct_node, delay_ms=2 * HOUR)  # neither the topic's own retention counts, nor a temporary one's
    await direct_node.ask("/queue/subscribe", topic="t", subscription="mail")
    with pytest.raises(ExpiresBeforeDue, match="one of the topic's subscriptions"):
        await publish(direct_node, delay_ms=2 * HOUR)
    assert await stored_count(direct_node, subscription="audit") == 1
