"""CLI commands that call nodes, run against real nodes."""

import json
import shlex
import signal
from pathlib import Path
from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import STEP_OF_TWO, activate, release, scripts_of, simpul, stage, upgrade
from tests.harness.support import ROOT, NodeProcess, RedisServer, cluster, wait_until


def status(node: NodeProcess) -> str:
    done = simpul(ROOT, "status", "--url", node.url)
    assert done.returncode == 0, done.stderr
    return done.stdout


def foreign(node: NodeProcess) -> dict[str, Any]:
    answer = node.get("/readyz").json
    return dict(answer) if answer.get("code") == "cluster_foreign" else {}


def test_status_reports_data_loss_with_the_reason_and_duration_of_the_quarantine(
    tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        assert node.post("/lock/acquire", {"resource": "r", "owner": "o", "ttl_ms": 60_000}).status == 200
        before = status(node)
        assert "\nquarantine  none\n" in before
        assert f"fences      1.{shipped().version} in 64 partitions" in before
        node.signal(signal.SIGKILL)
        node.stop()
        with server.client() as client:
            client.flushall()
        node.start()
        shown = status(node)
        lines = shown.splitlines()
        assert [line.partition(" since ")[0] for line in lines if " since " in line] == [
            "generation  2",
            "before      1",
        ]
        assert f"fences      2.{shipped().version} in 64 partitions" in lines
        assert any(line.startswith("quarantine  no new lock is granted for ") for line in lines)
        assert any(line.startswith("n1 ") and line.endswith(node.url) for line in lines)
        assert max(map(len, lines)) <= 100
        assert "\x1b" not in shown, "colour is for terminals"


def test_status_reports_mismatched_fences_and_an_unreachable_redis(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        with server.client() as client, client.pipeline() as transaction:
            transaction.set("simpul:simpul:{p07}:fence", "1.another")
            # Or the leader puts it right before anybody sees it.
            transaction.config_set("min-replicas-to-write", 1)
            transaction.execute()
        assert "\nmismatched  p07 has 1.another\n" in status(node)
        server.kill()
        address = f"127.0.0.1:{server.port}"
        wait_until(lambda: f"{address}  no response" in status(node), "the loss to be seen")
        shown = status(node)
        assert shown.startswith("wrong       locks, queues, caches: This node has no connection to Redis at ")
        assert "fences      not seen: no Redis responds" in shown


@pytest.mark.slow
def test_waits_command_reports_an_unreachable_node(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url) as (node, _, other):

        def shown() -> str:
            return simpul(ROOT, "waits", "--url", node.url).stdout

        assert shown() == "0 waits known to the leader, 0 ended for deadlocks\n"
        other.signal(signal.SIGSTOP)
        try:
            about = "Unreachable from the leader: n3. Requests that wait there are not listed.\n"
            wait_until(lambda: shown().startswith(about), "the silence to be seen")
        finally:
            other.signal(signal.SIGCONT)


@pytest.mark.slow
def test_the_data_of_a_cluster_that_is_gone_is_adopted_by_command(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path / "a", server.url, nodes=1) as (gone,):
        version = gone.post("/cache/put", {"key": "k", "value": "kept"}).json["version"]
    node = NodeProcess(tmp_path / "b", server.url)
    try:
        node.start(ready=False)
        refused = wait_until(lambda: foreign(node), "a refusal that names the other cluster")
        adoption = simpul(ROOT, "adopt", refused["cluster_id"], "--quarantine-ms", "6000000", "--url", node.url)
        assert adoption.stdout == f"the data of cluster {refused['cluster_id']} is adopted\n", adoption.stderr
        node.wait_for("/readyz")
        assert node.post("/cache/get", {"key": "k"}).json["value"] == "kept"
        assert node.post("/cache/put", {"key": "k", "value": "new"}).json["version"] > version
        held = node.post("/lock/acquire", {"resource": "r", "owner": "o", "timeout": 0})
        assert (held.status, held.json["code"]) == (409, "lock_quarantine")
        assert 5_000_000 < held.json["left_ms"] <= 7_000_000
        own = simpul(ROOT, "adopt", node.get("/cluster").json["cluster_id"], "--quarantine-ms", "0", "--url", node.url)
        assert own.returncode == 1
        assert "this very cluster" in own.stderr
    finally:
        node.stop()


@pytest.mark.slow
def test_evalsha_takes_the_scripts_that_the_cluster_runs(tmp_path: Path, server: RedisServer) -> None:
    newer = release(tmp_path / "newer", STEP_OF_TWO)
    words = ("cache.put", "key=k", "value=1", "--redis-url", server.url)
    with cluster(tmp_path, server.url, nodes=1) as (node,):

        def version_after(line: str) -> int:
            """Of the line that was printed, run as redis-cli would."""
            with server.client() as client:
                return int(client.execute_command(*shlex.split(line)[3:]))

        own = simpul(ROOT, "evalsha", *words, "--url", node.url)
        assert own.stderr == ""
        assert version_after(own.stdout) > 0
        upgrade(node, newer)
        assert stage(node, scripts_of(newer)).status == 200
        wait_until(lambda: activate(node, scripts_of(newer)).status == 200, "a set that is loaded")
        first = node.post("/cache/put", {"key": "k", "value": 1}).json["version"]  # and with it the fence in Redis
        line = simpul(ROOT, "evalsha", *words, "stride=7", "--url", node.url)
        assert f"the cluster runs script set {scripts_of(newer).version}" in line.stderr
        assert version_after(line.stdout) == first + 7
        unknown = simpul(ROOT, "evalsha", *words, "--url", "http://127.0.0.1:1")
        assert "Redis may not know this script (NOSCRIPT)" in unknown.stderr
        assert "no node responds at http://127.0.0.1:1" in unknown.stderr
        assert shipped().scripts["cache.put"].sha in unknown.stdout


def test_script_sets_are_listed_in_machine_readable_form(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        listed = json.loads(simpul(ROOT, "scripts", "--json", "--url", node.url).stdout)
        assert listed["script_set"] == shipped().version
        assert listed["cluster"]["sets"][shipped().version]["state"] == "active"
        assert listed["cluster"]["sets"][shipped().version]["loaded"] == {"n1": ""}
        shown = json.loads(simpul(ROOT, "status", "--json", "--url", node.url).stdout)
        assert shown.keys() == node.get("/cluster").json.keys()


def test_operator_commands_are_not_counted_as_clients_without_a_key(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`simpul keys enforce` lists them as clients that would be refused."""
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        monkeypatch.setenv("XDG_STATE_HOME", node.env["XDG_STATE_HOME"])
        assert simpul(ROOT, "keys", "create", "app", "--allow", "cache:read:", "--url", node.url).returncode == 0
        assert simpul(ROOT, "keys", "enforce", "--yes", "--url", node.url).stdout == "every request needs a key now\n"


def test_commands_reach_an_open_node_whose_secret_this_user_does_not_have(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "simpul").mkdir()
    (tmp_path / "simpul" / "cluster-secret").write_text("f" * 64)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with cluster(tmp_path / "nodes", server.url, nodes=1) as (node,):
        assert simpul(ROOT, "keys", "create", "app", "--allow", "cache:read:", "--url", node.url).returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("expires", [("--expires", "90d"), ()], ids=["for 90 days", "for ever"])
def test_a_key_can_be_rotated_twice_and_each_new_key_is_valid_for_as_long_as_the_old_one_was(
    tmp_path: Path, server: RedisServer, expires: tuple[str, ...]
) -> None:
    def lifetime_days(key_id: str) -> float | None:
        (one,) = (one for one in node.get("/access/keys").json["keys"] if one["key_id"] == key_id)
        ends_at_ms = one["expires_at_ms"]
        return None if ends_at_ms is None else round((ends_at_ms - one["created_at_ms"]) / 86_400_000, 2)

    with cluster(tmp_path, server.url, nodes=1) as (node,):
        at = "--json", "--url", node.url
        created = simpul(ROOT, "keys", "create", "app", "--allow", "cache:read:", *expires, *at)
        old = json.loads(created.stdout)["key_id"]
        lifetime = lifetime_days(old)
        new = [json.loads(simpul(ROOT, "keys", "rotate", old, *at).stdout)["key_id"] for _ in range(2)]
        assert [lifetime_days(one) for one in (*new, old)] == [lifetime, lifetime, 0.04]
