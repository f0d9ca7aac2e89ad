"""A request does all its work, although each call to Redis stops at the read budget."""

from typing import Any

import pytest

from simpul_server.limits import PAYLOAD_BYTES_MAX
from tests.harness.in_process.direct_node import DirectNode

LARGEST = "x" * (PAYLOAD_BYTES_MAX - 2)
IDS = [f"m{number:02}" for number in range(12)]


async def publish_large(node: DirectNode, *, with_keys: bool = False, **options: Any) -> None:
    for name in IDS:
        await node.ask("/queue/publish", topic="t", id=name, data=LARGEST, key=name if with_keys else None, **options)


async def bury_all(node: DirectNode, topic: str = "t") -> None:
    while receipt := (await node.ask("/queue/consume", topic=topic)).get("receipt"):
        await node.ask("/queue/bury", topic=topic, receipt=receipt)


async def consume_all(node: DirectNode, topic: str = "t") -> list[str]:
    ids = []
    while messages := (await node.ask("/queue/consume", topic=topic, max=100))["messages"]:
        ids += [message["id"].partition("~")[0] for message in messages]
    return ids


@pytest.mark.slow
@pytest.mark.parametrize("to", [None, "t", "other"])
@pytest.mark.parametrize("chosen", [{"max": 11}, {"ids": IDS[:11]}], ids=["max", "ids"])
async def test_redrive_of_large_letters_moves_all_chosen_once(
    direct_node: DirectNode, to: str | None, chosen: Any
) -> None:
    await publish_large(direct_node)
    await bury_all(direct_node)
    for _ in range(2):  # the second request is a retry
        response = await direct_node.ask("/queue/redrive", topic="t", to=to, request_id="r", **chosen)
        assert response == {"redriven": 11, "left": 1}
    assert await consume_all(direct_node, to or "t") == IDS[:11]


@pytest.mark.slow
async def test_redrive_skips_large_letters_of_another_topic_and_sends_them_back(direct_node: DirectNode) -> None:
    await publish_large(direct_node)
    await bury_all(direct_node)
    for _ in range(3):
        await direct_node.queues.moves.send_dead(direct_node.queues.topics.get("t"), "grave")
    await direct_node.ask("/queue/publish", topic="grave", id="own", data=1)
    await bury_all(direct_node, "grave")
    assert await direct_node.ask("/queue/redrive", topic="grave") == {"redriven": len(IDS) + 1, "left": 0}
    assert (sorted(await consume_all(direct_node)), await consume_all(direct_node, "grave")) == (IDS, ["own"])


async def test_kick_makes_all_large_messages_ready(direct_node: DirectNode) -> None:
    await publish_large(direct_node, delay_ms=600_000)
    assert await direct_node.ask("/queue/kick", topic="t") == {"kicked": len(IDS), "left": 0}
    assert await consume_all(direct_node) == IDS


async def test_ack_that_frees_large_messages_stores_every_result(direct_node: DirectNode) -> None:
    small = [{"id": f"small-{name}", "data": 1, "key": name, "keep_finished_ms": 60_000} for name in IDS]
    await direct_node.ask("/queue/publish", topic="t", messages=small)
    await publish_large(direct_node, with_keys=True)
    receipts = [
        message["receipt"] for message in (await direct_node.ask("/queue/consume", topic="t", max=100))["messages"]
    ]
    response = await direct_node.ask("/queue/ack", topic="t", receipts=receipts, results=IDS, then="consume")
    assert (response["acked"], [message["id"] for message in response["next"]["messages"]]) == (len(IDS), IDS[:1])
    assert [(await direct_node.ask("/queue/find", topic="t", id=f"small-{name}"))["result"] for name in IDS] == IDS


async def test_import_reports_every_id_that_a_large_message_has(direct_node: DirectNode) -> None:
    await publish_large(direct_node)
    messages = [{"id": name, "state": "ready", "published_ms": 1_700_000_000_000, "data": 1} for name in [*IDS, "new"]]
    response = await direct_node.ask("/queue/import", topic="t", messages=messages)
    assert (response["stored"], response["taken"]) == (1, IDS)
