"""The upgrade of a cluster whose active script set is from 0.16.0 or earlier: all nodes stop for it."""

import zlib
from pathlib import Path

import msgspec
import pytest

from simpul_server.decisions.node.stored_sets import usable_set
from simpul_server.decisions.replicated.state import StoredSet
from simpul_server.migrations.script_takeover import LiveNode, is_obsolete, obstacle
from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import active, simpul
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.suite.release_tier import cases
from tests.harness.support import ROOT, NodeProcess, RedisServer, founders, running, wait_until

NEW_VOTERS = [LiveNode("n1", True, "new"), LiveNode("n2", True, "new")]
NOT_REPORTED = "not all nodes have reported their release yet"


@pytest.mark.parametrize(
    ("live_nodes", "has_waited", "expected"),
    [
        (NEW_VOTERS, True, None),
        (NEW_VOTERS, False, NOT_REPORTED),
        ([NEW_VOTERS[0], LiveNode("learner", False, "new")], True, NOT_REPORTED),
        ([*NEW_VOTERS, LiveNode("n3", True, "old")], True, "another release is still running on n3"),
        ([*NEW_VOTERS, LiveNode("learner", False, "old")], True, "another release is still running on learner"),
    ],
)
def test_takeover_needs_a_majority_of_voters_and_no_node_of_another_release(
    live_nodes: list[LiveNode], has_waited: bool, expected: str | None
) -> None:
    assert obstacle("new", live_nodes, voters=3, has_waited_for_reports=has_waited) == expected


@pytest.mark.parametrize(
    "packed", [b"another compression", zlib.compress(msgspec.msgpack.encode({"layout": 10}))], ids=["bytes", "fields"]
)
def test_set_in_a_later_packed_form_is_unusable_and_is_not_taken_over(packed: bytes) -> None:
    assert not is_obsolete(packed)
    assert str(usable_set("later", StoredSet(packed, 10, (10,), 0))).startswith("this release cannot read it")


def install_checkout(node: NodeProcess) -> None:
    node.command = NodeProcess.command
    node.install(ROOT)


def wait_until_refusing(node: NodeProcess) -> None:
    node.wait_until(lambda: node.get("/readyz").json.get("code") == "script_takeover_pending", "the node's refusal")


@pytest.mark.slow
@pytest.mark.parametrize("version", cases(["0.2.0", "0.9.0", "0.16.0"], in_ci=["0.16.0"]))
def test_stop_all_upgrade_activates_the_new_scripts_and_keeps_the_data(
    tmp_path: Path, server: RedisServer, version: str
) -> None:
    release = Release(COMMITS[version], tmp_path)
    with running([release.install(node) for node in founders(tmp_path, server.url)]) as nodes:
        first, second, last = nodes
        old_scripts = active(first)
        # So long a lease needs a decision of the leader. If that is late, the node tells its caller to try again.
        acquire = {"resource": "r", "owner": "alice", "ttl_ms": 600_000}
        token = wait_until(lambda: first.post("/lock/acquire", acquire).json.get("token"), "the lock")
        first.ok("/queue/publish", topic="mail", data="hello")
        first.ok("/cache/put", key="k", value=1)
        last.stop()
        # With this setting, a slow node still counts as live. And `last` misses the entry, so it cannot be elected.
        setting = {"name": "owner_silent_ms", "value": 600_000}
        wait_until(lambda: first.post("/cluster/settings", setting).status == 200, "the setting")
        second.stop()
        first.stop()

        # One node is upgraded too early, and is elected. It leaves the cluster to the old node, and can go back.
        install_checkout(first)
        last.start(ready=False)
        first.start(ready=False)
        last.wait_until(lambda: last.get("/raft/state").json["role"] == "leader", "the old node to lead")
        last.wait_for("/readyz")
        wait_until_refusing(first)
        assert first.post("/cache/put", {"key": "k", "value": 2}).json["code"] == "script_takeover_pending"
        assert "another release is still running on n3" in first.log.read_text()
        first.stop()
        release.install(first).start()
        assert list(first.get("/scripts").json["sets"]) == [old_scripts]

        for node in nodes:
            node.stop()
            install_checkout(node)
        with running(nodes):
            assert {node.get("/scripts").json["fence"] for node in nodes} == {f"1.{shipped().version}"}
            first.ok("/lock/release", resource="r", owner="alice", token=token)
            assert second.ok("/queue/consume", topic="mail")["message"]["data"] == "hello"
            assert last.ok("/cache/get", key="k")["value"] == 1
            assert any(f"replaced the script set {old_scripts}" in node.log.read_text() for node in nodes)

            refusal = first.post("/scripts/rollback", {}).json
            assert (refusal["code"], refusal["retry"]) == ("script_set_obsolete", "no")
            rollback = simpul(ROOT, "scripts", "rollback", "--url", first.url)
            assert rollback.returncode == 1
            assert f"{old_scripts} is from release 0.16.0 or earlier" in rollback.stderr
