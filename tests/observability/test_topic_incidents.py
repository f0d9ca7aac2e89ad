"""Incidents of topics and their healthy twins, on three nodes on virtual time.

The test scrapes the nodes, and promtool runs the shipped rules over those samples.
"""

from collections import defaultdict
from pathlib import Path
from typing import Any

import pytest

from tests.observability.alert_rules import assert_alerts
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

pytestmark = pytest.mark.release

INTERVAL_S = 30
TICKS_PER_MINUTE = 60 // INTERVAL_S
LOSES, BLOCKED, STUCK, LETTERS = "SimpulTopicLosesMessages", "SimpulKeyBlocked", "SimpulTopicStuck", "SimpulDeadLetters"
EXPIRES: dict[str, Any] = {"retention_ms": 240_000}
DROPS: dict[str, Any] = {"max_length": 3, "overflow": "drop_oldest"}
LOSSY_TOPICS = {
    "expires": EXPIRES,
    "drops": DROPS,
    "presence-expires": {"retention_ms": 20_000},
    "presence-drops": DROPS,
    "worker-every-15-minutes": EXPIRES,
    "paused-deliveries": DROPS,
}
FAILING_TOPICS = ("poison", "recovered", "cancelled", "frees-its-key")


class Scrapes:
    """The samples of the topic metrics, as promtool takes them."""

    def __init__(self) -> None:
        self._count = 0
        self._samples: defaultdict[str, dict[int, str]] = defaultdict(dict)

    def add(self, nodes: list[TimedNode]) -> None:
        for node in nodes:
            for line in node.get("/metrics").body.decode().splitlines():
                if line.startswith("simpul_topic_"):
                    series, _, value = line.rpartition(" ")
                    self._samples[series.replace("{", f'{{instance="{node.name}",', 1)][self._count] = value
        self._count += 1

    @property
    def series(self) -> dict[str, str]:
        return {
            name: " ".join(values.get(number, "stale") for number in range(self._count))
            for name, values in self._samples.items()
        }


def consume(node: TimedNode, topic: str, **options: Any) -> str | None:
    receipt: str | None = node.ok("/queue/consume", topic=topic, **options).get("receipt")
    return receipt


def stage(cluster: TimedCluster, node: TimedNode) -> None:
    for topic, settings in LOSSY_TOPICS.items():
        node.ok("/queue/settings", topic=topic, **settings)
    node.ok("/queue/pause", topic="paused-deliveries", consume=True)

    node.ok("/queue/settings", topic="frees-its-key", key_hold="while_running")
    for topic in (*FAILING_TOPICS, "long-job"):
        node.ok("/queue/settings", topic=topic, max_deliveries=100, backoff_ms=2_000)
        node.ok("/queue/publish", topic=topic, id="holder", key="customer", data=1, keep_finished_ms=60_000)
        node.ok("/queue/publish", topic=topic, key="customer", data=2)
    consume(node, "long-job", visibility_ms=3_600_000)

    for topic in ("letters-paused", "letters-unpaused"):
        node.ok("/queue/settings", topic="orders", dead_letter_topic=topic)
        node.ok("/queue/publish", topic="orders", data=1)
        node.ok("/queue/bury", topic="orders", receipt=consume(node, "orders"))
        cluster.wait_until(lambda: not node.get("/queue/orders").json["dead"], "the move of the letter")
    node.ok("/queue/pause", topic="letters-paused", consume=True)


def run_lossy_topics(node: TimedNode, tick: int) -> None:
    for topic in LOSSY_TOPICS:
        node.ok("/queue/publish", topic=topic, messages=[{"data": 1}, {"data": 2}])
    has_worker = ["presence-expires", "presence-drops"]
    if tick % (15 * TICKS_PER_MINUTE) == 0:
        has_worker.append("worker-every-15-minutes")
    for topic in has_worker:
        node.ok("/queue/ack", topic=topic, receipt=consume(node, topic))


def run_failing_topics(node: TimedNode, tick: int) -> None:
    if tick == 17 * TICKS_PER_MINUTE:  # while the alert is pending
        node.ok("/queue/cancel", topic="cancelled", id="holder")
    for topic in FAILING_TOPICS:
        delivery = node.ok("/queue/consume", topic=topic)
        if not (receipt := delivery.get("receipt")):
            continue
        if delivery["id"] != "holder":
            node.ok("/queue/ack", topic=topic, receipt=receipt)
        elif topic == "recovered" and delivery["attempt"] > 6:
            node.ok("/queue/suspend", topic=topic, receipt=receipt, name="nap", kind="sleep", duration_ms=3_600_000)
        else:
            node.ok("/queue/nack", topic=topic, receipt=receipt, error="ValueError")


@on_virtual_time
def test_incidents_of_topics_raise_their_alerts_and_healthy_twins_raise_none(
    cluster: TimedCluster, tmp_path: Path
) -> None:
    node, scrapes = cluster.nodes[0], Scrapes()
    stage(cluster, node)
    began_s = cluster.now_s
    for tick in range(30 * TICKS_PER_MINUTE + 1):
        run_lossy_topics(node, tick)
        run_failing_topics(node, tick)
        scrapes.add(cluster.nodes)
        cluster.pass_time(began_s + (tick + 1) * INTERVAL_S - cluster.now_s)

    series = scrapes.series
    incidents = {(LOSES, "expires"), (LOSES, "drops"), (BLOCKED, "poison"), (LETTERS, "letters-paused")}
    expected = {"until 14m": {(LETTERS, "letters-paused")}, "30m": incidents, "until 30m": incidents}
    assert_alerts(tmp_path, series, INTERVAL_S, expected, {LOSES, BLOCKED, LETTERS})
    of_letters = {name: values for name, values in series.items() if 'topic="letters-' in name}
    assert_alerts(tmp_path, of_letters, INTERVAL_S, {"until 30m": {(STUCK, "letters-unpaused")}}, {STUCK})
    for topic in LOSSY_TOPICS:
        losses = [values for name, values in series.items() if "_total{" in name and f'topic="{topic}"' in name]
        assert sum(float(values.split()[-1]) for values in losses) > 30, f"{topic} must have lost messages"
