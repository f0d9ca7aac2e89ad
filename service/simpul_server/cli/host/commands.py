"""The commands of `simpul host`. They import their work when they run, because `simpul --help` must work anywhere."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import click
from simpul.cli.options import Seconds

from simpul_server.cli.common import Failure, Misuse, OperatorGroup
from simpul_server.cli.host.machine import BACKUP_FOLDER, Machine
from simpul_server.cli.host.restore import restore


def _wait_option(about: str) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    return click.option("--wait", "wait_s", type=Seconds(0), default=120, show_default=True, help=about)


_force_option = click.option(
    "--force", is_flag=True, help="Restart the node even if another voter is down. The cluster may lose its majority."
)


@click.group(cls=OperatorGroup)
def host() -> None:
    """Routine jobs on a host that `simpul init` has set up. Run them there as root, unless one says otherwise."""


@host.command()
@_wait_option("Seconds to wait for each step.")
def stop(wait_s: float) -> None:
    """Prepare this host for a reboot or a repair: move the Redis primary and the Raft leader away, stop the node and
    Redis, and wait until the other hosts do all the work.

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
@click.argument("step", type=click.Choice(["prepare", "switch"]), required=False)
@_wait_option("Seconds to wait until the node is ready.")
@_force_option
def upgrade(*, step: str | None, wait_s: float, force: bool) -> None:
    """Switch the node to the release that upgrade.sh has just installed, and back if it does not become ready.

    upgrade.sh calls this. It first gives the Redis servers of `simpul init` the settings of this release, and checks
    Redis for risks. It refuses while another voter is down, and never activates scripts.

    The steps are for an upgrade with all nodes stopped. Run each on all hosts before the next. `prepare` only updates
    and checks Redis. `switch` needs all nodes to be stopped, and does not start this one. Both can be repeated.
    """
    from simpul_server.cli.host import releases  # noqa: PLC0415

    if step and force:
        raise Misuse(f"--force has no effect on the step {step}")
    machine = Machine.load()
    try:
        if step == "prepare":
            releases.prepare(machine)
        elif step == "switch":
            releases.switch(machine)
        else:
            releases.upgrade(machine, wait_s, force=force)
    except OSError as error:
        raise Failure(f"the upgrade failed: {error}. Correct that, and repeat it") from None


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


host.add_command(restore)


@host.command()
@click.argument("step", type=click.Choice(["prepare", "switch", "finish", "folder"]))
@_wait_option("Seconds to wait for Redis and for the node.")
@click.option(
    "--out",
    type=click.Path(path_type=Path),
    default="simpul-cluster",
    show_default=True,
    help="For the step folder: the folder of `simpul init`.",
)
def convert(*, step: str, wait_s: float, out: Path) -> None:
    """Move hosts with Sentinel to a replication group and to this release, while Redis keeps running. Run each step on
    all hosts before the next.

    `prepare` checks that the cluster is healthy, and gives Redis the settings of this release.

    `switch` needs all nodes to be stopped. It removes the sentinel, and changes REDIS_URL and the node's release.

    `finish` needs all nodes to be started. It installs the start command of Redis, and waits until the host is back.

    `folder` runs on your own machine. It updates the files from which a replaced host is installed, also those of a
    group.

    Each step can be repeated after a failure.
    """
    from simpul_server.migrations.hosts import conversion, folder  # noqa: PLC0415

    try:
        if step == "prepare":
            conversion.prepare(Machine.load())
        elif step == "switch":
            conversion.switch(Machine.load(), wait_s)
        elif step == "finish":
            conversion.finish(Machine.load(), wait_s)
        else:
            folder.convert(out)
    except OSError as error:
        raise Failure(f"the step {step} failed: {error}. Correct that, and repeat it") from None


@host.command("schedule-backups")
def schedule_backups() -> None:
    """Install and start the systemd timer for a daily backup. install.sh and upgrade.sh do this."""
    from simpul_server.cli.host import backups  # noqa: PLC0415

    backups.schedule(Machine.load())
