"""A write that is refused does not end the requests that wait for it on the same node."""

from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, on_virtual_time

_WAITS_AND_WRITES = [
    ("/queue/consume", {"topic": "t"}, "/queue/publish", {"topic": "t", "data": 1}),
    ("/queue/find", {"topic": "jobs", "id": "j"}, "/queue/ack", {"topic": "jobs", "id": "j", "result": 1}),
    ("/cache/wait", {"keys": ["k"]}, "/cache/put", {"key": "k", "value": 1}),
]


@pytest.mark.parametrize(("wait_path", "wait", "write_path", "write"), _WAITS_AND_WRITES)
@on_virtual_time
def test_a_wait_outlasts_an_outage_in_which_a_write_is_refused(
    cluster: TimedCluster, wait_path: str, wait: dict[str, Any], write_path: str, write: dict[str, Any]
) -> None:
    node = cluster.nodes[0]
    node.post("/queue/publish", {"topic": "jobs", "id": "j", "data": 1, "keep_finished_ms": 60_000})
    node.post("/queue/consume", {"topic": "jobs"})
    waiting = node.begin_post(wait_path, {**wait, "wait_ms": 20_000})
    cluster.pass_time(0.5)
    node.route_redis_to(None)
    cluster.lose_connections()
    cluster.pass_time(0.1)
    assert node.post(write_path, write).json["code"] == "store_unavailable"
    cluster.pass_time(0.1)
    assert not waiting.done()
    node.route_redis_to(cluster.redis_server)
    cluster.wait_until(lambda: node.post(write_path, write).status == 200, "Redis to be back")
    assert cluster.result(waiting).status == 200


@on_virtual_time
def test_a_consumer_keeps_waiting_while_redis_refuses_publishes(cluster: TimedCluster) -> None:
    node, publish = cluster.nodes[0], {"topic": "t", "data": 1}
    waiting = node.begin_post("/queue/consume", {"topic": "t", "wait_ms": 20_000})
    cluster.pass_time(0.5)
    cluster.redis.refuse_writes("NOREPLICAS")
    assert node.post("/queue/publish", publish).json["code"] == "store_too_few_replicas"
    cluster.pass_time(0.1)
    cluster.redis.accept_writes()
    assert node.post("/queue/publish", publish).status == 200
    assert cluster.result(waiting).json.get("id")
