"""The steps of `simpul host restore` on real files, with a stand-in for systemd. tests/hosts has real hosts."""

import io
import os
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure, Misuse
from simpul_server.cli.host import machine, restore
from simpul_server.cli.host.machine import Machine
from simpul_server.cli.host.redis_unit import RESTORE_MARK
from simpul_server.settings import config
from tests.harness.support import redis_server, require

pytestmark = pytest.mark.needs_server("redis-8")

OWN, OTHER = "127.0.0.1", "127.0.0.2"
MACHINE = Machine(config.load({"REDIS_URL": f"redis+group://{OWN},{OTHER},127.0.0.3"}), has_redis=True)
PREVIOUS_DATA = {"appendonlydir/old.aof": b"newer writes", "dump.rdb": b"a backup"}


@pytest.fixture(scope="module")
def snapshot(tmp_path_factory: pytest.TempPathFactory) -> bytes:
    with redis_server(tmp_path_factory.mktemp("source"), "redis-8") as server, server.client() as client:
        client.set("key", "restored")
        client.save()
        return (server.folder / "dump.rdb").read_bytes()


@pytest.fixture
def uptimes_s() -> dict[str, int]:
    """Of the servers that run, by host."""
    return {}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uptimes_s: dict[str, int]) -> Path:
    def redis_info(_: str = "-h", host: str = OWN) -> dict[str, str]:
        if host not in uptimes_s:
            raise Failure("connection refused")
        return {"uptime_in_seconds": str(uptimes_s[host]), "role": "master"}

    monkeypatch.setenv("PATH", f"{Path(require('redis-8')).parent}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setattr(restore, "REDIS_FOLDER", tmp_path)
    monkeypatch.setattr(restore, "unit_property", lambda *_: RESTORE_MARK)
    monkeypatch.setattr(restore, "redis_info", redis_info)
    monkeypatch.setattr(restore, "run", lambda *words: "" if words[0] == "systemctl" else machine.run(*words))
    (tmp_path / "appendonlydir").mkdir()
    for name, content in {**PREVIOUS_DATA, "redis.conf": b"appendonly yes\n"}.items():
        (tmp_path / name).write_bytes(content)
    return tmp_path


def data_in(folder: Path) -> dict[str, bytes]:
    files = (*folder.glob("appendonlydir/*"), *folder.glob("dump.rdb"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in files}


def test_repeated_steps_restore_the_snapshot_and_keep_the_first_previous_data(folder: Path, snapshot: bytes) -> None:
    for keeper in (OWN, OTHER, OWN):
        restore.prepare(MACHINE, io.BytesIO(snapshot + b"a marker of redis-cli"))
        restore.swap(MACHINE, keeper)
        restore.swap(MACHINE, keeper)
        assert bool(data_in(folder)) == (keeper == OWN)
    restore.start(MACHINE)
    restore.start(MACHINE)
    assert [data_in(previous) for previous in folder.glob("before-restore-*")] == [PREVIOUS_DATA]
    with redis_server(folder, "redis-8", "--appendonly", "yes") as server, server.client() as client:
        assert client.get("key") == b"restored"


def test_undo_brings_back_the_previous_data_only_after_the_restore_has_ended(folder: Path, snapshot: bytes) -> None:
    with pytest.raises(Failure, match="no restore to undo"):
        restore.prepare(MACHINE, None)
    restore.prepare(MACHINE, io.BytesIO(snapshot))
    restore.swap(MACHINE, OTHER)
    with pytest.raises(Failure, match="a restore is unfinished"):
        restore.prepare(MACHINE, None)
    restore.start(MACHINE)
    for _ in range(2):
        restore.prepare(MACHINE, None)
        restore.swap(MACHINE, None)
    restore.start(MACHINE)
    assert data_in(folder) == PREVIOUS_DATA


@pytest.mark.parametrize("damage", ["empty", "cut", "later format"])
def test_unusable_snapshot_leaves_no_mark_and_no_file(folder: Path, snapshot: bytes, damage: str) -> None:
    content = {"empty": b"", "cut": snapshot[:-12], "later format": b"REDIS0099" + snapshot[9:]}[damage]
    before = set(folder.iterdir())
    with pytest.raises(Failure, match="cannot load the snapshot"):
        restore.prepare(MACHINE, io.BytesIO(content))
    assert set(folder.iterdir()) == before


def test_steps_out_of_order_change_nothing(folder: Path, snapshot: bytes) -> None:
    with pytest.raises(Failure, match="is not prepared"):
        restore.swap(MACHINE, OWN)
    restore.prepare(MACHINE, io.BytesIO(snapshot))
    with pytest.raises(Failure, match="still has its data"):
        restore.start(MACHINE)
    for keeper in (None, "127.0.0.9", f"{OWN}:6379"):
        with pytest.raises(Misuse, match="name the one host"):
            restore.swap(MACHINE, keeper)
    assert data_in(folder) == PREVIOUS_DATA
    assert (folder / RESTORE_MARK).exists()


def test_start_is_refused_while_a_server_runs_that_was_left_out(
    folder: Path, snapshot: bytes, uptimes_s: dict[str, int]
) -> None:
    restore.prepare(MACHINE, io.BytesIO(snapshot))
    restore.swap(MACHINE, OWN)
    uptimes_s[OTHER] = 86_400
    with pytest.raises(Failure, match=f"the Redis of {OTHER} still runs"):
        restore.start(MACHINE)
    uptimes_s[OTHER] = 0
    restore.start(MACHINE)
    assert not (folder / RESTORE_MARK).exists()
