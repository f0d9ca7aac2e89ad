"""A consume stores the `max_deliveries` of its tasks with the jobs that it takes."""

import asyncio
from typing import Any

import pytest

from simpul_server.error_registry import OutcomeUnknown, SubscriptionUnknown
from tests.harness.in_process.direct_node import DirectNode

LIMITS = {"charge": 1, "notify": 20}
SCRIPT = "queue.limit_deliveries"


async def publish(node: DirectNode, **data_by_id: Any) -> None:
    messages = [{"id": message_id, "data": data} for message_id, data in data_by_id.items()]
    await node.ask("/queue/publish", topic="t", messages=messages)


async def limit_of(node: DirectNode, message_id: str, **fields: Any) -> int | None:
    limit: int | None = (await node.ask("/queue/find", topic="t", id=message_id, **fields)).get("max_deliveries")
    return limit


@pytest.mark.parametrize("fields", [{}, {"subscription": "audit"}], ids=["topic", "subscription"])
async def test_one_call_stores_the_limits_of_the_named_tasks(direct_node, fields) -> None:
    if fields:
        await direct_node.ask("/queue/subscribe", topic="t", **fields)
    data = {"a": {"task": "charge"}, "b": {"args": [], "task": "notify"}, "c": {"task": "x"}, "d": {"task": []}, "e": 1}
    await publish(direct_node, **data)
    await direct_node.ask("/queue/consume", topic="t", max=9, max_deliveries_by_task=LIMITS, **fields)
    assert direct_node.scripts.calls.count(SCRIPT) == 1
    assert [await limit_of(direct_node, message_id, **fields) for message_id in data] == [1, 20, None, None, None]


async def test_jobs_of_other_tasks_cost_no_further_call(direct_node) -> None:
    await publish(direct_node, a={"task": "resize"})
    await direct_node.ask("/queue/consume", topic="t", max_deliveries_by_task=LIMITS)
    assert SCRIPT not in direct_node.scripts.calls


async def test_retry_with_other_limits_gets_the_same_delivery(direct_node) -> None:
    await publish(direct_node, a={"task": "notify"})
    first = await direct_node.ask("/queue/consume", topic="t", request_id="r")
    assert await direct_node.ask("/queue/consume", topic="t", request_id="r", max_deliveries_by_task=LIMITS) == first
    assert await limit_of(direct_node, "a") == 20


async def test_delivery_that_has_ended_meanwhile_gets_no_limit(direct_node) -> None:
    async def acknowledge() -> None:
        await direct_node.ask("/queue/ack", topic="t", id="a")
        await publish(direct_node, a=1)

    await publish(direct_node, a={"task": "notify"})
    direct_node.scripts.before[SCRIPT] = acknowledge
    await direct_node.ask("/queue/consume", topic="t", max_deliveries_by_task=LIMITS)
    assert await limit_of(direct_node, "a") is None


@pytest.mark.parametrize("fields", [{}, {"request_id": "r"}])
async def test_job_is_requeued_without_an_attempt_if_its_limit_cannot_be_stored(direct_node, fields) -> None:
    def refuse() -> None:
        raise SubscriptionUnknown(topic="t", subscription="audit")

    requeued = asyncio.Event()
    direct_node.scripts.before[SCRIPT] = refuse
    direct_node.scripts.after["queue.undeliver"] = requeued.set
    await publish(direct_node, a={"task": "charge"})
    with pytest.raises(OutcomeUnknown):
        await direct_node.ask("/queue/consume", topic="t", max_deliveries_by_task=LIMITS, **fields)
    await requeued.wait()
    assert (await direct_node.ask("/queue/consume", topic="t", **fields))["attempt"] == 1
