"""Consumers that wait on one node for what is published through another: woken at once, one for each message."""

import asyncio
import contextlib
import http.client
import json
import signal
import socket
import threading
from collections.abc import Iterator
from typing import Any

import pytest

from tests.harness.support import (
    DEADLINE_S,
    Answer,
    HttpNode,
    NodeProcess,
    redis_server,
    shared_cluster,
    wait_until,
)
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

WAIT_MS = 30_000
"""Longer than any test waits for anything: a response within the deadline was caused by a wake-up."""


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[NodeProcess]]:
    folder = tmp_path_factory.mktemp("consumers")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url) as started:
        yield started


class Consumer(threading.Thread):
    """A long-polling consume request."""

    def __init__(self, node: NodeProcess, topic: str, **more: Any) -> None:
        super().__init__(daemon=True)
        self.connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=2 * DEADLINE_S)
        self.body = {"topic": topic, "wait_ms": WAIT_MS, **more}
        self.answer: Any = None
        self.start()

    def run(self) -> None:
        with contextlib.suppress(OSError, http.client.HTTPException):  # its client goes, or its node dies
            self.connection.request("POST", "/queue/consume", json.dumps(self.body))
            with self.connection.getresponse() as reply:
                self.answer = json.loads(reply.read())
        self.connection.close()

    def result(self) -> Any:
        self.join(DEADLINE_S)
        assert self.answer is not None, "nobody woke it"
        return self.answer


def consumers(node: HttpNode, topic: str) -> int:
    return int(node.get(f"/queue/{topic}").json["consumers"])


def waiting(node: NodeProcess, topic: str, count: int) -> None:
    wait_until(lambda: consumers(node, topic) == count, f"{count} consumers to wait")


def park(nodes: list[NodeProcess], topic: str, count: int) -> list[Consumer]:
    """Start waiting consumers one by one, round-robin over the nodes."""
    parked = []
    for number in range(count):
        parked.append(Consumer(nodes[number % len(nodes)], topic, consumer=f"c{number}"))
        waiting(nodes[0], topic, number + 1)
    return parked


def park_on_virtual_time(
    cluster: TimedCluster, node: TimedNode, topic: str, wait_ms: int = WAIT_MS
) -> asyncio.Task[Answer]:
    before = consumers(node, topic)
    asked = node.begin_post("/queue/consume", {"topic": topic, "wait_ms": wait_ms})
    cluster.wait_until(lambda: consumers(node, topic) == before + 1, "one more consumer to wait")
    return asked


def publish(node: HttpNode, topic: str, *data: Any, **more: Any) -> None:
    reply = node.post("/queue/publish", {"topic": topic, "messages": [{"data": one, **more} for one in data]})
    assert reply.status == 200, reply


def test_consumers_are_served_in_arrival_order_across_nodes(nodes: list[NodeProcess]) -> None:
    parked = park(nodes, "fair", 6)
    for number in range(6):
        publish(nodes[2], "fair", number)
        assert parked[number].result()["message"]["data"] == number


def test_a_batch_wakes_one_consumer_per_message(nodes: list[NodeProcess]) -> None:
    parked = park(nodes, "batch", 4)
    publish(nodes[0], "batch", *"abc")
    got = sorted(one.result()["message"]["data"] for one in parked[:3])
    assert got == ["a", "b", "c"]
    assert parked[3].answer is None
    publish(nodes[1], "batch", "d")
    assert parked[3].result()["message"]["data"] == "d"


def test_a_group_wakes_one_consumer_per_message_and_a_refused_group_wakes_none(nodes: list[NodeProcess]) -> None:
    tag = "{group}"
    parked = park(nodes, f"{tag}:out", 3)
    publish_one = {"op": "queue.publish", "topic": f"{tag}:out", "data": "a"}
    put = {"op": "cache.put", "key": f"{tag}:k", "value": 1, "if_version": 0}
    group: list[dict[str, Any]] = [publish_one, put, {**publish_one, "data": "b"}]
    refused = nodes[0].post("/atomic", {"operations": [*group, {**put, "key": tag, "if_version": 1}]})
    assert refused.json["refusal"]["code"] == "version_mismatch"
    assert nodes[2].post("/atomic", {"operations": group}).status == 200
    assert sorted(one.result()["message"]["data"] for one in parked[:2]) == ["a", "b"]
    assert parked[2].answer is None
    publish(nodes[1], f"{tag}:out", "c")
    assert parked[2].result()["message"]["data"] == "c"


def test_the_partition_owner_wakes_a_consumer_when_a_delayed_message_is_due(nodes: list[NodeProcess]) -> None:
    (parked,) = park(nodes, "later", 1)
    publish(nodes[1], "later", "x", delay_ms=300)
    assert parked.result()["message"]["data"] == "x"


def test_an_expired_visibility_timeout_wakes_a_consumer(nodes: list[NodeProcess]) -> None:
    publish(nodes[0], "lapse", "x")
    first = nodes[0].post("/queue/consume", {"topic": "lapse", "visibility_ms": 300}).json
    parked = Consumer(nodes[1], "lapse")
    assert (parked.result()["id"], parked.result()["attempt"]) == (first["id"], 2)


def test_a_disconnected_consumer_takes_no_message(nodes: list[NodeProcess]) -> None:
    first, second = park(nodes, "gone", 2)
    assert first.connection.sock is not None
    first.connection.sock.shutdown(2)
    first.join(DEADLINE_S)
    waiting(nodes[0], "gone", 1)
    publish(nodes[2], "gone", "x")
    assert second.result()["message"]["data"] == "x"


def test_messages_are_requeued_when_consumers_disconnect_during_wake_up(nodes: list[NodeProcess]) -> None:
    """The node receives the wake-ups and the disconnects at the same moment."""
    parked = [Consumer(nodes[0], "both") for _ in range(40)]
    waiting(nodes[1], "both", len(parked))
    nodes[0].signal(signal.SIGSTOP)
    publish(nodes[1], "both", *range(len(parked)))
    for one in parked:
        assert one.connection.sock is not None
        one.connection.sock.shutdown(socket.SHUT_RDWR)
    nodes[0].signal(signal.SIGCONT)
    found: dict[int, int] = {}

    def have_all_come() -> bool:
        messages = nodes[1].post("/queue/consume", {"topic": "both", "max": 100}).json["messages"]
        found.update({one["message"]["data"]: one["attempt"] for one in messages})
        return len(found) == len(parked)

    wait_until(have_all_come, "all messages, also those that were requeued")
    assert found == dict.fromkeys(range(len(parked)), 1)
    waiting(nodes[1], "both", 0)


def test_an_ack_may_wait_for_the_next_message(nodes: list[NodeProcess]) -> None:
    publish(nodes[0], "then", "a")
    receipt = nodes[0].post("/queue/consume", {"topic": "then"}).json["receipt"]
    answers: list[Any] = []
    body = {"topic": "then", "receipt": receipt, "then": "consume", "wait_ms": WAIT_MS}
    thread = threading.Thread(target=lambda: answers.append(nodes[1].post("/queue/ack", body).json))
    thread.start()
    waiting(nodes[0], "then", 1)
    publish(nodes[2], "then", "b")
    thread.join(DEADLINE_S)
    assert [one["message"]["data"] for one in answers[0]["next"]["messages"]] == ["b"]


@on_virtual_time
def test_a_dead_node_does_not_withhold_messages_from_other_consumers(cluster: TimedCluster) -> None:
    one, two, dying = cluster.nodes
    on_dying = park_on_virtual_time(cluster, dying, "t")
    other = park_on_virtual_time(cluster, one, "t")
    dying.node.crash()
    publish(two, "t", "x")
    cluster.wait_until(other.done, "the other consumer to be woken")
    assert other.result().json["message"]["data"] == "x"
    with pytest.raises((OSError, EOFError)):
        cluster.result(on_dying)


@on_virtual_time
def test_a_wait_that_ends_while_redis_refuses_writes_keeps_no_message(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    park_on_virtual_time(cluster, node, "{refused}:other")  # so the session of its node goes on
    leaving = park_on_virtual_time(cluster, node, "{refused}:t", wait_ms=500)
    cluster.redis.refuse_writes("NOREPLICAS")
    cluster.result(leaving)
    cluster.redis.accept_writes()
    cluster.wait_until(lambda: consumers(node, "{refused}:t") == 0, "the consumer to be removed")


def test_one_publish_wakes_a_consumer_of_every_subscription_on_whatever_node(nodes: list[NodeProcess]) -> None:
    for own in ("a", "b"):
        assert nodes[0].post("/queue/subscribe", {"topic": "fanned", "subscription": own}).status == 200
    first = [Consumer(node, "fanned", subscription=own) for node, own in zip(nodes[1:], ("a", "b"), strict=True)]

    def all_wait() -> bool:
        counts = nodes[0].get("/queue/fanned").json["subscriptions"].values()
        return all(one["consumers"] == 1 for one in counts)

    wait_until(all_wait, "both consumers to join the wait queue")
    assert nodes[0].post("/queue/publish", {"topic": "fanned", "data": 1, "id": "m"}).status == 200
    assert [one.result()["id"] for one in first] == ["m", "m"]
    # A node that has an outdated list of subscriptions receives the current one.
    assert nodes[1].post("/queue/subscribe", {"topic": "fanned", "subscription": "c"}).status == 200
    assert nodes[0].post("/queue/publish", {"topic": "fanned", "data": 2, "id": "n"}).status == 200
    counts = nodes[2].get("/queue/fanned").json["subscriptions"]
    assert {own: (one["ready"], one["inflight"]) for own, one in counts.items()} == {
        "a": (1, 1),
        "b": (1, 1),
        "c": (1, 0),
    }


@on_virtual_time
def test_a_repeated_ack_with_then_gets_the_message_that_its_wait_took(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.post("/queue/publish", {"topic": "t", "id": "m0", "data": 0})
    late = node.post("/queue/consume", {"topic": "t"}).json["receipt"]
    node.post("/queue/ack", {"topic": "t", "receipt": late})
    body = {"topic": "t", "receipts": [late], "then": "consume", "wait_ms": 2_000, "request_id": "once"}
    waiting = node.begin_post("/queue/ack", body)
    cluster.pass_time(0.1)
    node.post("/queue/publish", {"topic": "t", "id": "m1", "data": 1})
    first = cluster.result(waiting).json
    node.post("/queue/publish", {"topic": "t", "id": "m2", "data": 2})
    again = node.post("/queue/ack", body).json
    assert [one["id"] for one in again["next"]["messages"]] == [one["id"] for one in first["next"]["messages"]]


@on_virtual_time
def test_a_retry_that_gets_the_stored_response_leaves_the_wait_queue(cluster: TimedCluster) -> None:
    """Its wait queue entry would withhold the next message from other consumers for a second."""
    one, two, three = cluster.nodes
    request = {"topic": "t", "wait_ms": 1_000, "request_id": "sent twice"}
    first = one.begin_post("/queue/consume", request)
    cluster.wait_until(lambda: consumers(three, "t") == 1, "the first sending to wait")
    repeat = two.begin_post("/queue/consume", request)
    cluster.wait_until(lambda: consumers(three, "t") == 2, "the repeat to wait")
    publish(three, "t", "only")
    assert cluster.result(first).json == cluster.result(repeat).json
    assert consumers(three, "t") == 0


@pytest.mark.parametrize("repeats_after_s", [0.3, 0.6], ids=["before it is requeued", "afterwards"])
@pytest.mark.slow
@on_virtual_time
def test_a_duplicate_undeliver_does_not_requeue_the_message_that_a_retry_received(
    cluster: TimedCluster, repeats_after_s: float
) -> None:
    one, two, three = cluster.nodes
    publish(three, "t", "first", "second")
    request = {"topic": "t", "visibility_ms": 60_000, "request_id": "x"}
    one.delay_redis_replies(300)  # its first call learns the keys of the topic, and its second takes the message
    leaving, began_s = one.begin_post("/queue/consume", request), cluster.now_s
    cluster.pass_time(0.1)
    leaving.cancel()
    two.get("/livez")
    cluster.pass_time(repeats_after_s)
    delivery = two.post("/queue/consume", request).json
    assert delivery["message"]["data"] == "first"
    cluster.pass_time(began_s + 0.75 - cluster.now_s)  # the reply to queue.undeliver is in flight
    cluster.lose_connections()
    one.delay_redis_replies(0)
    cluster.pass_time(4)
    assert two.post("/queue/consume", request).json == delivery


@on_virtual_time
def test_an_ack_that_changes_nothing_and_does_not_wait_takes_no_memory(cluster: TimedCluster) -> None:
    body = {"topic": "t", "receipts": ["1.1.1.a"], "then": "consume", "request_id": "x"}
    assert cluster.nodes[0].post("/queue/ack", body).status == 200
    assert [name for name in cluster.redis.names() if b":outcome:" in name] == []
