"""The commands of `simpul host`. They import their work when they run, because `simpul --help` must work anywhere."""

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import click
from simpul.cli.options import Seconds

from simpul_server.cli.common import Failure, Misuse, OperatorGroup
from simpul_server.cli.host.machine import BACKUP_FOLDER, Machine


def _wait_option(about: str) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    return click.option("--wait", "wait_s", type=Seconds(0), default=120, show_default=True, help=about)


_force_option = click.option(
    "--force", is_flag=True, help="Restart the node even if another voter is down. The cluster may lose its majority."
)


@click.group(cls=OperatorGroup)
def host() -> None:
    """Routine jobs on a host that `simpul init` has set up. Run them there, as root."""


@host.command()
@_wait_option("Seconds to wait for each step.")
def stop(wait_s: float) -> None:
    """Prepare this host for a reboot or a repair: move the Redis primary and the Raft leader away, stop the node, Redis
    and any sentinel, and wait until the other hosts do all the work.

    It refuses while another voter or Redis is down.
    """
    from simpul_server.cli.host import downtime  # noqa: PLC0415

    downtime.stop(Machine.load(), wait_s)


@host.command()
@_wait_option("Seconds to wait until the host is back.")
def start(wait_s: float) -> None:
    """Start what does not run yet, and wait until the node is ready and its Redis is in sync. Then another host may be
    stopped."""
    from simpul_server.cli.host import downtime  # noqa: PLC0415

    downtime.start(Machine.load(), wait_s)


@host.command()
@_wait_option("Seconds to wait until the node is ready.")
@_force_option
def upgrade(*, wait_s: float, force: bool) -> None:
    """Switch the node to the release that upgrade.sh has just installed, and back if it does not become ready.

    upgrade.sh calls this. It refuses while another voter is down, and never activates scripts.
    """
    from simpul_server.cli.host import releases  # noqa: PLC0415

    releases.upgrade(Machine.load(), wait_s, force=force)


@host.command()
@_wait_option("Seconds to wait until the node is ready.")
@_force_option
def rollback(*, wait_s: float, force: bool) -> None:
    """Switch the node to the release that it had before, and back if it does not become ready.

    If you have activated the new scripts, run `simpul scripts rollback` first. If they have raised the layout of the
    data, there is no way back, and both commands refuse.
    """
    from simpul_server.cli.host import releases  # noqa: PLC0415

    releases.rollback(Machine.load(), wait_s, force=force)


@host.command()
@click.option(
    "--to",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    default=BACKUP_FOLDER,
    show_default=True,
    help="Folder for the backups.",
)
@click.option(
    "--keep", type=click.IntRange(1), help="Keep this many backups: the newest, and a protected one. Default: keep all."
)
def backup(folder: Path, keep: int | None) -> None:
    """Save a checked snapshot of Redis, and the keys, tenants and cluster settings, in a new folder. Print its path.

    A failure leaves the earlier backups as they are, and the node reports it in the status and the metrics. If no
    node responds, it saves Redis, and warns.
    """
    from simpul_server.cli.host import backups  # noqa: PLC0415

    backups.back_up(Machine.load(), folder, keep)


@host.command()
@click.argument("step", type=click.Choice(["prepare", "swap", "start"]))
@click.option(
    "--on", "keeper", metavar="ADDRESS", help="For swap: the IP address of the one host that gets the snapshot."
)
@click.option("--undo", is_flag=True, help="For prepare: bring back the data that the last restore has moved aside.")
def restore(*, step: str, keeper: str | None, undo: bool) -> None:
    """Replace the data of a replication group by a snapshot. Run each step on all hosts before the next.

    `prepare` checks the snapshot on standard input, and marks this host, so that its Redis does not start.

    `swap` stops Redis, and moves its data aside. The host of --on gets the snapshot. After `prepare --undo`, leave out
    --on: each host gets its own previous data.

    `start` removes the mark, and starts Redis. Then name the host with the snapshot in `simpul redis failover`.

    Each step can be repeated after a failure.
    """
    from simpul_server.cli.host import restore as steps  # noqa: PLC0415

    if (keeper is not None and step != "swap") or (undo and step != "prepare"):
        raise Misuse("--on belongs to the step swap, and --undo to the step prepare")
    machine = Machine.load()
    try:
        if step == "prepare":
            steps.prepare(machine, None if undo else sys.stdin.buffer)
        elif step == "swap":
            steps.swap(machine, keeper)
        else:
            steps.start(machine)
    except OSError as error:
        raise Failure(f"the step {step} failed: {error}. Correct that, and repeat it") from None


@host.command()
@click.argument("step", type=click.Choice(["prepare", "switch", "folder"]))
@click.option(
    "--failover",
    type=click.Choice(["sentinel", "simpul"]),
    required=True,
    help="Who is to replace a failed Redis primary, as in `simpul init`.",
)
@click.option(
    "--out",
    type=click.Path(path_type=Path),
    default="simpul-cluster",
    show_default=True,
    help="For the step folder: the folder of `simpul init`.",
)
def convert(*, step: str, failover: str, out: Path) -> None:
    """Move from Sentinel to a replication group, or back, while Redis keeps running. Run each step on all hosts before
    the next.

    `prepare` checks that the cluster is healthy. For a group, it also installs the new start command of Redis.

    `switch` needs all nodes to be stopped. It changes REDIS_URL, and removes or installs the sentinel.

    `folder` runs on your own machine. It converts the files from which a replaced host is installed.

    Each step can be repeated after a failure.
    """
    from simpul_server.cli.host import conversion  # noqa: PLC0415

    to_group = failover == "simpul"
    try:
        if step == "prepare":
            conversion.prepare(Machine.load(), to_group=to_group)
        elif step == "switch":
            conversion.switch(Machine.load(), to_group=to_group)
        else:
            conversion.convert_folder(out, to_group=to_group)
    except OSError as error:
        raise Failure(f"the step {step} failed: {error}. Correct that, and repeat it") from None


@host.command("schedule-backups")
def schedule_backups() -> None:
    """Install and start the systemd timer for a daily backup. install.sh and upgrade.sh do this."""
    from simpul_server.cli.host import backups  # noqa: PLC0415

    backups.schedule(Machine.load())
