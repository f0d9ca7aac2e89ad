"""The settings and systemd units that `simpul init` writes for each host."""

import secrets
import shlex
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from simpul_server.cli.host.redis_setup import KEEP_SCRIPT, RESTART_AFTER_S, RedisSetup, conf_text
from simpul_server.cli.host.redis_unit import START_LINES


class Host(NamedTuple):
    node_id: str
    address: str

    @property
    def url(self) -> str:
        return f"https://{self.address}:8001"


@dataclass(frozen=True, slots=True)
class Cluster:
    """What all hosts share."""

    hosts: tuple[Host, ...]
    names: tuple[str, ...]
    external_redis_url: str | None = field(repr=False)
    maxmemory: str
    appendfsync: str = "always"
    secret: str = field(default_factory=secrets.token_hex, repr=False)
    redis_password: str = field(default_factory=secrets.token_hex, repr=False)

    @property
    def urls(self) -> str:
        return ",".join(host.url for host in self.hosts)

    @property
    def redis(self) -> RedisSetup:
        addresses = [host.address for host in self.hosts]
        return RedisSetup.on_hosts(addresses, self.redis_password, self.maxmemory, self.appendfsync)

    @property
    def redis_url(self) -> str:
        return self.external_redis_url or self.redis.url


def operator_env(cluster: Cluster, folder: Path) -> str:
    """Bash and zsh know the path of a sourced file. Other shells do not, so the likely folders are searched for this
    very file, which a random mark identifies."""
    return f"""\
# Source this file to run `simpul` against the cluster. Whoever can read it controls the cluster.
export SIMPUL_URL={cluster.urls}
export SIMPUL_CLUSTER_SECRET={cluster.secret}
export SIMPUL_TLS_NODES_CA={shlex.quote(str(folder / "ca.pem"))}
# The folder may have moved.
for simpul_folder in "$(dirname -- "${{BASH_SOURCE:-$0}}")" ./{shlex.quote(folder.name)} .; do
    if [ -f "$simpul_folder/ca.pem" ] && grep -qs {secrets.token_hex(8)} "$simpul_folder/operator.env"; then
        SIMPUL_TLS_NODES_CA=$(CDPATH= cd -- "$simpul_folder" > /dev/null && pwd)/ca.pem
        break
    fi
done
unset simpul_folder
[ -f "$SIMPUL_TLS_NODES_CA" ] || echo "operator.env: ca.pem was not found. Source this file from within its folder" >&2
export SSL_CERT_FILE="$SIMPUL_TLS_NODES_CA"
"""


def host_files(cluster: Cluster, host: Host) -> dict[str, str]:
    """The text of each file, by its name."""
    files = {
        "node.env": _node_env(cluster, host),
        "simpul.service": _unit(
            "Simpul node",
            "simpul",
            "simpul",
            "ExecStart=/opt/simpul/bin/simpul node",
            "EnvironmentFile=/etc/simpul/node.env",
        ),
    }
    return files if cluster.external_redis_url else files | _redis_files(cluster, host)


def _redis_files(cluster: Cluster, host: Host) -> dict[str, str]:
    setup, index = cluster.redis, cluster.hosts.index(host)
    unit = _unit("Redis for Simpul", "redis", "simpul-redis", *START_LINES, "TimeoutStopSec=infinity")
    return {
        "redis.conf": conf_text(setup.redis_settings(setup.servers[index])),
        "simpul-redis.service": unit,
        "simpul-redis-cli": _redis_cli(cluster, host),
        KEEP_SCRIPT.name: KEEP_SCRIPT.read_text(encoding="utf-8"),
    }


def _node_env(cluster: Cluster, host: Host) -> str:
    # Both systemd and shells read this file. They agree on single quotes, but not on how to escape one.
    # Both lose the first line if an editor adds a byte order mark, so that line is a comment.
    redis_url = cluster.redis_url.replace("'", "%27")
    accepted_risks = "" if cluster.appendfsync == "always" else "SIMPUL_ACCEPT_RISKS=crash\n"
    return f"""\
# Settings of the node. Save this file as UTF-8 without a byte order mark.
NODE_ID={host.node_id}
SELF_URL={host.url}
PEERS={cluster.urls}
SIMPUL_HOST={host.address}
SIMPUL_PEER_LISTEN={host.address}:18001
SIMPUL_HOSTS={",".join(cluster.names)}
METRICS_PORT=9001
SIMPUL_DATA=/var/lib/simpul
SIMPUL_ACCESS=keys
SIMPUL_CLUSTER_SECRET={cluster.secret}
SIMPUL_TLS_CERT=/etc/simpul/node.pem
SIMPUL_TLS_KEY=/etc/simpul/node-key.pem
SIMPUL_TLS_NODES_CA=/etc/simpul/ca.pem
REDIS_URL='{redis_url}'
{accepted_risks}"""


def _redis_cli(cluster: Cluster, host: Host) -> str:
    return f"""\
#!/bin/sh
# redis-cli for the Redis of this host.
export REDISCLI_AUTH={cluster.redis_password}
exec redis-cli --tls --cacert /etc/simpul/ca.pem -h {host.address} "$@"
"""


def _unit(description: str, user: str, state_directory: str, *settings: str) -> str:
    service = "\n".join([f"User={user}", *settings])
    return f"""\
[Unit]
Description={description}
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
{service}
Restart=always
RestartSec={RESTART_AFTER_S}
LimitNOFILE=65536
UMask=0077
NoNewPrivileges=yes
PrivateDevices=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
ReadWritePaths=/var/lib/{state_directory}

[Install]
WantedBy=multi-user.target
"""
