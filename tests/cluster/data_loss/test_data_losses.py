"""After Redis lost data the cluster works again within a minute. The loss is reported for an hour."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.keys import Keys
from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

HOUR_S = 3_600


def restart(cluster: TimedCluster) -> None:
    cluster.restart_redis(cluster.redis.copy())


def restart_empty(cluster: TimedCluster) -> None:
    cluster.restart_redis(b"")


def empty(cluster: TimedCluster) -> None:
    cluster.redis.go_back(b"")


def evict(cluster: TimedCluster) -> None:
    cluster.redis.evict([Keys("simpul").partitions[3].fence])


def restore(cluster: TimedCluster) -> None:
    """Restore a snapshot from before the last loss."""
    before = cluster.redis.copy()
    empty(cluster)
    cluster.wait_until(lambda: len(losses(cluster)) == 1, "the loss to be noticed")
    cluster.redis.go_back(before)


def losses(cluster: TimedCluster) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = cluster.nodes[0].get("/cluster").json["data_losses"]
    return found


def ready_at(node: TimedNode) -> Answer | None:
    """The readiness response while locks, queues and caches work."""
    answer = node.get("/readyz?part=locks")
    return answer if answer.status == 200 else None


@pytest.mark.parametrize(
    ("lose", "said"),
    [
        (empty, "was emptied"),
        (restart_empty, "was restarted or replaced, and is empty"),
        (restart, "was restarted or replaced, and may have lost its latest writes"),
        (evict, "lost keys in 1 of 4 partitions"),
        (restore, "has older data than before"),
    ],
)
@pytest.mark.slow
@on_virtual_time
def test_data_loss_is_reported_for_an_hour(
    cluster: TimedCluster, *, lose: Callable[[TimedCluster], None], said: str
) -> None:
    node = cluster.nodes[1]
    assert losses(cluster) == []
    assert "data_losses" not in node.get("/readyz").json
    began_ms = node.get("/cluster").json["generations"][0]["at_ms"]
    lose(cluster)
    cluster.wait_until(lambda: any(said in one["detail"] for one in losses(cluster)), f"{said!r}")
    latest = losses(cluster)[0]
    assert latest["at_ms"] > began_ms
    assert latest["is_certain"] == (lose is not restart), "a restart may have lost nothing"
    ready = cluster.wait_until(lambda: ready_at(node), "the node to serve")
    assert ready
    assert ready.json["data_losses"] == losses(cluster)
    cluster.nodes[0].node.machine.clocks.set_wall(HOUR_S)  # to let an hour pass for all would take minutes
    assert losses(cluster) == []
