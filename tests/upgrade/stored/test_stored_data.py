"""What each release stored opens whole in the checkout, and what a later one stored is refused."""

import sqlite3
from contextlib import closing
from pathlib import Path

import msgspec
import pytest

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Keys
from simpul_server.store.lua_build import bundle
from tests.harness.nodes import edited_releases
from tests.harness.nodes.releases import LATEST, LAYOUT_2_BUILD
from tests.harness.redis.redis_servers import redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, ROOT, NodeProcess, RedisServer, running, wait_until
from tests.upgrade import contents
from tests.upgrade.stored_data import RAFT_FILE, RELEASES, StoredData, unpack

_LOGS_IN_CI = (LAYOUT_2_BUILD, LATEST)
"""CI replays the oldest and the newest Raft log, and opens the snapshot of every release."""


@pytest.mark.parametrize(
    ("release", "kind", "is_redis_restarted"),
    [
        pytest.param(
            release,
            kind,
            is_restarted,
            marks=() if release in _LOGS_IN_CI or kind == "snapshot" else pytest.mark.release,
        )
        for release in RELEASES
        for kind, is_restarted in [("log", False), ("snapshot", False), ("log", True)]
    ],
)
def test_all_that_a_release_stored_can_be_used(
    tmp_path: Path, server: RedisServer, release: str, kind: str, is_redis_restarted: bool
) -> None:
    stored = StoredData(release, tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node(kind, server.url)
    if not is_redis_restarted:
        stored.keep_redis_running(server.kept_client())
    with running([node]):
        if kind == "snapshot":  # otherwise the node calls the scripts of the release, if it can
            version = node.ok("/scripts/stage", version=bundle.shipped().version)["version"]
            wait_until(lambda: node.post("/scripts/activate", {"version": version}).status == 200, "the new scripts")
        assert node.get("/scripts").json["fence"].startswith("2." if is_redis_restarted else "1.")
        contents.check(node, stored.answers)


@pytest.mark.slow
def test_layout_2_is_migrated_on_a_redis_cluster(tmp_path: Path) -> None:
    with redis_cluster(tmp_path, DEFAULT_FLAVOUR) as servers:
        stored = StoredData(LAYOUT_2_BUILD, tmp_path / "stored")  # its fill lease lasts a minute from now
        owners = {p.fence.partition(b"}")[0]: servers.owner_of(p) for p in Keys("simpul").partitions}
        stored.into_redis(lambda key: owners[key.partition(b"}")[0]].kept_client())
        with running([stored.node("snapshot", servers.url)]) as (node,):
            contents.check(node, stored.answers)


def _replayed(folder: Path) -> DecisionMachine:
    machine = DecisionMachine()
    with closing(sqlite3.connect(folder / "log" / RAFT_FILE)) as file:
        for index, data in file.execute("SELECT idx, data FROM entries WHERE kind = 0 ORDER BY idx"):
            machine.apply(index, data)
    return machine


@pytest.mark.parametrize("release", RELEASES)
def test_a_log_replays_to_the_state_that_its_release_had(tmp_path: Path, release: str) -> None:
    unpack(release, tmp_path)
    restored = DecisionMachine()
    restored.restore((tmp_path / "state.msgpack").read_bytes())
    assert _replayed(tmp_path).state == restored.state


def test_the_latest_release_computes_the_same_version_for_a_script_set(tmp_path: Path) -> None:
    """Its nodes refuse to stage a set under another version, and their state would then differ from ours."""
    unpack(LATEST, tmp_path)
    state = _replayed(tmp_path).state
    assert bundle.unpack(state.script_sets[state.script_set].packed).version == state.script_set


def test_a_node_is_not_ready_on_a_redis_with_a_later_layout_and_changes_nothing(
    tmp_path: Path, server: RedisServer
) -> None:
    stored, client, ours = StoredData(LATEST, tmp_path / "stored"), server.kept_client(), bundle.shipped().layout
    stored.into_redis(lambda _: client)
    partition = Keys("simpul").partitions[7]
    client.set(partition.layout, ours + 1)
    fence = client.get(partition.fence)
    node = stored.node("log", server.url)
    try:
        node.start(ready=False)
        said = f"its data has layout {ours + 1}, and this release reads up to {ours}"
        wait_until(lambda: said in node.get("/readyz").json.get("detail", ""), "the refusal")
        assert node.post("/cache/put", {"key": "k", "value": 1}).status == 503
    finally:
        node.stop()
    assert client.get(partition.fence) == fence


@pytest.mark.slow
def test_a_node_is_not_ready_when_its_log_has_activated_a_later_layout(tmp_path: Path, server: RedisServer) -> None:
    ours = bundle.shipped().layout
    edit = (f"writes = {ours}\nreads = [{ours}", f"writes = {ours + 1}\nreads = [{ours + 1}, {ours}")
    node = NodeProcess(tmp_path, server.url, METRICS_PORT="0")
    node.install(edited_releases.release(tmp_path / "later", {"lua/layout.toml": (edit,)}))
    with running([node]):
        node.stop()
        node.install(ROOT)
        node.start(ready=False)
        said = f"its data has layout {ours + 1}, and this release reads up to {ours}"
        wait_until(lambda: said in node.get("/readyz").json.get("detail", ""), "the refusal")


def test_an_entry_and_a_snapshot_of_a_later_release_are_refused_with_both_numbers() -> None:
    machine, later = DecisionMachine(), commands.VERSION + 1
    said = f"log version {later}, and this release reads up to {commands.VERSION}"
    assert said in machine.objection(msgspec.msgpack.encode(["id", ["unknown"], 0, "", later]))
    assert said in machine.snapshot_objection(
        msgspec.msgpack.encode(msgspec.structs.replace(machine.state, version=later))
    )
