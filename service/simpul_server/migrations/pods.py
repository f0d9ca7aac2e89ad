"""Converts the volume of a Redis pod that Sentinel has managed. The Helm chart runs this before a group's server.

docker/helm/stop-in-sync names the primary in the sentinel.conf of each volume, once nothing can write or fail over.
A sentinel's pod writes that file anew when it starts, so an outdated mark cannot remain.

Restarted copies do not show that they are equal, and the leader chooses a first primary only if that overwrites
nothing. So the replicas set their data aside. The leader waits for all three servers, and so for three valid marks.
"""

import logging
import os
import re
import sys
from pathlib import Path

from simpul_server.cli.host import volume_lock
from simpul_server.cli.host.local_redis import LocalRedis
from simpul_server.runtime.private_files import sync_folder

log = logging.getLogger("migrations.pods")

SENTINEL_CONF = "sentinel.conf"
REPLICA_DATA = "before-group"
"""The folder in which a former replica keeps its data."""
_MARK = re.compile(r"(?m)^# stopped in sync with (\S+)$")
_FILES_WITH_ROLES = ("redis.conf", "redis.pid", "confirmed-offset")


class NotStoppedInSync(Exception):
    def __init__(self) -> None:
        super().__init__(
            "This volume is of a release with Sentinel that was not stopped in sync, so it may lack writes that "
            "another server has. Go back to the previous chart and image, and run docker/helm/stop-in-sync: "
            "docs/operate/earlier-releases.md#move-the-chart-from-sentinel-to-a-group"
        )


def convert_volume(folder: Path, server: str) -> None:
    """Raises NotStoppedInSync before it changes anything. Repeating an interrupted call finishes it."""
    mark = _MARK.search((folder / SENTINEL_CONF).read_text(encoding="utf-8"))
    if mark is None:
        raise NotStoppedInSync
    if server != mark[1] and (folder / "redis.conf").exists():
        _set_data_aside(folder)
        log.info("This server will copy %s. Its previous data is in %s", mark[1], folder / REPLICA_DATA)
    for name in (*_FILES_WITH_ROLES, SENTINEL_CONF):
        (folder / name).unlink(missing_ok=True)
        sync_folder(folder)


def _set_data_aside(folder: Path) -> None:
    local = LocalRedis(folder / "redis.conf")
    kept = folder / REPLICA_DATA
    kept.mkdir(exist_ok=True)
    for name in (local.setting("appenddirname", "appendonlydir"), local.setting("dbfilename", "dump.rdb")):
        if (folder / name).exists():
            (folder / name).rename(kept / name)
    sync_folder(kept)
    sync_folder(folder)


def main() -> None:
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    os.umask(0o077)
    folder = Path("/data")
    volume_lock.lock_for_server(folder)
    try:
        convert_volume(folder, os.environ["POD_NAME"])
    except NotStoppedInSync as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
