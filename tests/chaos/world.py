"""A small cluster that faults can reach: three nodes, their Redis servers, and a proxy on every way between them.

    client ── node 1..3 ── a proxy each ── the primary ── a proxy ── the replica (where a nemesis wants one)
                 └──────── a proxy before each node ──── the other nodes

Each node advertises its proxy to its peers (SIMPUL_PEER_ADVERTISE), so that each link between two nodes can be
cut in every run, without network namespaces and root: the proxy finds out which process called. Sentinels and the
servers of a Redis Cluster redirect the nodes to their own addresses, so they have no proxy. Nor has a replication
group, because its leader must see a dead server refuse connections.
"""

import os
import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal

from tests.chaos.faulty_redis import FAKETIME, FaultyRedis, why_no_other_clock
from tests.chaos.group_servers import FaultyGroup, faulty_group, variant_for
from tests.chaos.recorder import Address, Recorder
from tests.chaos.replication import wait_until_replicated
from tests.harness.network.proxy import Proxy, ProxyThread, process_of
from tests.harness.nodes.raft_cluster import complete_replicas, joined, leader_of
from tests.harness.redis.redis_servers import RedisCluster, redis_cluster, watched
from tests.harness.redis.simulated_disk import SimulatedDisk
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    NodeProcess,
    RedisServer,
    free_port,
    server_binaries,
    wait_until,
    wait_until_serving,
)

NODES = 3
SETTINGS = {
    "SIMPUL_HEARTBEAT_MS": "100",
    "SIMPUL_ELECTION_MS": "500",
    "SIMPUL_STORE_TIMEOUT_MS": "1000",
    "SIMPUL_LEASE_COVER_MS": "1000",
}
"""Shorter than the default times, so that what takes a minute in the field fits a run of a few seconds."""
DELEGATION_MS = 1000


@dataclass(frozen=True)
class Setup:
    """What a nemesis needs of the world."""

    servers: Literal["one", "sentinel", "cluster", "group"] = "one"
    flavours: tuple[str, ...] = ()
    """The servers that a group needs, if the seed may not choose. It starts with the first."""
    replica: bool = False
    aof: bool = True
    """Whether Redis keeps an append-only file; else it keeps nothing."""
    fsync: Literal["always", "everysec"] = "always"
    fsync_ms: float | None = None
    """Puts the servers of a group and the nodes on simulated disks, whose fsyncs take this long."""
    has_default_timeouts: bool = False
    """Otherwise the nodes have the short ones of `SETTINGS`."""
    redis_clock: str = ""
    """See FaultyRedis."""
    node_clocks: bool = False
    """Whether the wall clock of a node can be set."""

    @property
    def why_not(self) -> str:
        """Why it cannot be had on this machine; empty if it can."""
        if missing := [flavour for flavour in self.flavours if flavour not in server_binaries()]:
            return f"{missing[0]} is not installed (`make servers`)"
        return why_no_other_clock() if self.node_clocks or self.redis_clock else ""


@dataclass
class World:
    """Everything that a nemesis can reach."""

    folder: Path
    setup: Setup
    nodes: list[NodeProcess] = field(default_factory=list)
    to_redis: list[Proxy] = field(default_factory=list)
    to_node: list[Proxy] = field(default_factory=list)
    replication: Proxy | None = None
    replica: RedisServer | None = None
    sharded: RedisCluster | None = None
    group: FaultyGroup | None = None
    node_disks: list[SimulatedDisk] = field(default_factory=list)
    recorder: Recorder = field(default_factory=Recorder)
    """Of what the clients ask, for a fault that waits for one of them."""

    primary: RedisServer = field(init=False)
    spare: RedisServer = field(init=False)

    @property
    def addresses(self) -> list[Address]:
        return [("127.0.0.1", node.port) for node in self.nodes]

    @property
    def leader(self) -> int:
        """The number of the node that leads."""
        return self.nodes.index(leader_of(self.nodes))

    @property
    def redis(self) -> FaultyRedis:
        """The primary, where its clock or its disk is to be reached."""
        assert isinstance(self.primary, FaultyRedis)
        return self.primary

    def wait_for_replicas(self) -> None:
        """Wait until each replica of the primary has all writes so far."""
        replicas = {"one": int(self.setup.replica), "sentinel": 2, "cluster": 1}[self.setup.servers]
        with self.primary.client() as client:
            wait_until_replicated(lambda: client.info("replication"), replicas)

    def reports_a_loss(self) -> bool:
        """Whether the cluster says that data may be lost, once it has accepted another primary."""
        node = self.nodes[0]
        wait_until(lambda: node.get("/raft/state").json["generation"] > 1, "a new generation")
        return bool(node.get("/cluster").json.get("data_losses"))

    def reports_unrestored_holds(self) -> bool:
        """Whether the cluster says that a node was missing after a jump of the clock, as on an overloaded machine."""
        warnings = (warning for node in self.nodes for warning in node.get("/cluster").json.get("early_warnings", ()))
        return any("could not be restored" in warning["detail"] for warning in warnings)

    def move_to(self, server: RedisServer) -> None:
        """From now on the nodes' REDIS_URL reaches another server."""
        self.primary = server
        for proxy in self.to_redis:
            proxy.retarget(server.port)

    def cut_ways(self, ways: set[tuple[int, int]]) -> None:
        """Cut exactly these ways between nodes, as (from, to); the connections stay open and carry nothing."""
        for number, proxy in enumerate(self.to_node):
            sources = {source for source, target in ways if target == number}
            proxy.hold(self._comes_from(sources, proxy.port))

    def _comes_from(self, sources: set[int], to: int) -> Callable[[int], bool]:
        """Whether a client's port belongs to one of these nodes; remembered while the cut lasts."""
        if not sources:
            return lambda _: False
        pids = [node.process.pid for at, node in enumerate(self.nodes) if node.process and at in sources]
        known: dict[int, bool] = {}

        def comes(port: int) -> bool:
            if port not in known:
                known[port] = process_of(port, to, pids) is not None
            return known[port]

        return comes

    def speed_up_disks(self) -> None:
        if self.setup.fsync_ms is not None:
            for disk in (*self.node_disks, *(server.disk for server in self.group.servers)):
                disk.set_fsync_ms(0)

    def faketime_file(self, number: int) -> Path:
        return self.folder / f"clock-{number}"


def is_working(node: NodeProcess) -> bool:
    """Whether its process is neither dead nor paused."""
    if node.process.poll() is not None:
        return False
    return Path(f"/proc/{node.process.pid}/stat").read_text().rpartition(")")[2].split()[0] != "T"


@contextmanager
def world(folder: Path, setup: Setup, seed: int = 0) -> Iterator[World]:
    """A cluster that is ready: every node serves and all know one leader. `seed` chooses the variant of a group."""
    with ExitStack() as stack:
        # Two loops: finding out who calls a node must not hold up the way to Redis.
        redis_ways, node_ways = ProxyThread(), ProxyThread()
        stack.callback(redis_ways.stop)
        stack.callback(node_ways.stop)
        made = World(folder, setup)
        urls = _group(stack, made, seed) if setup.servers == "group" else _servers(stack, made, redis_ways)
        ports = [free_port() for _ in range(NODES)]
        for_peers = [free_port() for _ in ports]
        made.to_node = [Proxy(node_ways, port) for port in for_peers]
        made.nodes = [_node(made, number, ports, for_peers[number], url) for number, url in enumerate(urls)]
        if setup.fsync_ms is not None:
            made.node_disks = [_put_on_simulated_disk(node, setup.fsync_ms) for node in made.nodes]
        stack.callback(_end, made)
        for node in made.nodes:
            node.spawn()
        wait_until_serving(*made.nodes)
        joined(made.nodes)
        if not setup.has_default_timeouts:
            made.nodes[0].post("/cluster/settings", {"name": "delegation_ms", "value": DELEGATION_MS})
        if made.group:
            made.primary = made.group.wait_until_in_sync(made.nodes[0])[0]
        replicas = {"one": int(setup.replica), "sentinel": 2, "cluster": 3, "group": 2}[setup.servers]
        wait_until(
            lambda: all(complete_replicas(node) == replicas for node in made.nodes), "the replicas to be in sync"
        )
        yield made


def _group(stack: ExitStack, made: World, seed: int) -> list[str]:
    """Start its servers; the REDIS_URL of each node."""
    setup, variant = made.setup, variant_for(seed)
    if setup.flavours:
        variant = variant._replace(flavour=setup.flavours[0])
    group = faulty_group(made.folder / "redis", variant, "--appendfsync", setup.fsync, fsync_ms=setup.fsync_ms)
    made.group = stack.enter_context(group)
    return [made.group.url] * NODES


def _servers(stack: ExitStack, made: World, ways: ProxyThread) -> list[str]:
    """Start them; the REDIS_URL of each node."""
    if made.setup.servers == "sentinel":
        behind = stack.enter_context(watched(made.folder / "redis", DEFAULT_FLAVOUR, replicas=2))
        behind.primary.before_fault()
        made.primary, made.replica = behind.primary, behind.replica
        return [behind.url] * NODES
    if made.setup.servers == "cluster":
        sharded = stack.enter_context(redis_cluster(made.folder / "redis", DEFAULT_FLAVOUR, replicas=1))
        sharded.primaries[0].before_fault()
        made.sharded, made.primary = sharded, sharded.primaries[0]
        return [sharded.url] * NODES
    made.primary = _server(stack, made, "primary")
    made.spare = _server(stack, made, "spare")
    if made.setup.replica:
        made.replication = Proxy(ways, made.primary.port)
        made.replica = _server(stack, made, "replica", "--replicaof", f"127.0.0.1 {made.replication.port}")
        _wait_for_replica(made.replica)
    made.to_redis = [Proxy(ways, made.primary.port) for _ in range(NODES)]
    return [f"redis://127.0.0.1:{proxy.port}/0" for proxy in made.to_redis]


def _server(stack: ExitStack, made: World, name: str, *options: str) -> RedisServer:
    setup = made.setup
    persistence = ["--appendonly", "yes" if setup.aof else "no", "--appendfsync", setup.fsync]
    # A replica that takes over is behind by what the link lost, not by a full copy of its own.
    replication = ["--repl-diskless-sync-delay", "0", "--repl-timeout", "60"]
    server = FaultyRedis(made.folder / name, *persistence, *replication, *options, clock=setup.redis_clock)
    stack.callback(server.kill)
    return server.start()


def _wait_for_replica(replica: RedisServer) -> None:
    with replica.client() as client:
        wait_until(lambda: client.info("replication").get("master_link_status") == "up", "the replica to be in step")


def _node(made: World, number: int, ports: list[int], for_peers: int, redis_url: str) -> NodeProcess:
    clock = {}
    if made.setup.node_clocks:
        made.faketime_file(number).write_text("+0\n")
        clock = {
            "LD_PRELOAD": str(FAKETIME),
            "FAKETIME_TIMESTAMP_FILE": str(made.faketime_file(number)),
            "FAKETIME_NO_CACHE": "1",
            # A clock that is stepped moves the wall clock only.
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        }
    return NodeProcess(
        made.folder,
        redis_url,
        NODE_ID=f"n{number + 1}",
        HTTP_PORT=str(ports[number]),
        METRICS_PORT="0",
        PEERS=",".join(f"http://127.0.0.1:{port}" for port in ports),
        SIMPUL_PEER_LISTEN=f"127.0.0.1:{for_peers}",
        SIMPUL_PEER_ADVERTISE=f"127.0.0.1:{made.to_node[number].port}",
        **({} if made.setup.has_default_timeouts else SETTINGS),
        **clock,
    )


def _put_on_simulated_disk(node: NodeProcess, fsync_ms: float) -> SimulatedDisk:
    disk = SimulatedDisk(Path(node.env["SIMPUL_DATA"]), fsync_ms)
    node.env |= disk.environment
    return disk


def _end(made: World) -> None:
    for node in made.nodes:
        if node.process is not None and node.process.poll() is None:
            # A stopped process takes SIGKILL all the same.
            os.kill(node.process.pid, signal.SIGKILL)
            node.process.wait()
