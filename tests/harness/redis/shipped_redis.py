"""Redis servers and sentinels as docs/operate/sentinel.md sets them up, and named overrides of those settings.

The servers have the settings of `simpul init`.
"""

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from simpul_server.cli.host.redis_setup import Instance, RedisSetup, conf_text
from simpul_server.tls import private_authority
from tests.harness.support import DEADLINE_S, RedisServer, require, wait_until

Overrides = Mapping[str, str | None]
"""Settings of redis.conf or sentinel.conf. None removes one."""

SERVICE = "simpul"
"""The name in `sentinel monitor`."""
PASSWORD = "secret"
DOWN_AFTER = f"sentinel down-after-milliseconds {SERVICE}"
FAILOVER_TIMEOUT = f"sentinel failover-timeout {SERVICE}"
_OF_SENTINELS = ("sentinel ", "user ")
_ALSO_OF_SENTINELS = ("bind", "port", "tls-", "requirepass", "dir")
"""The beginnings of those settings of a Redis server that a sentinel has too."""

AS_SHIPPED: Overrides = {}
NO_TLS_OR_PASSWORD = dict.fromkeys(
    ("tls-port", "tls-replication", "tls-auth-clients", "tls-cert-file", "tls-key-file", "tls-ca-cert-file")
) | dict.fromkeys(("requirepass", "masterauth", f"sentinel auth-pass {SERVICE}"))
QUICK_FAILOVER = {DOWN_AFTER: "1000", FAILOVER_TIMEOUT: "3000"}
TWO_MACHINES = {"min-replicas-to-write": "0"}
"""What the manual prescribes for a single replica."""


class ConfiguredServer(RedisServer):
    """A server that is started with a configuration file. Its output goes to server.log."""

    def __init__(self, instance: Instance, flavour: str, settings: Mapping[str, str], command: Sequence[str]) -> None:
        super().__init__(Path(instance.folder), flavour)
        self.host, self.port, self.address = instance.host, instance.port, instance.address
        self.url = f"redis://{self.address}/0"
        self.settings = settings
        self.start_command = command
        self.env: Mapping[str, str] = {}
        self.log = self.folder / "server.log"
        self.conf = next(Path(word) for word in command if word.endswith(".conf"))
        self.folder.mkdir(parents=True)
        self.conf.write_text(conf_text(settings))

    def command(self, *options: str) -> list[str]:
        env = [f"{name}={value}" for name, value in self.env.items()]
        return ["sh", "-c", 'exec env "$@" >> "$0" 2>&1', str(self.log), *env, *self.start_command, *options]

    def client(self, **options: Any) -> redis.Redis:
        options.setdefault("socket_timeout", DEADLINE_S)
        options.setdefault("retry", Retry(NoBackoff(), 1))  # a server that changes its role closes all connections
        if "requirepass" in self.settings and options.get("username", "default") == "default":
            options["password"] = self.settings["requirepass"]
        if "tls-port" in self.settings:
            options |= {"ssl": True, "ssl_ca_certs": self.settings["tls-ca-cert-file"], "ssl_check_hostname": False}
        return redis.Redis(self.host, self.port, protocol=2, **options)

    def info(self, section: str = "replication") -> dict[str, Any]:
        """Empty while the server is down."""
        try:
            return self.kept_client().info(section)
        except redis.ConnectionError:
            return {}


class ShippedRedis:
    """Writes the files of all servers. `other_names` are further addresses for their one certificate."""

    def __init__(
        self,
        folder: Path,
        flavour: str,
        servers: Sequence[Instance],
        sentinels: Sequence[Instance],
        other_names: Iterable[str] = (),
    ) -> None:
        self._flavour = flavour
        self._program = require(flavour)
        self._setup = RedisSetup(servers, PASSWORD, shared_folder=folder)
        self._primary = servers[0]
        self._quorum = len(sentinels) // 2 + 1
        seeds = ",".join(sentinel.address.removesuffix(":26379") for sentinel in sentinels)
        options = f"sentinel_password={PASSWORD}&ssl_ca_certs={folder}/ca.pem"
        self.url = f"rediss+sentinel://:{PASSWORD}@{seeds}/{SERVICE}?{options}"
        folder.mkdir(parents=True, exist_ok=True)
        names = sorted({instance.host for instance in (*servers, *sentinels)}.union(other_names))
        private_authority.make_for(names, folder, *private_authority.authority_in(folder), "node")
        (folder / "node-key.pem").rename(folder / "redis-key.pem")

    def server(self, instance: Instance, overrides: Overrides, *options: str) -> ConfiguredServer:
        own = {name: value for name, value in overrides.items() if not name.startswith("sentinel ")}
        role = {} if instance == self._primary else {"replicaof": f"{self._primary.host} {self._primary.port}"}
        settings = _overridden(instance, self._setup.redis_settings(instance) | role, own)
        command = [self._program, f"{instance.folder}/redis.conf", *options]
        return ConfiguredServer(instance, self._flavour, settings, command)

    def sentinel(self, instance: Instance, overrides: Overrides) -> ConfiguredServer:
        usual = self._sentinel_settings(instance)
        own = {name: value for name, value in overrides.items() if name in usual or name.startswith(_OF_SENTINELS)}
        command = [self._program, f"{instance.folder}/sentinel.conf", "--sentinel"]
        return ConfiguredServer(instance, self._flavour, _overridden(instance, usual, own), command)

    def _sentinel_settings(self, instance: Instance) -> dict[str, str]:
        of_server = self._setup.redis_settings(instance)
        return {
            **{name: value for name, value in of_server.items() if name.startswith(_ALSO_OF_SENTINELS)},
            "sentinel announce-ip": instance.host,
            f"sentinel monitor {SERVICE}": f"{self._primary.host} {self._primary.port} {self._quorum}",
            f"sentinel auth-pass {SERVICE}": PASSWORD,
            DOWN_AFTER: "5000",
            FAILOVER_TIMEOUT: "30000",
        }


def _overridden(instance: Instance, shipped: Mapping[str, str], overrides: Overrides) -> dict[str, str]:
    settings = {name: value for name, value in {**shipped, **overrides}.items() if value is not None}
    if "tls-port" not in settings:
        settings["port"] = str(instance.port)
    return settings


def start_replicated(primary: ConfiguredServer, replicas: Sequence[ConfiguredServer]) -> None:
    for server in (*replicas, primary):
        server.start(wait=False)
    wait_until(lambda: str(primary.info()).count("online") == len(replicas), "the replicas to be online")
    wait_until(lambda: all(server.info().get("master_link_status") == "up" for server in replicas), "their copies")
