"""Sentinels, replicas and clusters from real server processes on free ports."""

import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from itertools import combinations
from pathlib import Path
from typing import Any

from simpul_server.cli.host.redis_setup import Instance
from simpul_server.keys import Partition
from simpul_server.store.topology.cluster_map import slot_of
from tests.harness.redis.shipped_redis import (
    DOWN_AFTER,
    NO_TLS_OR_PASSWORD,
    QUICK_FAILOVER,
    SERVICE,
    TWO_MACHINES,
    Overrides,
    ShippedRedis,
    start_replicated,
)
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, RedisServer, free_port, wait_until

QUICK_AND_PLAIN = QUICK_FAILOVER | NO_TLS_OR_PASSWORD
NODE_TIMEOUT_MS = 800
FLAVOURS = ("redis-7", DEFAULT_FLAVOUR)
_SLOTS = 16384


def ask(server: RedisServer, *parts: Any) -> Any:
    """One command to one server; except INFO, replies are as they come, for the words of a command are apart."""
    with server.client() as client:
        return client.execute_command(*parts)


def _is_in_step(replica: RedisServer) -> bool:
    return bool(ask(replica, "INFO", "replication").get("master_link_status") == "up")


@contextmanager
def _detecting_from_first_fault(servers: list[RedisServer], set_timeout: Callable[..., None]) -> Iterator[None]:
    """Until the test kills or pauses one of the servers, none takes a busy machine for a failure."""

    def on_fault(action: Callable[[], None] = lambda: None) -> None:
        for server in servers:
            server.before_fault = action

    def detect() -> None:
        on_fault()
        set_timeout()

    set_timeout(int(DEADLINE_S * 1000))
    on_fault(detect)
    try:
        yield
    finally:
        on_fault()


class Watched:
    """A primary, its replicas and three sentinels, as the manual sets them up except for `overrides`.

    `options` are further arguments for the Redis servers. A single replica implies TWO_MACHINES.
    """

    def __init__(
        self,
        folder: Path,
        flavour: str,
        replicas: int = 1,
        options: tuple[str, ...] = (),
        overrides: Overrides = QUICK_AND_PLAIN,
    ) -> None:
        if replicas == 1:
            overrides = {**TWO_MACHINES, **overrides}
        servers = [Instance("127.0.0.1", free_port(), folder / f"redis{number}") for number in range(1 + replicas)]
        sentinels = [Instance("127.0.0.1", free_port(), folder / f"sentinel{number}") for number in range(3)]
        self.files = ShippedRedis(folder, flavour, servers, sentinels)
        self.primary, *self.replicas = (self.files.server(server, overrides, *options) for server in servers)
        self.replica = self.replicas[0]
        self.sentinels = [self.files.sentinel(sentinel, overrides) for sentinel in sentinels]
        self.servers = [self.primary, *self.replicas, *self.sentinels]
        plain_url = f"redis+sentinel://{','.join(sentinel.address for sentinel in sentinels)}/{SERVICE}"
        self.url = self.files.url if "tls-port" in self.primary.settings else plain_url

    def set_timeout(self, ms: int | None = None) -> None:
        """Sets `down-after-milliseconds`, by default to its configured value."""
        for sentinel in self.sentinels:
            ask(sentinel, "SENTINEL", "SET", SERVICE, "down-after-milliseconds", ms or sentinel.settings[DOWN_AFTER])

    def is_settled(self) -> bool:
        """Every sentinel knows the replicas and the other two."""
        settled = (b"2", str(len(self.replicas)).encode(), b"master")
        for sentinel in self.sentinels:
            flat = ask(sentinel, "SENTINEL", "MASTER", SERVICE)
            known = dict(zip(flat[::2], flat[1::2], strict=True))
            if (known[b"num-other-sentinels"], known[b"num-slaves"], known[b"flags"]) != settled:
                return False
        return True


@contextmanager
def watched(
    folder: Path, flavour: str, replicas: int = 1, options: tuple[str, ...] = (), overrides: Overrides = QUICK_AND_PLAIN
) -> Iterator[Watched]:
    made = Watched(folder, flavour, replicas, options, overrides)
    with ExitStack() as stack:
        for server in made.servers:
            stack.callback(server.kill)
        # Sentinels ask for replicas when they meet the primary, and then again after 10 s.
        start_replicated(made.primary, made.replicas)
        for sentinel in made.sentinels:
            sentinel.start()
        wait_until(made.is_settled, "the sentinels to know each other and the replicas")
        with _detecting_from_first_fault(made.servers, made.set_timeout):
            yield made


class RedisCluster:
    """Three primaries with a third of the slots each, `replicas` of each of them, and `empty` ones without slots."""

    def __init__(
        self,
        folder: Path,
        flavour: str,
        *,
        replicas: int = 0,
        empty: int = 0,
        full_coverage: str = "yes",
        options: tuple[str, ...] = (),
        with_tls: bool = False,
        make_server: Callable[..., RedisServer] = RedisServer,
    ) -> None:
        """`with_tls`: every server listens on a port of its own for TLS too, with the files that `options` name."""
        primaries = 3
        options += ("--cluster-enabled", "yes", "--cluster-node-timeout", str(NODE_TIMEOUT_MS))
        options += ("--repl-diskless-sync-delay", "0", "--cluster-replica-validity-factor", "0")
        options += ("--cluster-require-full-coverage", full_coverage)
        self.servers = []
        self.tls_ports = []
        for number in range(primaries * (1 + replicas) + empty):
            own = ["--cluster-port", str(free_port())]
            if with_tls:
                self.tls_ports.append(free_port())
                own += ["--tls-port", str(self.tls_ports[-1])]
            self.servers.append(make_server(folder / f"c{number}", flavour, *options, *own))
        self.primaries = self.servers[:primaries]
        self.replicas = self.servers[primaries : primaries * (1 + replicas)]
        self.empty = self.servers[primaries * (1 + replicas) :]

    @property
    def url(self) -> str:
        return f"redis+cluster://{','.join(f'127.0.0.1:{server.port}' for server in self.primaries)}"

    def set_timeout(self, ms: int = NODE_TIMEOUT_MS) -> None:
        for server in self.servers:
            ask(server, "CONFIG", "SET", "cluster-node-timeout", ms)

    def form(self) -> None:
        share = _SLOTS // len(self.primaries) + 1
        for number, server in enumerate(self.primaries):
            first, last = number * share, min((number + 1) * share, _SLOTS) - 1
            ask(server, "CLUSTER", "ADDSLOTSRANGE", first, last)
            ask(server, "CLUSTER", "SET-CONFIG-EPOCH", number + 1)
        self._join()
        for number, server in enumerate(self.replicas):
            ask(server, "CLUSTER", "REPLICATE", self.id_of(self.primaries[number % len(self.primaries)]))
        wait_until(self.is_settled, "the cluster to be whole")

    def _join(self) -> None:
        """Introduce every pair, because gossip is slow with a long timeout."""
        for server, other in combinations(self.servers, 2):
            bus = ask(other, "CONFIG", "GET", "cluster-port")[1]
            ask(server, "CLUSTER", "MEET", "127.0.0.1", other.port, bus)
        wait_until(self._views_agree, "the nodes to know each other")

    def _views_agree(self) -> bool:
        """A count of known nodes would not do: it includes those in a handshake, whose ids are provisional."""
        first, *others = map(_primary_ids, self.servers)
        return all(view == first for view in others)

    def is_settled(self) -> bool:
        if any(_info(server)["cluster_state"] != "ok" for server in self.servers):
            return False
        return self._views_agree() and all(_is_in_step(replica) for replica in self.replicas)

    def id_of(self, server: RedisServer) -> str:
        return str(ask(server, "CLUSTER", "MYID").decode())

    def replica_of(self, primary: RedisServer) -> RedisServer:
        return self.replicas[self.primaries.index(primary)]

    def owner_of(self, partition: Partition, default: RedisServer | None = None) -> RedisServer:
        """By what the servers say of themselves; `default` when none of them does."""
        for server in self.servers:
            if server.process is not None and _owns(server, slot_of(partition)):
                return server
        assert default is not None, f"nobody owns partition {partition.number}"
        return default

    def migrate(
        self,
        partition: Partition,
        target: RedisServer,
        before_end: Callable[[], object] = lambda: None,
        before_keys: Callable[[], object] = lambda: None,
    ) -> None:
        """Move a slot as `redis-cli --cluster reshard` does: keys one by one, then the ownership.

        `before_keys` runs when the slot is migrating and no key has moved, `before_end` when all have.
        """
        slot, source = slot_of(partition), self.owner_of(partition)
        ask(target, "CLUSTER", "SETSLOT", slot, "IMPORTING", self.id_of(source))
        ask(source, "CLUSTER", "SETSLOT", slot, "MIGRATING", self.id_of(target))
        before_keys()
        while keys := ask(source, "CLUSTER", "GETKEYSINSLOT", slot, 10):
            for key in keys:
                ask(source, "MIGRATE", "127.0.0.1", target.port, key, 0, 5000)
        before_end()
        for server in (
            target,
            source,
            *(other for other in (*self.primaries, *self.empty) if other not in (target, source)),
        ):
            ask(server, "CLUSTER", "SETSLOT", slot, "NODE", self.id_of(target))


def _info(server: RedisServer) -> dict[str, str]:
    lines = ask(server, "CLUSTER", "INFO").decode().splitlines()
    return dict(line.split(":", 1) for line in lines if line)


def _primary_ids(server: RedisServer) -> dict[str, str]:
    """Map the id of each node that `server` knows to the id of its primary, or to "-"."""
    nodes = map(str.split, ask(server, "CLUSTER", "NODES").decode().splitlines())
    return {node_id: primary_id for node_id, _address, _flags, primary_id, *_ in nodes}


def _owns(server: RedisServer, slot: int) -> bool:
    lines = ask(server, "CLUSTER", "NODES").decode().splitlines()
    mine = next(line.split() for line in lines if "myself" in line)
    ranges = [word.split("-") for word in mine[8:] if not word.startswith("[")]
    return any(int(one[0]) <= slot <= int(one[-1]) for one in ranges)


@contextmanager
def redis_cluster(folder: Path, flavour: str, **kind: Any) -> Iterator[RedisCluster]:
    made = RedisCluster(folder, flavour, **kind)
    with ExitStack() as stack:
        for server in made.servers:
            stack.callback(server.kill)
            server.start()
        with _detecting_from_first_fault(made.servers, made.set_timeout):
            made.form()
            yield made


def hang(*servers: RedisServer) -> None:
    """Unlike `pause`, this keeps the long timeouts of the other servers, so no failover begins."""
    for server in servers:
        server.process.send_signal(signal.SIGSTOP)


def sentinel_url(sentinel: RedisServer) -> str:
    return f"redis+sentinel://127.0.0.1:{sentinel.port}/{SERVICE}"
