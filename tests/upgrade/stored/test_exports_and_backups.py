"""The files that the programs of earlier releases write open whole: exports of topics and of a cluster, and backups."""

import io
import json
import os
from contextlib import ExitStack
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul import Simpul
from simpul.cli.main import cli

from simpul_server.restore.driver import Restore
from tests.harness.nodes.releases import COMMITS, LATEST, Release, commits_since
from tests.harness.redis.local_platform import LocalPlatform
from tests.harness.suite.release_tier import cases
from tests.harness.support import NodeProcess, RedisServer, redis_server, running, wait_until, wait_until_serving
from tests.upgrade.exports import assert_has_all, messages_of
from tests.upgrade.stored_data import StoredData

pytestmark = pytest.mark.slow

_EXPORT_TOPICS = """
import io, json, sys, simpul
assert sys.argv[1] in simpul.__file__
sp, files = simpul.Simpul(sys.argv[2]), {}
for name in sys.argv[3:]:
    sp.topic(name).pause()
    sp.topic(name).export_to(file := io.BytesIO())
    files[name] = file.getvalue().decode()
json.dump(files, sys.stdout)
"""
_BACK_UP = """
import sys
from pathlib import Path
from PACKAGE.cli.host import backups, machine
from PACKAGE.settings import config
url, data, redis_cli, redis_folder, folder = sys.argv[1:]
machine.REDIS_CLI, backups.REDIS_FOLDER = Path(redis_cli), Path(redis_folder)
backups.back_up(machine.Machine(config.load({"SELF_URL": url, "SIMPUL_DATA": data}), has_redis=True), Path(folder), 1)
"""
_WAITS_BY_FORMAT = {3: {"signals": ["a", "b"]}, 6: {"others": [{"name": "other", "kind": "wait"}]}}
"""The features of these export formats, which the fixtures lack."""


def _node_with_fixture(release: Release, folder: Path, server: RedisServer) -> NodeProcess:
    stored = StoredData(release.tree.name, folder / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())
    return release.install(node)


def _export_topics(release: Release, node: NodeProcess) -> dict[str, str]:
    names = {topic["topic"] for topic in node.get("/queues?limit=100").json["topics"]}
    return dict(json.loads(release.run(_EXPORT_TOPICS, release.tree.name, node.url, *names)))


def _export(sp: Simpul, topic: str) -> str:
    sp.topic(topic).export_to(file := io.BytesIO())
    return file.getvalue().decode()


@pytest.mark.parametrize(
    ("commit", "version"),
    [
        (COMMITS["0.3.0"], 1),
        (COMMITS["0.5.0"], 2),
        (COMMITS["0.6.0"], 3),
        (COMMITS["0.7.0"], 4),
        (COMMITS["0.8.0"], 5),
        (COMMITS["0.9.0"], 6),
    ],
)
def test_topic_export_of_each_format_is_imported_whole(
    tmp_path: Path, server: RedisServer, commit: str, version: int
) -> None:
    release = Release(commit, tmp_path)
    with running([_node_with_fixture(release, tmp_path, server)]) as (old,):
        if wait := _WAITS_BY_FORMAT.get(version):
            old.ok("/queue/publish", topic="any", data=1)
            receipt = old.ok("/queue/consume", topic="any")["receipt"]
            old.ok("/queue/suspend", topic="any", receipt=receipt, name="any", kind="wait", **wait)
        exports = _export_topics(release, old)
    assert any(f'"simpul_export":{version}' in export and messages_of(export) for export in exports.values())
    with running([NodeProcess(tmp_path / "new", server.url, CLUSTER_NAME="new")]) as (node,), Simpul(node.url) as sp:
        for topic, export in exports.items():
            sp.topic(topic).import_from(io.BytesIO(export.encode()))
            assert_has_all(_export(sp, topic), export)


@pytest.mark.needs_server("redis-7")
@pytest.mark.parametrize("commit", cases(commits_since("0.6.0"), in_ci=[COMMITS["0.6.0"], LATEST]))
def test_backup_of_a_release_is_restored_into_a_new_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], commit: str
) -> None:
    release, backup, redis_cli = Release(commit, tmp_path), tmp_path / "backups" / "latest", tmp_path / "redis-cli"
    with (
        redis_server(tmp_path / "lost", "redis-7", "--repl-diskless-sync-delay", "0") as server,
        redis_server(tmp_path / "replica", "redis-7", "--replicaof", "127.0.0.1", str(server.port)),
        running([_node_with_fixture(release, tmp_path, server)]) as (old,),
    ):
        redis_cli.write_text(f'#!/bin/sh\nexec redis-cli -p {server.port} "$@"\n')
        redis_cli.chmod(0o700)
        monkeypatch.setenv("PATH", str(Path(server.binary).parent), prepend=os.pathsep)
        exports = _export_topics(release, old)
        release.run(_BACK_UP, old.url, *map(str, (tmp_path, redis_cli, server.folder, backup.parent)))
    before = json.loads((backup / "cluster.json").read_text())
    with redis_server(tmp_path / "restored", "redis-7", "--appendonly", "yes") as server, ExitStack() as stack:
        (node,) = stack.enter_context(running([NodeProcess(tmp_path / "new", server.url)]))
        Restore(LocalPlatform([server], node.url, appendonly="yes")).from_snapshot(backup / "redis.rdb")
        assert f"simpul adopt {before['cluster_id']}" in capsys.readouterr().out
        adoption = {"cluster_id": before["cluster_id"], "quarantine_ms": 0}
        wait_until(lambda: node.post("/cluster/adopt", adoption).status == 200, "the adoption")
        wait_until_serving(node)
        sp = stack.enter_context(Simpul(node.url))
        for topic, export in exports.items():
            assert_has_all(_export(sp, topic), export)
        assert node.ok("/cache/get", key="plain")["value"] == {"n": "ä"}
        imported = CliRunner().invoke(cli, ["cluster", "import", str(backup / "cluster.json"), "--url", node.url])
        assert imported.exit_code == 0, imported.output
        after = node.get("/access/export").json
        assert before["keys"]
        assert after == before | {"cluster_id": after["cluster_id"]}
