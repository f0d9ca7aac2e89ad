"""Replaces the data of this host's server in a replication group: the steps of `simpul host restore`.

The leader prefers the newest data. So one server that starts with its previous data would overwrite the snapshot. To
prevent that, every host is marked before any data is moved, and its Redis does not start until its own data is aside.
"""

import os
import re
import shutil
import time
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import BinaryIO

import click

from simpul_server.cli.common import Failure, Misuse
from simpul_server.cli.host.machine import REDIS_FOLDER, Machine, redis_info, replace_file, run, unit_property
from simpul_server.cli.host.redis_unit import RESTORE_MARK, UNIT
from simpul_server.cli.host.start_redis import LocalRedis, flush
from simpul_server.settings import redis_url

_STAGED = "restore-staged"
"""A folder with the files that replace the data. It stays until the last step, so that a swap can be repeated."""
_UNDO_FLAG, _SWAPPED_FLAG = "is-undo", "is-swapped"
"""Empty files in that folder."""
_LATEST = "before-restore"
"""A link to the folder with the data that the last finished restore has moved aside."""
_ROLE_FILE = "role"


def prepare(machine: Machine, snapshot: BinaryIO | None) -> None:
    """Without a snapshot, it prepares the undo of the last restore."""
    _require_group(machine)
    if RESTORE_MARK not in unit_property(UNIT.name, "ExecStartPre"):
        raise Failure(f"{UNIT.name} would start during the restore. Give it the ExecStartPre of `simpul init`")
    if _local_redis().setting("appendonly") != "yes":
        raise Failure("redis.conf lacks `appendonly yes`, so Redis would ignore the restored file. Nothing was changed")
    staged, scratch = REDIS_FOLDER / _STAGED, REDIS_FOLDER / f"{_STAGED}.new"
    _remove(scratch)
    scratch.mkdir(mode=0o700)
    try:
        if snapshot is None:
            _stage_previous_data(scratch)
        else:
            _stage_snapshot(snapshot, scratch)
        _hand_to_redis(scratch)
        _remove(staged)
        scratch.rename(staged)
    finally:
        _remove(scratch)
    if not _mark().exists():
        replace_file(_mark(), f"{_LATEST}-{datetime.now(UTC):%Y-%m-%dT%H%M%S.%fZ}".encode())
    click.echo(f"{machine.name} is prepared. Its Redis keeps running, but does not start again until the restore ends.")


def swap(machine: Machine, keeper: str | None) -> None:
    """`keeper` is the IP address of the host that gets the snapshot."""
    _require_group(machine)
    staged = REDIS_FOLDER / _STAGED
    if not (_mark().exists() and staged.exists()):
        raise Failure(f"{machine.name} is not prepared. Run `simpul host restore prepare` on all hosts first")
    is_undo, hosts = (staged / _UNDO_FLAG).exists(), _hosts(machine)
    if is_undo and keeper is not None:
        raise Misuse("an undo gives each host its own previous data. Leave out --on")
    if not is_undo and keeper not in hosts:
        raise Misuse(f"name the one host that gets the snapshot with --on: one of {', '.join(hosts)}")

    (staged / _SWAPPED_FLAG).unlink(missing_ok=True)
    previous = _stop_and_move_aside()
    gets_data = is_undo or keeper == machine.address
    if gets_data:
        for source in filter(Path.exists, _data_paths(staged)):
            _copy(source, REDIS_FOLDER / source.name, as_links=True)
            _hand_to_redis(REDIS_FOLDER / source.name)
    flush(REDIS_FOLDER)
    replace_file(staged / _SWAPPED_FLAG, b"")
    role = (previous / _ROLE_FILE).read_text(encoding="utf-8").strip()
    outcome = "has the restored data" if gets_data else "is empty"
    click.echo(f"{machine.name} {outcome}. Its previous data is in {previous}, and its role was: {role}.")


def start(machine: Machine) -> None:
    _require_group(machine)
    staged = REDIS_FOLDER / _STAGED
    if _mark().exists():
        if not (staged / _SWAPPED_FLAG).exists():
            raise Failure(f"{machine.name} still has its data. Run `simpul host restore swap` on all hosts first")
        _require_others_stopped(machine)
        link = REDIS_FOLDER / _LATEST
        link.unlink(missing_ok=True)
        link.symlink_to(_previous_folder().name)
        _mark().unlink()
        flush(REDIS_FOLDER)
    _remove(staged)
    run("systemctl", "start", UNIT.name)
    click.echo(f"The Redis of {machine.name} is started.")


def require_no_mark() -> None:
    if _mark().exists():
        raise Failure("a restore of this host's Redis is unfinished. Finish the steps of `simpul host restore` first")


def _require_group(machine: Machine) -> None:
    if not machine.is_in_group:
        raise Failure("this host has no server of a replication group. See docs/operate/backup.md#restore-redis")


def _require_others_stopped(machine: Machine) -> None:
    """A server that is older than the mark was left out of the swap. One that does not respond cannot be judged."""
    marked_for_s = time.time() - _mark().stat().st_mtime
    for host in _hosts(machine):
        try:
            uptime_s = int(redis_info("-h", host)["uptime_in_seconds"])
        except Failure:
            continue
        if uptime_s > marked_for_s:
            raise Failure(
                f"the Redis of {host} still runs with its previous data, which would overwrite the restored data. "
                "Run the steps prepare and swap there first"
            )


# The files


def _mark() -> Path:
    """Its text is the name of the folder for the previous data."""
    return REDIS_FOLDER / RESTORE_MARK


def _previous_folder() -> Path:
    return REDIS_FOLDER / _mark().read_text(encoding="utf-8")


def _local_redis() -> LocalRedis:
    return LocalRedis(REDIS_FOLDER / "redis.conf")


def _hosts(machine: Machine) -> list[str]:
    return [redis_url.split(seed)[0] for seed in redis_url.parse(machine.settings.redis_url).seeds]


def _data_paths(folder: Path) -> tuple[Path, Path]:
    """The folder of the append-only file, and the snapshot."""
    local = _local_redis()
    return folder / local.setting("appenddirname", "appendonlydir"), folder / local.setting("dbfilename", "dump.rdb")


def _stage_snapshot(snapshot: BinaryIO, folder: Path) -> None:
    """With `appendonly yes`, Redis ignores a snapshot unless it is the base of that file."""
    if snapshot.isatty():
        raise Misuse("give the snapshot on standard input: simpul host restore prepare < redis.rdb")
    parts, name = _data_paths(folder)[0], _local_redis().setting("appendfilename", "appendonly.aof")
    parts.mkdir()
    base = parts / f"{name}.1.base.rdb"
    with base.open("wb") as file:
        shutil.copyfileobj(snapshot, file)
    try:
        report = run("redis-check-rdb", base)
    except Failure as failure:
        raise Failure(f"this Redis cannot load the snapshot, so nothing was changed: {failure.message}") from None
    # `redis-cli --rdb -` leaves a marker after the snapshot, with which Redis refuses an append-only file.
    if end := re.search(r"(?m)^\[offset (\d+)\] (?:Checksum OK|RDB file was saved with checksum disabled)", report):
        os.truncate(base, int(end[1]))
    (parts / f"{name}.manifest").write_text(f"file {base.name} seq 1 type b\n", encoding="utf-8")


def _stage_previous_data(folder: Path) -> None:
    if _mark().exists() and not (REDIS_FOLDER / _STAGED / _UNDO_FLAG).exists():
        raise Failure("a restore is unfinished. Finish its steps on all hosts, and then undo it")
    previous = REDIS_FOLDER / _LATEST
    if not previous.exists():
        raise Failure(f"there is no restore to undo: {previous} does not exist")
    for source in filter(Path.exists, _data_paths(previous)):
        _copy(source, folder / source.name, as_links=False)
    (folder / _UNDO_FLAG).touch()


def _stop_and_move_aside() -> Path:
    """Leaves Redis without data, and returns the folder that has it. That folder appears only when it is complete."""
    previous = _previous_folder()
    if previous.exists():  # Redis has not run since, so its folder has only what an earlier swap has put there
        run("systemctl", "stop", UNIT.name)
        for path in _data_paths(REDIS_FOLDER):
            _remove(path)
        return previous
    partial = previous.with_name(f"{previous.name}.part")
    partial.mkdir(mode=0o700, exist_ok=True)
    if not (partial / _ROLE_FILE).exists():
        replace_file(partial / _ROLE_FILE, f"{_role()}\n".encode())
    run("systemctl", "stop", UNIT.name)
    for path in filter(Path.exists, _data_paths(REDIS_FOLDER)):
        path.rename(partial / path.name)
    flush(partial)
    partial.rename(previous)
    flush(REDIS_FOLDER)
    return previous


def _role() -> str:
    with suppress(Failure):
        return "primary" if redis_info()["role"] == "master" else "replica"
    return "stopped"


def _copy(source: Path, target: Path, *, as_links: bool) -> None:
    copy_file = os.link if as_links else shutil.copyfile
    if source.is_dir():
        shutil.copytree(source, target, copy_function=copy_file)
    else:
        copy_file(source, target)


def _hand_to_redis(top: Path) -> None:
    """Gives a file or a folder to the user of Redis, and flushes it."""
    owner = REDIS_FOLDER.stat()
    for path in (*top.rglob("*"), top):
        os.chown(path, owner.st_uid, owner.st_gid, follow_symlinks=False)
        flush(path)


def _remove(path: Path) -> None:
    if path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)
