"""Requests for decisions that would end the cluster are refused, and change nothing."""

from collections import Counter

import pytest

from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from tests.harness.nodes.raft_cluster import decided, state
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time, real_report_rate

KEY_CHARACTERS = 513
"""One more than an entry of the log may have."""
DELEGATION, SILENT = CLUSTER_SETTINGS["delegation_ms"], CLUSTER_SETTINGS["owner_silent_ms"]
REPORTS = 3


@on_virtual_time
def test_an_overlong_idempotency_key_is_refused_before_it_reaches_the_raft_log(cluster: TimedCluster) -> None:
    leader = cluster.leader_and_followers()[0]
    setting = {"name": "snapshot_entries", "value": 4096}
    refused = leader.post("/cluster/settings", setting, Idempotency_Key="k" * KEY_CHARACTERS)
    assert (refused.status, refused.json["field"]) == (422, "request_id")
    assert leader.post("/cluster/settings", setting).status == 200


def declare_lost(by: TimedNode, node: TimedNode) -> tuple[int, str]:
    disk = decided(by)["nodes"][node.url]["disk"]
    answer = by.post("/cluster/replace-disk", {"url": node.url, "lost": disk})
    return answer.status, answer.json.get("code", "")


def owners(node: TimedNode) -> dict[str, list[int]]:
    return {url: one["partitions"] for url, one in decided(node)["nodes"].items()}


def configure(node: TimedNode, **settings: int) -> None:
    for name, value in settings.items():
        assert node.post("/cluster/settings", {"name": name, "value": value}).status == 200


@pytest.mark.parametrize(
    ("delegation_ms", "owner_silent_ms"), [(DELEGATION.most, SILENT.least), (DELEGATION.least, SILENT.most)]
)
@on_virtual_time
@real_report_rate()
@pytest.mark.slow
def test_a_running_node_keeps_its_disk_and_partitions_under_any_timeout_settings(
    cluster: TimedCluster, delegation_ms: int, owner_silent_ms: int
) -> None:
    leader = cluster.leader_and_followers()[0]
    cluster.wait_until(lambda: all(owners(leader).values()), "partitions for every node")
    before = owners(leader)
    configure(leader, delegation_ms=delegation_ms, owner_silent_ms=owner_silent_ms)
    reports, heard_ms = Counter[str](), dict.fromkeys(before, 0)

    def have_reported() -> bool:
        for url, node in decided(leader)["nodes"].items():
            reports[url] += node["heard_ms"] < heard_ms[url]
            heard_ms[url] = node["heard_ms"]
        assert {declare_lost(leader, node) for node in cluster.nodes} == {(409, "disk_in_use")}
        assert owners(leader) == before
        return min(reports[url] for url in before) >= REPORTS

    cluster.wait_until(have_reported, f"{REPORTS} reports of every node")


@pytest.mark.parametrize("place", [0, 1], ids=["leader", "follower"])
@pytest.mark.slow
@on_virtual_time
def test_the_disk_of_a_node_that_was_silent_for_a_moment_is_not_declared_lost(
    cluster: TimedCluster, place: int
) -> None:
    """This also holds for a leader that has never had contact with the node."""
    nodes = cluster.leader_and_followers()
    cluster.wait_until(lambda: all(owners(nodes[0]).values()), "partitions for every node")
    configure(nodes[0], delegation_ms=DELEGATION.default, owner_silent_ms=SILENT.least)
    silent = nodes[place]
    silent.hang()
    cluster.wait_until(lambda: cluster.leader_and_followers()[0] is not silent, "a leader among the others")
    leader = cluster.leader_and_followers()[0]
    assert declare_lost(leader, silent) == (409, "disk_in_use")
    cluster.wait_until(lambda: not owners(leader)[silent.url], "its partitions to be given to others")
    assert declare_lost(leader, silent) == (409, "disk_in_use")
    silent.go_on()
    wait_for_one_leader(cluster)


@on_virtual_time
def test_a_proposal_sent_to_a_hung_leader_may_commit_later(cluster: TimedCluster) -> None:
    leader, one, two = cluster.leader_and_followers()
    body = {"url": two.url, "lost": decided(one)["nodes"][two.url]["disk"]}
    leader.hang()
    assert one.post("/cluster/replace-disk", body).json["retry"] == "same-id"
    leader.go_on()
    wait_for_one_leader(cluster)


def wait_for_one_leader(cluster: TimedCluster) -> None:
    def is_followed() -> bool:
        return {state(node)["leader"] for node in cluster.nodes} == {cluster.leader_and_followers()[0].url}

    cluster.wait_until(is_followed, "a leader that all nodes follow")
