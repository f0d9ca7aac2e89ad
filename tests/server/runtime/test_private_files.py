"""What is stored is for the user who runs Simpul alone, also where an older release left it open to others."""

import os
import stat
from pathlib import Path

import pytest

from simpul_server.runtime.private_files import make_private


def mode(path: Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """As the release before left it, with a node's own folder in it."""
    folder = tmp_path / "data"
    for path in (folder / "raft-simpul-n1.sqlite3", folder / "up.lock", folder / "n4" / "leases-simpul-n4.json"):
        path.parent.mkdir(exist_ok=True)
        path.touch()
        path.chmod(0o644)
    (folder / "redis").mkdir()
    (folder / "lost+found").mkdir()
    folder.chmod(0o755)
    return folder


def test_a_folder_that_others_could_read_is_closed_to_them(folder: Path) -> None:
    make_private(folder)
    assert mode(folder) == mode(folder / "redis") == 0o700
    assert mode(folder / "raft-simpul-n1.sqlite3") == mode(folder / "up.lock") == 0o600


def test_a_folder_with_other_things_in_it_keeps_its_mode_and_ours_are_closed(folder: Path) -> None:
    (folder / "letters").mkdir()
    (folder / "letters" / "one").touch()
    make_private(folder)
    assert (mode(folder), mode(folder / "letters")) == (0o755, 0o755)
    assert mode(folder / "raft-simpul-n1.sqlite3") == 0o600


def test_a_new_folder_is_private_whatever_the_umask(tmp_path: Path) -> None:
    before = os.umask(0)
    try:
        make_private(tmp_path / "new")
    finally:
        os.umask(before)
    assert mode(tmp_path / "new") == 0o700
