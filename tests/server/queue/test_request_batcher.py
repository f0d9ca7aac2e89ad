"""Concurrent requests for one topic share a script call, which does not change their responses."""

import asyncio
from collections import Counter
from dataclasses import replace
from typing import Any

import hiredis
import pytest

from simpul_server.api.names import REQUEST_ID_TTL_MS
from simpul_server.error_registry import OutcomeUnknown
from simpul_server.queue.request_batcher import PAYLOAD_BYTES_MAX, REQUESTS_MAX
from simpul_server.store.lua_build.bundle import shipped
from tests.harness.in_process.direct_node import GENERATION, DirectNode


async def together(node: DirectNode, path: str, *bodies: dict[str, Any]) -> list[Any]:
    """Send the requests concurrently and return their responses or error codes. Resets `scripts.calls`."""
    node.scripts.calls.clear()
    asked = (node.ask(f"/queue/{path}", **{"topic": "t", **body}) for body in bodies)
    return [getattr(one, "code", one) for one in await asyncio.gather(*asked, return_exceptions=True)]


def messages(count: int) -> list[dict[str, Any]]:
    return [{"id": f"m{number}", "data": number, "request_id": f"p{number}"} for number in range(count)]


async def test_each_batched_request_gets_its_own_response_also_on_retry(direct_node: DirectNode) -> None:
    count = 2 * REQUESTS_MAX + 3
    published = await together(direct_node, "publish", *messages(count))
    assert published == [{"ok": True, "id": f"m{number}"} for number in range(count)]
    assert direct_node.scripts.calls.count("queue.publish_each") == 3
    consumes = [{"request_id": f"c{number}"} for number in range(count)]
    taken = await together(direct_node, "consume", *consumes)
    assert [one["message"]["data"] for one in taken] == list(range(count))
    assert direct_node.scripts.calls == ["queue.consume_each"] * 3, "at a busy topic the first has no call of its own"
    assert await together(direct_node, "consume", *consumes) == taken
    acks = [{"receipt": one["receipt"], "request_id": f"a{one['id']}"} for one in taken]
    assert await together(direct_node, "ack", *acks) == [{"ack": True}] * count
    assert direct_node.scripts.calls == ["queue.ack_each"] * 3
    assert await together(direct_node, "ack", *acks) == [{"ack": True}] * count
    assert await together(direct_node, "publish", *messages(count)) == published
    assert await direct_node.ask("/queue/consume", topic="t") == {"message": None}


@pytest.mark.parametrize(("ttls_ms", "expected_ms"), [((2_000, 9_000, 3_000), 9_000), ((2_000, 0, 3_000), 60_000)])
async def test_shared_call_keeps_outcomes_for_the_longest_time_of_its_requests(
    direct_node: DirectNode, ttls_ms: tuple[int, ...], expected_ms: int
) -> None:
    async def publish(message: dict[str, Any], ttl_ms: int) -> None:
        REQUEST_ID_TTL_MS.set(ttl_ms)
        await direct_node.ask("/queue/publish", topic="t", **message)

    direct_node.queues.topics.get("t").is_busy = True
    await asyncio.gather(*map(publish, messages(3), ttls_ms))
    assert direct_node.scripts.calls == ["queue.publish_each"]
    assert b"\r\n%d\r\n" % expected_ms in direct_node.link.sent


async def test_list_of_one_message_shares_a_call_and_keeps_its_form(direct_node: DirectNode) -> None:
    bodies = [{"messages": [{"id": "m0", "data": 0}], "request_id": f"p{number}"} for number in range(3)]
    published = await together(direct_node, "publish", *bodies)
    assert direct_node.scripts.calls == ["queue.publish", "queue.publish_each"]
    assert published == [{"ok": True, "ids": ["m0"], "duplicates": ids} for ids in ([], ["m0"], ["m0"])]
    assert await together(direct_node, "publish", *bodies) == published
    refusal = await direct_node.refusal("/queue/publish", messages=[{"data": 1, "max_delay_ms": 1}])
    assert refusal.fields["field"] == "messages[0].max_delay_ms"


async def test_a_request_that_comes_alone_has_the_usual_call(direct_node: DirectNode) -> None:
    await together(direct_node, "publish", *messages(3))
    for _ in range(2):
        await together(direct_node, "publish", {"data": 1})
        assert direct_node.scripts.calls == ["queue.publish"]
    assert not direct_node.queues.topics.get("t").is_busy


async def test_only_requests_that_are_alike_share_a_call(direct_node: DirectNode) -> None:
    large = {"data": "x" * PAYLOAD_BYTES_MAX}
    await together(direct_node, "publish", large, large, large, *({"topic": f"t{n}", "data": n} for n in range(3)))
    assert set(direct_node.scripts.calls) == {"queue.publish"}
    await together(direct_node, "consume", *({"visibility_ms": 1_000 * n} for n in (1, 2, 3)), *[{"max": 2}] * 3)
    assert set(direct_node.scripts.calls) == {"queue.consume"}


async def test_error_affects_only_its_own_request_in_a_batch(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_length=3)
    published = await together(direct_node, "publish", *messages(4))
    assert [one if one == "topic_full" else one["ok"] for one in published] == [True, True, True, "topic_full"]
    taken = await together(direct_node, "consume", *[{}] * 4)
    assert Counter(one["message"] is None for one in taken) == {False: 3, True: 1}
    acks = [{"receipt": one["receipt"]} for one in taken if one["message"]]
    assert await together(direct_node, "ack", *acks, acks[1]) == [*[{"ack": True}] * 3, "already_acked"]
    assert await together(direct_node, "consume", *[{"subscription": "none"}] * 3) == ["subscription_unknown"] * 3


@pytest.mark.parametrize("count", [3, 1 + REQUESTS_MAX])
async def test_unknown_outcome_of_a_batch_fails_all_its_requests_without_a_resend(
    direct_node: DirectNode, count: int
) -> None:
    def lose() -> None:
        raise OutcomeUnknown(reason="the connection was lost")

    direct_node.scripts.after["queue.publish_each"] = lose
    assert (await together(direct_node, "publish", *[{"data": 1}] * count))[1:] == ["outcome_unknown"] * (count - 1)
    assert (await direct_node.ask("/queue/{topic}", topic="t"))["ready"] == count


def roll_back(node: DirectNode) -> None:
    earlier = {name: script for name, script in shipped().scripts.items() if not name.endswith("_each")}
    node.scripts.activate(replace(shipped(), version="earlier", scripts=earlier), GENERATION, b"%d.set" % GENERATION)


async def test_a_set_without_the_twins_serves_each_request_alone(direct_node: DirectNode) -> None:
    roll_back(direct_node)
    assert [one["ok"] for one in await together(direct_node, "publish", *messages(4))] == [True] * 4
    taken = await together(direct_node, "consume", *[{}] * 4)
    assert await together(direct_node, "ack", *({"receipt": one["receipt"]} for one in taken)) == [{"ack": True}] * 4


async def test_a_call_that_ran_counts_though_its_script_is_rolled_back_before_the_reply(
    direct_node: DirectNode,
) -> None:
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": number} for number in range(8)])
    send, refusals = direct_node.link.send, [hiredis.ReplyError("NOSCRIPT No matching script")]

    async def send_and_roll_back(packed: bytes, *_: Any) -> Any:
        if shipped().scripts["queue.consume_each"].sha.encode() not in packed:
            return await send(packed)
        if refusals:
            return refusals.pop()
        roll_back(direct_node)
        return await send(packed)

    direct_node.link.send = send_and_roll_back
    assert [one["message"]["data"] for one in await together(direct_node, "consume", *[{}] * 4)] == [0, 1, 2, 3]
