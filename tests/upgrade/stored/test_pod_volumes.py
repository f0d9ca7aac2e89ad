"""The converter of the chart's Sentinel volumes. tests/containers/chart_upgrade_pods.py runs it in real pods."""

import itertools
from pathlib import Path

import pytest

from simpul_server.migrations import pods

MONITOR = "sentinel monitor simpul redis-1 6379 2\n"
DATA = {"parts/appendonly.aof.1.incr.aof": "writes", "dump.rdb": "snapshot"}
ROLES = {"redis.conf": "appenddirname parts\n", "redis.pid": "7", "confirmed-offset": "id 1"}
MARKED = DATA | ROLES | {"sentinel.conf": f"# stopped in sync with redis-1\n{MONITOR}"}
SET_ASIDE = {f"before-group/{name}": text for name, text in DATA.items()}


def write_files(folder: Path, files: dict[str, str]) -> Path:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


def read_files(folder: Path) -> dict[str, str]:
    return {str(path.relative_to(folder)): path.read_text() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.parametrize("server", ["redis-0", "redis-1"])
def test_volume_that_was_not_stopped_in_sync_is_refused_unchanged(tmp_path: Path, server: str) -> None:
    files = MARKED | {"sentinel.conf": MONITOR}
    with pytest.raises(pods.NotStoppedInSync, match="stop-in-sync"):
        pods.convert_volume(write_files(tmp_path, files), server)
    assert read_files(tmp_path) == files


@pytest.mark.parametrize(("server", "expected"), [("redis-1", DATA), ("redis-0", SET_ASIDE), ("redis-10", SET_ASIDE)])
def test_only_the_primary_keeps_its_data_in_place_after_a_crash_at_any_step(
    tmp_path: Path, server: str, expected: dict[str, str]
) -> None:
    for steps in itertools.count():
        volume = write_files(tmp_path / str(steps), MARKED)
        has_crashed = crashes_after(steps, volume, server)
        if (volume / "sentinel.conf").exists():  # as in redis-start-group.sh
            pods.convert_volume(volume, server)
        assert read_files(volume) == expected
        if not has_crashed:
            break
    assert steps >= len(ROLES)


def crashes_after(steps: int, volume: Path, server: str) -> bool:
    """Interrupts the converter when it has synced a folder that many times."""
    calls = itertools.count()

    def sync_folder(_: Path) -> None:
        if next(calls) == steps:
            raise InterruptedError

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pods, "sync_folder", sync_folder)
        try:
            pods.convert_volume(volume, server)
        except InterruptedError:
            return True
    return False
