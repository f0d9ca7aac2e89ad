"""The responses of queue operations, and what the node counts."""

import time
from typing import Any

import pytest

from simpul_server.api.caller import Caller
from simpul_server.error_registry import OutcomeUnknown, StoreLoading
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import wait_until

NEVER = "1.1.1763890000123.never-was"


class DisconnectingCaller(Caller):
    """A caller that disconnects before the response."""

    def __init__(self) -> None:
        self.was_rolled_back = False

    def on_response_lost(self, rollback: Any) -> None:
        self.was_rolled_back = True
        rollback()


async def publish(node: DirectNode, *data: Any, topic: str = "t", **more: Any) -> None:
    for one in data:
        await node.ask("/queue/publish", topic=topic, id=str(one), data=one, **more)


async def take(node: DirectNode, **more: Any) -> list[Any]:
    return list((await node.ask("/queue/consume", topic="t", max=100, **more))["messages"])


async def state(node: DirectNode, topic: str = "t") -> Any:
    return await node.ask("/queue/{topic}", topic=topic)


def outcome_unknown() -> None:
    raise OutcomeUnknown(reason="the connection was lost")


def loading() -> None:
    raise StoreLoading()


# -- publish


async def test_batch_publish_reports_duplicates_and_dead_duplicates(direct_node: DirectNode) -> None:
    await publish(direct_node, "dead", "there")
    await direct_node.ask(
        "/queue/bury", topic="t", receipt=(await direct_node.ask("/queue/consume", topic="t"))["receipt"]
    )
    batch = [{"id": one, "data": 1} for one in ("new", "dead", "there")]
    response = await direct_node.ask("/queue/publish", topic="t", messages=batch)
    assert response == {"ok": True, "ids": ["new", "dead", "there"], "duplicates": ["dead", "there"], "dead": ["dead"]}
    again = await direct_node.ask("/queue/publish", topic="t", id="dead", data=1)
    assert again == {"ok": True, "id": "dead", "duplicate": True, "dead": True}
    assert await direct_node.ask("/queue/publish", topic="t", messages=batch[2:]) == {
        "ok": True,
        "ids": ["there"],
        "duplicates": ["there"],
    }


async def test_an_empty_batch_asks_redis_nothing(direct_node: DirectNode) -> None:
    assert await direct_node.ask("/queue/publish", messages=[]) == {"ok": True, "ids": [], "duplicates": []}
    assert direct_node.scripts.calls == []


@pytest.mark.parametrize("is_batch", [False, True])
async def test_attributes_of_a_message_reach_its_consumer(direct_node: DirectNode, is_batch: bool) -> None:
    message = {"data": 1, "priority": 3, "key": "k", "headers": {"a": "b"}, "ttl_ms": 60_000}
    await direct_node.ask(
        "/queue/publish", topic="t", **({"messages": [{"data": 0}, message]} if is_batch else message)
    )
    first, *_ = await take(direct_node)
    assert {name: first["message"][name] for name in ("data", "priority", "key", "headers")} == {
        "data": 1,
        "priority": 3,
        "key": "k",
        "headers": {"a": "b"},
    }


async def test_a_topic_may_be_named_and_messages_have_ids_of_their_own(direct_node: DirectNode) -> None:
    ids = [(await direct_node.ask("/queue/publish", data=1))["id"] for _ in range(2)]
    ids += [(await direct_node.ask("/queue/publish", data=1, request_id=one))["id"] for one in ("a", "b")]
    batch = await direct_node.ask("/queue/publish", messages=[{"data": 1}, {"data": 2}], request_id="c")
    assert len({*ids, *batch["ids"]}) == 6
    assert (await direct_node.ask("/queue/publish", data=1, request_id="a"))["id"] == ids[2]


async def test_a_queue_is_found_by_its_name_in_keys(direct_node: DirectNode) -> None:
    topics = direct_node.queues.topics
    assert topics.stored_as("t\1s") is topics.get("t", "s")
    assert topics.stored_as("t") is topics.get("t") is not topics.get("t", "s")


async def test_publish_costs_one_call_also_with_a_delay(direct_node: DirectNode) -> None:
    await publish(direct_node, 1)
    await publish(direct_node, 2, delay_ms=60_000)
    await direct_node.ask_another("/queue/settings", topic="t", rate_per_s=100)
    await publish(direct_node, 3)
    assert direct_node.scripts.calls == ["queue.publish", "queue.publish", "queue.publish"]


async def test_only_what_was_stored_counts_as_published(direct_node: DirectNode) -> None:
    await publish(direct_node, "a", "a")
    await direct_node.ask("/queue/publish", topic="t", messages=[{"id": "a", "data": 1}, {"id": "b", "data": 1}])
    await direct_node.queues.rates.report(1.0)
    (listed,) = (await direct_node.ask("/queues"))["topics"]
    assert listed["published_per_s"] == 2


# -- ack


async def test_ack_of_several_receipts_counts_acked_and_refused_ones(direct_node: DirectNode) -> None:
    await publish(direct_node, *range(6))
    one, two, three = (await take(direct_node, wait_ms=0))[:3]
    await direct_node.ask("/queue/undeliver", topic="t", receipts=[])
    assert await direct_node.ask("/queue/ack", topic="t", receipts=[]) == {"ack": True, "acked": 0, "refused": []}
    assert await direct_node.ask("/queue/ack", topic="t", receipts=[one["receipt"], two["receipt"]]) == {
        "ack": True,
        "acked": 2,
        "refused": [],
    }
    response = await direct_node.ask("/queue/ack", topic="t", receipts=[three["receipt"], NEVER])
    assert (response["ack"], response["acked"], [one["code"] for one in response["refused"]]) == (
        False,
        1,
        ["already_acked"],
    )
    await direct_node.queues.rates.report(1.0)
    (listed,) = (await direct_node.ask("/queues"))["topics"]
    assert listed["acknowledged_per_s"] == 3


async def test_one_receipt_that_is_refused_refuses_the_request(direct_node: DirectNode) -> None:
    assert (await direct_node.refusal("/queue/ack", topic="t", receipt=NEVER)).code == "already_acked"
    assert (await direct_node.refusal("/queue/ack", topic="t", receipt=NEVER, then="consume")).code == "already_acked"


async def test_ack_with_a_reused_request_id_is_refused(direct_node: DirectNode) -> None:
    await publish(direct_node, 1, 2)
    (first,) = (await direct_node.ask("/queue/consume", topic="t", max=1),)
    asked = {"topic": "t", "then": "consume", "request_id": "r"}
    done = await direct_node.ask("/queue/ack", receipt=first["receipt"], **asked)
    assert await direct_node.ask("/queue/ack", receipt=first["receipt"], **asked) == done
    assert (await direct_node.refusal("/queue/ack", id="2", **asked)).code == "request_id_reused"
    assert (await direct_node.refusal("/queue/ack", topic="t", id="2", request_id="r")).code == "request_id_reused"


async def test_ack_list_then_consume_delivers_even_if_receipts_were_refused(direct_node: DirectNode) -> None:
    await publish(direct_node, 1)
    response = await direct_node.ask("/queue/ack", topic="t", receipts=[NEVER], then="consume")
    assert (response["acked"], [one["id"] for one in response["next"]["messages"]]) == (0, ["1"])


@pytest.mark.parametrize(("fails", "code"), [(loading, ""), (outcome_unknown, "outcome_unknown")])
async def test_an_ack_is_done_though_the_wait_for_the_next_message_fails(
    direct_node: DirectNode, fails: Any, code: str
) -> None:
    """But if a message may have been delivered, the caller must ask again."""
    await publish(direct_node, 1)
    receipt = (await direct_node.ask("/queue/consume", topic="t"))["receipt"]
    direct_node.scripts.before["queue.consume"] = fails
    asked = {"topic": "t", "receipt": receipt, "then": "consume", "wait_ms": 1_000}
    if code:
        assert (await direct_node.refusal("/queue/ack", **asked)).code == code
    else:
        assert await direct_node.ask("/queue/ack", **asked) == {"ack": True, "next": {"messages": []}}


# -- other responses about a delivery


async def test_nack_reports_the_new_state_only_if_the_caller_did_not_choose_it(direct_node: DirectNode) -> None:
    async def nack(**more: Any) -> Any:
        (taken,) = await take(direct_node)
        response = await direct_node.ask("/queue/nack", topic="t", receipt=taken["receipt"], **more)
        await direct_node.ask("/queue/kick", topic="t")
        return response

    await publish(direct_node, 1)
    assert await nack() == {"nack": True}
    assert await nack(delay_ms=60_000) == {"nack": True}
    assert await nack(default_delay_ms=60_000) == {"nack": True, "state": "delayed", "delay_ms": 60_000}
    await direct_node.ask("/queue/settings", topic="t", backoff_ms=50_000, max_deliveries=5)
    response = await nack()
    assert (response["state"], response["delay_ms"] >= 50_000) == ("delayed", True)
    assert await nack(count_attempt=False) == {"nack": True}, "it has not failed, so there is no back-off"
    assert await nack(error="no \0 paper") == {"nack": True, "state": "dead"}
    (dead,) = (await direct_node.ask("/queue/peek", topic="t", state="dead"))["messages"]
    assert dead["error"] == "no  paper"


async def test_a_delivery_says_how_long_it_has_left(direct_node: DirectNode) -> None:
    await publish(direct_node, 1)
    receipt = (await direct_node.ask("/queue/consume", topic="t", visibility_ms=60_000))["receipt"]
    left = await direct_node.ask("/queue/left", topic="t", receipt=receipt)
    assert 50_000 < left["left_ms"] <= 60_000 < left["extendable_ms"]
    assert (await direct_node.refusal("/queue/left", topic="t", receipt=NEVER)).code == "already_acked"


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/queue/left", {"receipt": NEVER}),
        ("/queue/peek", {}),
        ("/queue/find", {"id": "m"}),
        ("/queue/consume", {}),
        ("/queue/ack", {"receipt": NEVER}),
        ("/queue/{topic}", {}),
    ],
)
async def test_a_subscription_that_nobody_made_is_unknown(
    direct_node: DirectNode, path: str, body: dict[str, Any]
) -> None:
    await publish(direct_node, 1)
    refused = await direct_node.refusal(path, topic="t", subscription="s", **body)
    assert (refused.code, refused.fields["subscription"]) == ("subscription_unknown", "s")


# -- consume


async def test_messages_are_requeued_if_the_consume_response_is_lost(direct_node: DirectNode) -> None:
    await publish(direct_node, 1, 2)
    for ask in (
        {"max": 2, "request_id": "r"},
        {"max": 1},
    ):
        caller = DisconnectingCaller()
        await direct_node.ask("/queue/consume", caller, topic="t", **ask)
        await direct_node.queues.waiting_consumers.rollbacks.stop()
        assert caller.was_rolled_back
        assert (await state(direct_node))["ready"] == 2
    nobody = DisconnectingCaller()
    await direct_node.ask("/queue/consume", nobody, topic="nothing here")
    assert not nobody.was_rolled_back, "nothing was given"


async def test_one_message_is_an_object_and_several_are_a_list(direct_node: DirectNode) -> None:
    assert await direct_node.ask("/queue/consume", topic="t") == {"message": None}
    assert await direct_node.ask("/queue/consume", topic="t", max=2) == {"messages": []}
    await publish(direct_node, 1)
    assert (await direct_node.ask("/queue/consume", topic="t"))["attempt"] == 1


async def test_a_consume_names_its_visibility_or_takes_that_of_the_topic(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", visibility_ms=500_000)
    await publish(direct_node, 1, 2)
    for more, expected_ms in (({}, 500_000), ({"visibility_ms": 40_000}, 40_000)):
        receipt = (await direct_node.ask("/queue/consume", topic="t", **more))["receipt"]
        left_ms = (await direct_node.ask("/queue/left", topic="t", receipt=receipt))["left_ms"]
        assert expected_ms - 10_000 < left_ms <= expected_ms


# -- topics


async def test_a_purge_and_a_redrive_of_no_ids_change_nothing(direct_node: DirectNode) -> None:
    await publish(direct_node, "late", delay_ms=60_000)
    await publish(direct_node, 1, 2)
    await direct_node.ask(
        "/queue/bury", topic="t", receipt=(await direct_node.ask("/queue/consume", topic="t"))["receipt"]
    )
    assert await direct_node.ask("/queue/purge", topic="t", ids=[]) == {"purged": 0, "more": False}
    assert await direct_node.ask("/queue/kick", topic="t", ids=[]) == {"kicked": 0, "left": 1}
    for to in ({}, {"to": "t"}, {"to": "u"}):
        assert await direct_node.ask("/queue/redrive", topic="t", ids=[], **to) == {"redriven": 0, "left": 1}
    assert ((await state(direct_node))["ready"], (await state(direct_node))["dead"]) == (1, 1)


async def test_pause_and_settings_can_be_set_and_reset(direct_node: DirectNode) -> None:
    for paused in (True, False):
        response = await direct_node.ask("/queue/pause", topic="t", publish=paused, consume=paused)
        assert (response["settings"]["paused_in"], response["settings"]["paused_out"]) == (paused, paused)
    response = await direct_node.ask("/queue/settings", topic="t", max_deliveries=3, visibility_ms=5_000)
    assert response["settings"]["max_deliveries"] == 3
    response = await direct_node.ask("/queue/settings", topic="t", max_deliveries=None)
    assert (response["settings"]["max_deliveries"], response["settings"]["visibility_ms"]) == (5, 5_000)


async def test_a_topic_is_deleted_with_all_that_is_in_it(direct_node: DirectNode) -> None:
    await publish(direct_node, *range(3))
    await direct_node.ask("/queue/consume", topic="t")
    refused = await direct_node.refusal("/queue/delete", topic="t")
    assert (refused.code, "in flight" in refused.detail) == ("topic_in_use", True)
    direct_node.scripts.calls.clear()
    assert await direct_node.ask("/queue/delete", topic="t", force=True) == {"deleted": True, "purged": 3}
    assert direct_node.scripts.calls == ["queue.purge", "queue.drop_task_counts"]
    assert (await direct_node.refusal("/queue/delete", topic="t")).code == "topic_unknown"


async def test_a_large_topic_is_deleted_though_messages_are_delivered_meanwhile(direct_node: DirectNode) -> None:
    for _ in range(2):
        await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 1}] * 1_000)
    await publish(direct_node, "last")
    assert await direct_node.ask("/queue/delete", topic="t") == {"deleted": True, "purged": 2_001}


async def test_concurrent_deletes_of_a_large_topic_both_succeed(direct_node: DirectNode) -> None:
    async def delete_too() -> None:
        assert (await direct_node.ask("/queue/delete", topic="t"))["deleted"]

    for _ in range(2):
        await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 1}] * 1_000)
    direct_node.scripts.after["queue.purge"] = delete_too
    assert (await direct_node.ask("/queue/delete", topic="t"))["deleted"]


@pytest.mark.parametrize(("failing_call", "code"), [(1, "store_loading"), (2, "outcome_unknown")])
async def test_partly_deleted_topic_gives_outcome_unknown(
    direct_node: DirectNode, failing_call: int, code: str
) -> None:
    def fail() -> None:
        if direct_node.scripts.calls.count("queue.purge") == failing_call:
            raise StoreLoading()

    for _ in range(2):
        await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 1}] * 1_000)
    direct_node.scripts.before["queue.purge"] = fail
    assert (await direct_node.refusal("/queue/delete", topic="t")).code == code
    assert (await direct_node.ask("/queue/delete", topic="t"))["deleted"]


async def test_a_subscription_is_removed_with_its_messages(direct_node: DirectNode) -> None:
    asked = {"topic": "t", "subscription": "s"}
    assert await direct_node.ask("/queue/subscribe", **asked) == {"subscribed": True, "created": True}
    assert await direct_node.ask("/queue/subscribe", **asked) == {"subscribed": True, "created": False}
    await publish(direct_node, 1, 2)
    await direct_node.ask("/queue/consume", **asked)
    assert (await direct_node.refusal("/queue/unsubscribe", **asked)).code == "topic_in_use"
    direct_node.scripts.calls.clear()
    assert await direct_node.ask("/queue/unsubscribe", **asked, force=True) == {"unsubscribed": True, "purged": 2}
    assert direct_node.scripts.calls.count("queue.purge") == 1
    assert (await direct_node.refusal("/queue/unsubscribe", **asked)).code == "subscription_unknown"


async def test_a_repeated_unsubscribe_leaves_a_subscription_that_was_made_since(direct_node: DirectNode) -> None:
    asked = {"topic": "t", "subscription": "s"}
    await direct_node.ask("/queue/subscribe", **asked)
    await direct_node.ask("/queue/unsubscribe", **asked, request_id="r")
    await direct_node.ask("/queue/subscribe", **asked)
    await publish(direct_node, 1)
    assert await direct_node.ask("/queue/unsubscribe", **asked, request_id="r") == {"unsubscribed": True, "purged": 0}
    assert (await state(direct_node))["subscriptions"]["s"]["ready"] == 1


@pytest.mark.parametrize(
    ("path", "body", "code", "field"),
    [
        ("/queue/publish", {"data": 1, "id": "new"}, "topic_full", ("length", 2)),
        ("/queue/settings", {"max_length": 1}, "topic_in_use", ("reason", "max_length is below")),
        ("/queue/settings", {"key_concurrency": 2}, "topic_in_use", ("reason", "raising key_concurrency")),
        ("/queue/extend", {"visibility_ms": 43_200_000}, "extension_too_long", ("most_ms", 4)),
    ],
    ids=str,
)
async def test_error_fields_name_the_limit_or_conflict(
    direct_node: DirectNode, path: str, body: dict[str, Any], code: str, field: tuple[str, Any]
) -> None:
    await publish(direct_node, 1, 2, key="k")
    await direct_node.ask("/queue/settings", topic="t", max_length=2)
    receipt = (await direct_node.ask("/queue/consume", topic="t"))["receipt"]
    delivered_s = time.time()
    wait_until(lambda: time.time() > delivered_s + 0.001, "the next millisecond")  # until then, 12 hours are allowed
    refused = await direct_node.refusal(
        path, topic="t", **body, **({"receipt": receipt} if path == "/queue/extend" else {})
    )
    name, beginning = field
    assert (refused.code, str(refused.fields[name])[: len(str(beginning))]) == (code, str(beginning))
    assert refused.detail
