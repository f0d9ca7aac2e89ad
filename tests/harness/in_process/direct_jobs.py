"""The requests of a durable job `j` in the topic `t`, sent to a `DirectNode`."""

from typing import Any

from tests.harness.in_process.direct_node import DirectNode

Delivery = dict[str, Any]

HOUR_MS = 3_600_000


async def deliver(node: DirectNode, topic: str = "t", **more: Any) -> dict[str, Any]:
    """The fields that name the next delivery."""
    return {"topic": topic, "receipt": (await node.ask("/queue/consume", topic=topic, **more))["receipt"]}


async def start(node: DirectNode, **options: Any) -> dict[str, Any]:
    await node.ask("/queue/publish", topic="t", id="j", data=0, **options)
    return await deliver(node)


async def find(node: DirectNode, topic: str = "t") -> Any:
    return await node.ask("/queue/find", topic=topic, id="j")


async def signal(node: DirectNode, name: str = "go", **more: Any) -> str:
    return str((await node.ask("/queue/signal", topic="t", id="j", name=name, **more))["outcome"])


async def hold(node: DirectNode, delivery: Delivery, names: str = "abc", **message: Any) -> list[str]:
    """Stores a cleanup for each letter, with the letter as its payload. Returns their ids."""
    return [
        (await node.ask("/queue/on-failure", **delivery, name=name, message={"data": name, **message}))["id"]
        for name in names
    ]


async def drain(node: DirectNode, topic: str = "t", **queue: Any) -> list[list[Any]]:
    """Acknowledges all messages. Returns the payloads that could be in flight together, round by round."""
    rounds = []
    while messages := (await node.ask("/queue/consume", topic=topic, max=100, **queue))["messages"]:
        rounds.append([message["message"]["data"] for message in messages])
        for message in messages:
            await node.ask("/queue/ack", topic=topic, receipt=message["receipt"], **queue)
    return rounds


async def send_dead(node: DirectNode) -> None:
    await node.queues.moves.send_dead(node.queues.topics.get("t"), "grave")


async def export(node: DirectNode, *read: dict[str, Any]) -> list[dict[str, Any]]:
    """The messages in the order of an export file. It continues after the pages that were `read`."""
    messages, cursor = [message for page in read for message in page["messages"]], read[-1]["cursor"] if read else ""
    while cursor is not None:
        page = await node.ask("/queue/export", topic="t", cursor=cursor)
        messages, cursor = messages + page["messages"], page["cursor"]
    return sorted(messages, key=lambda message: message["state"] == "waiting")


def assert_nothing_is_left(node: DirectNode) -> None:
    keys = node.queues.topics.get("t").partition
    assert node.link.ask("HKEYS", keys.messages + b"t") == []
    assert (
        node.link.ask("EXISTS", *(kind + b"t" for kind in (keys.ordering_queue, keys.keys_in_flight, keys.urgent))) == 0
    )


async def bury(node: DirectNode, delivery: Delivery) -> None:
    await node.ask("/queue/bury", **delivery, reason="broken")


async def sleep(node: DirectNode, delivery: Delivery) -> None:
    await node.ask("/queue/suspend", **delivery, name="nap", kind="sleep", duration_ms=HOUR_MS)
