"""A topic's first subscription takes all new messages, so it must not starve the topic's own consumers in silence."""

import asyncio
from typing import Any

import pytest

from simpul_server.error_registry import SubscriptionRequired, TopicHasConsumers
from tests.harness.clients.task_stats import heartbeat
from tests.harness.in_process.direct_node import DirectNode


async def subscribe(node: DirectNode, name: str = "audit", **fields: Any) -> bool:
    return bool((await node.ask("/queue/subscribe", topic="t", subscription=name, **fields))["created"])


async def deliver(node: DirectNode) -> str:
    await node.ask("/queue/publish", topic="t", data=1)
    return str((await node.ask("/queue/consume", topic="t"))["receipt"])


async def report_task(node: DirectNode) -> None:
    await node.ask("/queue/heartbeat", **heartbeat({"task": "ship", "done": 1}))


@pytest.mark.parametrize("fields", [{}, {"idle_ms": 60_000}], ids=["permanent", "temporary"])
@pytest.mark.parametrize("use_topic", [deliver, report_task])
async def test_first_subscription_of_a_topic_in_use_needs_force(direct_node, use_topic, fields) -> None:
    await use_topic(direct_node)
    with pytest.raises(TopicHasConsumers):
        await subscribe(direct_node, **fields)
    assert await subscribe(direct_node, force=True, **fields)
    assert not await subscribe(direct_node, **fields)
    assert await subscribe(direct_node, "mail", **fields)


async def test_waiting_consumer_refuses_a_subscription_and_learns_of_a_forced_one(direct_node) -> None:
    has_joined = asyncio.Event()
    direct_node.queues.topics.get("t").is_idle = True  # so its first call joins the wait queue
    direct_node.scripts.after["queue.consume"] = has_joined.set
    waiting = asyncio.create_task(direct_node.ask("/queue/consume", topic="t", wait_ms=30_000))
    await has_joined.wait()
    with pytest.raises(TopicHasConsumers):
        await subscribe(direct_node)
    await subscribe(direct_node, force=True)
    direct_node.queues.waiting_consumers.wake_all()
    with pytest.raises(SubscriptionRequired):
        await waiting
    assert (await direct_node.ask("/queue/{topic}", topic="t"))["consumers"] == 0


@pytest.mark.parametrize("fields", [{}, {"max": 10}, {"wait_ms": 30_000}])
async def test_consume_without_a_subscription_is_refused_after_the_earlier_messages(direct_node, fields) -> None:
    await direct_node.ask("/queue/publish", topic="t", data=1)
    assert await subscribe(direct_node), "ready messages show no consumer"
    receipt = (await direct_node.ask("/queue/consume", topic="t"))["receipt"]
    assert (await direct_node.ask("/queue/consume", topic="t"))["message"] is None, "the delivery may yet fail"
    acked = await direct_node.ask("/queue/ack", topic="t", receipt=receipt, then="consume", wait_ms=30_000)
    assert acked["next"] == {"messages": []}
    with pytest.raises(SubscriptionRequired):
        await direct_node.ask("/queue/consume", topic="t", **fields)
    await direct_node.ask("/queue/unsubscribe", topic="t", subscription="audit")
    assert (await direct_node.ask("/queue/consume", topic="t"))["message"] is None
