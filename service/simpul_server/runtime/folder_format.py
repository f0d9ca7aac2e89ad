"""The version of the files in a data folder. It is stored in the file `simpul-format`."""

import os
from pathlib import Path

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
        write_durably(path, b"%d\n" % _USUAL_FORMAT)


def mark_replicated(folder: Path) -> None:
    """Makes releases without `simpul up --replicas` refuse an opened folder. Raises OSError.

    They would miss newer data in the folder of a replica. The mark stays after the run, because they also cannot read a
    Raft log that has used a replication group.
    """
    write_durably(folder / FILE, b"%d\n" % _REPLICATED_FORMAT)
    sync_folder(folder)


def write_durably(path: Path, content: bytes) -> None:
    """After a power failure, the file has either its old or its new content."""
    scratch = path.with_name(f"{path.name}-{os.getpid()}")  # several nodes may start in one folder
    with scratch.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    scratch.replace(path)


def sync_folder(folder: Path) -> None:
    """Writes the names in a folder to the disk."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
