"""Subscriptions of a topic over HTTP."""

import pytest

from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from tests.harness.support import NewName, NodeProcess, wait_until


def subscribe(node: NodeProcess, topic: str, *names: str) -> None:
    for name in names:
        assert node.ok("/queue/subscribe", topic=topic, subscription=name)["created"]


def test_each_subscription_has_a_message_of_its_own_to_work_on(node: NodeProcess, topic: str) -> None:
    subscribe(node, topic, "a", "b")
    node.ok("/queue/publish", topic=topic, data={"x": 1}, id="m", headers={"h": "1"})
    found = {own: node.ok("/queue/consume", topic=topic, subscription=own) for own in ("a", "b")}
    assert [one["message"]["data"] for one in found.values()] == [{"x": 1}, {"x": 1}]
    receipt = found["a"]["receipt"]
    node.ok("/queue/extend", topic=topic, subscription="a", receipt=receipt, visibility_ms=90_000)
    assert node.ok("/queue/left", topic=topic, subscription="a", receipt=receipt)["left_ms"] > 60_000
    node.ok("/queue/ack", topic=topic, subscription="a", receipt=receipt)
    node.ok("/queue/bury", topic=topic, subscription="b", receipt=found["b"]["receipt"])
    state = node.get(f"/queue/{topic}").json
    assert {own: (one["inflight"], one["dead"]) for own, one in state["subscriptions"].items()} == {
        "a": (0, 0),
        "b": (0, 1),
    }
    assert node.get(f"/queue/{topic}?subscription=b").json["dead"] == 1


def test_dead_letters_of_a_subscription_take_their_payload_along(node: NodeProcess, name: NewName) -> None:
    topic, other, third = name(), name(), name()
    subscribe(node, topic, "a")
    node.ok("/queue/publish", topic=topic, messages=[{"data": [1], "id": "m"}])
    one = node.ok("/queue/consume", topic=topic, subscription="a")
    node.ok("/queue/bury", topic=topic, subscription="a", receipt=one["receipt"])
    assert node.ok("/queue/redrive", topic=topic, subscription="a", to=other) == {"redriven": 1, "left": 0}
    assert node.ok("/queue/consume", topic=other)["message"]["data"] == [1]
    node.ok("/queue/settings", topic=topic, subscription="a", dead_letter_topic=third)
    node.ok("/queue/publish", topic=topic, data=[2])
    one = node.ok("/queue/consume", topic=topic, subscription="a")
    node.ok("/queue/bury", topic=topic, subscription="a", receipt=one["receipt"])
    moved = node.ok("/queue/consume", topic=third, wait_ms=20_000)["message"]
    assert (moved["data"], moved["headers"]["dead-subscription"]) == ([2], "a")


def test_a_publish_after_the_last_subscription_went_is_for_the_topic(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/publish", topic=topic, data=0, id="before")
    subscribe(node, topic, "a")
    node.ok("/queue/publish", topic=topic, data=1, id="during", request_id=topic)
    assert node.ok("/queue/publish", topic=topic, data=1, id="during", request_id=topic)["id"] == "during"
    refused = node.post("/queue/delete", {"topic": topic, "force": True})
    assert (refused.status, refused.json["code"]) == (409, "topic_in_use")
    gone = {"topic": topic, "subscription": "a", "request_id": f"{topic}-gone"}
    assert node.ok("/queue/unsubscribe", **gone) == {"unsubscribed": True, "purged": 1}
    subscribe(node, topic, "a")
    node.ok("/queue/publish", topic=topic, data=2, id="anew")
    assert node.ok("/queue/unsubscribe", **gone) == {"unsubscribed": True, "purged": 0}
    assert node.get(f"/queue/{topic}").json["subscriptions"]["a"]["ready"] == 1
    node.ok("/queue/unsubscribe", topic=topic, subscription="a")
    node.ok("/queue/publish", topic=topic, data=3, id="after")
    messages = node.ok("/queue/consume", topic=topic, max=9)["messages"]
    assert [one["id"] for one in messages] == ["before", "after"]


@pytest.mark.parametrize(
    "operation",
    [one for one in OPERATIONS if "subscription" in one.request.__struct_fields__ and one.path != "/queue/subscribe"],
    ids=lambda one: one.path,
)
def test_a_subscription_that_is_not_there_is_named(node: NodeProcess, topic: str, operation: Operation) -> None:
    named = {"topics": [topic]} if "topics" in operation.request.__struct_fields__ else {"topic": topic}
    answer = node.post(operation.path, {**operation.examples[0].request, **named, "subscription": "none"})
    assert (answer.status, answer.json.get("code")) == (404, "subscription_unknown"), (
        "If the script finds nothing, call check_known, as queue/delivery/left.py does"
    )
    assert topic in answer.json["detail"]
    assert "none" in answer.json["detail"]
    assert node.get(f"/queue/{topic}?subscription=none").status == 404


def test_a_group_does_not_publish_to_subscriptions(node: NodeProcess, topic: str) -> None:
    subscribe(node, topic, "a")
    answer = node.post("/atomic", {"operations": [{"op": "queue.publish", "topic": topic, "data": 1}]})
    assert answer.status == 409, answer
    assert node.get(f"/queue/{topic}").json["ready"] == 0


def test_an_ack_takes_the_next_message_of_its_own_subscription(node: NodeProcess, topic: str) -> None:
    subscribe(node, topic, "a", "b")
    for number in (1, 2):
        node.ok("/queue/publish", topic=topic, data=number, id=f"m{number}")
    first = node.ok("/queue/consume", topic=topic, subscription="a")
    body = {
        "topic": topic,
        "subscription": "a",
        "receipt": first["receipt"],
        "then": "consume",
        "request_id": f"{topic}1",
    }
    done = node.ok("/queue/ack", **body)
    assert [(one["id"], one["message"]["data"]) for one in done["next"]["messages"]] == [("m2", 2)]
    assert node.ok("/queue/ack", **body) == done
    assert node.get(f"/queue/{topic}").json["subscriptions"]["b"]["ready"] == 2


def test_schedule_tick_goes_to_every_subscription(node: NodeProcess, topic: str) -> None:
    subscribe(node, topic, "a", "b")
    first = node.ok("/queue/schedule", topic=topic, name="s", every_ms=1_000, data={"x": 1}, missed="all")["next_ms"][0]
    for own in ("a", "b"):
        taken = node.ok("/queue/consume", topic=topic, subscription=own, wait_ms=50_000)
        assert (taken["id"], taken["message"]["data"]) == (f"s@{first}", {"x": 1})
    node.ok("/queue/unschedule", topic=topic, name="s")
    assert node.get(f"/queue/{topic}").json["ready"] == 0


def test_hundreds_of_subscriptions_get_a_message_but_no_large_batch(node, topic):
    subscribe(node, topic, *(f"s{number}" for number in range(200)))
    node.ok("/queue/publish", topic=topic, data=1)
    assert {one["ready"] for one in node.get(f"/queue/{topic}").json["subscriptions"].values()} == {1}
    refusal = node.post("/queue/publish", {"topic": topic, "messages": [{"data": 1}] * 11}).json
    assert (refusal["code"], refusal["limit"]) == ("batch_too_large", 10)


@pytest.mark.slow
def test_an_unused_subscription_ends_with_its_messages(node, topic):
    node.ok("/queue/subscribe", topic=topic, subscription="lasting")
    node.ok("/queue/subscribe", topic=topic, subscription="left", idle_ms=1_000)
    for batch in range(3):
        node.ok("/queue/publish", topic=topic, messages=[{"data": 1, "id": f"{batch}.{at}"} for at in range(1_000)])
    node.ok("/queue/unsubscribe", topic=topic, subscription="lasting")
    wait_until(lambda: node.get(f"/queue/{topic}?subscription=left").status == 404, "the subscription to be gone")
    assert node.get(f"/queue/{topic}").json["subscriptions"] == {}
    assert "duplicate" not in node.ok("/queue/publish", topic=topic, data=1, id="2.999")
