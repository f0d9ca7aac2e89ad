"""Schedules on three nodes: the partition owner publishes each tick exactly once, even when ownership moves."""

from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

TOPIC = "beats"
EVERY_MS = 1_000


def owner_of(cluster: TimedCluster, shown_by: TimedNode) -> TimedNode:
    """Return the owner of the topic's partition."""
    name = cluster.wait_until(lambda: shown_by.get(f"/queue/{TOPIC}").json["owner"], "an owner of the partition")
    return next(one for one in cluster.nodes if one.node.name == name)


def ticks(node: TimedNode, count: int) -> list[int]:
    """The planned times of the next messages."""
    found: list[int] = []
    while len(found) < count:
        taken: Any = node.post("/queue/consume", {"topic": TOPIC, "wait_ms": 20_000}).json
        assert taken.get("id"), "no tick came"
        found.append(int(taken["message"]["headers"]["scheduled-ms"]))
        node.post("/queue/ack", {"topic": TOPIC, "receipt": taken["receipt"]})
    return found


@pytest.mark.slow
@on_virtual_time
def test_no_tick_is_lost_or_duplicated_when_the_partition_owner_dies_or_hangs(cluster: TimedCluster) -> None:
    beat = {"topic": TOPIC, "name": "beat", "every_ms": EVERY_MS, "missed": "all", "data": 1}
    said = cluster.nodes[0].post("/queue/schedule", beat)
    owner = owner_of(cluster, cluster.nodes[0])
    other, third = (node for node in cluster.nodes if node is not owner)
    seen = ticks(other, 2)
    assert seen[0] == said.json["next_ms"][0]

    owner.hang()
    seen += ticks(other, 3)
    # It resumes, still assuming that it owns its former partitions.
    owner.go_on()
    seen += ticks(other, 2)

    second = owner_of(cluster, third)
    survivor = next(node for node in cluster.nodes if node is not second)
    second.node.crash()
    seen += ticks(survivor, 3)
    assert seen == list(range(seen[0], seen[0] + EVERY_MS * len(seen), EVERY_MS))
