"""A primary and a replica that another application already uses: they have snapshots, and no append-only file."""

from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from simpul_server.cli.host.redis_setup import SYNC_AT_ONCE, Instance
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.shipped_redis import ConfiguredServer, start_replicated
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, free_port, require, wait_until

APPLICATION_KEYS = [f"{kind}:{number}" for kind in ("cache", "session") for number in range(50)]
SLOW_KEY_US = 600_000_000
"""A value for `rdb-key-save-delay` with which no snapshot or rewrite ends during a test."""


class Servers(NamedTuple):
    primary: ConfiguredServer
    replica: ConfiguredServer


@contextmanager
def used_redis(folder: Path, flavour: str = DEFAULT_FLAVOUR) -> Iterator[Servers]:
    primary = _server(folder / "primary", flavour)
    replica = _server(folder / "replica", flavour, replicaof=f"{primary.host} {primary.port}")
    with ExitStack() as stack:
        stack.callback(primary.kill)
        stack.callback(replica.kill)
        primary.start()
        for key in APPLICATION_KEYS:
            primary.kept_client().set(key, "value", ex=3600)
        ask(primary, "SAVE")
        replica.start()
        wait_until(lambda: replica.info().get("master_link_status") == "up", "the first copy")
        wait_until(lambda: "online" in str(primary.info()), "the replica to be online")
        yield Servers(primary, replica)


def crash_and_restart(servers: Servers) -> None:
    for server in servers:
        server.kill()
    start_replicated(servers.primary, [servers.replica])


def assert_has_application_keys(servers: Iterable[RedisServer]) -> None:
    for server in servers:
        assert ask(server, "EXISTS", *APPLICATION_KEYS) == len(APPLICATION_KEYS), server.folder.name


def _server(folder: Path, flavour: str, **more_settings: str) -> ConfiguredServer:
    instance = Instance("127.0.0.1", free_port(), folder)
    settings = {"bind": instance.host, "port": str(instance.port), "dir": str(folder), "save": "3600 1"}
    command = [require(flavour), str(folder / "redis.conf")]
    return ConfiguredServer(instance, flavour, settings | SYNC_AT_ONCE | more_settings, command)
