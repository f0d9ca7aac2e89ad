"""Strangers, confused nodes, and whoever stole the cluster secret, neither end a real node nor ruin the cluster."""

import socket
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from simpul_server.decisions.decide import PATH as PROPOSE
from simpul_server.decisions.node.reports import PATH as REPORT
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import (
    AnnounceLongestLease,
    Command,
    RaiseGeneration,
    RegisterNode,
    Request,
)
from simpul_server.keys import GENERATION_MAX
from simpul_server.lock.deadlock import wait_reports
from simpul_server.lock.deadlock.wait_reports import ReportedWait, WaitReport
from simpul_server.raft.messages import Heartbeat
from simpul_server.raft.peers import wire
from simpul_server.raft.peers.transport import PATHS
from tests.harness.nodes.raft_cluster import decide, decided, joined, leader_of, others, say, secret_of, state
from tests.harness.support import Answer, NodeProcess, call, cluster, redis_server

NAME = "besieged"


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[NodeProcess]]:
    folder = tmp_path_factory.mktemp("besieged")
    with redis_server(folder / "redis") as server, cluster(folder, server.url, CLUSTER_NAME=NAME) as nodes:
        joined(nodes)
        yield nodes


@pytest.fixture(autouse=True)
def unharmed(nodes: list[NodeProcess]) -> Iterator[None]:
    """After each attack the same processes work as before."""
    before = decided(nodes[0])["generation"]
    yield
    for node in nodes:
        assert node.process
        assert node.process.poll() is None, node.log.read_text()[-2000:]
        lock = node.post("/lock/acquire", {"resource": f"of {node.name}", "owner": "o", "timeout": 10, "ttl_ms": 50})
        assert lock.status == 200, lock.json
    assert decide(nodes[0], 1000).status == 200
    assert decided(nodes[0])["generation"] == before


def wrong_disk(sender: NodeProcess, to: NodeProcess) -> bytes:
    """A heartbeat addressed to a disk id that the recipient never had."""
    beat = wire.to_wire(Heartbeat(sender.url, to.url, 1, 0, 0))
    return wire.encode(wire.Parcel(wire.VERSION, NAME, sender.url, "d", to.url, "x", 1, [beat]))


def proposal(*asked: Command) -> bytes:
    return msgspec.msgpack.encode([commands.encode(Request(f"r{at}", one)) for at, one in enumerate(asked)])


def last_generation(known: int) -> bytes:
    """Commands of which one raises the generation to the last there is, whichever it is now."""
    return proposal(*(RaiseGeneration(known + at, GENERATION_MAX, (), "why") for at in range(5)))


def test_the_public_port_treats_peer_routes_as_unknown_paths(nodes: list[NodeProcess]) -> None:
    one, two, _ = nodes
    attacks = {path: wrong_disk(two, one) for path in PATHS} | {PROPOSE: last_generation(1)}

    def shown(answer: Answer, path: str) -> tuple[int, bytes]:
        return answer.status, answer.body.replace(path.encode(), b"PATH")

    for node in nodes:
        unknown = shown(node.post("/raft/nothing", b""), "/raft/nothing")
        assert unknown[0] == 404
        for path, body in attacks.items():
            for headers in ({}, {"x-simpul-secret": secret_of(node)}):
                assert shown(call(node.url + path, "POST", body, headers), path) == unknown


def test_the_peer_port_does_not_respond_to_http(nodes: list[NodeProcess]) -> None:
    host, _, port = state(nodes[0])["peer_address"].rpartition(":")
    with socket.create_connection((host, int(port)), 10) as stranger:
        greeted = stranger.recv(1000)
        body = wrong_disk(nodes[1], nodes[0])
        stranger.sendall(b"POST /raft/append HTTP/1.1\r\nhost: x\r\ncontent-length: %d\r\n\r\n%b" % (len(body), body))
        assert stranger.recv(1000) == b"", f"after {greeted!r} it is closed"


def test_a_peer_with_a_wrong_disk_id_for_a_node_cannot_terminate_it(nodes: list[NodeProcess]) -> None:
    for node in nodes:
        for sender in others(nodes, node):
            assert say(node, sender, "/raft/append", wrong_disk(sender, node)).refusal == "raft_disk_replaced"


def test_only_the_leader_raises_generations_and_no_node_can_impersonate_another(nodes: list[NodeProcess]) -> None:
    leader = leader_of(nodes)
    follower, other = others(nodes, leader)
    known = decided(leader)["generation"]
    for body in (
        last_generation(known),
        proposal(RegisterNode(other.url, "x", "y")),
        proposal(RegisterNode("http://stranger", "x", "y")),
        proposal(AnnounceLongestLease(other.url, 0, 60_000)),
    ):
        assert say(leader, follower, PROPOSE, body).refusal == "raft_message_invalid"


def test_a_node_report_cannot_block_locks_forever_or_impersonate_another_node(nodes: list[NodeProcess]) -> None:
    leader = leader_of(nodes)
    follower, other = others(nodes, leader)
    for node, old_leases_ms in ((other, 0), (follower, 2**62)):
        report = Report(node.url, decided(leader)["generation"], old_leases_ms, False, "", {}, {})
        assert say(leader, follower, REPORT, msgspec.msgpack.encode(report)).refusal == "raft_message_invalid"


def test_an_invalid_wait_report_is_refused_and_causes_no_false_deadlock(nodes: list[NodeProcess]) -> None:
    leader = leader_of(nodes)
    other = others(nodes, leader)[0]
    term = state(leader)["term"]

    def report(node: str, term: int) -> bytes:
        return wait_reports.encode(WaitReport(node, "life", term, 1, (ReportedWait(b"w", b"nobody", ("r",)),), ()))

    for node, by, sent, refusal in (
        (leader, other, b"nonsense", "raft_message_invalid"),
        (leader, other, report("stranger", term), "raft_message_invalid"),
        (leader, other, report(other.url, term + 1), "not_committed"),
        (other, leader, report(leader.url, term), "not_committed"),
    ):
        assert say(node, by, wait_reports.PATH, sent).refusal == refusal
    assert leader.get("/locks/waits").json["waits"] == []


def test_nodes_on_one_machine_share_a_secret_that_only_their_user_can_read(nodes: list[NodeProcess]) -> None:
    file = Path(nodes[0].env["XDG_STATE_HOME"], "simpul", "cluster-secret")
    assert file.stat().st_mode & 0o777 == 0o600
    assert len(secret_of(nodes[0])) == 64
