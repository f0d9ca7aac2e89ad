"""Gives simpul-redis.service of an earlier `simpul init` today's start command, which Redis uses at its next start."""

import re

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.machine import NODE_ENV, replace_file, run, unit_property
from simpul_server.cli.host.redis_setup import KEEP_SCRIPT
from simpul_server.cli.host.redis_unit import START_LINES, UNIT
from simpul_server.store.topology.group_view import START_OPTION

_SHIPPED_COMMAND = (
    r"(/usr/bin/python3 -IS /etc/simpul/start_redis\.py start (--(peer|sentinel)=\S+ )+)?"
    r"(/bin/sh /etc/simpul/keep_overwritten\.sh /var/lib/simpul-redis )?"
    rf"/usr/bin/redis-server /var/lib/simpul-redis/redis\.conf( {re.escape(START_OPTION)})?"
)
"""The start commands that any release has written."""
_SHIPPED_START = re.compile(f"ExecStart={_SHIPPED_COMMAND}")
_SHIPPED_COMPANION = re.compile(r"SyslogIdentifier=redis-server|ExecStartPre=/bin/sh -c .*/restore-in-progress \].*")
"""The lines that any release has written beside its start command."""
_ADVICE = f"{UNIT.name} has a start command of your own. Base it on these lines:\n" + "\n".join(START_LINES)


def starts_unassigned() -> bool:
    return START_OPTION in _command()


def require_replaceable() -> None:
    """Raises Failure unless Redis will start unassigned after `install`."""
    if not (starts_unassigned() or re.search(rf"argv\[\]={_SHIPPED_COMMAND} ;", _command())):
        raise Failure(
            f"{UNIT.name} has a start command of your own. Put back the one that `simpul init` wrote, and run "
            "`systemctl daemon-reload`. Repeat your changes after the conversion. Nothing was changed"
        )


def install() -> None:
    """Raises Failure or OSError."""
    replace_file(NODE_ENV.with_name(KEEP_SCRIPT.name), KEEP_SCRIPT.read_bytes())
    replace_file(UNIT, with_start_lines(UNIT.read_text(encoding="utf-8")).encode())
    run("systemctl", "daemon-reload")
    if not starts_unassigned():
        raise Failure(_ADVICE)
    if KEEP_SCRIPT.name not in _command():
        note(f"the data that a full copy overwrites is not kept, because {_ADVICE}")


def with_start_lines(unit: str) -> str:
    """The text of a unit with today's start command. A command that the operator has changed stays."""
    lines = unit.split("\n")
    if not any(map(_SHIPPED_START.fullmatch, lines)):
        return unit
    updated: list[str] = []
    for line in lines:
        if _SHIPPED_START.fullmatch(line):
            updated += START_LINES
        elif not _SHIPPED_COMPANION.fullmatch(line):
            updated.append(line)
    return "\n".join(updated)


def _command() -> str:
    """The command that systemd would run, which a drop-in file may have replaced."""
    return unit_property(UNIT.name, "ExecStart")
