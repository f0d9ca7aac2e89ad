"""Script sets on nodes of different releases: staged, activated, rolled back, refused; clients are unaffected."""

import re
from base64 import b64encode
from itertools import pairwise
from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import ScriptSet, pack, shipped
from tests.cluster.upgrade_load import Load
from tests.harness.nodes.edited_releases import (
    STEP_OF_TWO,
    activate,
    active,
    edited_scripts,
    release,
    scripts_of,
    sets,
    simpul,
    stage,
    upgrade,
)
from tests.harness.nodes.raft_cluster import decided
from tests.harness.support import ROOT, HttpNode, RedisServer, cluster, wait_until
from tests.simulator.releases import newer_scripts
from tests.simulator.timed import TimedCluster, on_virtual_time


@pytest.fixture(scope="module")
def newer(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return release(tmp_path_factory.mktemp("newer") / "simpul", STEP_OF_TWO)


def step(*nodes: HttpNode) -> int:
    """By how much the version of a key rises from one put to the next; the same through all the nodes."""
    versions = [node.post("/cache/put", {"key": "k", "value": 1}).json["version"] for node in (*nodes, nodes[0])]
    steps = {after - before for before, after in pairwise(versions)}
    assert len(steps) == 1, versions
    return int(steps.pop())


def not_loaded(node: HttpNode, script_set: ScriptSet, because: str) -> str:
    """Ask for an activation, which must be refused. Return the reason if it contains `because`.

    The leader gives another reason until the nodes have reported to it.
    """
    refused = activate(node, script_set)
    assert (refused.status, refused.json["code"]) == (409, "script_set_not_loaded")
    said = str(refused.json["reason"])
    return said if because in said else ""


@pytest.mark.slow
def test_nodes_of_different_releases_run_the_same_scripts_through_a_roll_out(
    tmp_path: Path, server: RedisServer, newer: Path
) -> None:
    old, new = shipped().version, scripts_of(newer).version
    with cluster(tmp_path, server.url) as nodes:
        assert stage(nodes[0], scripts_of(newer)).json["code"] == "script_set_not_installed"
        packed = b64encode(pack(scripts_of(newer))).decode()
        assert nodes[0].post("/scripts/stage", {"packed": packed}).json["code"] == "script_set_not_installed"
        assert nodes[0].ok("/scripts/stage", packed=b64encode(pack(shipped())).decode())["version"] == old
        upgrade(nodes[2], newer)
        at = ("--url", nodes[0].url)
        assert (
            f"{old} on n1, n2; {new} on n3. Install the same release" in simpul(ROOT, "scripts", "activate", *at).stderr
        )
        assert nodes[2].get("/scripts").json["shipped"] == new
        assert step(*nodes) == 1, "the new release calls the old scripts"

        staged = simpul(newer, "scripts", "stage", *at)
        assert staged.stdout == f"script set {new} is staged; next: simpul scripts activate {new}\n", staged.stderr
        wait_until(lambda: sets(nodes[1]).get(new, {}).get("loaded") == "", "the set in Redis")
        assert {active(node) for node in nodes} == {old}
        assert step(*nodes) == 1, "staged is not active"

        shown = simpul(newer, "scripts", "list", *at).stdout
        assert re.search(rf"^{old}  active .* n1 n2 n3$", shown, re.MULTILINE), shown
        assert re.search(rf"^{new}  staged .* n1 n2 n3$", shown, re.MULTILINE), shown
        changed = simpul(newer, "scripts", "diff", *at).stdout.splitlines()
        assert f"+++ {new}/cache.put.lua" in changed
        # The twin is marked as outdated, and nothing else has changed.
        before = [line for line in changed if line.startswith("---")]
        assert before == [f"--- {old}/cache.put.lua", f"--- {old}/cache.put_combined.lua"]
        assert [line for line in changed if line.startswith("+redis")] == [
            '+redis.call("INCRBY", KEYS[2], (ARGV[6] or "") == "" and 1 or (ARGV[6] or "") - 1)'
        ]

        assert simpul(ROOT, "scripts", "activate", new, *at).stdout.startswith(f"script set {new} is active")
        assert step(*nodes) == 2, "the old release calls the new scripts"
        assert {active(node) for node in nodes} == {new}

        assert simpul(ROOT, "scripts", "rollback", *at).stdout == f"script set {old} is active again\n"
        assert step(*nodes) == 1
        assert sets(nodes[0])[new]["state"] == "former"
        assert simpul(ROOT, "scripts", "rollback", *at).stdout == f"script set {new} is active again\n"
        assert step(*nodes) == 2, "a rollback is reverted in the same way"
        for node in nodes[:2]:
            assert node.post("/scripts/rollback", {"request_id": "once"}).json["version"] == old, (
                "a repeat goes no further"
            )
        assert step(*nodes) == 1


@pytest.mark.slow
@on_virtual_time
def test_a_rollback_under_the_id_of_another_request_is_refused(cluster: TimedCluster) -> None:
    node, version = cluster.nodes[0], newer_scripts().version

    def is_refused_under(request_id: str) -> bool:
        answer = node.post("/scripts/rollback", {"request_id": request_id})
        return (answer.status, answer.json["code"]) == (422, "request_id_reused")

    assert node.post("/cluster/settings", {"name": "lock_history", "value": 1, "request_id": "set"}).status == 200
    assert is_refused_under("set")
    node.upgrade(newer_scripts())
    assert node.post("/scripts/stage", {"version": version, "request_id": "stage"}).status == 200
    assert is_refused_under("stage")
    request = {"version": version, "request_id": "activate"}
    cluster.wait_until(lambda: node.post("/scripts/activate", request).status == 200, "a set that is loaded")
    assert is_refused_under("activate")
    leader, *_ = cluster.leader_and_followers()  # a follower may not have applied the latest decision yet
    assert active(leader) == version


@pytest.mark.slow
@on_virtual_time
def test_an_operation_missing_from_the_active_script_set_is_refused_until_activation(
    cluster: TimedCluster, tmp_path: Path
) -> None:
    older = scripts_of(edited_scripts(tmp_path, {}, without=("lua/lock/inspect.lua", "lua/queue/listing/reports.lua")))
    node = cluster.replace_with_one_node(scripts=older)
    node.upgrade(shipped())
    for path, script in (("/lock/r", "lock.inspect"), ("/queues", "queue.reports")):
        refused = node.get(path)
        assert (refused.status, refused.json["code"]) == (503, "script_absent")
        assert (refused.json["script"], refused.json["version"]) == (script, older.version)
        assert (refused.json["retry"], refused.headers["retry-after"]) == ("later", "1")
    assert node.post("/lock/acquire", {"resource": "r", "owner": "o", "timeout": 10}).status == 200
    assert stage(node, shipped()).status == 200
    cluster.wait_until(lambda: activate(node, shipped()).status == 200, "a set that is loaded")
    assert node.get("/lock/r").json["holder_count"] == 1
    assert node.get("/queues").json["topics"] == []


@pytest.mark.slow
@on_virtual_time
def test_no_set_is_activated_that_a_live_node_has_not_loaded(cluster: TimedCluster, tmp_path: Path) -> None:
    wanted = scripts_of(edited_scripts(tmp_path, STEP_OF_TWO))
    _, other, hung = cluster.leader_and_followers()
    other.upgrade(wanted)
    cluster.wait_until(
        lambda: decided(other)["nodes"][hung.url]["heard_ms"] is not None, "the node's report to reach the leader"
    )
    # So long it counts as live.
    assert other.post("/cluster/settings", {"name": "owner_silent_ms", "value": 600_000}).status == 200
    hung.hang()
    assert stage(other, wanted).status == 200
    cluster.wait_until(lambda: sets(other).get(wanted.version, {}).get("loaded") == "", "the set")
    reason = cluster.wait_until(lambda: not_loaded(other, wanted, hung.name), "a refusal that names the node")
    assert reason == f"{hung.name}: it has not received the script set yet"
    assert active(other) == shipped().version
    hung.go_on()
    cluster.wait_until(lambda: activate(other, wanted).status == 200, "all nodes to have it")
    assert step(hung, other) == 2


@pytest.mark.slow
def test_a_set_that_redis_cannot_compile_never_activates(tmp_path: Path, server: RedisServer) -> None:
    sources = release(tmp_path / "broken", {"lua/cache/get.lua": (("return", "this is no code; return"),)})
    broken = scripts_of(sources)
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        upgrade(node, sources)
        assert stage(node, broken).status == 200
        reason = wait_until(lambda: not_loaded(node, broken, "cache/get.lua"), "a refusal that names the script")
        line = (sources / "lua/cache/get.lua").read_text().partition("this is no code")[0].count("\n") + 1
        assert reason == f"n1: syntax error at lua/cache/get.lua:{line}: '=' expected near 'is'"
        status = simpul(ROOT, "status", "--url", node.url).stdout
        assert f"lua/cache/get.lua:{line}" in status
        assert "activate" not in status
        assert "compiling" in node.log.read_text()
        activation = simpul(ROOT, "scripts", "activate", broken.version, "--url", node.url, "--wait", "0")
        assert activation.returncode == 1
        assert reason in activation.stderr
        assert active(node) == shipped().version
        assert step(node) == 1


@pytest.mark.slow
@on_virtual_time
def test_a_set_of_a_later_layout_is_not_activated_while_a_node_cannot_read_that(
    cluster: TimedCluster, tmp_path: Path
) -> None:
    ours = shipped().layout
    edit = (f"writes = {ours}\nreads = [", f"writes = {ours + 1}\nreads = [{ours + 1}, ")
    later = scripts_of(edited_scripts(tmp_path, {"lua/layout.toml": (edit,)}))
    node = cluster.replace_with_one_node()
    node.upgrade(later)  # only its scripts: its program still has our layout
    assert stage(node, later).status == 200
    reason = f"it writes layout {ours + 1}, and this release has layout {ours}"
    cluster.wait_until(lambda: not_loaded(node, later, reason), "why not")
    assert active(node) == shipped().version


@pytest.mark.release
def test_activation_that_raises_the_layout_says_that_there_is_no_way_back(tmp_path: Path, server: RedisServer) -> None:
    ours = shipped().layout
    edit = (f"writes = {ours}\nreads = [", f"writes = {ours + 1}\nreads = [{ours + 1}, ")
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        upgrade(node, later := release(tmp_path / "later", {"lua/layout.toml": (edit,)}))
        assert "cannot be undone" in simpul(later, "scripts", "stage", "--url", node.url).stdout
        activated, repeated, undone = (
            simpul(ROOT, "scripts", command, "--url", node.url, "--wait", "60")
            for command in ("activate", "activate", "rollback")
        )
    assert [activated.returncode, repeated.returncode, undone.returncode] == [0, 0, 1]
    assert "no way back" in activated.stdout
    assert "no way back" in undone.stderr
    assert "rollback" not in activated.stdout + repeated.stdout


@pytest.mark.release
def test_an_upgrade_of_all_nodes_and_a_roll_out_under_load_fail_no_request(
    tmp_path: Path, server: RedisServer, newer: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    old, new = shipped(), scripts_of(newer)
    with cluster(tmp_path, server.url) as nodes, Load(nodes).running() as load:
        load.goes_on()
        for node in nodes:
            # Still in rotation while it stops: what it was sent it answers, and whoever comes later goes elsewhere.
            assert node.stop() == 0
            load.leave(node)
            node.install(newer)
            node.start()
            load.join(node)
            load.goes_on()
        assert {active(node) for node in nodes} == {old.version}
        at = ("--url", nodes[0].url)
        for words, version in (
            (("stage",), old.version),
            (("activate", new.version), new.version),
            (("rollback",), old.version),
            (("activate",), new.version),
        ):
            done = simpul(newer, "scripts", *words, *at)
            assert done.returncode == 0, done.stderr
            load.goes_on()
            assert {active(node) for node in nodes} == {version}
    assert load.failures == []
    load.judge_queue()
    with capsys.disabled():
        print(f"\nrounds of work {dict(load.done)}, asked another node after {dict(load.retried)}, failures 0")
