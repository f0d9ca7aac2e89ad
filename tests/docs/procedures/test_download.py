"""The manual's downloads of a backup keep the previous local copy, whatever fails."""

import os
import shutil
from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, NAME, Terminal, block, contents

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]

TIME = "2031-05-01T030000.000Z"


@pytest.mark.usefixtures("volume")
@pytest.mark.parametrize(
    ("page", "latest", "remote"),
    [
        ("kubernetes-backup.md", "$NAME/latest", f"volumes/backups/{NAME}"),
        ("backup.md", "/latest", "hosts/10.0.0.2/var/backups/simpul"),
    ],
)
def test_only_a_whole_download_replaces_the_local_copy(
    terminal: Terminal, backup: Path, page: str, latest: str, remote: str
) -> None:
    download = block(page, latest).replace("/var/", "var/")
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


@pytest.mark.parametrize(
    "create",
    [
        "mkdir backup; touch backup/old-redis.rdb",
        "mkdir -p backup/.git",
        "mkdir backup; touch backup/.gitkeep backup/photo.jpg",
        "mkdir -p disk/photos; ln -s disk backup",
        "echo a script > backup",
    ],
)
def test_download_leaves_an_unrelated_backup_alone(terminal: Terminal, backup: Path, create: str) -> None:
    terminal.succeed(f"rm -r backup; {create}")
    assert "is not an earlier download" in terminal.fail(f"tools/download-backup {backup} env").output
    assert [path.name for path in terminal.folder.glob("backup*")] == ["backup"]


@pytest.mark.parametrize("change", ["rm backup/*", "gzip backup/*", "rm backup/redis.rdb; touch backup/SHA256SUMS"])
def test_download_renames_an_emptied_or_processed_download(terminal: Terminal, backup: Path, change: str) -> None:
    assert "now in backup.1" in terminal.succeed(f"{change}; tools/download-backup {backup} env").output


@pytest.mark.parametrize("names", [".gitkeep", ".DS_Store ._.DS_Store", "Thumbs.db desktop.ini", ".keep README.md"])
def test_download_accepts_a_folder_with_only_placeholders(terminal: Terminal, backup: Path, names: str) -> None:
    terminal.succeed(f"rm backup/*; (cd backup; touch {names}); tools/download-backup {backup} env")
    assert contents(backup).items() <= contents(terminal.folder / "backup").items()
    assert set(contents(terminal.folder / "backup.1")) == set(names.split())
    tracked = {".gitkeep", ".keep", "README.md"} & set(names.split())
    assert tracked <= set(contents(terminal.folder / "backup")), "Git would report them as deleted"


def test_download_stays_hidden_from_git_if_its_folder_had_a_gitignore(terminal: Terminal, backup: Path) -> None:
    terminal.succeed("rm backup/*; git init -q; echo '*' > backup/.gitignore")
    for _ in range(2):
        terminal.succeed(f"tools/download-backup {backup} env")
        assert "backup" not in terminal.succeed("git status --short").output


@pytest.mark.usefixtures("volume")
def test_download_works_after_a_failed_export_from_a_voter(terminal: Terminal, backup: Path) -> None:
    shutil.rmtree(terminal.folder / "backup")
    only_status_works = 'kubectl() { [ "$5" = status ] && echo generation; }'
    terminal.fail(f"{only_status_works}\n{block('kubernetes-backup.md', '$VOTER')}", VOTER=f"{NAME}-0")
    assert "now in backup.1" in terminal.succeed(f"tools/download-backup {backup} env").output
