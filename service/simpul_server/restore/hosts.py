"""The Redis of the hosts that `simpul init` has set up, reached through `ssh` as root."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import IO

from simpul_server.restore.platform import RestoreError, run

_UNIT = "simpul-redis"
_NODE_SETTINGS = "set -a; . /etc/simpul/node.env"
_FILE_SETTINGS = re.compile(r'(?mi)^\s*(appendonly|appenddirname|appendfilename|dbfilename)\s+"?([^\s"]+)')


class Hosts:
    is_group = True
    folder = "/var/lib/simpul-redis"
    mark = "restore-in-progress"
    outdated_files: Sequence[str] = ()
    manual = "docs/operate/backup.md"

    def __init__(self, addresses: Sequence[str]) -> None:
        """`addresses` may leave out hosts that are down."""
        self.servers = addresses
        self._require_whole_group()
        for host in addresses:
            if self.mark not in _ssh(host, f"systemctl show --value --property=ExecStartPre {_UNIT}"):
                raise RestoreError(f"{host}: {_UNIT} would start during a restore. Give it the unit of `simpul init`")
        conf = _ssh(addresses[0], f"cat {self.folder}/redis.conf")
        self.settings: Mapping[str, str] = {name.lower(): value for name, value in _FILE_SETTINGS.findall(conf)}

    def stop(self, servers: Sequence[str]) -> None:
        for host in servers:
            _ssh(host, f"systemctl stop {_UNIT}")

    def start(self) -> None:
        for host in self.servers:
            _ssh(host, f"systemctl start {_UNIT}")

    def run_on_volume(self, server: str, command: Sequence[str], stdin: IO[bytes]) -> str:
        return _ssh(server, shlex.join(command), stdin)

    def run_beside_redis(self, server: str, command: Sequence[str]) -> str:
        return _ssh(server, shlex.join(command))

    def run_simpul(self, *arguments: str) -> str:
        for host in self.servers:
            if _ssh(host, "systemctl show --value --property=ActiveState simpul") == "active":
                return _ssh(host, f"{_NODE_SETTINGS}; simpul {shlex.join(arguments)}")
        raise RestoreError("no node is running")

    def _require_whole_group(self) -> None:
        """A running server that is left out would keep its data, which would overwrite the restored data."""
        first = self.servers[0]
        url = _ssh(first, f'{_NODE_SETTINGS}; printf %s "$REDIS_URL"')
        group = re.match(r"rediss?\+group://(?:[^/?]*@)?([^/?]+)", url)
        if not group:
            raise RestoreError(f"{first} has no server of a replication group. See {self.manual}#restore-redis")
        members = [address.partition(":")[0] for address in group[1].split(",")]
        if len(set(self.servers) & set(members)) < len(self.servers):
            raise RestoreError(f"name each host once, by its address in REDIS_URL: {','.join(members)}")
        for host in members:
            probe = f"timeout 10 simpul-redis-cli -h {shlex.quote(host)} ping || true"
            if host not in self.servers and _ssh(first, probe):
                raise RestoreError(f"the Redis of {host} runs, and would overwrite the restored data. Name it too")


def _ssh(host: str, command: str, stdin: IO[bytes] | None = None) -> str:
    return run("ssh", f"root@{host}", command, stdin=stdin)
