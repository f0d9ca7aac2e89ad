"""The manual's downloads of a backup keep the previous local copy, whatever fails."""

import os
import shutil
from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, NAME, Terminal, block, contents

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR), pytest.mark.usefixtures("volume")]

TIME = "2031-05-01T030000.000Z"


@pytest.mark.parametrize(
    ("page", "remote"),
    [("kubernetes-backup.md", f"volumes/backups/{NAME}"), ("backup.md", "hosts/10.0.0.2/var/backups/simpul")],
)
def test_only_a_whole_download_replaces_the_local_copy(
    terminal: Terminal, backup: Path, page: str, remote: str
) -> None:
    download = block(page, "/latest").replace("/var/", "var/")
    local = terminal.folder / "backup"
    terminal.stand_in_for("simpul")
    source = shutil.copytree(backup, terminal.site / remote / TIME)
    for path in (source, *source.iterdir()):
        path.chmod(0o2770)  # as after Kubernetes has applied fsGroup
    (local / "redis.rdb").write_text("the previous download")
    before = contents(local)

    assert "is not a backup" in terminal.fail(download).output
    source.with_name("latest").symlink_to(TIME)
    for length in ("0", "100", "-4"):
        terminal.fail(download, CUT_AT=length)
    for name, whole in contents(source).items():
        (source / name).write_bytes(whole[:-12])
        assert f"{name} is damaged" in terminal.fail(download).output
        (source / name).write_bytes(whole)
    for _ in terminal.fail_each_step(download):
        assert contents(local) == before

    assert contents(local) == contents(backup)
    assert all(path.stat().st_mode & 0o077 == 0 for path in (local, *local.iterdir()))
    summary = terminal.succeed(download).output
    assert f"time: {TIME}\ncluster: c0ffee\nRedis keys: 1\nAPI keys: 2\n" in summary
    assert f"snapshot: {(backup / 'redis.rdb').stat().st_size} bytes" in summary
    assert "does not count jobs" in summary
    assert contents(terminal.folder / "backup.1") == before

    (source / "redis.rdb").unlink()
    assert "no snapshot" in terminal.succeed(download).output
    assert os.listdir(local) == ["cluster.json"]
    assert not list(terminal.folder.glob("*incomplete*"))
