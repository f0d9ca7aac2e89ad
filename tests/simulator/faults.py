"""The faults of simulated runs. Each fault is a coroutine that returns when the fault is over.

Faults can overlap, so each must accept any state. For example, a node that is already down is not crashed again.
Redis refuses writes in one way at a time, so another fault may end a refusal early.

Adding, reordering or renaming a fault changes what a seed does: plans draw from FAULTS by position, and the names are
hashed and traced. A test must therefore not rely on the plan of a fixed seed.

`python -m tests.simulator --with-fault NAME --seeds 20` tries a new fault.
"""

import asyncio
from collections.abc import Callable, Coroutine
from contextvars import ContextVar
from random import Random
from typing import Any, NamedTuple

from simpul_server.decisions.leader.replica_watch import LAG_S
from simpul_server.limits import CLOCK_DRIFT_MAX
from tests.chaos.history import Step
from tests.simulator.cluster import Cluster
from tests.simulator.system.node import Node
from tests.simulator.system.pipe import Route
from tests.simulator.system.redis_server import SharedAddress

AN_HOUR_S = 3_600.0
UNNOTICED_S = 1.0
"""When a running Redis is rolled back, the nodes may not notice the loss of writes that are younger than this."""
JOINS_S_MAX = 6.0
"""How long a fault waits for a new replica to be in sync."""

ABSENCE_S = 2.0, 4.0
"""In runs, the delegation and the usual announcement last a second each."""

JUMP_S = 5.0, 40.0
"""A smaller jump could hide behind a slow call, and shorten a lease by as much as docs/failures.md allows."""

VICTIM = ContextVar("victim", default="")
"""The name of the node that the current task's fault is aimed at, or empty. Overlapping faults each have their own."""

FaultAction = Callable[[Cluster, Random], Coroutine[Any, Any, None]]


class Fault(NamedTuple):
    run: FaultAction
    loses_data: bool
    """Whether Redis may lose acknowledged writes."""
    generations: int = 0
    """The number of new generations that the fault may cause.

    This is the fault's allowance in the checker of wasted generations, tests/chaos/checkers/generations.py. A run fails
    if the generation rises by more than the sum of its faults' allowances.
    """
    clock_steps: Step = ""
    """How it sets the clock of Redis. Then some promises about messages do not hold."""
    keeps_earlier_writes: bool = False
    """Whether a loss goes back only to a copy that was made after the fault began."""

    @property
    def name(self) -> str:
        return self.run.__name__


FAULTS: list[Fault] = []


def _fault(
    *, loses_data: bool = False, generations: int = 0, clock_steps: Step = "", keeps_earlier_writes: bool = False
) -> Callable[[FaultAction], FaultAction]:
    def add(run: FaultAction) -> FaultAction:
        FAULTS.append(Fault(run, loses_data, max(generations, loses_data), clock_steps, keeps_earlier_writes))
        return run

    return add


def fault_of(action: FaultAction) -> Fault:
    return next(fault for fault in FAULTS if fault.run is action)


def _pick_running_node(cluster: Cluster, rng: Random) -> Node | None:
    """Return the fault's victim if it is running. Otherwise pick a running node, preferring the leader."""
    running = [node for node in cluster.nodes if node.is_running]
    node = next((node for node in running if node.name == VICTIM.get()), None)
    if node is None and cluster.leader and rng.random() < 0.5:
        node = cluster.leader
    if node is None and running:
        node = rng.choice(running)
    if node is not None:
        cluster.world.note("fault", node.name, "is the victim")
    return node


async def _random_duration(rng: Random) -> None:
    """Sleep for a fault's duration, which ranges from much shorter than a lease to longer than most leases."""
    await asyncio.sleep(rng.choice((0.02, 0.3, 1.5)) * rng.random())


# -- nodes


@_fault(generations=1)
async def node_crashes(cluster: Cluster, rng: Random) -> None:
    """Kill a node's process or cut its power, and restart it later."""
    if node := _pick_running_node(cluster, rng):
        node.crash(power_loss=rng.random() < 0.3)
        await _random_duration(rng)
        node.restart()


async def _stop_and_restart(node: Node, rng: Random, *, reboots: bool = False) -> None:
    process = node.machine.loop  # another fault may start a new process at once
    node.stop()
    while not process.is_dead:  # noqa: ASYNC110 - there is no event for the end of a process
        await asyncio.sleep(0.01)
    await _random_duration(rng)
    if reboots and not node.is_running:
        node.machine.reboot()
    node.restart()


@_fault(generations=1)
async def node_restarts(cluster: Cluster, rng: Random) -> None:
    """Stop a node gracefully, so that it hands over its work, and restart it later."""
    if node := _pick_running_node(cluster, rng):
        await _stop_and_restart(node, rng)


@_fault(generations=1)
async def node_is_absent_until_its_leases_end(cluster: Cluster, rng: Random) -> None:
    """Kill or pause a node until about the moment at which the leader suspends it."""
    if node := _pick_running_node(cluster, rng):
        rng.choice((node.crash, node.machine.pause))()
        await asyncio.sleep(rng.uniform(*ABSENCE_S))
        node.machine.resume()
        node.restart()


@_fault(generations=1)
async def node_hangs(cluster: Cluster, rng: Random) -> None:
    if node := _pick_running_node(cluster, rng):
        node.machine.pause()
        await _random_duration(rng)
        node.machine.resume()


@_fault(generations=1)
async def node_is_suspended(cluster: Cluster, rng: Random) -> None:
    """Suspend a node's machine. Unlike in a hang, the clock of its event loop stops too."""
    if node := _pick_running_node(cluster, rng):
        node.machine.suspend()
        await _random_duration(rng)
        node.machine.resume()


@_fault(generations=1)
async def disk_stalls(cluster: Cluster, rng: Random) -> None:
    """Make a node's disk slow, or let it finish no write for a while. The node goes on answering meanwhile."""
    if node := _pick_running_node(cluster, rng):
        disk = node.machine.disk
        disk.slow_us, disk.hung = rng.randrange(200_000), rng.random() < 0.5
        await _random_duration(rng)
        disk.slow_us, disk.hung = 0, False


@_fault()
async def node_clock_is_set(cluster: Cluster, rng: Random) -> None:
    """Step a node's wall clock by an hour. Nothing in the service may depend on that clock."""
    rng.choice(cluster.nodes).machine.clocks.set_wall(rng.choice((AN_HOUR_S, -AN_HOUR_S)))


@_fault()
async def node_clock_drifts(cluster: Cluster, rng: Random) -> None:
    machine = rng.choice(cluster.nodes).machine
    machine.clocks.run_at(1 + rng.choice((CLOCK_DRIFT_MAX, -CLOCK_DRIFT_MAX)))
    machine.loop.reschedule()


# -- network


@_fault(generations=1)
async def routes_are_cut(cluster: Cluster, rng: Random) -> None:
    """Partition random routes among the nodes and Redis, in one direction or in both."""
    machines = [*(node.name for node in cluster.nodes), cluster.redis.machine.name]
    routes: list[Route] = []
    for _ in range(rng.randint(1, 4)):
        source, target = rng.sample(machines, 2)
        routes += [(source, target), (target, source)][: rng.randint(1, 2)]
    for route in routes:
        cluster.network.cut(*route)
    await _random_duration(rng)
    for route in routes:
        cluster.network.mend(*route)


@_fault(generations=1)
async def answers_are_late(cluster: Cluster, rng: Random) -> None:
    """Hold Redis's replies to one node. A lease may have expired by the time the node learns of it."""
    if node := _pick_running_node(cluster, rng):
        redis = cluster.redis.machine.name
        cluster.network.cut(redis, node.name)
        await _random_duration(rng)
        cluster.network.mend(redis, node.name)


@_fault(generations=1)
async def connections_break(cluster: Cluster, rng: Random) -> None:
    """Reset one node's connections to Redis, to another node or to the clients. Data in flight is lost."""
    if node := _pick_running_node(cluster, rng):
        others = [other.name for other in cluster.nodes if other is not node]
        other = rng.choice([cluster.redis.machine.name, cluster.redis.machine.name, cluster.clients.name, *others])
        cluster.network.break_connections(node.name, other)


@_fault(generations=1)
async def a_route_is_slow(cluster: Cluster, rng: Random) -> None:
    machines = [*(node.name for node in cluster.nodes), cluster.redis.machine.name]
    source, target = rng.sample(machines, 2)
    slow_us, extra_us = cluster.network.slow_us, rng.randrange(1_000, 200_000)
    slow_us[source, target] = slow_us.get((source, target), 0) + extra_us
    await _random_duration(rng)
    slow_us[source, target] -= extra_us


# -- Redis


async def restart_redis_with(cluster: Cluster, rng: Random, restart: Callable[[], list[Any]]) -> None:
    """Call `restart`, reset the connections that it returns, and refuse new connections for a while."""
    server, network = cluster.redis, cluster.network
    for number in restart():
        session = server.sessions.pop(number)
        session.back.send(b"", "reset")
    address = cluster.redis_address
    if network.listeners.pop(address, None):
        await asyncio.sleep(rng.choice((0.0, 0.05, 0.5)) * rng.random())
        network.listeners[address] = cluster.redis_listener


@_fault(generations=1)
async def redis_restarts(cluster: Cluster, rng: Random) -> None:
    await restart_redis_with(cluster, rng, cluster.redis.valkey.restart)


@_fault(generations=1)
async def redis_restarts_above_maxmemory(cluster: Cluster, rng: Random) -> None:
    valkey = cluster.redis.valkey
    valkey.refuse_writes("OOM")
    await restart_redis_with(cluster, rng, valkey.restart)
    await _random_duration(rng)
    valkey.accept_writes()


@_fault()
async def redis_forgets_its_scripts(cluster: Cluster, rng: Random) -> None:
    """Run SCRIPT FLUSH. Connections stay open, so nodes notice it only at their next calls."""
    cluster.redis.valkey.scripts.forget()


@_fault()
async def redis_refuses_writes(cluster: Cluster, rng: Random) -> None:
    valkey = cluster.redis.valkey
    valkey.refuse_writes(rng.choice(("NOREPLICAS", "OOM", "MISCONF")))
    await _random_duration(rng)
    valkey.accept_writes()


@_fault()
async def redis_refuses_publications(cluster: Cluster, rng: Random) -> None:
    """Revoke the permission to publish, as a change of the ACL would."""
    valkey = cluster.redis.valkey
    valkey.refuse_writes("NOPERM")
    await _random_duration(rng)
    valkey.accept_writes()


@_fault()
async def redis_clock_drifts(cluster: Cluster, rng: Random) -> None:
    cluster.redis.machine.clocks.run_at(1 + rng.choice((CLOCK_DRIFT_MAX, -CLOCK_DRIFT_MAX)))


@_fault(generations=1, clock_steps="forwards")
async def redis_clock_jumps(cluster: Cluster, rng: Random) -> None:
    """Step the clock of Redis forwards: beyond most leases, but not so far that it forgets request ids."""
    cluster.redis.machine.clocks.set_wall(rng.uniform(*JUMP_S))


async def _fail_over(cluster: Cluster, rng: Random, copy: Callable[[], bytes]) -> None:
    """Fail over to a replica that has the data from `copy`.

    Half of the time the new primary refuses writes at first, as it would with min-replicas-to-write.
    """
    valkey = cluster.redis.valkey
    await restart_redis_with(cluster, rng, lambda: valkey.fail_over(copy()))
    if rng.random() < 0.5:
        valkey.refuse_writes("NOREPLICAS")
        await _random_duration(rng)
        valkey.accept_writes()


@_fault(generations=1)
async def a_replica_takes_over(cluster: Cluster, rng: Random) -> None:
    """Fail over to a replica that is fully up to date."""
    await _fail_over(cluster, rng, cluster.redis.valkey.copy)


async def _lag_then_take_over(cluster: Cluster, rng: Random, lag_s: float) -> None:
    """Let a replica get in sync, lag for `lag_s`, and take over. Sometimes a node fails together with the primary."""
    server = cluster.redis
    valkey = server.valkey
    while len(valkey.replicas.all) < 2:
        server.add_replica()
    replica = valkey.replicas.all[0]

    def is_complete(node: Node) -> bool:
        known = node.context.member.machine.state.in_sync_of(valkey.identity.run_id) if node.is_running else None
        return known is not None and any(one.is_complete and one.run_id == replica.run_id for one in known.replicas)

    for _ in range(int(JOINS_S_MAX / 0.05)):
        await asyncio.sleep(0.05)
        if all(map(is_complete, cluster.nodes)) and all(one.data is None for one in valkey.replicas.all):
            break
    else:
        return  # other faults are in the way
    followed = valkey.identity
    valkey.let_lag(replica)
    cluster.world.note("fault", replica.host, "lags")
    await asyncio.sleep(lag_s)
    if valkey.identity != followed or cluster.redis is not server:
        replica.data = None  # it follows the server that has taken over meanwhile
        return
    cluster.world.note("fault", replica.host, "takes over")
    async with asyncio.TaskGroup() as group:
        group.create_task(restart_redis_with(cluster, rng, lambda: valkey.promote(replica)))
        if rng.random() < 0.3:
            group.create_task(node_crashes(cluster, rng))


@_fault(generations=2)
async def a_lagging_replica_in_sync_takes_over(cluster: Cluster, rng: Random) -> None:
    """The replica lacks the latest writes, but it is still in the set. So nothing that was acknowledged may be lost."""
    await _lag_then_take_over(cluster, rng, rng.uniform(0.02, 0.9 * LAG_S))


@_fault(loses_data=True, generations=2, keeps_earlier_writes=True)
async def a_replica_out_of_sync_takes_over(cluster: Cluster, rng: Random) -> None:
    """The replica lags until about the moment at which it leaves the set."""
    await _lag_then_take_over(cluster, rng, LAG_S + rng.uniform(0, 2))


@_fault(loses_data=True, generations=2, keeps_earlier_writes=True)
async def redis_follows_another_for_a_while(cluster: Cluster, rng: Random) -> None:
    """Make Redis a replica for a while. Its data is unchanged, but the nodes must assume that it was replaced."""
    cluster.redis.valkey.refuse_writes("READONLY")
    await _random_duration(rng)
    cluster.redis.valkey.accept_writes()


@_fault(loses_data=True)
async def redis_is_flushed(cluster: Cluster, rng: Random) -> None:
    """Run FLUSHALL. Connections stay open, and data in flight still arrives."""
    cluster.redis.valkey.go_back(b"")


@_fault(loses_data=True)
async def redis_restarts_empty(cluster: Cluster, rng: Random) -> None:
    await restart_redis_with(cluster, rng, lambda: cluster.redis.valkey.restart(b""))


async def _snapshot_then_wait(cluster: Cluster, ago_s: float) -> bytes:
    """Return a snapshot of Redis that is `ago_s` old."""
    copy = cluster.redis.valkey.copy()
    await asyncio.sleep(ago_s)
    return copy


@_fault(loses_data=True, keeps_earlier_writes=True)
async def redis_loses_the_latest(cluster: Cluster, rng: Random) -> None:
    """Lose the latest writes through a restart, or through a failover to a lagging replica."""
    copy = await _snapshot_then_wait(cluster, rng.choice((0.05, 1.0)) * rng.uniform(0.5, 1))
    if rng.random() < 0.5:
        await restart_redis_with(cluster, rng, lambda: cluster.redis.valkey.restart(copy))
    else:
        await _fail_over(cluster, rng, lambda: copy)


async def _wait_for_stable_leader(cluster: Cluster, least_s: float) -> None:
    """Wait until one leader has led for `least_s`. Nodes learn each other's tokens through the leader."""
    leader, passed_s = cluster.leader, 0.0
    while leader is None or passed_s < least_s:
        await asyncio.sleep(0.05)
        passed_s = passed_s + 0.05 if cluster.leader is leader else 0.0
        leader = cluster.leader


@_fault(loses_data=True, keeps_earlier_writes=True)
async def redis_goes_back_in_time(cluster: Cluster, rng: Random) -> None:
    """Roll Redis back, as restoring a snapshot of its machine would. Connections stay open.

    The snapshot is taken when the fault begins, and restored when it ends.
    """
    copy = await _snapshot_then_wait(cluster, UNNOTICED_S + rng.uniform(0.1, 0.3))
    await _wait_for_stable_leader(cluster, UNNOTICED_S + 0.1)
    cluster.world.note("fault", cluster.redis.machine.name, "has its old data now")
    cluster.redis.valkey.go_back(copy)


@_fault(loses_data=True, generations=2)
async def a_host_of_a_node_and_redis_fails(cluster: Cluster, rng: Random) -> None:
    """Crash a node and Redis together. A slightly lagging replica takes over, or an empty server does."""
    copy = cluster.redis.valkey.copy() if rng.random() < 0.3 else b""
    await asyncio.sleep(0.05 * rng.random())
    async with asyncio.TaskGroup() as group:
        group.create_task(node_crashes(cluster, rng))
        group.create_task(_fail_over(cluster, rng, lambda: copy))


@_fault(loses_data=True, generations=2)
async def a_host_of_a_node_and_redis_reboots(cluster: Cluster, rng: Random) -> None:
    """Stop a node gracefully and reboot its machine. Redis restarts meanwhile, with its data or empty."""
    if node := _pick_running_node(cluster, rng):
        data = rng.choice((None, b""))
        async with asyncio.TaskGroup() as group:
            group.create_task(_stop_and_restart(node, rng, reboots=True))
            await _random_duration(rng)
            await restart_redis_with(cluster, rng, lambda: cluster.redis.valkey.restart(data))


@_fault(loses_data=True)
async def redis_loses_partitions(cluster: Cluster, rng: Random) -> None:
    """Delete whole partitions, as when one shard of a Redis cluster loses its data.

    Single keys are not deleted. A loss that spares the fence and the counter cannot be detected, so
    docs/failures.md excludes it.
    """
    valkey = cluster.redis.valkey
    valkey.accept_writes()  # otherwise it would refuse the deletions
    names = valkey.names()
    partitions = sorted({name.partition(b"}")[0] for name in names})
    lost = rng.sample(partitions, rng.randint(min(1, len(partitions)), len(partitions)))
    valkey.evict([name for name in names if name.partition(b"}")[0] in lost])


@_fault(loses_data=True, generations=2, keeps_earlier_writes=True)
async def two_primaries_take_writes(cluster: Cluster, rng: Random) -> None:
    """Cause a split brain: promote a replica while some nodes still reach the old primary."""
    old = cluster.redis
    if old.valkey.spare is None:
        return  # another split brain is using the spare server
    new = old.promote_replica()
    moved = rng.sample([node.name for node in cluster.nodes], rng.choice((1, 2)))
    cluster.route_redis(SharedAddress(old, new, moved))
    for name in moved:
        cluster.network.break_connections(name, old.machine.name)
    await _random_duration(rng)
    cluster.redis = new
    cluster.route_redis(new)
    for node in cluster.nodes:
        cluster.network.break_connections(node.name, old.machine.name)
