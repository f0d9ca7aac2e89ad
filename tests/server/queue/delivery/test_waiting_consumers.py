"""Long-polling consumers receive messages, and a cancelled wait keeps none."""

import asyncio
from typing import Any

import pytest

from simpul_server.api.remote_caller import RemoteCaller
from simpul_server.error_registry import KeyUnknown, OutcomeUnknown, StoreLoading
from simpul_server.queue.delivery import waiting_consumers
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import DEADLINE_S, eventually

LONG_MS = 20_000


async def begin(node: DirectNode, path: str = "/queue/consume", **more: Any) -> asyncio.Task[Any]:
    """Start a request and return its task once it is waiting."""
    before = node.queues.waiting_consumers.parked
    asking = asyncio.create_task(node.ask(path, **{"topic": "t", "wait_ms": LONG_MS, **more}))
    await eventually(lambda: node.queues.waiting_consumers.parked > before, "the consumer to wait")
    await settled()
    return asking


async def settled() -> None:
    for _ in range(20):
        await asyncio.sleep(0)


async def publish(node: DirectNode, data: Any = 1) -> None:
    await node.ask_another("/queue/publish", topic="t", data=data)


async def counts(node: DirectNode) -> tuple[int, int]:
    """Messages that are ready, and consumers that wait."""
    state = await node.ask("/queue/{topic}", topic="t")
    return state["ready"], state["consumers"]


async def test_a_message_wakes_a_consumer(direct_node: DirectNode) -> None:
    asking = await begin(direct_node)
    assert await counts(direct_node) == (0, 1)
    await publish(direct_node)
    direct_node.subscriber.deliver()
    assert (await asking)["message"]["data"] == 1
    assert (await counts(direct_node), direct_node.queues.waiting_consumers.parked) == ((0, 0), 0)


@pytest.mark.parametrize("body", [{"data": 1}, {"messages": [{"data": 1}]}])
async def test_a_publish_on_the_same_node_wakes_the_first_consumer_without_a_notification(
    direct_node: DirectNode, body: dict[str, Any]
) -> None:
    first, second = await begin(direct_node), await begin(direct_node)
    direct_node.scripts.calls.clear()
    await direct_node.ask("/queue/publish", topic="t", **body)
    assert (await first)["message"]["data"] == 1
    assert direct_node.scripts.calls.count("queue.consume") == 1
    second.cancel()


async def test_an_early_wake_up_takes_no_message_of_another_node_and_is_not_repeated(direct_node: DirectNode) -> None:
    other = DirectNode(direct_node.link, direct_node.keys)
    earlier, later = await begin(other), await begin(direct_node)
    for consumes in (1, 0):
        direct_node.scripts.calls.clear()
        await direct_node.ask("/queue/publish", topic="t", data=consumes)
        await settled()
        assert (direct_node.scripts.calls.count("queue.consume"), later.done()) == (consumes, False)
    for waiting_node, waiting, data in ((other, earlier, 1), (direct_node, later, 0)):
        waiting_node.subscriber.deliver()
        assert (await waiting)["message"]["data"] == data
    other.subscriber.close()


async def test_a_refused_take_ends_the_wait_of_an_early_woken_consumer_that_redis_has_woken_too(
    direct_node: DirectNode,
) -> None:
    """Otherwise its only wake-up would be lost."""

    async def fail() -> None:
        raise StoreLoading()

    asking = await begin(direct_node)
    direct_node.scripts.before["queue.consume"] = fail
    await direct_node.ask("/queue/publish", topic="t", data=1)
    direct_node.subscriber.deliver()
    with pytest.raises(StoreLoading):
        await asking
    await direct_node.queues.waiting_consumers.rollbacks.stop()


async def test_consumer_waits_again_after_a_spurious_wakeup(direct_node: DirectNode) -> None:
    asking = await begin(direct_node)
    direct_node.scripts.calls.clear()
    direct_node.queues.waiting_consumers.wake_all()
    direct_node.queues.waiting_consumers.on_message(b"somebody who has left")
    await settled()
    assert not asking.done()
    assert direct_node.scripts.calls == ["queue.consume"]
    asking.cancel()


async def test_consumer_of_an_idle_topic_joins_the_wait_queue_with_its_first_call(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_length=10)
    await direct_node.ask("/queue/consume", topic="t", wait_ms=10)
    direct_node.scripts.calls.clear()
    asking = await begin(direct_node)
    await publish(direct_node)
    direct_node.subscriber.deliver()
    assert (await asking)["message"]["data"] == 1
    assert direct_node.scripts.calls.count("queue.consume") == 2


async def test_ready_message_is_delivered_when_no_more_consumers_may_wait(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/consume", topic="t", wait_ms=10)
    waiting = [await begin(direct_node, topic="other") for _ in range(10)]
    await publish(direct_node)
    assert (await direct_node.ask("/queue/consume", topic="t", wait_ms=LONG_MS))["message"]["data"] == 1
    direct_node.queues.waiting_consumers.close()
    await asyncio.gather(*waiting)


async def test_retries_on_an_idle_topic_during_an_outage_need_only_one_withdrawal(direct_node: DirectNode) -> None:
    async def fail() -> None:
        raise StoreLoading()

    await direct_node.ask("/queue/consume", topic="t", wait_ms=10)
    for _ in range(3):
        direct_node.scripts.before["queue.consume"] = fail
        assert (await direct_node.refusal("/queue/consume", topic="t", wait_ms=LONG_MS)).code == "store_loading"
    await direct_node.queues.waiting_consumers.rollbacks.stop()
    assert direct_node.scripts.calls.count("queue.withdraw") == 1


async def test_wait_times_out_with_no_message(direct_node: DirectNode) -> None:
    assert await direct_node.ask("/queue/consume", topic="t", wait_ms=10) == {"message": None}
    assert (await counts(direct_node), direct_node.queues.waiting_consumers.parked) == ((0, 0), 0)


@pytest.mark.parametrize("is_unknown", [False, True])
async def test_cancelled_consumer_leaves_the_wait_queue(direct_node: DirectNode, is_unknown: bool) -> None:
    """Also when the subscription has gone with it."""
    named = {"subscription": "s"} if is_unknown else {}
    if is_unknown:
        await direct_node.ask("/queue/subscribe", topic="t", subscription="s")
    asking = await begin(direct_node, **named)
    if is_unknown:
        await direct_node.ask("/queue/unsubscribe", topic="t", subscription="s")
    asking.cancel()
    await settled()
    await direct_node.queues.waiting_consumers.rollbacks.stop()
    assert (await counts(direct_node), direct_node.queues.waiting_consumers.parked) == ((0, 0), 0)
    assert not direct_node.queues.waiting_consumers.withdrawals._pending


async def test_a_repeat_gets_the_messages_that_the_first_waited_for(direct_node: DirectNode) -> None:
    """Whatever the retry's own `wait_ms` is."""
    asking = await begin(direct_node, request_id="r")
    await publish(direct_node)
    direct_node.subscriber.deliver()
    got = await asking
    assert [await direct_node.ask("/queue/consume", topic="t", request_id="r", wait_ms=ms) for ms in (0, 9)] == [
        got,
        got,
    ]
    asked = {"receipt": got["receipt"], "then": "consume", "request_id": "s"}
    acking = await begin(direct_node, "/queue/ack", **asked)
    await publish(direct_node, 2)
    direct_node.subscriber.deliver()
    response = await acking
    assert response["next"]["messages"][0]["message"]["data"] == 2
    assert await direct_node.ask("/queue/ack", topic="t", wait_ms=LONG_MS, **asked) == response
    other = await direct_node.refusal("/queue/consume", topic="t", request_id="r", max=2)
    assert other.code == "request_id_reused"


async def test_number_of_waiting_consumers_is_limited(direct_node: DirectNode) -> None:
    waiting = [await begin(direct_node) for _ in range(10)]
    refused = await direct_node.refusal("/queue/consume", topic="t", wait_ms=LONG_MS)
    assert (refused.code, refused.fields) == ("consumers_full", {"limit": 10})
    direct_node.queues.waiting_consumers.close()
    assert await asyncio.gather(*waiting) == [{"message": None}] * 10, "the node stops"
    assert await direct_node.ask("/queue/consume", topic="t", wait_ms=LONG_MS) == {"message": None}


async def test_consumers_poll_again_when_redis_has_lost_their_session(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail_once() -> None:
        raise StoreLoading()

    monkeypatch.setattr(waiting_consumers, "RENEWED_EVERY_S", 0.01)
    asking = await begin(direct_node)
    partition = direct_node.keys.partition_of(b"t")
    await direct_node.link.execute("DEL", partition.sessions, partition.waiting_consumers + b"t")
    await publish(direct_node)
    direct_node.scripts.before["queue.renew_session"] = fail_once
    direct_node.queues.waiting_consumers.start()
    async with asyncio.timeout(DEADLINE_S):
        assert (await asking)["message"]["data"] == 1
    direct_node.scripts.calls.clear()
    await direct_node.queues.waiting_consumers.stop()
    task = direct_node.queues.waiting_consumers._task
    assert task
    assert task.done()


async def test_stopping_node_finishes_its_withdrawals_first(direct_node: DirectNode) -> None:
    asking = await begin(direct_node)
    waiting = direct_node.queues.waiting_consumers
    waiting.start()
    direct_node.scripts.before["queue.withdraw"] = settled  # so the withdrawal is in flight when the node stops
    asking.cancel()
    await asyncio.wait([asking])
    await waiting.stop()
    assert await counts(direct_node) == (0, 0)


async def test_unknown_outcome_ends_the_wait_and_leaves_the_wait_queue(direct_node: DirectNode) -> None:
    asking = await begin(direct_node)

    async def fail() -> None:
        raise OutcomeUnknown(reason="the connection was lost")

    direct_node.scripts.after["queue.consume"] = fail
    direct_node.queues.waiting_consumers.wake_all(direct_node.keys.partition_of(b"t"))
    with pytest.raises(OutcomeUnknown):
        await asking
    await direct_node.queues.waiting_consumers.rollbacks.stop()
    assert await counts(direct_node) == (0, 0)


async def test_a_consumer_whose_key_ended_during_a_call_takes_no_later_message(direct_node: DirectNode) -> None:
    class Revoked(RemoteCaller):
        def watch(self, end: Any) -> None:
            end(KeyUnknown())

        def unwatch(self, _: Any) -> None:
            return

    async def publish_meanwhile() -> None:
        await publish(direct_node)
        direct_node.subscriber.deliver()

    def at_its_join() -> None:
        if direct_node.queues.waiting_consumers.parked:
            del direct_node.scripts.before["queue.consume"]
            direct_node.scripts.after["queue.consume"] = publish_meanwhile

    await direct_node.ask("/queue/settings", topic="t", max_length=10)
    direct_node.scripts.before["queue.consume"] = at_its_join
    assert (await direct_node.refusal("/queue/consume", Revoked(), topic="t", wait_ms=LONG_MS)).code == "key_unknown"
    await direct_node.queues.waiting_consumers.rollbacks.stop()
    assert await counts(direct_node) == (1, 0)
