"""Backs up a release of the Helm chart or a Compose cluster, and replaces the data in a volume of its Redis."""

import os
import re
import shutil
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import BinaryIO

import click

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, volume_lock
from simpul_server.cli.host.machine import run, wait_for
from simpul_server.cli.host.start_redis import PID_FILE, POSITION_FILE, LocalRedis, flush, parse_info
from simpul_server.cli.host.volume_marks import GROUP_CONF, PRIMARY_MARK, RESTORE_MARK

_INFO_TIMEOUT_S = 10.0
_PROBE_BYTES = 1 << 20
_SCRATCH_PREFIX = "restoring-"


def redis_tool(name: str) -> str:
    program = shutil.which(f"redis-{name}") or shutil.which(f"valkey-{name}")
    if not program:
        raise Failure(
            f"this image has neither redis-{name} nor valkey-{name}. Build it from docker/Dockerfile, with apt"
        )
    return program


@dataclass(frozen=True, slots=True)
class RedisServers:
    """The chart's Redis servers. The password is in the variable REDISCLI_AUTH."""

    addresses: Sequence[str]
    cli_options: Sequence[str] = ()

    def copy_snapshot(self, target: Path) -> None:
        if obstacles := wait_for(lambda: self._download(target), backups.SYNC_WAIT_S):
            raise Failure(f"no Redis server sent a snapshot: {obstacles}")
        run(redis_tool("check-rdb"), target)

    def _download(self, target: Path) -> str:
        """Returns why each server failed, or no text if one succeeded."""
        obstacles = []
        for address in self.addresses:
            try:
                self._download_from(address, target)
            except Failure as failure:
                obstacles.append(failure.message)
            else:
                return ""
        return "; ".join(obstacles)

    def _download_from(self, address: str, target: Path) -> None:
        """A download connects as a replica. Sentinel remembers those of the primary for ever, but sees no others."""
        host, _, port = address.rpartition(":")
        cli = (redis_tool("cli"), *self.cli_options, "-e", "-h", host, "-p", port)
        replication = parse_info(run(*cli, "INFO", "replication", timeout_s=_INFO_TIMEOUT_S))
        has_replicas = len(self.addresses) > 1
        if has_replicas and replication.get("master_link_status") != "up":
            raise Failure(f"{address} is not a replica in sync")
        try:
            run(*cli, "--rdb", target, timeout_s=backups.SAVE_WAIT_S)
        except Failure:
            _probe_disk(target)
            raise


def _probe_disk(partial_download: Path) -> None:
    """Raises OSError if the disk is at fault. That ends the retries, each of which costs Redis a fork and a sync."""
    with partial_download.open("ab") as file:
        file.write(os.urandom(_PROBE_BYTES))
    flush(partial_download)
    partial_download.unlink()


def replace_data(folder: Path, snapshot: BinaryIO) -> Path:
    """Makes the snapshot the data of a stopped Redis, which keeps its role. Returns where the previous data is."""
    local = _saved_settings(folder)
    dump, parts = _data_paths(folder, local)
    aof_name = local.setting("appendfilename", "appendonly.aof")

    for abandoned in folder.glob(f"{_SCRATCH_PREFIX}*"):
        shutil.rmtree(abandoned)
    with tempfile.TemporaryDirectory(prefix=_SCRATCH_PREFIX, dir=folder) as scratch:
        received = Path(scratch, "redis.rdb")
        with received.open("wb") as file:
            shutil.copyfileobj(snapshot, file)
        _check_and_trim(received)
        flush(received)
        prepared, destination = received, dump
        if local.setting("appendonly", "yes") == "yes":
            prepared, destination = Path(scratch, "parts"), parts
            _start_append_only_file(prepared, aof_name, received)

        previous = set_data_aside(folder)
        prepared.rename(destination)
    if not (folder / RESTORE_MARK).exists():
        (folder / GROUP_CONF).unlink(missing_ok=True)  # without a group, every server gets the snapshot
    flush(folder)
    return previous


def set_data_aside(folder: Path) -> Path:
    """Leaves a stopped Redis without data. Returns the new folder that has it."""
    previous = folder / f"before-restore-{datetime.now(UTC):%Y-%m-%dT%H%M%S.%fZ}"
    previous.mkdir()
    companions = (folder / name for name in (PID_FILE, POSITION_FILE, PRIMARY_MARK))
    for path in (*_data_paths(folder, _saved_settings(folder)), *companions):
        if path.exists():
            path.rename(previous / path.name)
    flush(previous)
    flush(folder)
    return previous


def _saved_settings(folder: Path) -> LocalRedis:
    confs = (folder / name for name in (GROUP_CONF, "redis.conf"))
    return LocalRedis(next((conf for conf in confs if conf.exists()), Path(os.devnull)))


def _data_paths(folder: Path, local: LocalRedis) -> tuple[Path, Path]:
    """The snapshot, and the folder of the append-only file."""
    return folder / local.setting("dbfilename", "dump.rdb"), folder / local.setting("appenddirname", "appendonlydir")


def _check_and_trim(snapshot: Path) -> None:
    """`redis-cli --rdb -` leaves a marker after the snapshot, with which Redis refuses an append-only file."""
    report = run(redis_tool("check-rdb"), snapshot)
    if end := re.search(r"(?m)^\[offset (\d+)\] (?:Checksum OK|RDB file was saved with checksum disabled)", report):
        os.truncate(snapshot, int(end[1]))


def _start_append_only_file(parts: Path, name: str, snapshot: Path) -> None:
    """With `appendonly yes`, Redis ignores a snapshot unless it is the base of that file."""
    parts.mkdir()
    base = snapshot.rename(parts / f"{name}.1.base.rdb")
    manifest = parts / f"{name}.manifest"
    manifest.write_text(f"file {base.name} seq 1 type b\n", encoding="utf-8")
    flush(manifest)
    flush(parts)


@click.group(help=__doc__)
def main() -> None:
    os.umask(0o077)


@main.command("back-up")
@click.argument("folder", type=click.Path(path_type=Path))
@click.option("--keep", type=click.IntRange(1), required=True)
@click.option("--node", "urls", multiple=True, required=True, help="The URL of each voter.")
@click.option("--redis", "addresses", multiple=True, help="HOST:PORT of each Redis server of the chart.")
@click.option("--redis-ca", help="The authority of their certificate.")
def back_up(folder: Path, keep: int, urls: Sequence[str], addresses: Sequence[str], redis_ca: str | None) -> None:
    """Add a backup to FOLDER. An incomplete one is kept, but fails the Job, which raises the alert."""
    servers = RedisServers(addresses, ("--tls", "--cacert", redis_ca) if redis_ca else ())
    try:
        made, shortfall = backups.add_backup(folder, keep, urls, servers.copy_snapshot if addresses else None)
    except (Failure, OSError) as error:
        raise Failure(f"the backup failed, and the earlier ones are kept: {error}") from None
    if shortfall:
        raise Failure(f"the backup {made} is incomplete: {shortfall}")
    click.echo(made)


@main.command()
@click.argument("folder", type=click.Path(path_type=Path))
def restore(folder: Path) -> None:
    """Replace the data of the stopped Redis in FOLDER by the snapshot on standard input."""
    try:
        with volume_lock.locked_for_restore(folder):
            previous = replace_data(folder, sys.stdin.buffer)
    except (Failure, OSError) as error:
        raise Failure(f"the snapshot was not restored: {error}") from None
    click.echo(f"restored; the previous data is in {previous}")


@main.command("set-aside")
@click.argument("folder", type=click.Path(path_type=Path))
def set_aside(folder: Path) -> None:
    """Empty the stopped Redis in FOLDER, so that it copies the server of its group that gets the snapshot."""
    try:
        with volume_lock.locked_for_restore(folder):
            if not (folder / RESTORE_MARK).exists():
                raise Failure(f"the volume lacks the file {RESTORE_MARK}, so another restore may have finished")
            previous = set_data_aside(folder)
    except (Failure, OSError) as error:
        raise Failure(f"the data was not moved: {error}") from None
    click.echo(f"emptied; the previous data is in {previous}")


if __name__ == "__main__":
    main()
