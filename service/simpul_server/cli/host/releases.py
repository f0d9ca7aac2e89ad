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
from simpul_server.cli.host.machine import Machine, run, wait_for
from simpul_server.cli.host.redis_upgrade import upgrade_redis
from simpul_server.cli.scripts import activation_warning
from simpul_server.store.lua_build.bundle import shipped

CURRENT = Path("/opt/simpul")
RELEASES = Path("/opt/simpul-releases")
PREVIOUS = RELEASES / "previous"


class _NodeExited(Exception):
    """The node ended after its start, so waiting for it is useless."""


def upgrade(machine: Machine, wait_s: float, *, force: bool) -> None:
    """Switches to the release that runs this command."""
    release = Path(sys.prefix).resolve()
    if release.parent != RELEASES.resolve() or release == CURRENT.resolve():
        raise Misuse("run upgrade.sh of the new release, which installs it and then calls this command")
    _require_readable_data(machine, release)
    _switch(machine, release, wait_s, force=force)
    if machine.has_redis:
        upgrade_redis(machine)
    backups.schedule(machine, keep_disabled=True)
    for folder in RELEASES.resolve().iterdir():
        if (folder / "pyvenv.cfg").exists() and folder.resolve() not in (release, PREVIOUS.resolve()):
            shutil.rmtree(folder)
    click.echo(_next_step(machine))


def rollback(machine: Machine, wait_s: float, *, force: bool) -> None:
    if not PREVIOUS.exists():
        raise Failure("this host has no previous release: it was never upgraded with upgrade.sh")
    _require_readable_data(machine, PREVIOUS.resolve())
    _switch(machine, PREVIOUS.resolve(), wait_s, force=force)


def _require_readable_data(machine: Machine, release: Path) -> None:
    """Refuses a release that could never become ready."""
    if machine.is_in_group and not any(release.glob("lib/*/site-packages/simpul_server/store/topology/group.py")):
        raise Failure(
            f"there is no way back to the release in {release}: it cannot read the Raft log of a cluster that has used "
            "a replication group. Nothing was changed"
        )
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
    if not PREVIOUS.exists() or PREVIOUS.resolve() == release or _code_of(former) != _code_of(release):
        _link(PREVIOUS, former)  # a repeated upgrade must not displace the release that a rollback needs
    click.echo(f"{machine.name} is ready with {run(CURRENT / 'bin/simpul', 'version')}")


def _code_of(release: Path) -> set[bytes]:
    """The names and hashes of Simpul's files, as pip has recorded them."""
    records = release.glob("lib/*/site-packages/simpul-*.dist-info/RECORD")
    lines = (line for record in records for line in record.read_bytes().splitlines())
    return {line for line in lines if line.startswith((b"simpul/", b"simpul_server/")) and b".pyc," not in line}


def _current_release() -> Path:
    if not CURRENT.is_symlink():
        try:
            CURRENT.symlink_to(CURRENT.rename(RELEASES / "first"))
        except OSError as error:
            raise Failure(f"{CURRENT} cannot be moved to {RELEASES}: {error.strerror}") from None
    return CURRENT.resolve()


def _link(link: Path, target: Path) -> None:
    scratch = link.with_suffix(".new")
    scratch.unlink(missing_ok=True)
    scratch.symlink_to(target)
    scratch.replace(link)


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
