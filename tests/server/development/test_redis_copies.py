"""The copies of `simpul up --replicas` are reduced to the newest one, whatever interrupts that."""

import asyncio
import itertools
import shutil
from pathlib import Path

import pytest
import redis

from simpul_server.development import local_redis, redis_copies
from simpul_server.development.local_group import LocalGroup
from simpul_server.development.local_redis import LocalRedisError
from simpul_server.development.redis_copies import RedisCopies
from simpul_server.keys import Keys
from simpul_server.store.fence_format import open_fence

PARTITION = Keys("shop").partitions[0]


class Crash(Exception):
    pass


def contents(folders: list[Path]) -> list[str]:
    return [file.read_text() for folder in folders for file in folder.glob("content")]


@pytest.mark.parametrize("usual", ["redis", "valkey"])
@pytest.mark.parametrize("moves_before_crashes", list(itertools.product(range(4), repeat=2)), ids=str)
def test_newest_copy_survives_crashes_between_moves(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, usual: str, moves_before_crashes: tuple[int, int]
) -> None:
    for folder, content in zip(RedisCopies(tmp_path / usual, "shop").create(2), ("old", "older", "new"), strict=True):
        folder.mkdir()
        (folder / "content").write_text(content)

    def move(source: Path, target: Path) -> None:
        nonlocal moves_left
        if moves_left > 0:
            source.rename(target)
        moves_left -= 1
        if moves_left <= 0:
            raise Crash

    monkeypatch.setattr(redis_copies, "_move", move)
    for allowed in (*moves_before_crashes, 100):
        moves_left = allowed
        if copies := RedisCopies.left_in(tmp_path):
            (best,) = (folder for folder in copies.existing() if contents([folder]) == ["new"])
            try:
                copies.keep_only(best)
            except Crash:
                assert (tmp_path / "simpul-format").read_text() == "3\n"
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted([usual, "simpul-format"])
    assert contents([tmp_path / usual]) == ["new"]


def test_copies_without_their_manifest_are_refused_and_kept(tmp_path: Path) -> None:
    (tmp_path / "redis-replicas" / "1").mkdir(parents=True)
    with pytest.raises(LocalRedisError, match="cannot be compared"):
        RedisCopies.left_in(tmp_path)
    assert (tmp_path / "redis-replicas" / "1").exists()


async def store(folder: Path, name: str, progress: tuple[int, int] | None) -> None:
    server = await local_redis.start(folder)
    with redis.Redis.from_url(server.url) as client:
        if name:
            client.set("name", name)
        if progress:
            client.mset({PARTITION.fence: open_fence(progress[0], "scripts"), PARTITION.rounds: progress[1]})
    await server.stop()


async def name_in(folder: Path) -> object:
    server = await local_redis.start(folder)
    with redis.Redis.from_url(server.url) as client:
        name = client.get("name")
    await server.stop()
    return name


def recover(data: Path) -> None:
    copies = RedisCopies.left_in(data)
    assert copies is not None
    asyncio.run(LocalGroup(copies, appendfsync="everysec", password="secret").recover())


@pytest.mark.slow
@pytest.mark.parametrize(
    "stored",
    [
        pytest.param([("old", (2, 900)), ("new", (10, 5)), ("", None)], id="a later generation"),
        pytest.param([("old", (2, 9)), ("old", (2, 9)), ("new", (2, 10))], id="more rounds"),
        pytest.param([("", None), ("new", None), ("", None)], id="only other keys"),
        pytest.param([("new", (2, 9)), ("", None), ("", None)], id="no copy was made yet"),
    ],
)
def test_recovery_keeps_the_copy_with_the_most_progress(
    tmp_path: Path, stored: list[tuple[str, tuple[int, int] | None]]
) -> None:
    for folder, content in zip(RedisCopies(tmp_path / "redis", "shop").create(2), stored, strict=True):
        asyncio.run(store(folder, *content))
    recover(tmp_path)
    assert RedisCopies.left_in(tmp_path) is None
    assert asyncio.run(name_in(tmp_path / "redis")) == b"new"


@pytest.mark.slow
def test_recovery_deletes_nothing_while_one_copy_is_damaged(tmp_path: Path) -> None:
    folders = RedisCopies(tmp_path / "redis", "shop").create(2)
    for rounds, folder in enumerate(folders):
        asyncio.run(store(folder, f"copy {rounds}", (1, rounds)))
    (damaged,) = folders[2].rglob("*.aof")
    damaged.write_bytes(b"*damage" + damaged.read_bytes())
    with pytest.raises(LocalRedisError, match="damaged"):
        recover(tmp_path)
    assert all(folder.exists() for folder in folders)
    shutil.move(folders[2], tmp_path / "away")
    recover(tmp_path)
    assert asyncio.run(name_in(tmp_path / "redis")) == b"copy 1"
