"""The version of the files in a data folder. It is stored in the file `simpul-format`."""

import os
from pathlib import Path

from simpul_server.runtime.private_files import sync_folder, write_atomically

FORMAT = 3
"""The highest that this release reads. It rises when a release stores something that an earlier one would misread."""
_USUAL_FORMAT = 2
"""A folder keeps this format until it is used with `simpul up --replicas`, so that earlier releases can open it."""
_REPLICATED_FORMAT = 3
FILE = "simpul-format"


class FolderRefused(Exception):
    """This release cannot use the folder. The message says why, and what to do."""


def open_folder(folder: Path) -> None:
    """Check the format of a folder, and mark an older one with the usual format. Raises FolderRefused or OSError."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / FILE
    stored = path.read_text(encoding="ascii", errors="replace").strip() if path.exists() else "0"
    if not stored.isdecimal():
        raise FolderRefused(
            f"{path} is damaged: it must hold one number. Delete it if no later release used this folder"
        )
    if int(stored) > FORMAT:
        raise FolderRefused(
            f"{folder} has format {stored}, and this release reads up to {FORMAT}: install the release that wrote it"
        )
    if int(stored) < _USUAL_FORMAT:
        _write_format(folder, _USUAL_FORMAT)


def mark_replicated(folder: Path) -> None:
    """Makes releases without `simpul up --replicas` refuse an opened folder. Raises OSError.

    They would miss newer data in the folder of a replica. The mark stays after the run, because they also cannot read a
    Raft log that has used a replication group.
    """
    _write_format(folder, _REPLICATED_FORMAT)
    sync_folder(folder)


def _write_format(folder: Path, number: int) -> None:
    scratch = folder / f"{FILE}-{os.getpid()}"  # several nodes may start in one folder
    write_atomically(folder / FILE, b"%d\n" % number, scratch=scratch)
