"""The dead letter of unreceived signals in subscriptions, imports and dead-letter topics."""

from typing import Any

import pytest

from tests.harness.in_process.direct_jobs import drain, export, send_dead, signal
from tests.harness.in_process.direct_node import DirectNode


async def dead_letters(node: DirectNode, topic: str = "t", **queue: Any) -> list[tuple[str, Any]]:
    page = await node.ask("/queue/peek", topic=topic, state="dead", **queue)
    return [(letter["reason"], letter["message"]["data"]) for letter in page["messages"]]


async def test_letter_of_a_subscription_keeps_the_shared_payload_and_a_valid_id(direct_node: DirectNode) -> None:
    queue = {"topic": "t", "subscription": "s"}
    await direct_node.ask("/queue/subscribe", **queue)
    await direct_node.ask("/queue/publish", topic="t", id="é" * 256, data="basket")
    await direct_node.ask("/queue/signal", **queue, id="é" * 256, name="item", numbered=True)
    await drain(direct_node, subscription="s")
    assert await dead_letters(direct_node, subscription="s") == [("unread_signals", "basket")]
    (letter,) = (await direct_node.ask("/queue/peek", **queue, state="dead"))["messages"]
    assert (await direct_node.ask("/queue/purge", **queue, ids=[letter["id"]]))["purged"] == 1


async def test_imported_job_keeps_its_unreceived_signals(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0)
    await signal(direct_node, numbered=True)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    await drain(direct_node, "copy")
    assert await dead_letters(direct_node, "copy") == [("unread_signals", 0)]


async def test_redrive_from_a_dead_letter_topic_needs_force(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0)
    await signal(direct_node, numbered=True)
    await drain(direct_node)
    await send_dead(direct_node)
    (skipped,) = (await direct_node.ask("/queue/redrive", topic="grave"))["skipped_jobs"]
    assert skipped["reason"] == "unread_signals"
    assert (await direct_node.ask("/queue/redrive", topic="grave", force=True))["redriven"] == 1
    assert await drain(direct_node) == [[0]]
    assert await dead_letters(direct_node) == [("unread_signals", 0)], "the new job has not received them either"


@pytest.mark.parametrize("topic", ["t", "grave"])
async def test_restart_keeps_the_signals_of_the_letter(direct_node: DirectNode, topic: str) -> None:
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0)
    await signal(direct_node, numbered=True)
    await drain(direct_node)
    if topic == "grave":
        await send_dead(direct_node)
    assert (await direct_node.ask("/queue/redrive", topic=topic, force=True, restart=True))["redriven"] == 1
    assert await drain(direct_node) == [[0]]
    assert await dead_letters(direct_node) == [("unread_signals", 0)], "the new job had them, and has not received them"
