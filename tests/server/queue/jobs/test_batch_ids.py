"""A batch with a chosen id can be sent again, through the operations and the real scripts."""

from typing import Any

import pytest

from tests.harness.in_process.direct_node import DirectNode

FIRST: dict[str, Any] = {"topic": "t", "id": "b", "messages": [{"data": 1}, {"data": 2, "id": "two"}]}
LAST: dict[str, Any] = {"topic": "t", "id": "b", "offset": 2, "messages": [{"data": 3}], "then": {"data": "then"}}


async def work(node: DirectNode) -> list[Any]:
    """Acknowledges the ready messages, and returns their payloads."""
    messages = (await node.ask("/queue/consume", topic="t", max=100))["messages"]
    for message in messages:
        await node.ask("/queue/ack", topic="t", receipt=message["receipt"])
    return [message["message"]["data"] for message in messages]


async def test_repeat_completes_an_open_batch_and_returns_a_closed_one(direct_node: DirectNode) -> None:
    first = await direct_node.ask("/queue/batch", **FIRST)
    assert (first["batch"], first["repeated"], await work(direct_node)) == ("b", 0, [1, 2])
    assert await direct_node.ask("/queue/batch", **FIRST) == first | {"repeated": 2}
    last = await direct_node.ask("/queue/batch", **LAST)
    assert (last["total"], last["repeated"], "differs" in last) == (3, 0, False)
    for expected in ([3], ["then"], []):
        repeats = [await direct_node.ask("/queue/batch", **request) for request in (FIRST, LAST)]
        assert repeats == [first | {"repeated": 2, "total": 3, "then_id": last["then_id"]}, last | {"repeated": 1}]
        assert await work(direct_node) == expected


async def test_repeat_in_other_parts_adds_only_new_positions(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_length=4)
    await direct_node.ask("/queue/batch", **FIRST)
    whole = await direct_node.ask(
        "/queue/batch", **LAST | {"offset": 0, "messages": FIRST["messages"] + LAST["messages"]}
    )
    assert (whole["repeated"], whole["total"], await work(direct_node), await work(direct_node)) == (
        2,
        3,
        [1, 2, 3],
        ["then"],
    )


@pytest.mark.parametrize(
    "other", [FIRST | {"messages": FIRST["messages"][::-1]}, LAST | {"messages": []}, LAST | {"offset": 3}]
)
async def test_repeat_with_other_members_is_reported_and_stores_nothing(direct_node: DirectNode, other: Any) -> None:
    for request in (FIRST, LAST):
        await direct_node.ask("/queue/batch", **request)
    assert (await direct_node.ask("/queue/batch", **other))["differs"]
    assert await work(direct_node) == [1, 2, 3]


async def test_members_of_an_earlier_batch_of_the_id_do_not_count(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/batch", **FIRST)
    direct_node.link.ask(
        "HDEL", direct_node.queues.topics.get("t").queue_keys[0], b"\x08b"
    )  # as when the open batch expires
    assert (await direct_node.refusal("/queue/batch", **LAST)).code == "batch_unknown"
    members = [{"data": 4, "delay_ms": 3_600_000}, {"data": 5, "id": "two"}]
    second = await direct_node.ask("/queue/batch", **LAST | {"offset": 0, "messages": members})
    assert (second["total"], second["duplicates"], await work(direct_node), await work(direct_node)) == (
        1,
        ["two"],
        [1, 2],
        [],
    )
    await direct_node.ask("/queue/kick", topic="t")
    assert (await work(direct_node), await work(direct_node)) == ([4], ["then"])


@pytest.mark.parametrize("request_id", [None, "same"])
async def test_two_requests_that_open_the_batch_at_once_get_the_same(
    direct_node: DirectNode, request_id: str | None
) -> None:
    responses = []

    async def open_elsewhere() -> None:
        responses.append(await direct_node.ask_another("/queue/batch", **FIRST, request_id=request_id))

    direct_node.scripts.before["queue.batch"] = open_elsewhere
    assert (await direct_node.ask("/queue/batch", **FIRST, request_id=request_id))["ids"] == responses[0]["ids"]
    assert await work(direct_node) == [1, 2]


async def test_id_is_refused_beside_batch_and_for_a_batch_without_one(direct_node: DirectNode) -> None:
    name = (await direct_node.ask("/queue/batch", topic="t"))["batch"]
    for fields, field in (({"id": "b", "batch": name}, "id"), ({"id": name}, "id"), ({"offset": 1}, "offset")):
        assert (await direct_node.refusal("/queue/batch", topic="t", **fields)).fields["field"] == field
    await direct_node.ask("/queue/batch", **FIRST)
    assert (await direct_node.refusal("/queue/batch", **LAST | {"offset": 3})).code == "batch_unknown"
