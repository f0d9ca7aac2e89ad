"""`simpul status` has a line for paused topics, and says the same about the cluster's health."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.cluster import early_warnings, paused_topics
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import DEADLINE_S, redis_server
from tests.simulator.timed import TimedCluster, on_virtual_time

pytestmark = pytest.mark.slow


@pytest.fixture
def loop_node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[LoopNode]:
    monkeypatch.setattr(paused_topics, "CACHED_S", 0)
    monkeypatch.setattr(paused_topics, "WAIT_S", DEADLINE_S)
    monkeypatch.setattr(early_warnings, "TOPICS_WAIT_S", DEADLINE_S)
    with redis_server(tmp_path / "redis") as server:
        node = LoopNode(tmp_path / "n1", server.url).start()
        try:
            yield node
        finally:
            node.stop()


def pause_line(node: LoopNode) -> str:
    result = CliRunner().invoke(cli, ["status", "--url", node.url])
    assert (result.exit_code, result.stdout.split()[0]) == (0, "fine")
    line = re.search(r"^paused +(.*?)\n\n", result.stdout, re.MULTILINE | re.DOTALL)
    return " ".join(line[1].split()) if line else ""


def test_status_names_paused_topics_and_subscriptions_and_stays_fine(loop_node: LoopNode) -> None:
    def post(path: str, **fields: object) -> None:
        assert loop_node.post(path, fields).status == 200

    post("/queue/subscribe", topic="events", subscription="audit")
    assert pause_line(loop_node) == ""

    post("/queue/pause", topic="billing", publish=True, consume=True)
    post("/queue/pause", topic="events", subscription="audit", consume=True)
    post("/queue/pause", topic="moved\u202e", publish=True)
    others = r"subscription 'audit' of 'events' (deliveries), 'moved\u202e' (publishing)"
    assert pause_line(loop_node) == f"'billing' (publishing and deliveries), {others}"

    post("/queue/pause", topic="billing", publish=False, consume=False)
    assert pause_line(loop_node) == others

    for number in range(4):
        post("/queue/pause", topic=f"t{number}", consume=True)
    assert pause_line(loop_node).endswith("'t2' (deliveries), and more: see `simpul queue list --sort paused`")


@on_virtual_time
def test_paused_topics_are_at_most_ten_seconds_old_and_unknown_without_redis(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    assert node.get("/cluster").json["paused_topics"] == []
    node.ok("/queue/pause", topic="billing", publish=True)
    cluster.pass_time(10.1)
    billing = {"topic": "billing", "subscription": None, "paused_in": True, "paused_out": False}
    assert node.get("/cluster").json["paused_topics"] == [billing]
    node.cut_from_redis()
    cluster.wait_until(lambda: node.get("/cluster").json["paused_topics"] is None, "the outage to be noticed")


@on_virtual_time
def test_paused_topic_counts_as_refusing_while_a_tick_of_its_schedule_is_due(cluster: TimedCluster) -> None:
    def is_refusing() -> bool:
        sample = b'simpul_topic_refused_by_pause{topic="billing"} 1'
        return any(sample in node.get("/metrics").body for node in cluster.nodes)

    cluster.nodes[0].ok("/queue/schedule", topic="billing", name="invoices", every_ms=5_000, data=1)
    cluster.nodes[0].ok("/queue/pause", topic="billing", publish=True)
    cluster.pass_time(6)
    assert is_refusing()
