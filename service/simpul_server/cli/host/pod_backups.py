"""Backs up a release of the Helm chart or a Compose cluster."""

import os
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import click

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups
from simpul_server.cli.host.local_redis import flush, parse_info
from simpul_server.cli.host.machine import run, wait_for

_INFO_TIMEOUT_S = 10.0
_PROBE_BYTES = 1 << 20


def redis_tool(name: str) -> str:
    program = shutil.which(f"redis-{name}") or shutil.which(f"valkey-{name}")
    if not program:
        raise Failure(
            f"this image has neither redis-{name} nor valkey-{name}. Build it from docker/Dockerfile, with apt"
        )
    return program


@dataclass(frozen=True, slots=True)
class RedisServers:
    """The Redis servers of the chart or of Compose. The password is in the variable REDISCLI_AUTH."""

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
        """In a group, a replica takes the load of the download."""
        host, _, port = address.rpartition(":")
        cli = (redis_tool("cli"), *self.cli_options, "--user", "default", "-e", "-h", host, "-p", port)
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


if __name__ == "__main__":
    main()
