"""The driver of a restore, with real servers and a node. tests/hosts and tests/containers run it on each platform."""

import fcntl
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from simpul_server.cli.host.redis_setup import KEEP_SCRIPT
from simpul_server.restore.driver import Restore
from simpul_server.restore.platform import RestoreError
from simpul_server.restore.volume import LOCK_FILE
from tests.cluster.redis_group.status import acquire, message_ids, publish, require_held
from tests.harness.redis.local_platform import LocalPlatform
from tests.harness.redis.replication_group import PATIENT, GroupMember, replication_group
from tests.harness.small_disk import fill, small_disk
from tests.harness.support import ROOT, RedisServer, cluster, redis_server

FLAVOUR = "redis-7"
APPEND_ONLY = ("--appendonly", "yes")
LAST_STOP, FIRST_SWAP, FIRST_UNMARKING, LAST_START = 11, 12, 15, 20
"""The numbers of these steps in the restore of a group."""

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]


def take_snapshot(server: RedisServer, file: Path) -> Path:
    """The output of `redis-cli --rdb -` ends with a marker, which Redis refuses in an append-only file."""
    server.kept_client().config_set("repl-diskless-sync-delay", 0)
    command = [Path(server.binary).with_name("redis-cli"), "-p", str(server.port), "--rdb", "-"]
    file.write_bytes(subprocess.check_output(command))
    return file


def files_of(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file() and path.name != "server.log"}


def previous_data_of_primaries(platform: LocalPlatform, capsys: pytest.CaptureFixture[str]) -> list[str]:
    capsys.readouterr()
    Restore(platform).list_previous()
    return [line.split()[0] for line in capsys.readouterr().out.splitlines() if line.endswith("of the primary")]


def has_later_message(server: RedisServer) -> bool:
    return any(b"later" in path.read_bytes() for path in server.folder.glob("appendonlydir/*"))


@pytest.fixture
def keeping_overwritten_data(monkeypatch: pytest.MonkeyPatch) -> None:
    command = GroupMember.command
    monkeypatch.setattr(GroupMember, "command", lambda self: ["sh", str(KEEP_SCRIPT), str(self.folder), *command(self)])


@pytest.mark.parametrize(
    "failing_steps",
    [
        pytest.param((FIRST_SWAP, FIRST_UNMARKING), id="two steps"),
        pytest.param(range(1, LAST_START + 1), id="each step", marks=[pytest.mark.release, pytest.mark.timeout(1200)]),
    ],
)
@pytest.mark.usefixtures("keeping_overwritten_data")
def test_group_restore_is_repeated_after_failed_steps_and_then_undone(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], failing_steps: Sequence[int]
) -> None:
    with (
        replication_group(tmp_path, [FLAVOUR] * 3, "--appendfsync", "always") as group,
        cluster(tmp_path, group.url, 1, SIMPUL_ACCEPT_RISKS="", **PATIENT) as (node,),
    ):
        platform = LocalPlatform(group.servers, node.url, appendonly="yes")
        publish(node, "saved")
        snapshot = take_snapshot(group.wait_until_in_sync(node)[1], tmp_path / "redis.rdb")
        platform.run_simpul("redis", "failover", platform.servers[2])
        publish(node, "later")
        hold = acquire(node)
        group.wait_until_in_sync(node)
        for server in group.servers:
            (server.folder / "overwritten").mkdir(exist_ok=True)
            (server.folder / "overwritten/earlier").touch()

        for step in failing_steps:
            platform.steps_left = step
            with pytest.raises(RestoreError, match="the connection broke"):
                Restore(platform).from_snapshot(snapshot)
            newer = list(filter(has_later_message, group.servers))
            if newer != group.servers:
                assert all(server.process is None and platform.is_marked(server) for server in newer)
        Restore(platform).from_snapshot(snapshot)
        assert message_ids(node) == ["saved"]
        require_held(node, hold)

        first, *_ = previous_data_of_primaries(platform, capsys)
        assert first.startswith(platform.servers[2])
        for _ in range(2):
            Restore(platform).undo(first)
            assert message_ids(node) == ["saved", "later"]
        assert all((server.folder / "overwritten/earlier").exists() for server in group.servers)


def test_interrupted_group_restore_is_cancelled_only_until_data_has_moved(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with replication_group(tmp_path, [FLAVOUR] * 3) as group, cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        platform = LocalPlatform(group.servers, node.url, appendonly="yes")
        snapshot = take_snapshot(group.wait_until_in_sync(node)[1], tmp_path / "redis.rdb")
        publish(node, "later")

        platform.steps_left = LAST_STOP
        with pytest.raises(RestoreError, match="or use --cancel"):
            Restore(platform).from_snapshot(snapshot)
        assert [server.process for server in group.servers] == [None] * 3
        Restore(platform).cancel()
        group.wait_until_in_sync(node)
        assert message_ids(node) == ["later"]

        platform.steps_left = FIRST_SWAP
        with pytest.raises(RestoreError, match="may already be replaced"):
            Restore(platform).from_snapshot(snapshot)
        with pytest.raises(RestoreError, match="has begun to replace the data"):
            Restore(platform).cancel()
        (previous,) = previous_data_of_primaries(platform, capsys)
        Restore(platform).undo(previous)
        assert message_ids(node) == ["later"]


@pytest.mark.parametrize("appendonly", ["yes", "no"])
def test_single_server_is_restored_and_undone_although_its_appendonly_is_unknown(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], appendonly: str
) -> None:
    with (
        redis_server(tmp_path / "redis", FLAVOUR, "--appendonly", appendonly, "--save", "3600 1") as server,
        cluster(tmp_path, server.url, 1) as (node,),
    ):
        platform = LocalPlatform([server], node.url)
        publish(node, "saved")
        snapshot = take_snapshot(server, tmp_path / "redis.rdb")
        publish(node, "later")
        Restore(platform).from_snapshot(snapshot)
        assert message_ids(node) == ["saved"]
        (previous,) = previous_data_of_primaries(platform, capsys)
        Restore(platform).undo(previous)
        assert message_ids(node) == ["saved", "later"]


def test_snapshot_of_a_cluster_with_the_same_fences_is_reported_as_foreign_and_undone(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with redis_server(tmp_path / "redis", FLAVOUR, *APPEND_ONLY) as server, cluster(tmp_path, server.url, 1) as (node,):
        platform = LocalPlatform([server], node.url, appendonly="yes")
        with redis_server(tmp_path / "lost", FLAVOUR) as lost, cluster(lost.folder, lost.url, 1) as (owner,):
            owner_id = owner.get("/cluster").json["cluster_id"]
            snapshot = take_snapshot(lost, tmp_path / "redis.rdb")
        Restore(platform).from_snapshot(snapshot)
        assert f"simpul adopt {owner_id}" in capsys.readouterr().out
        (previous,) = previous_data_of_primaries(platform, capsys)
        Restore(platform).undo(previous)
        assert "The nodes use the restored data" in capsys.readouterr().out


@pytest.fixture
def server(tmp_path: Path) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis", FLAVOUR, *APPEND_ONLY) as started:
        started.kept_client().set("key", os.urandom(300_000))
        yield started


def assert_refused(server: RedisServer, source: Path | str, reason: str) -> None:
    restore, files = Restore(LocalPlatform([server], appendonly="yes")), files_of(server.folder)
    with pytest.raises(RestoreError, match=f"(?s){reason}.*Nothing was changed"):
        restore.from_snapshot(source) if isinstance(source, Path) else restore.undo(source)
    assert server.process is not None
    assert files_of(server.folder) == files


def test_unusable_snapshot_is_refused_before_redis_stops(server: RedisServer, tmp_path: Path) -> None:
    file = take_snapshot(server, tmp_path / "redis.rdb")
    whole = file.read_bytes()
    for content, reason in (
        (b"", "is not a snapshot"),
        (b'{"cluster_id": "c0ffee"}', "is not a snapshot"),
        (whole[:-100], "redis-check-rdb refuses"),
        (b"REDIS0099" + whole[9:], "did not load a snapshot of the format REDIS0099"),
    ):
        file.write_bytes(content)
        assert_refused(server, file, reason)
    assert_refused(server, tmp_path / "missing", "No such file")


def test_undo_without_whole_previous_data_is_refused_before_redis_stops(server: RedisServer) -> None:
    address = f"127.0.0.1:{server.port}"
    (server.folder / "before-restore-empty").mkdir()
    parts = shutil.copytree(server.folder / "appendonlydir", server.folder / "before-restore-damaged/appendonlydir")
    next(parts.glob("*.rdb")).unlink()
    for name, reason in (
        ("", "no previous data named"),
        (f"{address}/appendonlydir", "no previous data named"),
        (f"{address}/before-restore-empty", "has neither"),
        (f"{address}/before-restore-damaged", "No such file"),
    ):
        assert_refused(server, name, reason)


@pytest.mark.needs_server("valkey-9")
@pytest.mark.needs_server("redis-8")
def test_format_that_only_the_checker_accepts_is_refused(tmp_path: Path) -> None:
    with redis_server(tmp_path / "newer", "redis-8") as newer, redis_server(tmp_path / "valkey", "valkey-9") as server:
        assert_refused(server, take_snapshot(newer, tmp_path / "redis.rdb"), "did not load a snapshot")


def test_snapshot_that_would_fill_the_volume_is_refused(server: RedisServer, tmp_path: Path) -> None:
    with small_disk(tmp_path / "disk", 2) as disk, redis_server(disk / "redis", FLAVOUR, *APPEND_ONLY) as full:
        fill(disk, 400_000)
        assert_refused(full, take_snapshot(server, tmp_path / "redis.rdb"), "MiB free, and needs")


def test_volume_that_a_server_has_locked_keeps_its_data(server: RedisServer, tmp_path: Path) -> None:
    with (server.folder / LOCK_FILE).open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_SH)
        with pytest.raises(RestoreError, match="is using the volume"):
            Restore(LocalPlatform([server])).from_snapshot(take_snapshot(server, tmp_path / "redis.rdb"))
    assert not list(server.folder.glob("before-restore-*"))


def test_restore_that_another_has_overtaken_moves_no_data(server: RedisServer, tmp_path: Path) -> None:
    snapshot = take_snapshot(server, tmp_path / "redis.rdb")
    slower, faster = LocalPlatform([server]), LocalPlatform([server])

    def overtake(_: object) -> None:
        faster.steps_left = 5  # it has stopped the server
        with pytest.raises(RestoreError, match="the connection broke"):
            Restore(faster).from_snapshot(snapshot)

    slower.stop = overtake
    with pytest.raises(RestoreError, match="another restore has taken over"):
        Restore(slower).from_snapshot(snapshot)
    assert not list(server.folder.glob("before-restore-*"))


@pytest.mark.parametrize("platform", ["compose", "helm"])
def test_script_needs_only_its_checkout_and_the_standard_library(platform: str) -> None:
    command = [sys.executable, "-IS", ROOT / "docker" / platform / "restore-redis", "--help"]
    assert "--undo SERVER/FOLDER" in subprocess.check_output(command, text=True)
