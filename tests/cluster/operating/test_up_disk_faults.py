"""`simpul up` names damaged files and a full disk, and says what they have cost."""

import asyncio
import re
import shutil
import signal
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import redis

from simpul_server.development import local_redis
from tests.harness.nodes.up_process import Up
from tests.harness.small_disk import fill, small_disk
from tests.harness.support import DEADLINE_S, call, require

pytestmark = pytest.mark.slow


def _increment(folder: Path) -> object:
    """Starts Redis, increments a counter, and stops Redis."""

    async def run() -> object:
        server = await local_redis.start(folder)
        with redis.Redis.from_url(server.url) as client:
            count = client.incr("count")
        await server.stop()
        return count

    return asyncio.run(run())


def _install_only(flavour: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(local_redis, "_programs", lambda: [Path(require(flavour))])


@pytest.mark.parametrize("flavour", ["redis-6.2", "redis-7", "redis-8", "valkey-9"])
def test_aof_that_ends_in_zeros_is_repaired_by_the_printed_command(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, flavour: str
) -> None:
    _install_only(flavour, monkeypatch)
    _increment(folder := tmp_path / "my data")
    (aof,) = folder.rglob("*.aof")
    aof.write_bytes(damaged := aof.read_bytes() + bytes(4096))
    with pytest.raises(local_redis.LocalRedisError, match=re.escape(f"{aof} is damaged")) as refusal:
        _increment(folder)
    assert aof.read_bytes() == damaged
    subprocess.run(["sh", "-c", str(refusal.value).splitlines()[-1]], input=b"y\n", check=True)
    assert _increment(folder) == 2


@pytest.mark.parametrize("flavour", ["redis-7", "valkey-9"])
@pytest.mark.parametrize(
    ("pattern", "damage"),
    [
        pytest.param("*.rdb", lambda data: bytes(len(data)), id="zeroed base"),
        pytest.param("*.rdb", lambda data: data[:-20], id="truncated base"),
        pytest.param("*.rdb", lambda data: data[:-8] + b"checksum", id="wrong checksum"),
        pytest.param("*.manifest", lambda data: bytes(len(data)), id="zeroed manifest"),
        pytest.param("*.manifest", lambda data: data.replace(b"1.incr", b"2.incr"), id="missing part"),
    ],
)
def test_damage_that_truncation_cannot_repair_is_not_blamed_on_the_redis_version(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, flavour: str, pattern: str, damage: Callable[[bytes], bytes]
) -> None:
    _install_only(flavour, monkeypatch)
    _increment(tmp_path)
    (file,) = tmp_path.rglob(pattern)
    file.write_bytes(damage(file.read_bytes()))
    with pytest.raises(local_redis.LocalRedisError, match=r"are damaged or incomplete.*Restore"):
        _increment(tmp_path)


@pytest.fixture
def disk(tmp_path: Path) -> Iterator[Path]:
    with small_disk(tmp_path / "disk", 4) as mounted:
        yield mounted


@pytest.mark.release
def test_start_names_the_full_disk_whichever_write_fails(disk: Path) -> None:
    for pages in (0, 1, 2, 3, 4, 6, 7, 8, 9, 11):
        fill(disk, pages * 4096)
        up = Up(disk, nodes=1)
        assert up.process.wait(DEADLINE_S) == 1, up.said
        assert f"simpul: the disk of {disk} is full" in up.said
        assert "Traceback" not in up.said
        for path in disk.iterdir():
            shutil.rmtree(path) if path.is_dir() else path.unlink()


def test_publish_to_a_full_disk_is_not_acknowledged_and_the_stop_names_the_disk(disk: Path) -> None:
    up = Up(disk, nodes=1).ready()
    try:
        fill(disk, 100_000)
        assert call(f"{up.urls[0]}/queue/publish", "POST", {"topic": "t", "data": "x" * 200_000}).status != 200
        assert up.process.wait(DEADLINE_S) == 1
    finally:
        up.end()
    assert f"the disk of {disk} is full" in up.said
    assert "lost" not in up.said.partition("stopped: ")[2].splitlines()[0]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("is_freed", [False, True])
def test_stop_after_a_full_disk_says_whether_everysec_lost_a_publish(disk: Path, is_freed: bool) -> None:
    up = Up(disk, "--appendfsync", "everysec", nodes=1).ready()
    try:
        filler = fill(disk, 100_000)  # so that no background write fails before the publish
        assert call(f"{up.urls[0]}/queue/publish", "POST", {"topic": "t", "data": "x" * 200_000}).status == 200
        if is_freed:
            filler.unlink()
    finally:
        exit_code = up.end()
    is_saved = any(b"x" * 200_000 in aof.read_bytes() for aof in disk.rglob("*.aof"))
    assert is_saved == is_freed == (exit_code == 0) == ("stopped, data is kept" in up.said), up.said
    assert ("latest writes are lost" in up.said) != is_saved


def test_second_stop_signal_warns_and_exits_with_0(tmp_path: Path) -> None:
    """Wrappers such as `timeout` signal both the process and its group."""
    up = Up(tmp_path, "--appendfsync", "everysec", nodes=1).ready()
    for number in (signal.SIGSTOP, signal.SIGINT, signal.SIGTERM, signal.SIGCONT):
        up.process.send_signal(number)
    assert up.process.wait(DEADLINE_S) == 0, up.said
    assert "latest writes may be lost" in up.said
    assert "stopped, data is kept" not in up.said


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("left", [b"", bytes(32)], ids=["full disk", "power loss"])
def test_redis_gets_a_new_password_if_the_stored_one_was_never_written(tmp_path: Path, left: bytes) -> None:
    (data := tmp_path / "data").mkdir()
    (data / "redis-password").write_bytes(left)
    up = Up(data, nodes=1).ready()
    url = (data / "redis-url").read_text()
    up.end()
    assert re.match(r"redis://:[0-9a-f]{32}@", url)
