"""Topics over HTTP: settings, order, dead letters, and what is done to a topic as a whole."""

import json
from typing import Any

import pytest

from tests.harness.support import NewName, NodeProcess, wait_until


def publish(node: NodeProcess, topic: str, *ids: str, **more: Any) -> None:
    node.ok("/queue/publish", topic=topic, messages=[{"data": name, "id": name, **more} for name in ids])


def consume(node: NodeProcess, topic: str, **more: Any) -> list[Any]:
    reply = node.ok("/queue/consume", topic=topic, **{"max": 10, **more})
    return list(reply["messages"]) if "messages" in reply else [reply] if "id" in reply else []


def ids(deliveries: list[Any]) -> list[str]:
    return [one["id"] for one in deliveries]


def state(node: NodeProcess, topic: str) -> Any:
    return node.get(f"/queue/{topic}").json


def test_delivery_carries_the_attributes_of_the_message(node: NodeProcess, topic: str) -> None:
    headers = {"trace": "ä 1", "": "empty"}
    node.ok("/queue/publish", topic=topic, data=[1], priority=4, key="k ä", ttl_ms=60_000, headers=headers)
    (one,) = consume(node, topic)
    assert one["message"] == {**one["message"], "data": [1], "priority": 4, "key": "k ä", "headers": headers}


def test_expired_message_is_removed_automatically(node: NodeProcess, topic: str) -> None:
    # One request publishes both, because a topic that became empty in between would lose its counters.
    node.ok("/queue/publish", topic=topic, messages=[{"data": "short", "ttl_ms": 50}, {"data": "long"}])
    wait_until(lambda: state(node, topic)["expired"] == 1, "the message to expire without a consumer")
    assert state(node, topic)["ready"] == 1


def test_settings_can_be_read_changed_and_reset(node: NodeProcess, topic: str) -> None:
    assert state(node, topic)["settings"]["max_deliveries"] == 5
    changed = node.ok("/queue/settings", topic=topic, max_deliveries=2, rate_per_s=100, dead_letter_topic="d")
    assert changed["settings"] == state(node, topic)["settings"]
    assert (changed["settings"]["max_deliveries"], changed["settings"]["rate_per_s"]) == (2, 100)
    assert node.ok("/queue/settings", topic=topic, rate=20, per=0.5)["settings"]["per_ms"] == 500
    assert node.post("/queue/settings", {"topic": topic, "per": 1, "per_ms": 1}).json["field"] == "per"
    back = node.ok("/queue/settings", topic=topic, max_deliveries=None, rate_per_s=None)["settings"]
    assert (back["max_deliveries"], back["rate_per_s"], back["dead_letter_topic"]) == (5, None, "d")


def test_unused_topic_name_is_distinguished_from_an_empty_topic(node: NodeProcess, name: NewName) -> None:
    mistyped, used = name(), name()
    node.ok("/queue/settings", topic=used, max_length=9)
    assert [state(node, one)["exists"] for one in (mistyped, used)] == [False, True]
    publish(node, mistyped, "a")
    assert state(node, mistyped)["exists"]


def test_paused_topic_stops_publishes_or_deliveries(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a")
    paused = node.ok("/queue/pause", topic=topic, publish=True, consume=True)["settings"]
    assert (paused["paused_in"], paused["paused_out"]) == (True, True)
    refused = node.post("/queue/publish", {"topic": topic, "data": 1})
    assert (refused.status, refused.json["code"]) == (409, "topic_paused")
    assert consume(node, topic) == []
    node.ok("/queue/pause", topic=topic, publish=False, consume=False)
    publish(node, topic, "b")
    assert ids(consume(node, topic)) == ["a", "b"]


def test_a_message_dies_of_too_many_deliveries_and_may_be_redriven(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/settings", topic=topic, max_deliveries=2)
    publish(node, topic, "a")
    assert node.ok("/queue/nack", topic=topic, receipt=consume(node, topic)[0]["receipt"]) == {"nack": True}
    last = consume(node, topic, consumer="worker-7")[0]["receipt"]
    assert node.ok("/queue/nack", topic=topic, receipt=last) == {"nack": True, "state": "dead"}
    (dead,) = node.ok("/queue/peek", topic=topic, state="dead")["messages"]
    assert (dead["id"], dead["reason"], dead["attempts"], dead["consumer"]) == ("a", "max_deliveries", 2, "worker-7")
    assert node.ok("/queue/redrive", topic=topic) == {"redriven": 1, "left": 0}
    assert consume(node, topic)[0]["attempt"] == 1


def test_a_buried_message_is_a_dead_letter_with_its_reason(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a")
    receipt = consume(node, topic)[0]["receipt"]
    assert node.ok("/queue/bury", topic=topic, receipt=receipt, reason="no customer") == {"buried": True}
    assert node.ok("/queue/peek", topic=topic, state="dead")["messages"][0]["reason"] == "no customer"
    again = node.post("/queue/bury", {"topic": topic, "receipt": receipt})
    assert (again.status, again.json["code"], again.json["buried"]) == (409, "receipt_expired", False)


def test_dead_letters_are_redriven_into_another_topic(node: NodeProcess, name: NewName) -> None:
    topic, other = name(), name()
    publish(node, topic, *"abc", headers={"h": "v"}, priority=3)
    for one in consume(node, topic):
        node.ok("/queue/bury", topic=topic, receipt=one["receipt"])
    assert node.ok("/queue/redrive", topic=topic, to=other, max=2) == {"redriven": 2, "left": 1}
    moved = consume(node, other)
    assert [(one["message"]["data"], one["message"]["headers"], one["attempt"]) for one in moved] == [
        ("a", {"h": "v", "dead-topic": topic, "dead-id": "a"}, 1),
        ("b", {"h": "v", "dead-topic": topic, "dead-id": "b"}, 1),
    ]


def test_dead_letters_move_to_the_configured_topic_with_their_reason(node: NodeProcess, name: NewName) -> None:
    topic, other = name(), name()
    node.ok("/queue/settings", topic=topic, dead_letter_topic=other)
    publish(node, topic, "a")
    receipt = consume(node, topic, consumer="w")[0]["receipt"]
    node.ok("/queue/bury", topic=topic, receipt=receipt, reason="bad")
    (moved,) = wait_until(lambda: consume(node, other), "the owner to move the dead letter")
    assert moved["message"]["headers"] == {
        "dead-topic": topic,
        "dead-id": "a",
        "dead-reason": "bad",
        "dead-attempts": "1",
        "dead-consumer": "w",
    }
    assert state(node, topic)["dead"] == 0


def test_backoff_is_reported(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/settings", topic=topic, backoff_ms=60_000)
    publish(node, topic, "a")
    receipt = consume(node, topic)[0]["receipt"]
    reply = node.ok("/queue/nack", topic=topic, receipt=receipt)
    assert reply == {"nack": True, "state": "delayed", "delay_ms": 60_000}
    assert node.ok("/queue/kick", topic=topic) == {"kicked": 1, "left": 0}
    assert consume(node, topic)[0]["attempt"] == 2


@pytest.mark.parametrize("by", ["ids", "state"])
def test_messages_are_purged(node: NodeProcess, topic: str, by: str) -> None:
    publish(node, topic, "a", "b")
    body: dict[str, Any] = {"ids": ["a", "none"]} if by == "ids" else {"state": "ready"}
    purged = 1 if by == "ids" else 2
    assert node.ok("/queue/purge", topic=topic, **body) == {"purged": purged, "more": False}
    assert state(node, topic)["ready"] == 2 - purged


def test_a_topic_is_deleted_with_all_it_has(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/settings", topic=topic, max_deliveries=2)
    publish(node, topic, "a", "b")
    consume(node, topic, max=1)
    refused = node.post("/queue/delete", {"topic": topic})
    assert (refused.status, refused.json["code"]) == (409, "topic_in_use")
    assert node.ok("/queue/delete", topic=topic, force=True) == {"deleted": True, "purged": 2}
    assert state(node, topic)["settings"]["max_deliveries"] == 5


def test_a_consumer_asks_how_long_it_has_left(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a")
    receipt = consume(node, topic, visibility_ms=60_000)[0]["receipt"]
    left = node.ok("/queue/left", topic=topic, receipt=receipt)
    assert 0 < left["left_ms"] <= 60_000
    assert 60_000 < left["extendable_ms"] <= 43_200_000
    node.ok("/queue/ack", topic=topic, receipt=receipt)
    assert node.post("/queue/left", {"topic": topic, "receipt": receipt}).json["code"] == "already_acked"


def test_a_delivery_is_not_extended_beyond_twelve_hours(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a")
    receipt = consume(node, topic)[0]["receipt"]
    wait_until(
        lambda: (
            node.post("/queue/extend", {"topic": topic, "receipt": receipt, "visibility_ms": 43_200_000}).json.get(
                "code"
            )
            == "extension_too_long"
        ),
        "a millisecond to pass",
    )


def test_a_whole_page_of_states_is_readable_json(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a", "b")
    consume(node, topic, max=1)
    page = json.loads(node.post("/queue/peek", {"topic": topic, "state": "inflight"}).body)
    assert page["next"] is None
    assert [one["attempts"] for one in page["messages"]] == [1]
    assert page["messages"][0]["delivered_ms"] <= page["now_ms"]
    assert node.ok("/queue/peek", topic=topic, max=1)["next"] == 1


def test_one_message_is_found_with_its_state_its_delivery_and_what_comes_before_it(
    node: NodeProcess, topic: str
) -> None:
    node.ok("/queue/publish", topic=topic, messages=[{"id": one, "data": one, "key": "k"} for one in ("a", "b")])
    consume(node, topic, consumer="slow")
    found = node.ok("/queue/find", topic=topic, id="a")
    (shown,) = node.ok("/queue/peek", topic=topic, state="inflight")["messages"]
    assert found == {**shown, "state": "inflight", "ahead": None, "now_ms": found["now_ms"]}
    assert (found["consumer"], found["attempts"]) == ("slow", 1)
    assert found["message"]["ts"] * 1_000 <= found["delivered_ms"] <= found["now_ms"] < found["until_ms"]
    behind = node.ok("/queue/find", topic=topic, id="b")
    assert (behind["state"], behind["ahead"], behind["message"]["data"]) == ("waiting", 1, "b")
    assert "delivered_ms" not in behind
    gone = node.post("/queue/find", {"topic": topic, "id": "none"})
    assert (gone.status, gone.json["code"]) == (404, "message_unknown")


def test_topic_reports_its_last_errors(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "a")
    assert node.get(f"/queue/{topic}").json["errors"] == []
    node.ok("/queue/nack", topic=topic, receipt=consume(node, topic, consumer="c1")[0]["receipt"], error="no päper")
    node.ok("/queue/bury", topic=topic, receipt=consume(node, topic, consumer="c2")[0]["receipt"], reason="too old")
    (letter,) = node.ok("/queue/peek", topic=topic, state="dead")["messages"]
    last, first = node.get(f"/queue/{topic}").json["errors"]
    assert last == {"id": letter["id"], "at_ms": letter["until_ms"], "consumer": "c2", "error": "too old"}
    assert first == {**last, "at_ms": first["at_ms"], "consumer": "c1", "error": "no päper"}


def test_a_message_for_a_time_is_due_exactly_then_and_a_past_time_means_now(node: NodeProcess, topic: str) -> None:
    now_ms = node.ok("/queue/peek", topic=topic)["now_ms"]
    later_ms, past_ms = now_ms + 365 * 24 * 3_600_000, now_ms - 1
    node.ok("/queue/publish", topic=topic, id="later", data=1, deliver_at_ms=later_ms)
    publish(node, topic, "a", "b", key="k", deliver_at_ms=past_ms)
    publishing = {"op": "queue.publish", "topic": topic, "data": 1}
    node.ok("/atomic", operations=[{**publishing, "id": "c", "deliver_at_ms": past_ms}])
    assert ids(consume(node, topic)) == ["a", "c"]
    assert node.ok("/queue/find", topic=topic, id="later")["until_ms"] - later_ms in (0, 1)
    for wrong in ({"deliver_at_ms": now_ms // 1000}, {"deliver_at_ms": later_ms, "delay_ms": 5}):
        assert node.post("/queue/publish", {"topic": topic, "data": 1, **wrong}).json["field"] == "deliver_at_ms"
