"""Coalescing over HTTP, on virtual time: responses, refusals, debouncing and schedules."""

from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

FLAG = {"key": "doc", "coalesce": True}


def publish(node: TimedNode, data: Any, **more: Any) -> Any:
    return node.post("/queue/publish", {"data": data, **FLAG, **more}).json


def finish_all(node: TimedNode, **source: str) -> list[Any]:
    found = []
    while (taken := node.post("/queue/consume", source).json).get("id"):
        found.append(taken["message"]["data"])
        node.post("/queue/ack", {**source, "receipt": taken["receipt"]})
    return found


@on_virtual_time
def test_batch_coalesces_by_task_and_key_and_its_retry_changes_nothing(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    calls = [{"task": task, "args": [number]} for number, task in enumerate("abaaa")]
    messages = [{"data": call, **FLAG} for call in calls]
    messages[2]["coalesce"], messages[3]["key"] = False, "other"
    request = {"messages": messages, "request_id": "r1"}
    first = one.post("/queue/publish", request).json
    assert (len(set(first["ids"])), first["ids"][4], first["coalesced"]) == (4, first["ids"][0], [4])
    assert first["duplicates"] == []
    last = {"task": "a", "args": ["last"]}
    assert publish(two, last, keep_finished_ms=60_000) == {"ok": True, "id": first["ids"][0], "coalesced": True}
    publish(two, last)
    assert two.post("/queue/publish", request).json == first
    assert finish_all(one) == [last, calls[3], calls[1], calls[2]]
    assert one.post("/queue/find", {"id": first["ids"][0]}).json["state"] == "done"


@pytest.mark.slow
@on_virtual_time
def test_requests_postpone_the_start_up_to_max_delay(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    for more, due_s in (({}, 3), ({"max_delay_ms": 3_500}, 3.5), ({"max_delay_ms": 60_000}, 5)):
        began_s = cluster.now_s
        publish(node, "old", delay_ms=3_000, **more)
        cluster.pass_time(2)
        publish(node, "new", delay_ms=3_000, **more)
        taken = node.post("/queue/consume", {"wait_ms": 10_000}).json
        assert taken["message"]["data"] == "new"
        assert due_s - 0.01 <= cluster.now_s - began_s < due_s + 0.3
        node.post("/queue/ack", {"receipt": taken["receipt"]})


@on_virtual_time
def test_unsupported_combinations_are_refused_by_field(cluster: TimedCluster) -> None:
    node, message = cluster.nodes[0], {"data": 1, **FLAG}
    node.post("/queue/subscribe", {"topic": "news", "subscription": "s"})
    for path, request, field in (
        ("/queue/publish", {**message, "key": None}, "coalesce"),
        ("/queue/publish", {**message, "id": "a"}, "id"),
        ("/queue/publish", {"data": 1, "max_delay_ms": 5}, "max_delay_ms"),
        ("/queue/publish", {**message, "max_delay_ms": 5, "delay_ms": 6}, "max_delay_ms"),
        ("/queue/publish", {**message, "max_delay_ms": 5, "deliver_at_ms": 10**12}, "max_delay_ms"),
        ("/queue/publish", {"topic": "news", "messages": [{"data": 1}, message]}, "messages[1].coalesce"),
        ("/queue/batch", {"messages": [message]}, "messages[0].coalesce"),
        ("/queue/batch", {"then": message}, "then.coalesce"),
        ("/atomic", {"operations": [{"op": "queue.publish", "topic": "default", **message}]}, "operations[0].coalesce"),
    ):
        response = node.post(path, request).json
        assert (response.get("code"), response.get("field")) == ("field_invalid", field), request
    assert finish_all(node) == finish_all(node, topic="news", subscription="s") == []


@on_virtual_time
def test_ticks_of_a_coalescing_schedule_do_not_pile_up(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.post("/queue/subscribe", {"topic": "news", "subscription": "s"})
    for topic, name in (("default", "a"), ("default", "b"), ("news", "c")):
        node.post("/queue/schedule", {"topic": topic, "name": name, "data": name, "every_ms": 1_000, "coalesce": True})
    cluster.pass_time(3.5)
    assert [schedule["coalesce"] for schedule in node.get("/schedules").json["schedules"]] == [True, True]
    assert node.post("/queue/run-schedule", {"name": "a"}).json["id"].startswith("a@")
    for name in "ab":
        node.post("/queue/unschedule", {"name": name})
    assert sorted(finish_all(node)) == ["a", "b"]
    assert len(finish_all(node, topic="news", subscription="s")) >= 3
