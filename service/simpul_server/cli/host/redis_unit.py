"""The lines of simpul-redis.service that start Redis."""

import shlex
from pathlib import Path

from simpul_server.cli.host.redis_setup import FOLDER_ON_HOSTS, RedisSetup

UNIT = Path("/etc/systemd/system/simpul-redis.service")
RESTORE_MARK = "restore-in-progress"
"""A file in the folder of Redis. A server that started during a restore could overwrite the snapshot."""

_REFUSE_DURING_RESTORE = (
    f"ExecStartPre=/bin/sh -c '[ ! -e {FOLDER_ON_HOSTS}/{RESTORE_MARK} ] || "
    '{ echo "Redis does not start during a restore. Repeat simpul host restore"; exit 1; }\''
)
_COMMAND = RedisSetup(servers=(), password="").group_command(FOLDER_ON_HOSTS, f"{FOLDER_ON_HOSTS}/redis.conf")
_LOG_AS_REDIS = "SyslogIdentifier=redis-server"
"""By default the journal would name the interpreter of the start script."""

START_LINES = (_REFUSE_DURING_RESTORE, f"ExecStart={shlex.join(_COMMAND)}", _LOG_AS_REDIS)
