"""The lines of simpul-redis.service that differ between Sentinel and a replication group."""

import re
import shlex
from pathlib import Path

from simpul_server.cli.host.redis_setup import LOG_AS_REDIS, RedisSetup
from simpul_server.store.topology.group_view import START_OPTION

UNIT = Path("/etc/systemd/system/simpul-redis.service")
RESTORE_MARK = "restore-in-progress"
"""A file in the folder of Redis. A server that started during a restore could overwrite the snapshot."""

_REFUSE_DURING_RESTORE = (
    f"ExecStartPre=/bin/sh -c '[ ! -e /var/lib/simpul-redis/{RESTORE_MARK} ] || "
    '{ echo "Redis does not start during a restore. Finish the steps of simpul host restore"; exit 1; }\''
)
_SHIPPED_START = re.compile(
    r"^ExecStart=(/usr/bin/python3 -IS /etc/simpul/start_redis\.py start (--(peer|sentinel)=\S+ )+)?"
    r"(/bin/sh /etc/simpul/keep_overwritten\.sh /var/lib/simpul-redis )?"
    rf"/usr/bin/redis-server /var/lib/simpul-redis/redis\.conf( {re.escape(START_OPTION)})?$"
)
"""The start commands that any release has written."""


def start_lines(setup: RedisSetup, address: str) -> list[str]:
    """For the host with this IP address."""
    server = next(server for server in setup.servers if server.host == address)
    start = f"ExecStart={shlex.join(setup.redis_command(server))}"
    return [_REFUSE_DURING_RESTORE, start, LOG_AS_REDIS] if setup.is_group else [start, LOG_AS_REDIS]


def with_start_lines(unit: str, setup: RedisSetup, address: str) -> str:
    """The text of a unit with the start command of `setup`. A command that the operator has changed stays."""
    lines = unit.split("\n")
    if not any(map(_SHIPPED_START.match, lines)):
        return unit
    converted = []
    for line in lines:
        if _SHIPPED_START.match(line):
            converted += start_lines(setup, address)
        elif line not in (_REFUSE_DURING_RESTORE, LOG_AS_REDIS):
            converted.append(line)
    return "\n".join(converted)
