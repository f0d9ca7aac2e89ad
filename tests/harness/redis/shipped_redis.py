"""Redis servers and sentinels with the settings and start commands of `simpul init`, and named overrides of those."""

import shutil
import sys
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from simpul_server.cli.host.redis_setup import SERVICE, START_SCRIPT, Instance, RedisSetup, conf_text
from simpul_server.tls import private_authority
from tests.harness.support import DEADLINE_S, RedisServer, require, wait_until

Overrides = Mapping[str, str | None]
"""Settings of redis.conf or sentinel.conf. None removes one."""

DOWN_AFTER = f"sentinel down-after-milliseconds {SERVICE}"
FAILOVER_TIMEOUT = f"sentinel failover-timeout {SERVICE}"
_OF_SENTINELS = ("sentinel ", "user ")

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
        self.setup = RedisSetup(
            servers,
            sentinels,
            "secret",
            shared_folder=folder,
            redis_program=require(flavour),
            python_program=sys.executable,
        )
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copy(START_SCRIPT, folder)
        names = sorted({instance.host for instance in (*servers, *sentinels)}.union(other_names))
        private_authority.make_for(names, folder, *private_authority.authority_in(folder), "node")
        (folder / "node-key.pem").rename(folder / "redis-key.pem")

    def server(self, instance: Instance, overrides: Overrides, *options: str) -> ConfiguredServer:
        own = {name: value for name, value in overrides.items() if not name.startswith("sentinel ")}
        settings = _overridden(instance, self.setup.redis_settings(instance), own)
        return ConfiguredServer(instance, self._flavour, settings, [*self.setup.redis_command(instance), *options])

    def sentinel(self, instance: Instance, overrides: Overrides) -> ConfiguredServer:
        shipped = self.setup.sentinel_settings(instance)
        own = {name: value for name, value in overrides.items() if name in shipped or name.startswith(_OF_SENTINELS)}
        settings = _overridden(instance, shipped, own)
        return ConfiguredServer(instance, self._flavour, settings, self.setup.sentinel_command(instance))


def _overridden(instance: Instance, shipped: Mapping[str, str], overrides: Overrides) -> dict[str, str]:
    settings = {name: value for name, value in {**shipped, **overrides}.items() if value is not None}
    if "tls-port" not in settings:
        settings["port"] = str(instance.port)
    return settings


def start_replicated(primary: ConfiguredServer, replicas: Sequence[ConfiguredServer]) -> None:
    """Starts the servers together, because a primary without data waits until another server responds."""
    for server in (*replicas, primary):
        server.start(wait=False)
    wait_until(lambda: str(primary.info()).count("online") == len(replicas), "the replicas to be online")
    wait_until(lambda: all(server.info().get("master_link_status") == "up" for server in replicas), "their copies")
