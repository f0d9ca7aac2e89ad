"""A cluster for tests that ask its nodes one thing after the other and let time pass in between: virtual time.

    @on_virtual_time
    def test_a_lease_ends(cluster: TimedCluster) -> None:
        one, two, _ = cluster.nodes
        one.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 60_000})
        cluster.pass_time(60)
        assert two.post("/lock/acquire", {"resource": "r", "owner": "bob", "timeout": 2}).json["granted"]

Each test has nodes that have just begun to serve, for it runs in a fork of a process that has them.
"""

import asyncio
import atexit
import inspect
import signal
import sys
from collections.abc import Callable, Coroutine
from functools import cache, wraps
from multiprocessing import get_context
from multiprocessing.connection import Connection
from random import Random
from typing import Any, Concatenate, ParamSpec, TypeVar

import pytest

from tests import support
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster, simulated_cluster
from tests.simulator.forks import ForkFailed, end_with_parent
from tests.simulator.http import Answer, Http
from tests.simulator.injection_points import Trigger
from tests.simulator.node import PORT, Node
from tests.simulator.redis import determinism
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.world import MS, S
from tests.support import DEADLINE_S

_Parameters = ParamSpec("_Parameters")
_Value = TypeVar("_Value")
_fork = get_context("fork")
POLL_S = 0.02


class TimedNode:
    def __init__(self, cluster: Cluster, node: Node) -> None:
        self.url = node.url
        self.address = node.machine.host, PORT
        self.node = node
        self._cluster = cluster

    def get(self, path: str) -> Answer:
        return self._answer(self._begin("GET", path))

    def post(self, path: str, body: Any) -> Answer:
        return self._answer(self.begin_post(path, body))

    def begin_post(self, path: str, body: Any) -> asyncio.Task[Answer]:
        """For a request that waits while others are asked."""
        return self._begin("POST", path, body)

    def hang(self) -> None:
        """Its process stands still."""
        self.node.machine.pause()

    def go_on(self) -> None:
        self.node.machine.resume()

    def hears_redis_late_by(self, delay_ms: int) -> None:
        redis = self._cluster.redis.machine.name
        self._cluster.network.slow_us[redis, self.node.name] = delay_ms * MS

    def cut_from_redis(self) -> None:
        """What it sends there is held back."""
        self._cluster.network.cut(self.node.name, self._cluster.redis.machine.name)

    def reaches_redis_again(self) -> None:
        self._cluster.network.mend(self.node.name, self._cluster.redis.machine.name)

    def cut_from_other_nodes(self) -> None:
        """Neither side hears the other."""
        for other in self._cluster.nodes:
            if other is not self.node:
                self._cluster.network.cut(self.node.name, other.name)
                self._cluster.network.cut(other.name, self.node.name)

    def _begin(self, method: str, path: str, body: Any = None) -> asyncio.Task[Answer]:
        async def ask() -> Answer:
            http = Http(self.url)
            try:
                return await (http.get(path) if method == "GET" else http.post(path, body))
            finally:
                http.close()

        return self._cluster.clients.start(ask())

    def _answer(self, asked: asyncio.Task[Answer]) -> Answer:
        self._cluster.run_until(asked.done, "an answer", 2 * DEADLINE_S)
        return asked.result()


class TimedCluster:
    def __init__(self, cluster: Cluster) -> None:
        self.nodes = [TimedNode(cluster, node) for node in cluster.nodes]
        self.redis = cluster.redis.valkey
        self._cluster = cluster

    def cast(self) -> tuple[TimedNode, TimedNode, TimedNode]:
        """The leader and two followers."""
        leader = self.wait_until(lambda: self._cluster.leader, "a leader")
        first, *others = sorted(self.nodes, key=lambda one: one.node is not leader)
        return first, others[0], others[1]

    @property
    def now_s(self) -> float:
        return self._cluster.world.now_us / S

    def pass_time(self, seconds: float) -> None:
        world = self._cluster.world
        world.run_until(world.now_us + int(seconds * S))

    def wait_until(self, condition: Callable[[], _Value], what: str, most_s: float = DEADLINE_S) -> _Value:
        """The first truthy value of a condition, which may ask nodes."""
        ends_s = self.now_s + most_s
        while not (value := condition()):
            assert self.now_s < ends_s, f"waited {most_s:g} s in vain for {what}"
            self.pass_time(POLL_S)
        return value

    def logged(self, words: str) -> int:
        """In how many lines of all nodes these words stand."""
        events = self._cluster.world.trace.events
        return sum(event.kind == "log" and words in str(event.what) for event in events)

    def begin(self, client: Coroutine[Any, Any, _Value]) -> asyncio.Task[_Value]:
        """One that goes on while others are asked."""
        return self._cluster.clients.start(client)

    def result(self, asked: asyncio.Task[_Value]) -> _Value:
        """What was answered to `begin_post`, or what a client returned."""
        self._cluster.run_until(asked.done, "an answer", 2 * DEADLINE_S)
        return asked.result()

    def stop_nodes(self) -> None:
        """All of them, as asked."""
        for one in self.nodes:
            one.node.stop()
        self.wait_until(lambda: not any(one.node.is_running for one in self.nodes), "the nodes to stop")

    def start_nodes(self) -> None:
        for one in self.nodes:
            one.node.restart()
        self.wait_until(lambda: _serves(self._cluster), "three nodes that serve")

    def lose_connections(self) -> None:
        """Of all nodes to Redis."""
        for node in self._cluster.nodes:
            self._cluster.network.break_connections(node.name, self._cluster.redis.machine.name)

    def refuse_subscriptions(self) -> None:
        """Redis ends those that there are, too, so that no node hears of a grant."""
        self.redis.command("ACL SETUSER default -subscribe")
        server = self._cluster.redis
        for number in self.redis.subscribers:
            back = server.sessions[number].back
            server.close(number)
            back.send(b"", "reset")

    def lose_answer(self, script: str, node: TimedNode, then: Callable[[], None]) -> asyncio.Task[None]:
        """The next answer of this script to a node, with its connection; `then` is done before."""
        trigger = Trigger("an answer is lost", 0.0, Random(0), frozenset({("answer", script)}), node.node.name)

        async def lose() -> None:
            found = await self._cluster.network.injection_points.next(self._cluster.clients.loop, trigger, DEADLINE_S)
            assert found, f"{script} was not called"
            then()
            self._cluster.network.break_connections(node.node.name, self._cluster.redis.machine.name)

        return self._cluster.clients.start(lose())

    def restart_redis(self, data: bytes) -> None:
        """It finds this data on its disk, or none."""
        self._cut(self.redis.restart(data))

    def fail_over(self, data: bytes) -> None:
        """To a replica that had replicated so much."""
        self._cut(self.redis.fail_over(data))

    def _cut(self, connections: list[Any]) -> None:
        for number in connections:
            self._cluster.redis.sessions.pop(number).back.send(b"", "reset")


Test = Callable[Concatenate[TimedCluster, _Parameters], None]


def on_virtual_time(test: Test[_Parameters]) -> Callable[_Parameters, None]:
    """The test gets a cluster of three nodes, whose time passes when it waits."""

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
    return pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")(run)


def is_on_virtual_time(test: Callable[..., object]) -> bool:
    return (test.__module__, test.__qualname__) in tests


tests: dict[tuple[str, str], Callable[..., None]] = {}
"""By their modules and names."""


def _run_here(test: Callable[[TimedCluster], None]) -> None:
    """With a cluster of its own, in this process."""
    with simulated_cluster("tests", shared_valkey()) as cluster:
        try:
            begin(cluster)
            test(TimedCluster(cluster))
        finally:
            cluster.clean_up()


@cache
def shared_valkey() -> DeterministicValkey:
    """One for all tests of this process."""
    valkey = DeterministicValkey()
    valkey.start()
    atexit.register(valkey.stop)
    return valkey


@cache
def _host() -> Connection:
    """To the process that has the cluster. It is a fork of this one, after all tests were collected."""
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
    """Until it serves."""
    cluster.start()
    TimedCluster(cluster).wait_until(lambda: _serves(cluster), "three nodes that serve")


def _serves(cluster: Cluster) -> bool:
    """And each node knows all of them."""
    nodes = [TimedNode(cluster, node) for node in cluster.nodes]
    try:
        return all(one.get("/readyz").status == 200 for one in nodes) and all(
            len(one.get("/cluster").json["nodes"]) == len(nodes) for one in nodes
        )
    except OSError:
        return False


def _failure(checkpoint: Checkpoint, test: Callable[[TimedCluster], None]) -> str:
    """The traceback of a test that fails."""
    try:
        checkpoint.run("a test", lambda cluster: test(TimedCluster(cluster)))
    except ForkFailed as error:
        return str(error)
    return ""
