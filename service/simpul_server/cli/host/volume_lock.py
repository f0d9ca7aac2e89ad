"""The lock on a volume of the chart's Redis, which keeps a server and a restore from using it at the same time."""

import fcntl
import logging
import os
from pathlib import Path

from simpul_server.restore.volume import LOCK_FILE

log = logging.getLogger("volume_lock")


def lock_for_server(folder: Path) -> None:
    """Waits for a running restore. The lock passes to the program that this process becomes, and ends with it."""
    try:
        descriptor = os.open(folder / LOCK_FILE, os.O_RDWR | os.O_CREAT, 0o600)
        os.set_inheritable(descriptor, True)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            log.info("Waiting for the restore of this volume to end")
            fcntl.flock(descriptor, fcntl.LOCK_SH)
    except OSError as error:
        log.warning("WARNING: %s cannot be locked (%s), so a restore cannot see this server", folder, error.strerror)
