"""A cluster on virtual time for scripted tests, which send requests and advance the clock step by step.

    @on_virtual_time
    def test_a_lease_ends(cluster: TimedCluster) -> None:
        one, two, _ = cluster.nodes
        one.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 60_000})
        cluster.pass_time(60)
        assert two.post("/lock/acquire", {"resource": "r", "owner": "bob", "timeout": 2}).json["granted"]

Each test runs in a fork of a checkpoint, so it gets freshly booted nodes. A test that needs other nodes than these
three calls `replace_with_one_node` and `add`.

A test waits 30 virtual seconds for an answer. For a longer request, use `begin_post`, `pass_time` and `result`.
"""

import asyncio
import atexit
import inspect
import signal
import sys
from collections.abc import Callable, Coroutine, Iterator, Sequence
from contextlib import contextmanager
from functools import cache, wraps
from multiprocessing import get_context
from multiprocessing.connection import Connection
from pathlib import Path
from random import Random
from typing import Any, Concatenate, ParamSpec, TypeVar

import pytest

from simpul_server.decisions.node import reporter
from simpul_server.decisions.node.reporter import REPORTS_PER_DELEGATION
from simpul_server.store.lua_build.bundle import ScriptSet
from tests.harness import support
from tests.harness.forking import forks_with_threads
from tests.harness.support import Answer, HttpNode
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster, simulated_cluster
from tests.simulator.forks import ForkFailed, end_with_parent
from tests.simulator.http import Http
from tests.simulator.injection_points import Trigger
from tests.simulator.redis import determinism
from tests.simulator.redis.replicas import Replica
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.system.machine import Machine
from tests.simulator.system.node import Node
from tests.simulator.system.redis_server import RedisServer, SharedAddress
from tests.simulator.system.transport import Transport
from tests.simulator.system.world import MS, S

_Parameters = ParamSpec("_Parameters")
_Value = TypeVar("_Value")
_fork = get_context("fork")
POLL_S = 0.02
WAIT_S = 15.0
"""Virtual seconds within which an awaited event must happen."""


class _ResettingListener:
    """A listener in front of Redis that resets each new connection."""

    def __init__(self, server: RedisServer) -> None:
        self._server = server

    def accept(self, client: Transport) -> None:
        self._server.accept(client)
        self._server.close(client.number)
        client.back.send(b"", "reset")


class TimedNode(HttpNode):
    def __init__(self, cluster: Cluster, node: Node) -> None:
        self.name = node.name
        self.url = node.url
        self.address = node.machine.host, int(node.url.rpartition(":")[2])
        self.node = node
        self._cluster = cluster

    def get(self, path: str, *, key: str = "") -> Answer:
        return self._answer(self._begin("GET", path, None, {"authorization": f"Bearer {key}"} if key else None))

    def post(self, path: str, body: Any, *, key: str = "", **headers: str) -> Answer:
        if key:
            headers["authorization"] = f"Bearer {key}"
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        return self._answer(self._begin("POST", path, body, named))

    def begin_post(self, path: str, body: Any) -> asyncio.Task[Answer]:
        """Start a request without waiting for its answer. `TimedCluster.result` waits for it."""
        return self._begin("POST", path, body)

    def start(self, *, ready: bool = True) -> None:
        """Start a new process. Wait until it is ready, or only until it answers."""
        self.node.restart()
        self.wait_for("/readyz" if ready else "/livez")

    def wait_for(self, path: str) -> None:
        """Advance time until GET `path` answers 200."""

        def is_ok() -> bool:
            try:
                return self.get(path).status == 200
            except OSError:
                return False

        TimedCluster(self._cluster).wait_until(is_ok, f"{path} of {self.name}")

    def stop(self) -> None:
        """Stop the node gracefully, and wait for the end of its process."""
        self.node.stop()
        self._cluster.run_until(lambda: not self.node.is_running, f"{self.name} to stop", WAIT_S)

    @property
    def lease_file(self) -> Path:
        """The file in which the node stores its leases when it stops."""
        (path,) = (self._cluster.folder / self.name).glob("leases-*.json")
        return path

    def upgrade(self, scripts: ScriptSet) -> None:
        """Restart the node as a release that ships `scripts`."""
        self.stop()
        self.node.scripts = scripts
        self.start()

    def move_to_next_port(self) -> "TimedNode":
        """Give the stopped node the next port, and return it under its new URL. This object keeps the old URL."""
        self.node.move_to(self.address[1] + 1)
        return TimedNode(self._cluster, self.node)

    def logged(self, words: str) -> int:
        """Return how many log lines of this node contain `words`."""
        events = self._cluster.world.trace.events
        return sum(event.kind == "log" and event.who == self.name and words in str(event.what) for event in events)

    def hang(self) -> None:
        """Pause the node's process until `go_on`."""
        self.node.machine.pause()

    def go_on(self) -> None:
        self.node.machine.resume()

    def delay_redis_replies(self, delay_ms: int) -> None:
        redis = self._cluster.redis.machine.name
        self._cluster.network.slow_us[redis, self.node.name] = delay_ms * MS

    def delay_messages_from(self, other: "TimedNode", delay_ms: int) -> None:
        self._cluster.network.slow_us[other.node.name, self.node.name] = delay_ms * MS

    def cut_from_redis(self) -> None:
        """Hold everything that the node sends to Redis."""
        self._cluster.network.cut(self.node.name, self._cluster.redis.machine.name)

    def reaches_redis_again(self) -> None:
        self._cluster.network.mend(self.node.name, self._cluster.redis.machine.name)

    def route_redis_to(self, server: RedisServer | None, *, beside: "TimedNode | None" = None) -> None:
        """Route this node's connections to Redis to `server`. With None, they are reset at once.

        New connections of the node `beside` go there too, and those of all others to the cluster's Redis.
        """
        cluster = self._cluster
        listener = server or _ResettingListener(cluster.redis)
        cluster.route_redis(SharedAddress(cluster.redis, listener, [self.name, (beside or self).name]))
        cluster.network.break_connections(self.name, cluster.redis.machine.name)

    def cut_from_other_nodes(self) -> None:
        """Partition the node from the other nodes in both directions."""
        for other in self._cluster.nodes:
            if other is not self.node:
                self._cluster.network.cut(self.node.name, other.name)
                self._cluster.network.cut(other.name, self.node.name)

    def reaches_other_nodes_again(self) -> None:
        for other in self._cluster.nodes:
            self._cluster.network.mend(self.node.name, other.name)
            self._cluster.network.mend(other.name, self.node.name)

    def _begin(
        self, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None
    ) -> asyncio.Task[Answer]:
        async def ask() -> Answer:
            http = Http(self.url, headers)
            try:
                return await (http.get(path) if method == "GET" else http.post(path, body))
            finally:
                http.close()

        return self._cluster.clients.start(ask())

    def _answer(self, asked: asyncio.Task[Answer]) -> Answer:
        self._cluster.run_until(asked.done, "an answer", 2 * WAIT_S)
        return asked.result()


class TimedCluster:
    def __init__(self, cluster: Cluster) -> None:
        self.nodes = [TimedNode(cluster, node) for node in cluster.nodes]
        self.redis = cluster.redis.valkey
        self._cluster = cluster

    def leader_and_followers(self) -> tuple[TimedNode, TimedNode, TimedNode]:
        leader = self.wait_until(lambda: self._cluster.leader, "a leader")
        first, *others = sorted(self.nodes, key=lambda one: one.node is not leader)
        return first, others[0], others[1]

    def replace_with_one_node(
        self, *, keeps_redis: bool = False, scripts: ScriptSet | None = None, **env: str
    ) -> TimedNode:
        """Replace all nodes with a new cluster of one node, and return that node.

        With `keeps_redis`, the node finds the data of the former cluster and does not become ready.
        With `scripts`, it is a release that ships them.
        """
        for one in self.nodes:
            one.node.crash()
        self.nodes.clear()
        self._cluster.nodes.clear()
        if not keeps_redis:
            self.restart_redis(b"")
        founder = self.new_node(**env)
        founder.node.scripts = scripts or founder.node.scripts
        founder.start(ready=not keeps_redis)
        return founder

    def add(self, join: TimedNode, **env: str) -> TimedNode:
        """Start one more node, which joins through `join`. Wait until it is ready."""
        node = self.new_node(SIMPUL_JOIN=join.url, **env)
        node.start()
        return node

    def new_node(self, **env: str) -> TimedNode:
        """Return a node on a new machine. It has not started yet."""
        cluster = self._cluster
        host = f"10.0.3.{len(cluster.network.machines)}"
        machine = Machine(cluster.world, cluster.network, f"n{len(self.nodes) + 1}", host)
        machine.end_process()
        (cluster.folder / machine.name).mkdir(exist_ok=True)
        cluster.nodes.append(Node(machine, [], cluster.redis.url, cluster.folder, **env))
        self.nodes.append(TimedNode(cluster, cluster.nodes[-1]))
        return self.nodes[-1]

    @property
    def redis_server(self) -> RedisServer:
        return self._cluster.redis

    @contextmanager
    def another_redis(self) -> Iterator[RedisServer]:
        """Run a second, empty Redis at another address."""
        valkey = DeterministicValkey()
        valkey.identity = self.redis.identity.restarted()
        try:
            valkey.start()
            yield RedisServer(self._cluster.world, self._cluster.network, valkey, 2)
        finally:
            valkey.stop()

    def move_address(self, server: RedisServer, nodes: Sequence[TimedNode]) -> None:
        """New connections of `nodes` go to `server`, and those of the others to the cluster's Redis. Open ones stay."""
        self._cluster.route_redis(SharedAddress(self._cluster.redis, server, [node.name for node in nodes]))

    def hide(self, replica: Replica) -> None:
        """Drop all packets between the nodes and the address that this replica announces."""
        network = self._cluster.network
        for node in self._cluster.nodes:
            network.cut(node.name, network.machines[replica.host].name)

    def delay_replies_of(self, replica: Replica, delay_ms: int) -> None:
        network = self._cluster.network
        for node in self._cluster.nodes:
            network.slow_us[network.machines[replica.host].name, node.name] = delay_ms * MS

    @property
    def now_s(self) -> float:
        return self._cluster.world.now_us / S

    def pass_time(self, seconds: float) -> None:
        world = self._cluster.world
        world.run_until(world.now_us + int(seconds * S))

    def wait_until(self, condition: Callable[[], _Value], what: str, most_s: float = WAIT_S) -> _Value:
        """Advance time until `condition` returns a truthy value, and return that value. It may send requests."""
        ends_s = self.now_s + most_s
        while not (value := condition()):
            assert self.now_s < ends_s, f"waited {most_s:g} s in vain for {what}"
            self.pass_time(POLL_S)
        return value

    def logged(self, words: str) -> int:
        """Return how many log lines of all nodes contain `words`."""
        events = self._cluster.world.trace.events
        return sum(event.kind == "log" and words in str(event.what) for event in events)

    def begin(self, client: Coroutine[Any, Any, _Value]) -> asyncio.Task[_Value]:
        """Start a client coroutine in the background."""
        return self._cluster.clients.start(client)

    def result(self, asked: asyncio.Task[_Value]) -> _Value:
        """Wait for a task from `begin` or `begin_post` and return its result."""
        self._cluster.run_until(asked.done, "an answer", 2 * WAIT_S)
        return asked.result()

    def stop_nodes(self) -> None:
        """Stop all nodes gracefully."""
        for one in self.nodes:
            one.node.stop()
        self.wait_until(lambda: not any(one.node.is_running for one in self.nodes), "the nodes to stop")

    def start_nodes(self) -> None:
        for one in self.nodes:
            one.node.restart()
        self.wait_until(lambda: _serves(self._cluster), "all nodes to serve")

    def lose_connections(self, server: RedisServer | None = None) -> None:
        """Reset the connections between all nodes and Redis, or another server."""
        for node in self._cluster.nodes:
            self._cluster.network.break_connections(node.name, (server or self._cluster.redis).machine.name)

    def refuse_subscriptions(self) -> None:
        """Make Redis refuse new subscriptions and close the existing ones, so that no node is notified of a grant."""
        self.redis.command("ACL SETUSER default -subscribe")
        server = self._cluster.redis
        for number in self.redis.subscribers:
            back = server.sessions[number].back
            server.close(number)
            back.send(b"", "reset")

    def lose_answer(self, script: str, node: TimedNode, then: Callable[[], None]) -> asyncio.Task[None]:
        """Drop the script's next reply to `node` by resetting the connection.

        `then` is called just before the reset.
        """
        trigger = Trigger("an answer is lost", 0.0, Random(0), frozenset({("answer", script)}), node.node.name)

        async def lose() -> None:
            found = await self._cluster.network.injection_points.next(self._cluster.clients.loop, trigger, WAIT_S)
            assert found, f"{script} was not called"
            then()
            self._cluster.network.break_connections(node.node.name, self._cluster.redis.machine.name)

        return self._cluster.clients.start(lose())

    def restart_redis(self, data: bytes) -> None:
        """Restart Redis from the snapshot `data`. Empty bytes mean no data."""
        self._cut(self.redis.restart(data))

    def fail_over(self, data: bytes) -> None:
        """Fail over to a replica that has the snapshot `data`."""
        self._cut(self.redis.fail_over(data))

    def promote(self, replica: Replica) -> None:
        """Fail over to a replica from `redis_server.add_replica`."""
        self._cut(self.redis.promote(replica))

    def _cut(self, connections: list[Any]) -> None:
        for number in connections:
            self._cluster.redis.sessions.pop(number).back.send(b"", "reset")


@contextmanager
def real_report_rate() -> Iterator[None]:
    """Let nodes report as often as in production. The simulator lowers that rate to save events."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(reporter, "REPORTS_PER_DELEGATION", REPORTS_PER_DELEGATION)
        yield


Test = Callable[Concatenate[TimedCluster, _Parameters], None]


def on_virtual_time(test: Test[_Parameters]) -> Callable[_Parameters, None]:
    """Decorate a test to receive a three-node cluster on virtual time."""

    @wraps(test)
    def run(*args: _Parameters.args, **named: _Parameters.kwargs) -> None:
        if support.NODES_LIVE_HERE:
            _run_here(lambda cluster: test(cluster, *args, **named))
            return
        host = _host()
        host.send((test.__module__, test.__qualname__, args, named))
        if failure := host.recv():
            pytest.fail(failure, pytrace=False)

    # Pytest fills in the other parameters.
    signature = inspect.signature(test)
    run.__signature__ = signature.replace(parameters=[*signature.parameters.values()][1:])  # type: ignore[attr-defined]
    del run.__wrapped__
    tests[test.__module__, test.__qualname__] = test
    skip_reason = determinism.skip_reason()
    needs_simulator = pytest.mark.skipif(bool(skip_reason), reason=skip_reason or "it can run")
    return needs_simulator(forks_with_threads(run))


def is_on_virtual_time(test: Callable[..., object]) -> bool:
    return (test.__module__, test.__qualname__) in tests


tests: dict[tuple[str, str], Callable[..., None]] = {}
"""The decorated tests, by module and name."""


def _run_here(test: Callable[[TimedCluster], None]) -> None:
    """Run a test on a new cluster in this process."""
    with simulated_cluster("tests", shared_valkey()) as cluster:
        try:
            begin(cluster)
            test(TimedCluster(cluster))
        finally:
            cluster.clean_up()


@cache
def shared_valkey() -> DeterministicValkey:
    """Return the Valkey that all tests of this process share."""
    valkey = DeterministicValkey()
    valkey.start()
    atexit.register(valkey.stop)
    return valkey


@cache
def _host() -> Connection:
    """Return a pipe to the process that holds the checkpoint. That process is forked after test collection."""
    ours, theirs = _fork.Pipe()
    _fork.Process(target=_serve, args=(theirs,), daemon=True).start()
    theirs.close()
    return ours


def _serve(requests: Connection) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    end_with_parent(signal.SIGTERM)
    valkey = DeterministicValkey()
    try:
        valkey.start()
        with simulated_cluster("tests", valkey) as cluster:
            begin(cluster)
            checkpoint = Checkpoint(cluster)
            while True:
                module, name, args, named = requests.recv()
                requests.send(_failure(checkpoint, lambda one: tests[module, name](one, *args, **named)))  # noqa: B023
    finally:
        valkey.stop()


def begin(cluster: Cluster) -> None:
    """Start the cluster and wait until it serves."""
    cluster.start()
    TimedCluster(cluster).wait_until(lambda: _serves(cluster), "all nodes to serve")


def _serves(cluster: Cluster) -> bool:
    """Return whether every node is ready and knows all members."""
    nodes = [TimedNode(cluster, node) for node in cluster.nodes]
    try:
        return all(one.get("/readyz").status == 200 for one in nodes) and all(
            len(one.get("/cluster").json["nodes"]) == len(nodes) for one in nodes
        )
    except OSError:
        return False


def _failure(checkpoint: Checkpoint, test: Callable[[TimedCluster], None]) -> str:
    """Run a test in a fork. Return its traceback, or an empty string if it passes."""
    try:
        checkpoint.run("a test", lambda cluster: test(TimedCluster(cluster)))
    except ForkFailed as error:
        return str(error)
    return ""
