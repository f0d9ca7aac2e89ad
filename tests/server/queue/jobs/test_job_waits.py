"""Waits for jobs, results on a full Redis, and jobs while the scripts of an earlier release are active."""

import asyncio
from typing import Any

import pytest

from tests.harness.in_process.direct_node import DirectNode


async def running(node: DirectNode, *ids: str, **more: Any) -> list[str]:
    await node.ask("/queue/publish", topic="t", messages=[{"id": one, "data": 0, **more} for one in ids])
    return [one["receipt"] for one in (await node.ask("/queue/consume", topic="t", max=9))["messages"]]


@pytest.mark.parametrize("woken_by", ["notice", "gap", "own ack"])
async def test_a_wait_ends_with_the_job_even_if_the_notice_is_lost(direct_node: DirectNode, woken_by: str) -> None:
    (receipt,) = await running(direct_node, "j", keep_finished_ms=60_000)
    waiting, looked = direct_node.queues.waiting_consumers, asyncio.Event()
    direct_node.subscriber.subscribe(waiting.job_notices.channel, waiting.job_notices.on_message)
    direct_node.scripts.after["queue.find"] = looked.set
    found = asyncio.create_task(direct_node.ask("/queue/find", topic="t", id="j", wait_ms=60_000))
    await looked.wait()
    ask = direct_node.ask if woken_by == "own ack" else direct_node.ask_another
    await ask("/queue/ack", topic="t", receipt=receipt, result=7)
    if woken_by == "notice":
        direct_node.subscriber.deliver()
    elif woken_by == "gap":
        waiting.wake_all()
    assert (await asyncio.wait_for(found, 5))["result"] == 7
    assert direct_node.scripts.calls.count("queue.find") == 2
