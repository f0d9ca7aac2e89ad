"""The result of the last backup. `simpul host backup` writes it into the data folder, and the node reports it."""

import os
import tempfile
from pathlib import Path
from typing import Annotated

import msgspec

FILE_NAME = "backup-status.json"


class BackupStatus(msgspec.Struct, frozen=True):
    succeeded_at_s: Annotated[float, msgspec.Meta(ge=0, le=2**35)]
    """When the last good backup ended, in seconds since 1970. Before the first one, when the timer was installed."""
    error: str = ""
    """Why the last attempt failed; empty if it succeeded."""


def read(data_folder: Path) -> BackupStatus | None:
    """None if this host makes no backups."""
    try:
        return msgspec.json.decode((data_folder / FILE_NAME).read_bytes(), type=BackupStatus)
    except FileNotFoundError:
        return None
    except (OSError, msgspec.DecodeError) as error:
        return BackupStatus(0, f"{FILE_NAME} cannot be read: {error}")


def write(data_folder: Path, status: BackupStatus) -> None:
    """Replaces the file, and gives it to the owner of the folder. Raises OSError."""
    # Root writes into a folder of the node's user, so the name must be new: an existing one could be a symbolic link.
    descriptor, scratch = tempfile.mkstemp(prefix=FILE_NAME, dir=data_folder)
    try:
        with open(descriptor, "wb") as file:
            folder = data_folder.stat()
            os.fchown(descriptor, folder.st_uid, folder.st_gid)
            file.write(msgspec.json.encode(status))
            file.flush()
            os.fsync(descriptor)
        os.replace(scratch, data_folder / FILE_NAME)
    finally:
        Path(scratch).unlink(missing_ok=True)
