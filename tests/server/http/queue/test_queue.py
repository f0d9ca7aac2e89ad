"""Queues over HTTP: what a client sees."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from tests.harness.support import NewName, NodeProcess, wait_until


def consume(node: NodeProcess, topic: str, **more: object) -> Any:
    return node.ok("/queue/consume", topic=topic, **{"consumer": "c1", **more})


def publish(node: NodeProcess, topic: str, data: object, **more: object) -> str:
    return str(node.ok("/queue/publish", topic=topic, data=data, **more)["id"])


def test_a_delivery_carries_payload_time_attempt_and_receipt(node: NodeProcess, topic: str) -> None:
    message_id = publish(node, topic, {"x": 1})
    delivery = consume(node, topic)
    assert delivery["id"] == message_id
    assert delivery["attempt"] == 1
    assert delivery["receipt"].endswith(message_id)
    assert delivery["message"]["data"] == {"x": 1}
    assert delivery["message"]["ts"] > 1_600_000_000


def test_a_payload_comes_back_byte_for_byte(node: NodeProcess, topic: str) -> None:
    payload = b'{"a": [] ,"b":{},"n":12345678901234567890.123450,"s":"\\u0000\\ud83d\\ude00","e":1E+2}'
    assert node.post("/queue/publish", b'{"topic":"%s","data":%s}' % (topic.encode(), payload)).status == 200
    reply = node.post("/queue/consume", {"topic": topic}).body
    assert payload in reply


def test_acknowledged_by_id_by_receipt_or_by_receipts(node: NodeProcess, topic: str) -> None:
    for number in range(4):
        publish(node, topic, number)
    by_id, by_receipt = consume(node, topic), consume(node, topic)
    assert node.post("/queue/ack", {"topic": topic, "id": by_id["id"]}).json == {"ack": True}
    assert node.post("/queue/ack", {"topic": topic, "receipt": by_receipt["receipt"]}).json == {"ack": True}
    rest = [delivery["receipt"] for delivery in consume(node, topic, max=10)["messages"]]
    done = node.post("/queue/ack", {"topic": topic, "receipts": rest})
    assert done.json == {"ack": True, "acked": 2, "refused": []}
    assert node.get(f"/queue/{topic}").json["inflight"] == 0


@pytest.mark.parametrize(("path", "more"), [("ack", {}), ("nack", {}), ("bury", {}), ("extend", {"visibility_ms": 50})])
def test_receipt_without_a_topic_gets_an_error_that_explains_it(
    node: NodeProcess, topic: str, path: str, more: dict
) -> None:
    publish(node, topic, 1)
    refusal = node.post(f"/queue/{path}", {"receipt": consume(node, topic)["receipt"], **more}).json
    assert (refusal["code"], refusal["topic"]) == ("already_acked", "default")
    assert refusal["detail"].startswith('The topic "default" has no message')
    assert 'without `topic` goes to the topic "default"' in refusal["action"]


def test_a_mixed_batch_of_receipts_acks_the_good_ones_and_names_the_others(node: NodeProcess, topic: str) -> None:
    publish(node, topic, 1)
    good = consume(node, topic)["receipt"]
    reply = node.post("/queue/ack", {"topic": topic, "receipts": [good, "1.1.1763890000123.never-was"]}).json
    assert (reply["ack"], reply["acked"]) == (False, 1)
    assert [(refused["receipt"], refused["code"]) for refused in reply["refused"]] == [
        ("1.1.1763890000123.never-was", "already_acked")
    ]


def test_ack_can_consume_the_next_messages(node: NodeProcess, topic: str) -> None:
    for number in range(4):
        publish(node, topic, number)
    first = consume(node, topic)["receipt"]
    reply = node.post("/queue/ack", {"topic": topic, "receipt": first, "then": "consume"}).json
    assert reply["ack"] is True
    (second,) = reply["next"]["messages"]
    assert (second["message"]["data"], second["attempt"]) == (1, 1)
    reply = node.post("/queue/ack", {"topic": topic, "id": second["id"], "then": "consume", "max": 9}).json
    assert [one["message"]["data"] for one in reply["next"]["messages"]] == [2, 3]
    receipts = [one["receipt"] for one in reply["next"]["messages"]]
    reply = node.post("/queue/ack", {"topic": topic, "receipts": receipts, "then": "consume"}).json
    assert reply == {"ack": True, "acked": 2, "refused": [], "next": {"messages": []}}


def test_refused_single_ack_consumes_nothing_but_a_list_of_receipts_does(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "next")
    never = "1.1.1763890000123.never-was"
    refused = node.post("/queue/ack", {"topic": topic, "receipt": never, "then": "consume"})
    assert (refused.status, refused.json["code"], refused.json["ack"]) == (409, "already_acked", False)
    assert node.get(f"/queue/{topic}").json["ready"] == 1
    reply = node.post("/queue/ack", {"topic": topic, "receipts": [never], "then": "consume"}).json
    assert (reply["ack"], reply["acked"], len(reply["refused"])) == (False, 0, 1)
    assert [one["message"]["data"] for one in reply["next"]["messages"]] == ["next"]


@pytest.mark.parametrize("wait_ms", [0, 60_000])
def test_an_ack_that_is_repeated_brings_the_same_messages(node: NodeProcess, name: NewName, wait_ms: int) -> None:
    topic = name()
    for number in range(3):
        publish(node, topic, number)
    receipt = consume(node, topic)["receipt"]
    body = {"topic": topic, "receipt": receipt, "then": "consume", "wait_ms": wait_ms, "request_id": name()}
    first = node.post("/queue/ack", body).json
    assert node.post("/queue/ack", body).json == first
    state = node.get(f"/queue/{topic}").json
    assert (state["ready"], state["inflight"]) == (1, 1)


def test_an_ack_that_waited_for_the_next_message_brings_it_again(node: NodeProcess, topic: str) -> None:
    publish(node, topic, 1)
    body = {"topic": topic, "receipt": consume(node, topic)["receipt"], "then": "consume", "wait_ms": 60_000}
    body["request_id"] = topic
    with ThreadPoolExecutor() as pool:
        first = pool.submit(node.ok, "/queue/ack", **body)
        wait_until(lambda: node.get(f"/queue/{topic}").json["consumers"], "it to wait")
        publish(node, topic, 2)
        assert [one["message"]["data"] for one in first.result()["next"]["messages"]] == [2]
    assert node.ok("/queue/ack", **body) == first.result()


def test_an_unacknowledged_message_comes_again_with_a_higher_attempt(node: NodeProcess, topic: str) -> None:
    publish(node, topic, "again")
    first = consume(node, topic, visibility_ms=50)
    second = wait_until(lambda: (got := consume(node, topic)).get("id") and got, "the visibility timeout")
    assert (second["id"], second["attempt"]) == (first["id"], 2)
    stale = node.post("/queue/ack", {"topic": topic, "receipt": first["receipt"]})
    assert (stale.status, stale.json["code"], stale.json["ack"]) == (409, "receipt_superseded", False)
    assert node.post("/queue/ack", {"topic": topic, "receipt": second["receipt"]}).json == {"ack": True}


def test_nack_requeues_the_message_now_or_after_a_delay(node: NodeProcess, topic: str) -> None:
    publish(node, topic, 1)
    first = consume(node, topic)
    assert node.post("/queue/nack", {"topic": topic, "receipt": first["receipt"]}).json == {"nack": True}
    second = consume(node, topic)
    assert second["attempt"] == 2
    node.post("/queue/nack", {"topic": topic, "receipt": second["receipt"], "delay_ms": 60_000})
    state = node.get(f"/queue/{topic}").json
    assert (state["ready"], state["delayed"], state["inflight"]) == (0, 1, 0)


def test_extend_keeps_a_message_invisible(node: NodeProcess, topic: str) -> None:
    publish(node, topic, 1)
    receipt = consume(node, topic, visibility_ms=30_000)["receipt"]
    extended = node.post("/queue/extend", {"topic": topic, "receipt": receipt, "visibility_ms": 60_000})
    assert extended.json == {"extended": True, "visibility_ms": 60_000}
    assert node.post("/queue/ack", {"topic": topic, "receipt": receipt}).json == {"ack": True}


def test_a_chosen_id_is_stored_once(node: NodeProcess, topic: str) -> None:
    assert publish(node, topic, 1, id="order-17") == "order-17"
    again = node.post("/queue/publish", {"topic": topic, "data": 2, "id": "order-17"}).json
    assert again == {"ok": True, "id": "order-17", "duplicate": True}
    assert node.get(f"/queue/{topic}").json["ready"] == 1


def test_repeated_consume_without_a_wait_returns_the_first_deliveries(node: NodeProcess, name: NewName) -> None:
    topic, request_id = name(), name()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(consume, node, topic, request_id=request_id, wait_ms=20_000)
        publish(node, topic, 1)
        assert consume(node, topic, request_id=request_id) == waiting.result()


def test_undeliver_restores_the_message_as_if_never_delivered(node: NodeProcess, topic: str) -> None:
    for data in range(4):
        publish(node, topic, data)
    done, *others = consume(node, topic, max=3)["messages"]
    node.post("/queue/ack", {"topic": topic, "receipt": done["receipt"]})
    receipts = [one["receipt"] for one in (done, *others)]
    for undelivered in (2, 0):
        answer = node.post("/queue/undeliver", {"topic": topic, "receipts": receipts})
        assert answer.json == {"undelivered": undelivered}
    again = consume(node, topic, max=9)["messages"]
    assert [(one["message"]["data"], one["attempt"]) for one in again] == [(1, 1), (2, 1), (3, 1)]
    assert node.post("/queue/undeliver", {"topic": topic, "receipts": []}).json == {"undelivered": 0}
