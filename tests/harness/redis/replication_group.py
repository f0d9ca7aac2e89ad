"""The servers of a replication group as real processes, and what a test needs to know about their roles."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from simpul_server.store.latency_monitor import LATENCY_MONITOR
from simpul_server.store.replication_buffers import buffer_settings
from simpul_server.store.topology.group_view import START_OPTION
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, HttpNode, RedisServer, wait_until

UNASSIGNED = tuple(START_OPTION.split())
_SHIPPED = buffer_settings(maxmemory=0) | LATENCY_MONITOR
_SHIPPED_OPTIONS = " ".join(f"--{name} {value}" for name, value in _SHIPPED.items()).split()
SETTINGS = ("--appendonly", "yes", "--repl-diskless-sync-delay", "0", *_SHIPPED_OPTIONS)
PATIENT = {"SIMPUL_FAILOVER_MS": str(int(DEADLINE_S * 1000))}
"""For nodes that must not take a busy machine for a silent primary."""


class GroupMember(RedisServer):
    """A server that starts unassigned. Clear `start_option` to start it without that option."""

    def __init__(self, folder: Path, flavour: str = DEFAULT_FLAVOUR, *options: str) -> None:
        super().__init__(folder, flavour, *SETTINGS, *options)
        self.flavour = flavour
        self.address = f"127.0.0.1:{self.port}"
        self.start_option: Sequence[str] = UNASSIGNED

    def command(self, *options: str) -> list[str]:
        return super().command(*self.start_option, *options)

    def client(self, **options):
        options.setdefault("retry", Retry(NoBackoff(), 1))
        return super().client(**options)

    def info(self, section: str = "replication") -> dict:
        """Empty while the server is down."""
        try:
            with self.client() as client:
                return client.info(section)
        except redis.ConnectionError:
            return {}


class ReplicationGroup:
    def __init__(self, servers: Sequence[GroupMember]) -> None:
        self.servers = list(servers)

    @property
    def url(self) -> str:
        return f"redis+group://{','.join(server.address for server in self.servers)}"

    def at(self, address: str) -> GroupMember:
        return next(server for server in self.servers if server.address == address)

    def wait_until_in_sync(self, node: HttpNode) -> list[GroupMember]:
        """Waits until every running server is the primary or in sync. Returns them, the primary first."""

        def in_sync() -> list[GroupMember] | None:
            states = server_states(node)
            running = [server for server in self.servers if server.process is not None]
            found = sorted(running, key=lambda server: states[server.address] != "primary")
            first, *others = (states[server.address] for server in found)
            return found if first == "primary" and set(others) <= {"in_sync", "backup"} else None

        return wait_until(in_sync, "every running server of the group to be in sync")


def server_states(node: HttpNode) -> dict[str, str]:
    """The state of each server in the status of this node, by address."""
    return {server["address"]: server["state"] for server in node.get("/cluster").json["redis_group"]}


@contextmanager
def replication_group(
    folder: Path, flavours: Sequence[str] = (DEFAULT_FLAVOUR,) * 3, *options: str
) -> Iterator[ReplicationGroup]:
    """Unassigned servers, one for each of `flavours`."""
    servers = [GroupMember(folder / f"redis{number}", flavour, *options) for number, flavour in enumerate(flavours)]
    with ExitStack() as stack:
        for server in servers:
            stack.callback(server.kill)
            server.start()
        yield ReplicationGroup(servers)
