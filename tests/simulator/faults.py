"""What goes wrong in a simulated run. Each fault is a coroutine that ends when it is over.

Several may be under way at a time. So a fault takes what it finds: a node that is down already is not crashed again.
"""

import asyncio
from collections.abc import Callable, Coroutine
from random import Random
from typing import Any, NamedTuple

from service.limits import CLOCK_DRIFT_MAX
from tests.simulator.cluster import Cluster
from tests.simulator.node import Node
from tests.simulator.redis_server import SharedAddress

AN_HOUR_S = 3_600.0
UNNOTICED_S = 1.0
"""When data goes back in time in a running server, nobody may notice what it lacks of the time just before."""

FaultAction = Callable[[Cluster, Random], Coroutine[Any, Any, None]]


class Fault(NamedTuple):
    run: FaultAction
    loses_data: bool
    """Redis may forget what it acknowledged."""
    generations: int = 0
    """How many it may cost."""

    @property
    def name(self) -> str:
        return self.run.__name__


FAULTS: list[Fault] = []


def _fault(*, loses_data: bool = False, generations: int = 0) -> Callable[[FaultAction], FaultAction]:
    def add(run: FaultAction) -> FaultAction:
        FAULTS.append(Fault(run, loses_data, max(generations, loses_data)))
        return run

    return add


def fault_of(action: FaultAction) -> Fault:
    return next(fault for fault in FAULTS if fault.run is action)


def _pick_running_node(cluster: Cluster, rng: Random) -> Node | None:
    """The one that the fault is aimed at; else mostly the leader, for most of what can go wrong is his."""
    running = [node for node in cluster.nodes if node.is_running]
    if targeted := [node for node in running if node.name == cluster.victim]:
        return targeted[0]
    if cluster.leader and rng.random() < 0.5:
        return cluster.leader
    return rng.choice(running) if running else None


async def _random_duration(rng: Random) -> None:
    """For less than a lease, or for longer than most."""
    await asyncio.sleep(rng.choice((0.02, 0.3, 1.5)) * rng.random())


# -- nodes


@_fault(generations=1)
async def node_crashes(cluster: Cluster, rng: Random) -> None:
    """Its process is killed, or its machine loses its power. Later it starts again."""
    if node := _pick_running_node(cluster, rng):
        node.crash(power_loss=rng.random() < 0.3)
        await _random_duration(rng)
        node.restart()


@_fault(generations=1)
async def node_restarts(cluster: Cluster, rng: Random) -> None:
    """As an operator does it: the node hands over what it does."""
    if node := _pick_running_node(cluster, rng):
        process = node.machine.loop  # another fault may start the next one at once
        node.stop()
        while not process.is_dead:  # noqa: ASYNC110 - a process tells nobody
            await asyncio.sleep(0.01)
        await _random_duration(rng)
        node.restart()


@_fault(generations=1)
async def node_hangs(cluster: Cluster, rng: Random) -> None:
    if node := _pick_running_node(cluster, rng):
        node.machine.pause()
        await _random_duration(rng)
        node.machine.resume()


@_fault(generations=1)
async def node_is_suspended(cluster: Cluster, rng: Random) -> None:
    """With its machine: the clock of its event loop stands still meanwhile."""
    if node := _pick_running_node(cluster, rng):
        began_s = node.machine.clocks.steady_s
        node.machine.pause()
        await _random_duration(rng)
        node.machine.resume(slept_s=node.machine.clocks.steady_s - began_s)


@_fault()
async def node_clock_is_set(cluster: Cluster, rng: Random) -> None:
    """The wall clock of a node decides nothing."""
    rng.choice(cluster.nodes).machine.clocks.set_wall(rng.choice((AN_HOUR_S, -AN_HOUR_S)))


@_fault()
async def node_clock_drifts(cluster: Cluster, rng: Random) -> None:
    machine = rng.choice(cluster.nodes).machine
    machine.clocks.run_at(1 + rng.choice((CLOCK_DRIFT_MAX, -CLOCK_DRIFT_MAX)))
    machine.loop.reschedule()


# -- ways


@_fault(generations=1)
async def ways_are_cut(cluster: Cluster, rng: Random) -> None:
    """Any of the ways between nodes, and to Redis, in one direction or in both."""
    machines = [*(node.name for node in cluster.nodes), cluster.redis.machine.name]
    for _ in range(rng.randint(1, 4)):
        source, target = rng.sample(machines, 2)
        cluster.network.cut(source, target)
        if rng.random() < 0.5:
            cluster.network.cut(target, source)
    await _random_duration(rng)
    cluster.network.heal()


@_fault(generations=1)
async def answers_are_late(cluster: Cluster, rng: Random) -> None:
    """Redis does what a node asks, and the node hears of it when a lease may have ended."""
    if node := _pick_running_node(cluster, rng):
        redis = cluster.redis.machine.name
        cluster.network.cut(redis, node.name)
        await _random_duration(rng)
        cluster.network.mend(redis, node.name)


@_fault(generations=1)
async def connections_break(cluster: Cluster, rng: Random) -> None:
    """Those of one node to Redis, to another node or to clients. What is on its way is lost."""
    if node := _pick_running_node(cluster, rng):
        others = [other.name for other in cluster.nodes if other is not node]
        other = rng.choice([cluster.redis.machine.name, cluster.redis.machine.name, cluster.clients.name, *others])
        cluster.network.break_connections(node.name, other)


@_fault(generations=1)
async def a_way_is_slow(cluster: Cluster, rng: Random) -> None:
    machines = [*(node.name for node in cluster.nodes), cluster.redis.machine.name]
    source, target = rng.sample(machines, 2)
    cluster.network.slow_us[source, target] = rng.randrange(1_000, 200_000)
    await _random_duration(rng)
    cluster.network.slow_us.pop((source, target), None)


# -- Redis


async def restart_redis_with(cluster: Cluster, rng: Random, restart: Callable[[], list[Any]]) -> None:
    """`restart` says which connections that cut. For a while nobody is there."""
    server, network = cluster.redis, cluster.network
    for number in restart():
        session = server.sessions.pop(number)
        session.back.send(b"", "reset")
    address = cluster.redis_address
    if listener := network.listeners.pop(address, None):
        await asyncio.sleep(rng.choice((0.0, 0.05, 0.5)) * rng.random())
        network.listeners.setdefault(address, listener)


@_fault(generations=1)
async def redis_restarts(cluster: Cluster, rng: Random) -> None:
    await restart_redis_with(cluster, rng, cluster.redis.valkey.restart)


@_fault()
async def redis_refuses_writes(cluster: Cluster, rng: Random) -> None:
    valkey = cluster.redis.valkey
    valkey.refuse_writes(rng.choice(("NOREPLICAS", "OOM", "MISCONF")))
    await _random_duration(rng)
    valkey.accept_writes()


@_fault()
async def redis_refuses_publications(cluster: Cluster, rng: Random) -> None:
    """Somebody has changed what its user may do."""
    valkey = cluster.redis.valkey
    valkey.refuse_writes("NOPERM")
    await _random_duration(rng)
    valkey.accept_writes()


@_fault()
async def redis_clock_drifts(cluster: Cluster, rng: Random) -> None:
    cluster.redis.machine.clocks.run_at(1 + rng.choice((CLOCK_DRIFT_MAX, -CLOCK_DRIFT_MAX)))


async def _fail_over(cluster: Cluster, rng: Random, copy: Callable[[], bytes]) -> None:
    """To a replica with these data. With min-replicas-to-write it takes no writes before it has a replica itself."""
    valkey = cluster.redis.valkey
    await restart_redis_with(cluster, rng, lambda: valkey.fail_over(copy()))
    if rng.random() < 0.5:
        valkey.refuse_writes("NOREPLICAS")
        await _random_duration(rng)
        valkey.accept_writes()


@_fault(generations=1)
async def a_replica_takes_over(cluster: Cluster, rng: Random) -> None:
    """It has everything."""
    await _fail_over(cluster, rng, cluster.redis.valkey.copy)


@_fault(loses_data=True, generations=2)
async def redis_follows_another_for_a_while(cluster: Cluster, rng: Random) -> None:
    """Its data may then be that one's, though it is not."""
    cluster.redis.valkey.refuse_writes("READONLY")
    await _random_duration(rng)
    cluster.redis.valkey.accept_writes()


@_fault(loses_data=True)
async def redis_is_flushed(cluster: Cluster, rng: Random) -> None:
    """By FLUSHALL, so that all connections stay, and what is on its way arrives."""
    cluster.redis.valkey.go_back(b"")


@_fault(loses_data=True)
async def redis_begins_anew(cluster: Cluster, rng: Random) -> None:
    await restart_redis_with(cluster, rng, lambda: cluster.redis.valkey.restart(b""))


async def _snapshot_then_wait(cluster: Cluster, ago_s: float) -> bytes:
    """What Redis held then."""
    copy = cluster.redis.valkey.copy()
    await asyncio.sleep(ago_s)
    return copy


@_fault(loses_data=True)
async def redis_loses_the_latest(cluster: Cluster, rng: Random) -> None:
    """By a restart, or a failover to a replica that lags."""
    copy = await _snapshot_then_wait(cluster, rng.choice((0.05, 1.0)) * rng.uniform(0.5, 1))
    if rng.random() < 0.5:
        await restart_redis_with(cluster, rng, lambda: cluster.redis.valkey.restart(copy))
    else:
        await _fail_over(cluster, rng, lambda: copy)


async def _wait_for_stable_leader(cluster: Cluster, least_s: float) -> None:
    """Wait until one leader has led for this long: nodes learn the tokens of others through it."""
    leader, passed_s = cluster.leader, 0.0
    while leader is None or passed_s < least_s:
        await asyncio.sleep(0.05)
        passed_s = passed_s + 0.05 if cluster.leader is leader else 0.0
        leader = cluster.leader


@_fault(loses_data=True)
async def redis_goes_back_in_time(cluster: Cluster, rng: Random) -> None:
    """By a machine that is reset to a snapshot: all connections stay."""
    copy = await _snapshot_then_wait(cluster, UNNOTICED_S + rng.uniform(0.1, 0.3))
    await _wait_for_stable_leader(cluster, UNNOTICED_S + 0.1)
    cluster.redis.valkey.go_back(copy)


@_fault(loses_data=True, generations=2)
async def a_host_of_a_node_and_redis_fails(cluster: Cluster, rng: Random) -> None:
    """A replica on another host takes over, and lags a little; or there is none, and Redis begins anew."""
    copy = cluster.redis.valkey.copy() if rng.random() < 0.3 else b""
    await asyncio.sleep(0.05 * rng.random())
    async with asyncio.TaskGroup() as group:
        group.create_task(node_crashes(cluster, rng))
        group.create_task(_fail_over(cluster, rng, lambda: copy))


@_fault(loses_data=True)
async def redis_loses_partitions(cluster: Cluster, rng: Random) -> None:
    """As when a shard of a cluster loses its data. A loss that leaves fence and counter in place shows nowhere, so
    docs/explanation/safety.md rules it out."""
    valkey = cluster.redis.valkey
    names = valkey.names()
    partitions = sorted({name.partition(b"}")[0] for name in names})
    lost = rng.sample(partitions, rng.randint(min(1, len(partitions)), len(partitions)))
    valkey.evict([name for name in names if name.partition(b"}")[0] in lost])


@_fault(loses_data=True, generations=2)
async def two_primaries_take_writes(cluster: Cluster, rng: Random) -> None:
    """A replica is promoted while the old primary goes on. For a while some nodes reach the one, some the other."""
    old = cluster.redis
    if old.valkey.spare is None:
        return  # it is about to hand over already
    new = old.promote_replica()
    moved = rng.sample([node.name for node in cluster.nodes], rng.choice((1, 2)))
    cluster.network.listeners[cluster.redis_address] = SharedAddress(old, new, moved)
    for name in moved:
        cluster.network.break_connections(name, old.machine.name)
    await _random_duration(rng)
    cluster.redis = cluster.network.listeners[cluster.redis_address] = new
    for node in cluster.nodes:
        cluster.network.break_connections(node.name, old.machine.name)
