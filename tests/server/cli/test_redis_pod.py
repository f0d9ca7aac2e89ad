"""The start of a Redis pod of the Helm chart. tests/containers/chart_pods.py runs real pods."""

from collections.abc import Callable
from pathlib import Path

import pytest

from simpul_server.cli.host import redis_pod
from simpul_server.cli.host.redis_setup import KEEP_SCRIPT
from tests.harness.redis.leftovers import leftovers_removed

ENVIRONMENT = {"POD_NAME": "b", "REDIS_PASSWORD": "new", "REDIS_SETTINGS": '{"maxmemory": "1gb", "hz": 20}'}

Start = Callable[[str, str], list[str]]


@pytest.fixture
def start(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Start:
    """Runs a command of the program with these REDIS_HOSTS, and returns what its process would become."""
    commands: list[list[str]] = []
    monkeypatch.setattr(redis_pod.shutil, "which", lambda name: f"/usr/bin/{name}")
    monkeypatch.setattr(redis_pod.volume_lock, "lock_for_server", lambda _: None)
    monkeypatch.setattr(redis_pod.os, "execv", lambda _, command: commands.append(command))

    def run(command: str, hosts: str) -> list[str]:
        pod = redis_pod.pod_of(ENVIRONMENT | {"REDIS_HOSTS": hosts})
        pod.folder = tmp_path
        redis_pod.COMMANDS[command](pod)
        return commands.pop()

    return run


def test_group_server_starts_unassigned_with_the_charts_values(start: Start, tmp_path: Path) -> None:
    conf = tmp_path / "group.conf"
    launcher = ["/bin/sh", str(KEEP_SCRIPT), str(tmp_path)]
    expected = [*launcher, "/usr/bin/redis-server", str(conf), "--replicaof", "127.0.0.1", "0"]
    assert start("group-server", "a,b,c") == expected
    lines = {"appendfsync always", "requirepass new", "replica-announce-ip b", "hz 20", "maxmemory 1gb"}
    assert lines | {"latency-monitor-threshold 50"} <= set(conf.read_text().splitlines())
    assert "replicaof" not in conf.read_text()


def test_single_server_fsyncs_and_writes_without_a_replica(start: Start, tmp_path: Path) -> None:
    conf = tmp_path / "redis.conf"
    assert start("server", "b") == ["/usr/bin/redis-server", str(conf)]
    assert {"appendfsync always", "requirepass new", "min-replicas-to-write 0"} <= set(conf.read_text().splitlines())


def test_single_server_starts_without_the_files_of_interrupted_rewrites(start: Start, tmp_path: Path) -> None:
    with leftovers_removed(tmp_path):
        start("server", "b")


def test_single_server_refuses_the_volume_of_a_group(start: Start) -> None:
    start("group-server", "a,b,c")
    with pytest.raises(SystemExit, match="of a replication group"):
        start("server", "b")


def test_chart_with_sentinel_cannot_start_three_primaries(start: Start, tmp_path: Path) -> None:
    with pytest.raises(SystemExit, match="move-the-chart-from-sentinel"):
        start("server", "a,b,c")
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(("command", "hosts"), [("server", "b"), ("group-server", "a,b,c")])
def test_no_server_starts_on_a_volume_with_an_unfinished_restore(
    start: Start, tmp_path: Path, command: str, hosts: str
) -> None:
    (tmp_path / "restore-unfinished").touch()
    with pytest.raises(SystemExit, match="has not finished"):
        start(command, hosts)
