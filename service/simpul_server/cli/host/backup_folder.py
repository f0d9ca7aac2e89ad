"""The backups in a folder: their names, their rotation, and the protection of the last one before a loss."""

import json
import re
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from simpul.common.output.shell_command import quoted

from simpul_server.cli.common import note

EXPORT_FILE = "cluster.json"
_PROTECTED_LINK = "protected"
_NAME = re.compile(r"\d{4}-\d\d-\d\dT\d{6}\.\d{3}Z")


@dataclass(frozen=True, slots=True)
class Backup:
    path: Path
    ended_at_s: float
    export: dict[str, Any]
    """Empty if the backup has no readable export."""
    exported_at_s: float
    """When a node last supplied the export. It is the file's modification time, which a carried-over export keeps."""

    @property
    def cluster_id(self) -> str:
        return str(self.export.get("cluster_id", ""))


def new_name() -> str:
    now = datetime.now(UTC)
    return f"{now:%Y-%m-%dT%H%M%S}.{now.microsecond // 1000:03}Z"


def read_backups(folder: Path) -> list[Backup]:
    """Returns the oldest first."""
    return [_read_backup(path) for path in sorted(folder.iterdir()) if _NAME.fullmatch(path.name)]


def _read_backup(path: Path) -> Backup:
    ended_at_s = datetime.fromisoformat(path.name).timestamp()
    file = path / EXPORT_FILE
    try:
        export = dict(json.loads(file.read_bytes()))
        modified_at_s = file.stat().st_mtime
    except (OSError, ValueError, TypeError):
        return Backup(path, ended_at_s, export={}, exported_at_s=ended_at_s)
    # A folder that was copied from another disk may have later modification times.
    return Backup(path, ended_at_s, export, exported_at_s=min(modified_at_s, ended_at_s))


def set_link(link: Path, backup: Path) -> None:
    scratch = link.with_name(f".{link.name}")
    scratch.unlink(missing_ok=True)
    scratch.symlink_to(backup.name)
    scratch.replace(link)


def protect_after_loss(earlier: Sequence[Backup], cluster_id: str, emptied_at_s: Sequence[float]) -> None:
    """Protects the backup that precedes a new cluster id or an emptied partition, unless one is protected already."""
    if not earlier or earlier[-1].path.with_name(_PROTECTED_LINK).exists():
        return
    newest = earlier[-1]
    losses_at_s = [at_s for at_s in emptied_at_s if at_s > newest.exported_at_s]
    has_new_id = cluster_id and newest.cluster_id and cluster_id != newest.cluster_id
    if not losses_at_s and not has_new_id:
        return
    preceding = [backup for backup in earlier if all(backup.ended_at_s < at_s for at_s in losses_at_s)] or [newest]
    # A backup with a carried-over export may be empty already, because no node was there to notice the loss.
    complete = next(backup for backup in preceding if backup.exported_at_s == preceding[-1].exported_at_s)
    set_link(complete.path.with_name(_PROTECTED_LINK), complete.path)


def rotate(folder: Path, earlier: Sequence[Backup], keep: int | None) -> None:
    """Deletes the oldest of the earlier backups. `keep` includes the new one and the protected one."""
    link = folder / _PROTECTED_LINK
    protected = link.resolve().name if link.is_symlink() and link.exists() else None
    if protected:
        subject = f"the backup {protected} is the last one from before a new cluster id or an emptied Redis"
        if keep == 1:
            note(f"{subject}, and is deleted now. To protect such a backup, keep at least 2")
            link.unlink()
        else:
            note(f"{subject}, and is protected. When you no longer need it, run: rm {quoted(str(link))}")
    if keep:
        by_priority = sorted(earlier, key=lambda backup: (backup.path.name == protected, backup.path), reverse=True)
        for backup in by_priority[keep - 1 :]:
            shutil.rmtree(backup.path)
