"""What the state, the list and the metrics of a topic say about its next message and its finished jobs."""

import re
from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, on_virtual_time

HOUR_S = 3600
HOUR_MS = 1000 * HOUR_S


def post(cluster: TimedCluster, operation: str, topic: str, **body: Any) -> Any:
    response = cluster.nodes[0].post(f"/queue/{operation}", {"topic": topic, **body})
    assert response.status == 200, response.body
    return response.json


def deliver(cluster: TimedCluster, topic: str, visibility_ms: int = 2 * HOUR_MS, **options: Any) -> str:
    post(cluster, "publish", topic, data=1, **options)
    return str(post(cluster, "consume", topic, visibility_ms=visibility_ms)["receipt"])


def gauge(cluster: TimedCluster, name: str) -> dict[str, float]:
    text = "".join(node.get("/metrics").body.decode() for node in cluster.nodes)
    return {topic: float(value) for topic, value in re.findall(rf'{name}{{.*topic="(\w+)".*}} (.+)', text)}


@on_virtual_time
def test_ready_age_begins_when_the_next_message_becomes_ready(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    post(cluster, "suspend", "sleep", receipt=deliver(cluster, "sleep"), name="nap", kind="sleep", duration_ms=HOUR_MS)
    post(cluster, "publish", "delay", data=1, delay_ms=HOUR_MS, priority=5)
    post(cluster, "publish", "kick", data=1, delay_ms=2 * HOUR_MS)
    post(cluster, "nack", "retry", receipt=deliver(cluster, "retry"), delay_ms=HOUR_MS)
    post(cluster, "bury", "redrive", receipt=deliver(cluster, "redrive"))
    deliver(cluster, "timeout", HOUR_MS)
    receipts = {topic: deliver(cluster, topic, key="k") for topic in ("nack", "key", "unstarted")}
    post(cluster, "publish", "key", data=2, key="k")
    post(cluster, "batch", "batch", messages=[{"data": 1}], then={"data": 2})
    receipts["batch"] = post(cluster, "consume", "batch", visibility_ms=2 * HOUR_MS)["receipt"]
    post(cluster, "publish", "backlog", data=1)

    cluster.redis_server.machine.clocks.set_wall(HOUR_S)
    for owner in cluster.nodes:
        owner.node.machine.loop.call_soon(owner.node.context.duties.wake_all)
    post(cluster, "kick", "kick")
    post(cluster, "redrive", "redrive")
    post(cluster, "nack", "nack", receipt=receipts["nack"])
    post(cluster, "undeliver", "unstarted", receipts=[receipts["unstarted"]])
    for topic in ("key", "batch"):
        post(cluster, "ack", topic, receipt=receipts[topic])
    cluster.pass_time(2)

    woken = ("sleep", "delay", "kick", "retry", "redrive", "timeout", "nack", "key", "batch")
    waited_s = pytest.approx(dict.fromkeys(woken, 2) | dict.fromkeys(("unstarted", "backlog"), HOUR_S + 2), abs=1)
    listed = node.get("/queues?sort=ready_age").json["topics"]
    assert [topic["topic"] for topic in listed[:2]] == ["unstarted", "backlog"]
    for topics in (listed, [node.get(f"/queue/{topic['topic']}").json for topic in listed]):
        assert {topic["topic"]: topic["ready_age_ms"] / 1000 for topic in topics} == waited_s
        assert all(topic["oldest_age_ms"] > HOUR_MS for topic in topics)
    assert gauge(cluster, "simpul_topic_ready_age_seconds") == waited_s
    assert gauge(cluster, "simpul_topic_without_worker").keys() == {"unstarted", "backlog"}


@on_virtual_time
def test_finished_jobs_are_counted_until_they_are_purged(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    for topic in ("few", "many", "many"):
        post(cluster, "ack", topic, receipt=deliver(cluster, topic, keep_finished_ms=HOUR_MS))
    deliver(cluster, "few", id="cancelling")
    post(cluster, "cancel", "few", id="cancelling")
    post(cluster, "publish", "few", data=1, ttl_ms=HOUR_MS)

    listed = node.get("/queues?sort=finished").json["topics"]
    assert [(topic["topic"], topic["finished"]) for topic in listed] == [("many", 2), ("few", 1)]
    assert listed[0]["ready_age_ms"] is None
    assert gauge(cluster, "simpul_topic_finished_jobs") == {"many": 2, "few": 1}
    assert node.get("/queue/few").json["finished"] == 1
    post(cluster, "purge", "few", state="finished")
    assert node.get("/queue/few").json["finished"] == 0
