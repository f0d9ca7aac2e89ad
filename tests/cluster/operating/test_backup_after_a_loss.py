"""Backups that run after the voters or Redis have lost their data, with real nodes."""

import io
import json
import os
import shutil
from collections.abc import Iterator
from contextlib import redirect_stderr
from dataclasses import dataclass
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.cli.host import backups, pod_backups
from simpul_server.cli.host.machine import Machine
from simpul_server.runtime import backup_status
from simpul_server.settings import config
from tests.harness.redis.redis_servers import ask
from tests.harness.support import NodeProcess, RedisServer, founders, redis_server, running, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-8")]


@dataclass
class Claim:
    folder: Path
    nodes: list[NodeProcess]
    redis: RedisServer | None
    """None as with `redis.urlSecret`."""

    def back_up(self, *, keep: int = 2, exit_code: int = 0) -> str:
        """Runs the program of the CronJob, and returns its warnings and errors."""
        options = [f"--node={node.url}" for node in self.nodes]
        if self.redis:
            options.append(f"--redis=127.0.0.1:{self.redis.port}")
        with redirect_stderr(io.StringIO()) as log, pytest.raises(SystemExit) as exited:
            pod_backups.back_up([str(self.folder), f"--keep={keep}", *options])
        assert exited.value.code == exit_code, log.getvalue()
        return log.getvalue()

    def latest(self) -> Path:
        return (self.folder / "latest").resolve()

    def kept(self) -> list[Path]:
        return sorted(self.folder.glob("*Z"))

    def cluster_and_keys(self) -> tuple[str, list[str]]:
        export = json.loads((self.latest() / "cluster.json").read_text())
        return export["cluster_id"], [key["name"] for key in export["keys"]]


@pytest.fixture
def store(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis", "redis-8", "--repl-diskless-sync-delay", "0") as started:
        monkeypatch.setenv("PATH", str(Path(started.binary).parent), prepend=os.pathsep)
        yield started


@pytest.fixture
def voter(tmp_path: Path, store: RedisServer) -> Iterator[NodeProcess]:
    with running(founders(tmp_path, store.url, 1)) as (node,):
        create_key(node, "billing")
        yield node


def simpul(node: NodeProcess, *arguments: str) -> None:
    result = CliRunner().invoke(cli, [*arguments, "--url", node.url])
    assert result.exit_code == 0, result.output


def create_key(node: NodeProcess, name: str) -> None:
    simpul(node, "keys", "create", name, "--allow", "cluster:read")


def cluster_id(node: NodeProcess) -> str:
    return node.get("/access/export").json["cluster_id"]


def lose_volumes(*nodes: NodeProcess) -> None:
    for node in nodes:
        node.process.kill()
        node.process.wait()
        shutil.rmtree(node.env["SIMPUL_DATA"])


def wait_until_foreign(node: NodeProcess) -> None:
    wait_until(lambda: node.get("/readyz").json.get("code") == "cluster_foreign", "the node to refuse the data")


def empty(store: RedisServer, node: NodeProcess) -> None:
    before = node.get("/cluster/emptied").json
    ask(store, "FLUSHALL")
    wait_until(lambda: node.get("/cluster/emptied").json != before, "the node to notice")
    wait_until(lambda: node.post("/cache/put", {"key": "k", "value": 1}).status == 200, "the new generation")


def test_backup_after_two_lost_volumes_fails_with_the_export_of_the_surviving_voter(
    store: RedisServer, tmp_path: Path
) -> None:
    with running(founders(tmp_path, store.url, 3)) as nodes:
        *lost, survivor = nodes
        create_key(survivor, "billing")
        wait_until(lambda: survivor.get("/access/export").json["keys"], "the key to reach the voter")
        owner = cluster_id(survivor)
        survivor.stop()
        lose_volumes(*lost)
        for node in lost:
            node.start(ready=False)
        wait_until_foreign(lost[0])
        survivor.start(ready=False)
        for order in (nodes, nodes[::-1]):
            claim = Claim(tmp_path / f"backups-{order[0].name}", order, store)
            assert "a-lost-majority" in claim.back_up(exit_code=1)
            assert claim.cluster_and_keys() == (owner, ["billing"])


def test_backups_keep_the_api_keys_and_name_the_owner_of_the_data_until_the_import(
    store: RedisServer, voter: NodeProcess, tmp_path: Path
) -> None:
    claims = [Claim(tmp_path / "chart", [voter], store), Claim(tmp_path / "own", [voter], None)]

    def assert_backups(owner: str, keys: list[str], exit_code: int) -> None:
        for claim in 2 * claims:
            claim.back_up(keep=1, exit_code=exit_code)
            assert claim.cluster_and_keys() == (owner, keys)
            assert (claim.latest() / "redis.rdb").exists() == bool(claim.redis)

    old = cluster_id(voter)
    assert_backups(old, ["billing"], exit_code=0)
    lose_volumes(voter)
    wait_until_foreign(voter.start(ready=False))
    assert_backups(old, ["billing"], exit_code=1)

    host = Machine(config.load({"SELF_URL": voter.url, "SIMPUL_DATA": str(tmp_path)}), has_redis=False)
    backups.back_up(host, tmp_path / "host", keep=1)
    assert "lacks the API keys" in backup_status.read(tmp_path).error

    simpul(voter, "adopt", old, "--quarantine-ms", "0")
    voter.wait_for("/readyz")
    assert_backups(cluster_id(voter), ["billing"], exit_code=1)
    create_key(voter, "console")
    assert "has none of the API keys" in claims.pop().back_up()
    simpul(voter, "keys", "revoke", voter.get("/access/keys").json["keys"][0]["key_id"])
    simpul(voter, "cluster", "import", str(claims[0].latest() / "cluster.json"))
    assert_backups(cluster_id(voter), ["billing"], exit_code=0)
    simpul(voter, "keys", "revoke", voter.get("/access/keys").json["keys"][0]["key_id"])
    assert_backups(cluster_id(voter), [], exit_code=0)


def test_backup_before_a_reinstall_is_protected_within_keep_until_its_link_is_removed(
    store: RedisServer, voter: NodeProcess, tmp_path: Path
) -> None:
    claim = Claim(tmp_path / "backups", [voter], store)
    claim.back_up()
    good = claim.latest()
    lose_volumes(voter)
    ask(store, "FLUSHALL")
    voter.start()
    claim.back_up()
    empty(store, voter)
    for _ in range(2):
        log = claim.back_up()
        assert claim.kept() == [good, claim.latest()]
        assert f"rm {claim.folder}/protected" in log
    (claim.folder / "protected").unlink()
    assert not claim.back_up()
    assert not good.exists()


@pytest.mark.release
def test_restored_data_is_backed_up_with_its_own_export_after_backups_of_a_reinstall(
    store: RedisServer, voter: NodeProcess, tmp_path: Path
) -> None:
    claim = Claim(tmp_path / "backups", [voter], store)
    claim.back_up()
    good, old = claim.latest(), cluster_id(voter)
    lose_volumes(voter)
    ask(store, "FLUSHALL")
    voter.start()
    claim.back_up()
    store.kill()
    shutil.copy(good / "redis.rdb", store.folder / "dump.rdb")
    store.start()
    wait_until_foreign(voter)
    claim.back_up(exit_code=1)
    assert claim.cluster_and_keys() == (old, ["billing"])
    simpul(voter, "adopt", old, "--quarantine-ms", "0")
    voter.wait_for("/readyz")
    assert "simpul cluster import" in claim.back_up(exit_code=1)
    assert claim.cluster_and_keys() == (cluster_id(voter), ["billing"])


@pytest.mark.release
def test_backup_without_a_snapshot_succeeds_while_redis_hangs(
    store: RedisServer, voter: NodeProcess, tmp_path: Path
) -> None:
    store.pause()
    claim = Claim(tmp_path / "backups", [voter], None)
    assert not claim.back_up()
    assert claim.cluster_and_keys() == (cluster_id(voter), ["billing"])


def test_emptied_redis_protects_the_last_complete_backup_but_a_restart_does_not(
    store: RedisServer, voter: NodeProcess, tmp_path: Path
) -> None:
    claim, single = Claim(tmp_path / "backups", [voter], store), Claim(tmp_path / "single", [voter], store)
    claim.back_up()
    wait_until(lambda: not store.kept_client().info()["rdb_bgsave_in_progress"], "the fork of the backup to end")
    ask(store, "SAVE")
    store.kill()
    store.start()
    wait_until(lambda: voter.get("/cluster").json["generation"] > 1, "the node to notice the restart")
    assert not claim.back_up()
    good = claim.latest()
    single.back_up(keep=1)

    voter.stop()
    ask(store, "FLUSHALL")
    claim.back_up(exit_code=1)  # an empty snapshot from before a node has noticed
    voter.start()
    wait_until(lambda: voter.get("/cluster/emptied").json["generation"], "the node to notice the loss")
    for _ in range(2):
        claim.back_up()
        assert claim.kept() == [good, claim.latest()]
    assert "keep at least 2" in single.back_up(keep=1)
    assert set(os.listdir(single.folder)) == {"latest", single.latest().name}
