"""Switches the node between installed releases.

Each release is a virtual environment in RELEASES, and /opt/simpul is a symbolic link to the one in use. `install.sh`
makes /opt/simpul a folder, which the first upgrade moves there. Its programs name /opt/simpul/bin/python3 as their
interpreter, so they work whenever the link points to it.
"""

import shutil
import signal
import sys
import tomllib
from contextlib import nullcontext, suppress
from pathlib import Path

import click

from simpul_server.cli.common import Failure, Misuse
from simpul_server.cli.host import backups, safety
from simpul_server.cli.host.local_redis import flush
from simpul_server.cli.host.machine import Machine, run, wait_for
from simpul_server.cli.scripts import activation_warning
from simpul_server.migrations.hosts import old_hosts, redis_settings, start_command
from simpul_server.store.lua_build.bundle import shipped

CURRENT = Path("/opt/simpul")
RELEASES = Path("/opt/simpul-releases")
PREVIOUS = RELEASES / "previous"
_RUN_THE_SCRIPT = "run upgrade.sh of the new release, which installs the program for this command"


class _NodeExited(Exception):
    """The node ended after its start, so waiting for it is useless."""


def upgrade(machine: Machine, wait_s: float, *, force: bool) -> None:
    """Switches to the release that runs this command, while the other nodes keep serving."""
    release = own_release()
    if release == CURRENT.resolve():
        raise Misuse(_RUN_THE_SCRIPT)
    old_hosts.require_no_sentinel(machine)
    old_hosts.require_rolling_upgrade(machine, CURRENT)
    _require_readable_data(machine, release)
    if not force:
        safety.require_other_voters(machine)
    _make_redis_safe(machine)
    _switch(machine, release, wait_s, force=force)
    _complete(machine, release)
    click.echo(_next_step(machine))


def prepare(machine: Machine) -> None:
    """The first step of an upgrade for which all nodes stop."""
    _require_upgradable(machine, own_release())
    click.echo(f"{machine.name} is prepared. When all hosts are, stop all nodes.")


def switch(machine: Machine) -> None:
    """The second step. It does not start the node, which could not become ready without the others."""
    release = own_release()
    safety.require_stopped_nodes(machine)
    _require_upgradable(machine, release)
    link_stopped_node(machine, release)
    click.echo(f"{machine.name} is switched. When all hosts are, start all nodes.")


def rollback(machine: Machine, wait_s: float, *, force: bool) -> None:
    if not PREVIOUS.exists():
        raise Failure("this host has no previous release: it was never upgraded with upgrade.sh")
    old_hosts.require_rolling_rollback(PREVIOUS)
    _require_readable_data(machine, PREVIOUS.resolve())
    _switch(machine, PREVIOUS.resolve(), wait_s, force=force)


def own_release() -> Path:
    """The release that runs this command. Raises Misuse unless upgrade.sh has installed it."""
    release = Path(sys.prefix).resolve()
    if release.parent != RELEASES.resolve():
        raise Misuse(_RUN_THE_SCRIPT)
    return release


def link_stopped_node(machine: Machine, release: Path) -> None:
    """Makes the node use this release from its next start on."""
    _remember(_current_release(), release)
    _link(CURRENT, release)
    _complete(machine, release)


def _require_upgradable(machine: Machine, release: Path) -> None:
    old_hosts.require_no_sentinel(machine)
    _require_readable_data(machine, release)
    _make_redis_safe(machine)


def _make_redis_safe(machine: Machine) -> None:
    """This precedes the node's stop, because the new node would not become ready on a Redis with a risk."""
    if machine.is_in_group:
        redis_settings.update_servers(machine)
        start_command.install()
    safety.require_accepted_risks(machine.settings)


def _complete(machine: Machine, release: Path) -> None:
    """Installs the backup timer, and deletes the releases that are no longer needed."""
    backups.schedule(machine, keep_disabled=True)
    old_hosts.report_old_backup_job()
    for folder in sorted(RELEASES.resolve().iterdir(), key=Path.is_symlink, reverse=True):
        if (folder / "pyvenv.cfg").exists() and folder.resolve() not in (release, PREVIOUS.resolve()):
            if folder.is_symlink():
                folder.unlink()
            else:
                shutil.rmtree(folder)


def _require_readable_data(machine: Machine, release: Path) -> None:
    """Refuses a release that could never become ready."""
    for file in release.glob("lib/*/site-packages/simpul_server/_lua/layout.toml"):
        readable, layout = max(tomllib.loads(file.read_text(encoding="utf-8"))["reads"]), _data_layout(machine)
        if layout > readable:
            raise Failure(
                f"there is no way back to the release in {release}: the data has layout {layout} since `simpul scripts "
                f"activate`, and that release reads up to {readable}. Nothing was changed"
            )


def _data_layout(machine: Machine) -> int:
    """The highest that a node reports, or 0. If no node responds, a switch may be the only way to start one."""
    layouts = [0]
    for url in dict.fromkeys(machine.settings.known_urls):
        with suppress(Failure):
            layouts.append(safety.query(url, "/scripts")["layout"])
    return max(layouts)


def _switch(machine: Machine, release: Path, wait_s: float, *, force: bool) -> None:
    with nullcontext() if force else safety.permission_to_stop(machine):
        former = _current_release()
        # Neither a lost SSH connection nor Ctrl-C may leave the node stopped.
        for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_IGN)
        run("systemctl", "stop", "simpul")
    try:
        problem = _restart_with(machine, release, wait_s)
    except (Failure, OSError) as error:
        problem = str(error)
    if problem:
        problem_of_former = _restart_with(machine, former, wait_s)
        outcome = f"is not ready either: {problem_of_former}" if problem_of_former else "runs again"
        raise Failure(
            f"{machine.name} did not become ready after the switch: {problem}. The former release {outcome}. "
            "See journalctl -u simpul"
        )
    _remember(former, release)
    click.echo(f"{machine.name} is ready with {run(CURRENT / 'bin/simpul', 'version')}")


def _remember(former: Path, release: Path) -> None:
    """A repeated upgrade must not displace the release that a rollback needs."""
    if not PREVIOUS.exists() or PREVIOUS.resolve() == release or _code_of(former) != _code_of(release):
        _link(PREVIOUS, former)


def _code_of(release: Path) -> set[bytes]:
    """The names and hashes of Simpul's files, as pip has recorded them."""
    records = release.glob("lib/*/site-packages/simpul-*.dist-info/RECORD")
    lines = (line for record in records for line in record.read_bytes().splitlines())
    return {line for line in lines if line.startswith((b"simpul/", b"simpul_server/")) and b".pyc," not in line}


def _current_release() -> Path:
    if not CURRENT.is_symlink():
        first = RELEASES / "first"
        try:
            if CURRENT.exists():  # an interrupted attempt may have moved it already
                CURRENT.rename(first)
            CURRENT.symlink_to(first)
        except OSError as error:
            raise Failure(f"{CURRENT} cannot be moved to {RELEASES}: {error.strerror}") from None
    return CURRENT.resolve()


def _link(link: Path, target: Path) -> None:
    scratch = link.with_suffix(".new")
    scratch.unlink(missing_ok=True)
    scratch.symlink_to(target)
    scratch.replace(link)
    flush(link.parent)


def _restart_with(machine: Machine, release: Path, wait_s: float) -> str:
    """Returns why the node did not become ready, or no text."""

    def process_id() -> str:
        return run("systemctl", "show", "--value", "--property=MainPID", "simpul")

    def obstacle() -> str:
        if started == "0" or process_id() != started:
            raise _NodeExited
        return safety.node_obstacle(machine)

    run("systemctl", "stop", "simpul")
    _link(CURRENT, release)
    run("systemctl", "start", "simpul")
    started = process_id()
    try:
        return wait_for(obstacle, wait_s)
    except _NodeExited:
        return "the node exited"


def _next_step(machine: Machine) -> str:
    try:
        own, nodes = safety.query(machine.url, "/scripts"), safety.query(machine.url, "/cluster")["nodes"]
    except Failure as failure:
        return f"Check `simpul status` before you go on: {failure.message}"
    if own["version"] == own["shipped"]:
        return "Its scripts are active already. Upgrade the remaining hosts, if there are any."
    others = (node for url, node in nodes.items() if url != machine.url)
    if remaining := sorted(node["name"] for node in others if node["shipped"] != own["shipped"]):
        return f"Next, upgrade {', '.join(remaining)}."
    warning = activation_warning(own, shipped().layout)
    return f"All nodes are upgraded. To finish{warning}, run on your own machine: simpul scripts activate"
