"""Backs up this host's Redis and the cluster's keys, tenants and settings, and installs the timer for that."""

import errno
import fcntl
import os
import shutil
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import click

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host import backup_folder
from simpul_server.cli.host.backup_export import write_export
from simpul_server.cli.host.local_redis import flush
from simpul_server.cli.host.machine import (
    BACKUP_FOLDER,
    REDIS_FOLDER,
    Machine,
    redis,
    redis_info,
    run,
    wait_for,
)
from simpul_server.runtime import backup_status
from simpul_server.runtime.backup_status import BackupStatus

SYNC_WAIT_S = 60.0
SAVE_WAIT_S = 3_600.0
_SPARE_BYTES = 8 << 20
_UNITS = Path("/etc/systemd/system")

_SERVICE = """\
[Unit]
Description=Backup of Simpul
After=simpul.service simpul-redis.service

[Service]
Type=oneshot
ExecStart=/opt/simpul/bin/simpul host backup --keep 7
Nice=10
"""
_TIMER = """\
[Unit]
Description=Daily backup of Simpul

[Timer]
OnCalendar=03:00 UTC
RandomizedDelaySec=1h
Persistent=true

[Install]
WantedBy=timers.target
"""


def schedule(machine: Machine, *, keep_disabled: bool = False) -> None:
    """Installs the timer. With `keep_disabled`, one that the operator has disabled stays so."""
    timer = _UNITS / "simpul-backup.timer"
    is_new = not os.path.lexists(timer)
    try:
        (_UNITS / "simpul-backup.service").write_text(_SERVICE, encoding="utf-8")
        timer.write_text(_TIMER, encoding="utf-8")
        run("systemctl", "daemon-reload")
        if keep_disabled and not is_new:
            return
        if backup_status.read(_data_folder(machine)) is None:
            backup_status.write(_data_folder(machine), BackupStatus(time.time()))
    except OSError as error:
        raise Failure(f"the backup timer cannot be installed: {error}") from None
    run("systemctl", "enable", "--now", timer.name)
    click.echo(f"{timer.name} writes a backup to {BACKUP_FOLDER} every night. Copy the backups to another place.")


def back_up(machine: Machine, folder: Path, keep: int | None) -> None:
    """Makes one backup, and records the result for the node's monitoring. Without `keep` it deletes none, because the
    operator may have given the timer a larger number than any default."""
    data_folder = _data_folder(machine)
    copy_snapshot = _copy_snapshot if machine.has_redis else None
    try:
        made, shortfall = add_backup(folder, keep, machine.settings.known_urls, copy_snapshot)
        backup_status.write(data_folder, BackupStatus(time.time(), shortfall))
    except (Failure, OSError) as error:
        before = backup_status.read(data_folder)
        try:
            backup_status.write(data_folder, BackupStatus(before.succeeded_at_s if before else 0, str(error)))
        except OSError as second:
            note(f"the node cannot be notified of the failure: {second}")
        raise Failure(f"the backup failed, and the earlier ones are kept: {error}") from None
    if shortfall:
        note(f"this backup is incomplete: {shortfall}")
    click.echo(made)


def add_backup(
    folder: Path, keep: int | None, urls: Sequence[str], copy_snapshot: Callable[[Path], None] | None
) -> tuple[Path, str]:
    """Returns the new backup, and what monitoring should report about it. Raises Failure or OSError."""
    try:
        with _exclusive(folder):
            earlier = backup_folder.read_backups(folder)
            made, shortfall = _write_backup(folder, earlier, urls, copy_snapshot)
            backup_folder.rotate(folder, earlier, keep)
    except OSError as error:
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            raise Failure(f"the disk of {folder} is full ({error.strerror}). Enlarge it, or delete a backup") from None
        raise
    return made, shortfall


def _data_folder(machine: Machine) -> Path:
    return Path(machine.settings.data_dir)


@contextmanager
def _exclusive(folder: Path) -> Iterator[None]:
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def _write_backup(
    folder: Path,
    earlier: Sequence[backup_folder.Backup],
    urls: Sequence[str],
    copy_snapshot: Callable[[Path], None] | None,
) -> tuple[Path, str]:
    scratch = folder / ".incomplete"
    shutil.rmtree(scratch, ignore_errors=True)
    scratch.mkdir(mode=0o700)
    try:
        export = write_export(urls, scratch / backup_folder.EXPORT_FILE, earlier, has_redis=copy_snapshot is not None)
        if copy_snapshot:
            copy_snapshot(scratch / "redis.rdb")
        for path in (*scratch.iterdir(), scratch):
            flush(path)
        # Before the rename, because the next run compares only with the newest backup.
        backup_folder.protect_after_loss(earlier, export.cluster_id, export.emptied_at_s)
        made = scratch.rename(folder / backup_folder.new_name())
    finally:
        shutil.rmtree(scratch, ignore_errors=True)
    backup_folder.set_link(folder / "latest", made)
    flush(folder)
    return made, export.shortfall


def _copy_snapshot(target: Path) -> None:
    """Redis saves to its own folder. `redis-cli --rdb` would connect as a replica, which a primary then counts."""
    snapshot = REDIS_FOLDER / "dump.rdb"
    had_snapshot = snapshot.exists()
    if obstacle := wait_for(_sync_obstacle, SYNC_WAIT_S):
        raise Failure(obstacle)
    info = redis_info()
    _require_room(REDIS_FOLDER, _room_for_snapshot(info))
    if obstacle := wait_for(_start_saving, SYNC_WAIT_S) or wait_for(_saving_obstacle, SAVE_WAIT_S):
        raise Failure(obstacle)
    if redis_info()["rdb_last_bgsave_status"] != "ok":
        raise Failure("Redis could not save a snapshot: see journalctl -u simpul-redis")
    try:
        # The disk may be that of Redis and of the Raft log, which must keep room for their next files.
        _require_room(target.parent.parent, 3 * snapshot.stat().st_size)
    except Failure:
        if info["aof_enabled"] == "1" and not had_snapshot:
            snapshot.unlink()
        raise
    shutil.copyfile(snapshot, target)
    run("redis-check-rdb", target)


def _room_for_snapshot(info: dict[str, str]) -> int:
    """A snapshot is hardly larger than the data in memory or in the append-only file, which keeps growing meanwhile."""
    size = min(int(info[name]) for name in ("used_memory", "aof_current_size") if name in info)
    return size + size // 4 + _SPARE_BYTES


def _require_room(folder: Path, needed: int) -> None:
    if (free := shutil.disk_usage(folder).free) < needed:
        raise Failure(f"{folder} has {free >> 20} MiB free, and needs {(needed >> 20) + 1} MiB")


def _sync_obstacle() -> str:
    info = redis_info()
    is_current = info.get("master_link_status") == "up" if info["role"] == "slave" else info["connected_slaves"] != "0"
    return "" if is_current else "the Redis of this host is cut off from the others, so its data may be old"


def _start_saving() -> str:
    """Redis refuses BGSAVE while it saves or rewrites its append-only file, so this is repeated."""
    redis("BGSAVE")
    return ""


def _saving_obstacle() -> str:
    return "Redis has not finished its snapshot" if redis_info()["rdb_bgsave_in_progress"] == "1" else ""
