"""Raft on real processes: killed, stopped, damaged and lied to.

Faults that need neither SQLite nor the end of a process are in test_raft_faults.py.
"""

import resource
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from simpul_server.raft.messages import Heartbeat
from simpul_server.raft.peers import wire
from tests.harness.nodes.raft_cluster import (
    decide,
    decided,
    ended,
    joined,
    kill,
    leader_of,
    others,
    raft_file,
    say,
    start_in_vain,
    state,
    wait_for_value,
)
from tests.harness.support import NodeProcess, cluster, redis_server, wait_until
from tests.server.raft.disk.slow_disk_node import HANGS_WHILE


@pytest.fixture(scope="module")
def redis_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with redis_server(tmp_path_factory.mktemp("raft-redis")) as server:
        yield server.url


@pytest.fixture(scope="module")
def lasting(tmp_path_factory: pytest.TempPathFactory, redis_url: str) -> Iterator[list[NodeProcess]]:
    """Nodes shared by the tests that leave them unchanged."""
    with cluster(tmp_path_factory.mktemp("lasting"), redis_url, CLUSTER_NAME="lasting") as nodes:
        joined(nodes)
        yield nodes


@pytest.fixture
def nodes(tmp_path: Path, redis_url: str) -> Iterator[list[NodeProcess]]:
    """Three joined nodes of the test's own; their data is in tmp_path/n1 and so on."""
    name = f"c{abs(hash(tmp_path))}"
    with cluster(tmp_path, redis_url, 3, CLUSTER_NAME=name) as nodes:
        joined(nodes)
        yield nodes


# Deciding


def test_every_node_accepts_proposals_whichever_node_leads(lasting: list[NodeProcess]) -> None:
    for number, node in enumerate(lasting):
        assert decide(node, 100 + number).json == {"ok": True, "name": "outcomes_kept", "value": 100 + number}
        wait_for_value(lasting, 100 + number)


def test_a_retried_decision_is_applied_once(lasting: list[NodeProcess]) -> None:
    one, two, three = lasting
    first = decide(one, 700, request_id="once")
    decide(two, 800)
    assert decide(three, 700, request_id="once").json == first.json
    wait_for_value(lasting, 800)
    reused = decide(two, 701, request_id="once")
    assert (reused.status, reused.json["code"]) == (422, "request_id_reused")


def test_a_strong_read_on_any_node_shows_what_was_decided_before_it(lasting: list[NodeProcess]) -> None:
    for value in range(600, 612):
        assert decide(lasting[value % 3], value).status == 200
        seen = lasting[(value + 1) % 3].get("/cluster?consistency=strong").json
        assert seen["settings"]["outcomes_kept"] == value


def test_an_invalid_proposal_is_refused_on_every_node(lasting: list[NodeProcess]) -> None:
    for node in lasting:
        refusal = decide(node, 3)
        assert (refusal.status, refusal.json["code"], refusal.json["field"]) == (422, "field_invalid", "value")


def test_raft_is_in_the_metrics(lasting: list[NodeProcess]) -> None:
    page = leader_of(lasting).get("/metrics").body.decode()
    for name in ("simpul_raft_role 3.0", "simpul_raft_has_leader 1.0", "simpul_raft_write_seconds_bucket{disk="):
        assert name in page
    for name in ("term", "commit_index", "applied_index", "commit_lag", "elections_total", "proposals_total"):
        assert f"simpul_raft_{name}" in page


@pytest.mark.parametrize(
    "path", ["/raft/request_vote", "/raft/append", "/raft/snapshot", "/raft/propose", "/raft/waits"]
)
@pytest.mark.parametrize("body", [b"", b"{}", b"\x91\x02", b"\xff" * 100, b"\x98" + b"\xc0" * 8])
def test_a_malformed_raft_message_is_refused(lasting: list[NodeProcess], path: str, body: bytes) -> None:
    assert say(lasting[0], lasting[1], path, body).refusal == "raft_message_invalid"


def test_a_parcel_with_the_wrong_sender_or_recipient_is_refused(lasting: list[NodeProcess]) -> None:
    one, two, three = lasting
    for cluster_name, sender, to in (
        ("other", two.url, one.url),
        ("lasting", three.url, one.url),
        ("lasting", two.url, three.url),
    ):
        beat = wire.to_wire(Heartbeat(sender, to, 99, 0, 0))
        parcel = wire.Parcel(wire.VERSION, cluster_name, sender, "disk", to, "", 1, [beat])
        assert say(one, two, "/raft/append", wire.encode(parcel)).refusal == "raft_stranger"
    assert state(one)["term"] < 99


def test_a_known_node_with_another_disk_is_refused(lasting: list[NodeProcess]) -> None:
    one, two, _ = lasting
    beat = wire.to_wire(Heartbeat(two.url, one.url, 99, 0, 0))
    parcel = wire.Parcel(wire.VERSION, "lasting", two.url, "wiped", one.url, "", 1, [beat])
    assert say(one, two, "/raft/append", wire.encode(parcel)).refusal == "raft_disk_replaced"
    assert state(one)["term"] < 99


# Losing nodes


def disks(cluster: dict[str, Any]) -> dict[str, tuple[str, str]]:
    return {url: (node["name"], node["disk"]) for url, node in cluster["nodes"].items()}


@pytest.mark.slow
def test_raft_state_survives_a_restart_of_all_nodes(nodes: list[NodeProcess]) -> None:
    decide(nodes[0], 666)
    before, term = decided(nodes[0]), state(nodes[0])["term"]
    for node in nodes:
        kill(node)
    for node in nodes:
        node.start()
    joined(nodes)
    wait_for_value(nodes, 666)
    after = decided(nodes[0])
    assert (after["cluster_id"], disks(after)) == (before["cluster_id"], disks(before))
    assert state(nodes[0])["term"] > term


@pytest.mark.slow
def test_a_lagging_follower_receives_a_snapshot(nodes: list[NodeProcess]) -> None:
    straggler = others(nodes, leader_of(nodes))[0]
    kill(straggler)
    rest = others(nodes, straggler)
    rest[0].post("/cluster/settings", {"name": "snapshot_entries", "value": 100})
    with ThreadPoolExecutor(16) as pool:
        # More than the 1000 entries that are kept for a follower a little behind.
        assert {answer.status for answer in pool.map(lambda n: decide(rest[n % 2], 1000 + n), range(1300))} == {200}
    decide(rest[0], 888)
    straggler.start()
    wait_for_value([straggler], 888)
    assert state(straggler)["snapshot_index"] > 1000


# Disks


def test_a_corrupt_raft_file_fails_startup_with_a_clear_error(tmp_path: Path, nodes: list[NodeProcess]) -> None:
    damaged = nodes[0]
    file = raft_file(tmp_path, damaged)
    damaged.stop()
    content = bytearray(file.read_bytes())
    at = content.rfind(b"register_node")
    content[at + 15] ^= 1
    file.write_bytes(content)
    said = start_in_vain(damaged)
    assert "of table entries does not match its CRC" in said
    assert "does not start" in said


def test_two_processes_cannot_share_a_folder(tmp_path: Path, redis_url: str) -> None:
    with cluster(tmp_path, redis_url, nodes=1, CLUSTER_NAME="shared") as (node,):
        second = NodeProcess(tmp_path, redis_url, NODE_ID="n1", CLUSTER_NAME="shared")
        assert "in use by another process" in start_in_vain(second)
        assert node.get("/readyz").status == 200


@pytest.mark.slow
def test_a_changed_member_list_is_refused_at_startup(tmp_path: Path, nodes: list[NodeProcess]) -> None:
    node = nodes[0]
    node.stop()
    node.env["PEERS"] = ""
    assert "was made with PEERS" in start_in_vain(node)


def test_a_leader_whose_disk_fails_exits_and_another_takes_over(nodes: list[NodeProcess]) -> None:
    old = leader_of(nodes)
    assert old.process
    # The kernel refuses every write that makes a file larger, as a full disk does.
    resource.prlimit(old.process.pid, resource.RLIMIT_FSIZE, (4096, 4096))
    rest = others(nodes, old)
    wait_until(lambda: decide(rest[0], 2345).status == 200, "a decision of the new leader")
    assert ended(old) == 1
    last_line = old.log.read_text().splitlines()[-1]
    assert "can no longer participate" in last_line
    assert "cannot be written" in last_line
    wait_for_value(rest, 2345)


def _on_hanging_disk(node: NodeProcess, hangs: Path, disk_hung_ms: int) -> None:
    """Start `node` again on a disk that hangs while the file `hangs` exists."""
    node.stop()
    node.command = (sys.executable, "-W", "error", "-m", "tests.server.raft.disk.slow_disk_node")
    node.env |= {HANGS_WHILE: str(hangs), "SIMPUL_DISK_HUNG_MS": str(disk_hung_ms)}
    node.start()


@pytest.mark.release
def test_a_node_whose_disk_hangs_permanently_exits_with_an_error(tmp_path: Path, nodes: list[NodeProcess]) -> None:
    hangs = tmp_path / "hangs"
    node = others(nodes, leader_of(nodes))[0]
    _on_hanging_disk(node, hangs, 1000)
    hangs.touch()
    assert decide(others(nodes, node)[0], 4567).status == 200
    assert ended(node) == 1
    assert "the disk has not completed a write for" in node.log.read_text().splitlines()[-1]
