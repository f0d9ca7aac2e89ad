"""The lock on a volume of the chart's Redis, which keeps a server and a restore from using it at the same time."""

import fcntl
import logging
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

log = logging.getLogger("volume_lock")

_FILE = "volume.lock"
"""Not the folder itself, whose lock NFS would not show to other machines."""
_UNLOCKED = "WARNING: %s cannot be locked (%s), so the volume does not keep a server and a restore apart"


class VolumeInUse(OSError):
    def __init__(self) -> None:
        super().__init__("a Redis server or another restore is using the volume")


def lock_for_server(folder: Path) -> None:
    """Waits for a running restore. The lock passes to the program that this process becomes, and ends with it."""
    try:
        descriptor = _open(folder)
        os.set_inheritable(descriptor, True)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            log.info("Waiting for the restore of this volume to end")
            fcntl.flock(descriptor, fcntl.LOCK_SH)
    except OSError as error:
        log.warning(_UNLOCKED, folder, error.strerror)


@contextmanager
def locked_for_restore(folder: Path) -> Iterator[None]:
    """Raises VolumeInUse."""
    with ExitStack() as stack:
        try:
            descriptor = _open(folder)
            stack.callback(os.close, descriptor)
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise VolumeInUse from None
        except OSError as error:
            log.warning(_UNLOCKED, folder, error.strerror)
        yield


def _open(folder: Path) -> int:
    return os.open(folder / _FILE, os.O_RDWR | os.O_CREAT, 0o600)
