"""The files in a volume of a replication group that keep a server from starting on the wrong data.

The scripts in docker/ use these names too, and may be of another release than the image. So the names never change.
"""

from pathlib import Path

GROUP_CONF = "group.conf"
"""The configuration of a pod in a group. Its volume may have missed writes, which only the nodes can tell."""
RESTORE_MARK = "restore-unfinished"
"""Every volume has it while a restore changes any. Otherwise the newer data of one would overwrite the snapshot."""


def why_blocked(folder: Path, *, is_group: bool) -> str:
    """Why no server may start on this volume, and what to do; empty if one may."""
    if (folder / RESTORE_MARK).exists():
        return (
            "A restore of this volume has not finished. Repeat docker/helm/restore-redis: "
            "docs/operate/kubernetes-backup.md#an-interrupted-restore"
        )
    if not is_group and (folder / GROUP_CONF).exists():
        return (
            "This volume is of a replication group, and may lack writes that another server has. Install without "
            "small=true, or restore a backup: docs/operate/kubernetes-backup.md#restore-into-a-new-release"
        )
    return ""
