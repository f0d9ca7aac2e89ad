"""`simpul host restore`: the command line of the package `restore` for hosts."""

from pathlib import Path

import click

from simpul_server.cli.common import Failure, Misuse, OperatorCommand
from simpul_server.restore import script
from simpul_server.restore.hosts import Hosts
from simpul_server.restore.platform import RestoreError


@click.command(cls=OperatorCommand)
@click.argument("file", required=False, type=click.Path(path_type=Path))
@click.option(
    "--hosts",
    metavar="ADDRESSES",
    required=True,
    help="The IP addresses of all hosts that are up, separated by commas. The first gets the snapshot.",
)
@click.option("--undo", metavar="HOST/FOLDER", help=script.UNDO_HELP)
@click.option("--list", "lists", is_flag=True, help=script.LIST_HELP)
@click.option("--cancel", is_flag=True, help=script.CANCEL_HELP)
def restore(*, file: Path | None, hosts: str, undo: str | None, lists: bool, cancel: bool) -> None:
    """Replace the data of the hosts' Redis by the snapshot FILE. Run this on your own machine: it uses SSH, as root.

    It checks the snapshot, stops all servers, moves their data aside, and makes the server with the snapshot the
    primary. Leave the nodes running. After a failure, repeat the command.

    \b
    Example:
      simpul host restore --hosts 10.0.0.1,10.0.0.2,10.0.0.3 backup/redis.rdb
    """
    if [file is not None, undo is not None, lists, cancel].count(True) != 1:
        raise Misuse("give exactly one of FILE, --undo, --list and --cancel")
    addresses = hosts.replace(",", " ").split()
    if not addresses:
        raise Misuse("--hosts is empty")
    try:
        script.perform(Hosts(addresses), file, undo, cancel=cancel)
    except RestoreError as error:
        raise Failure(f"the restore failed: {error}") from None


def require_no_mark() -> None:
    if Path(Hosts.folder, Hosts.mark).exists():
        raise Failure("a restore of this host's Redis is unfinished. Repeat `simpul host restore` first")
