"""Faults of a replication group. None excuses a lost write, and after each one all servers must get in sync again."""

import random
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from tests.chaos.group_servers import FaultyMember
from tests.chaos.nemeses import data_loss, nodes, redis_connections, redis_without_loss, refused_writes
from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.group_steps import (
    choices,
    freeze,
    in_sync,
    no_failover,
    restart,
    slow_down_copies,
    switch,
    wait_for_successor,
    wait_for_writes,
)
from tests.chaos.nemeses.registry import FAULT_S, GROUP_FAMILY, REGISTERED, Fault, nemesis
from tests.chaos.world import Setup, World
from tests.harness.nodes.raft_cluster import kill, resume
from tests.harness.support import require, wait_until

GROUP = Setup(servers="group", fsync="everysec")
DURABLE_GROUP = Setup(servers="group", fsync="always")
"""For faults that leave a write only on disks. With `everysec`, Redis may acknowledge it before it writes the file."""
OLD_GROUP = replace(DURABLE_GROUP, flavours=("redis-6.2", "redis-8"))
FAILOVER_S = 0.15
"""About how long the leader needs from a choice to the new roles."""
STALL_S = (2.0, 7.0)
STALLS = 3
SLOW_COPY_S = 3.0
COPY_DELAYS = ("rdb-key-save-delay", "key-load-delay")
BEYOND_BACKLOG_BYTES = 4_000_000


def group_nemesis(setup: Setup = GROUP, *, failovers: int = 1, has_survivor: bool = True) -> Callable[[Fault], Fault]:
    return nemesis(GROUP_FAMILY, setup=setup, failovers=failovers, has_survivor=has_survivor)


# The primary


@group_nemesis()
def group_kill_primary(world: World, _: random.Random) -> None:
    primary = world.primary
    primary.kill()
    wait_for_successor(world, primary)
    primary.start()


@group_nemesis()
def group_freeze_primary(world: World, _: random.Random) -> None:
    """It wakes up as a primary, with the requests of the nodes in its sockets."""
    primary = world.primary
    primary.pause()
    wait_for_successor(world, primary)
    primary.resume()


@group_nemesis(failovers=3)
def group_quick_restarts(world: World, rng: random.Random) -> None:
    """Each primary is back at once, with its disk or without it."""
    for has_disk in rng.sample((True, False, False), 3):
        restart(in_sync(world)[0], has_disk=has_disk)
        wait_for_writes(world)


@group_nemesis()
def group_disk_of_primary_is_full(world: World, _: random.Random) -> None:
    primary = world.primary
    primary.fill_disk()
    wait_for_successor(world, primary)
    _recover_from_full_disk(primary)


def _recover_from_full_disk(server: FaultyMember) -> None:
    """Since Redis 7, a replica exits when it cannot write its append-only file."""
    if server.process.poll() is None:
        server.free_disk()
        time.sleep(FAULT_S)
    if server.process.poll() is not None:
        server.start()


# The replicas


@group_nemesis()
def group_restart_replicas(world: World, rng: random.Random) -> None:
    """One or both are away for a while."""
    replicas = rng.sample(in_sync(world)[1:], rng.choice((1, 2)))
    with no_failover(world):
        for replica in replicas:
            replica.kill()
        time.sleep(rng.uniform(0, 4))
        for replica in replicas:
            restart(replica, has_disk=rng.random() < 0.5)


@group_nemesis()
def group_freeze_replicas(world: World, rng: random.Random) -> None:
    replicas = rng.sample(in_sync(world)[1:], rng.choice((1, 2)))
    with no_failover(world):
        for replica in replicas:
            replica.pause()
        time.sleep(rng.uniform(*STALL_S))
        for replica in replicas:
            replica.resume()


@group_nemesis()
def group_disk_of_replica_is_full(world: World, rng: random.Random) -> None:
    replica = rng.choice(in_sync(world)[1:])
    with no_failover(world):
        replica.fill_disk()
        time.sleep(4 * FAULT_S)
        _recover_from_full_disk(replica)


# Several processes


@group_nemesis()
def group_kill_primary_behind_lagging_replica(world: World, rng: random.Random) -> None:
    """A replica misses acknowledged writes, and is back at the moment when the primary dies."""
    primary, *replicas = in_sync(world)
    lagging = rng.choice(replicas)
    lagging.pause()
    command(primary, "CLIENT", "KILL", "TYPE", "replica")
    wait_for_writes(world)
    time.sleep(FAULT_S)
    primary.kill()
    lagging.resume()
    assert wait_for_successor(world, primary) is not lagging
    primary.start()


@group_nemesis()
def group_kill_primary_and_leader(world: World, rng: random.Random) -> None:
    """The leader dies first, or at some step of the failover."""
    primary, leader = world.primary, world.nodes[world.leader]
    primary.kill()
    time.sleep(rng.choice((0, rng.uniform(0, FAILOVER_S))))
    kill(leader)
    wait_for_successor(world, primary)
    primary.start()
    leader.start()


@group_nemesis()
def group_freeze_primary_and_leader(world: World, _: random.Random) -> None:
    primary, leader = world.primary, world.nodes[world.leader]
    freeze(leader)
    primary.pause()
    wait_for_successor(world, primary)
    primary.resume()
    resume(leader)


@group_nemesis(failovers=2)
def group_freeze_leader_during_failover(world: World, rng: random.Random) -> None:
    """It wakes up after one more failover, possibly with role changes that it has not sent."""
    primary, leader = world.primary, world.nodes[world.leader]
    primary.kill()
    time.sleep(rng.uniform(0, FAILOVER_S))
    freeze(leader)
    wait_for_successor(world, primary)
    primary.start()
    in_sync(world)
    switch(world)
    wait_for_writes(world)
    resume(leader)


@group_nemesis(failovers=2)
def group_restart_primary_and_replica(world: World, rng: random.Random) -> None:
    """Only the third server is sure to have the data. Either may come back without its disk."""
    primary, *replicas = in_sync(world)
    victims = [primary, rng.choice(replicas)]
    rng.shuffle(victims)
    for server in victims:
        server.kill()
    for server in victims:
        time.sleep(rng.uniform(0, FAULT_S))
        restart(server, has_disk=rng.random() < 0.5)


@group_nemesis(DURABLE_GROUP, has_survivor=False)
def group_restart_all_servers(world: World, rng: random.Random) -> None:
    """They come back in any order, and perhaps one without its disk."""
    _restart_all_servers(world, rng)


@group_nemesis(DURABLE_GROUP, has_survivor=False)
def group_restart_everything(world: World, rng: random.Random) -> None:
    for node in world.nodes:
        kill(node)
    _restart_all_servers(world, rng)
    for node in world.nodes:
        node.spawn()
    for node in world.nodes:
        node.wait_for("/readyz")


def _restart_all_servers(world: World, rng: random.Random) -> None:
    servers = rng.sample(world.group.servers, len(world.group.servers))
    for server in servers:
        server.pause()  # so that all stop at the same moment
    for server in servers:
        server.kill()
    emptied = rng.choice((*servers, None, None, None))
    for server in servers:
        time.sleep(rng.uniform(0, FAULT_S))
        restart(server, has_disk=server is not emptied)


# Planned switches


@group_nemesis(failovers=3)
def group_planned_switches(world: World, rng: random.Random) -> None:
    copies = world.group.full_copies()
    for _ in range(3):
        chosen = switch(world, rng.choice((None, *in_sync(world)[1:])))
        wait_for_writes(world)
        assert in_sync(world)[0] is chosen
    assert world.group.full_copies() == copies, "a planned switch needed a full copy"


@group_nemesis(failovers=2)
def group_restart_during_switch(world: World, rng: random.Random) -> None:
    """The old primary or the chosen one restarts without its disk, at some step of the switch."""
    old = world.primary
    chosen = switch(world)
    time.sleep(rng.uniform(0, FAILOVER_S))
    restart(rng.choice((old, chosen)), has_disk=False)


# Full copies


@group_nemesis()
def group_kill_primary_during_slow_copy(world: World, rng: random.Random) -> None:
    """The only eligible replica takes over, and writes must wait for a slow copy from it."""
    primary, *replicas = in_sync(world)
    copying, setting = rng.choice(replicas), rng.choice(COPY_DELAYS)
    slow_down_copies(world, setting, SLOW_COPY_S)
    with primary.client() as client:
        delay = client.config_get(setting)[setting]
    copies = primary.info("stats")["sync_full"]
    restart(copying, f"--{setting}", delay, has_disk=False)
    wait_until(lambda: primary.info("stats")["sync_full"] > copies, "the copy to begin")
    time.sleep(rng.uniform(0, SLOW_COPY_S))
    restart(primary, has_disk=rng.random() < 0.5)


@group_nemesis(failovers=STALLS)
def group_stalls(world: World, rng: random.Random) -> None:
    """Only a primary that was replaced may need a full copy."""
    earlier, copies = len(choices(world)), world.group.full_copies()
    _stall_each_primary(world, rng)
    in_sync(world)
    assert world.group.full_copies() - copies <= len(choices(world)) - earlier, "a replica needed a full copy"


@group_nemesis(failovers=STALLS)
def group_stalls_with_slow_copies(world: World, rng: random.Random) -> None:
    """A copy outlasts all stalls. A failover during it would leave the group without a replica."""
    copies = world.group.full_copies()
    slow_down_copies(world, COPY_DELAYS[0], STALLS * (STALL_S[1] + 2))
    _stall_each_primary(world, rng)
    assert world.group.full_copies() - copies <= 1, "the stalls have chained into full copies"
    slow_down_copies(world, COPY_DELAYS[0], 0)
    for server in world.group.servers:
        command(server, "CLIENT", "KILL", "TYPE", "replica")  # a copy that has begun keeps its delay


def _stall_each_primary(world: World, rng: random.Random) -> None:
    for _ in range(STALLS):
        primary = wait_until(partial(_only_primary, world), "one primary")
        primary.pause()
        time.sleep(rng.uniform(*STALL_S))
        primary.resume()
        wait_for_writes(world)


def _only_primary(world: World) -> FaultyMember | None:
    primaries = [server for server in world.group.servers if server.info().get("role") == "master"]
    return primaries[0] if len(primaries) == 1 else None


# Replicas that are older than their primary


@group_nemesis(OLD_GROUP, failovers=2)
def group_old_replica_cannot_load_copy(world: World, rng: random.Random) -> None:
    """It has emptied itself for the copy when the primary dies. It can load that of the other old replica."""
    primary, *replicas = _upgrade_primary(world)
    emptied = rng.choice(replicas)
    _force_failing_copies(primary, [emptied])
    restart(primary, has_disk=rng.random() < 0.5)


@group_nemesis(OLD_GROUP, failovers=3, has_survivor=False)
def group_no_old_replica_can_load_copy(world: World, rng: random.Random) -> None:
    """Both are empty with the ids of in-sync replicas, so only the primary's disk has the data when it dies."""
    primary, *replicas = _upgrade_primary(world)
    _force_failing_copies(primary, replicas)
    primary.kill()
    time.sleep(rng.uniform(0, 4 * FAULT_S))
    primary.start()
    for replica in replicas:
        time.sleep(rng.uniform(0, 2 * FAULT_S))
        _upgrade(world, replica)


def _upgrade(world: World, server: FaultyMember) -> None:
    server.binary = require(world.setup.flavours[-1])
    restart(server)


def _upgrade_primary(world: World) -> list[FaultyMember]:
    """Upgrades a replica and switches to it. The old servers can follow its stream."""
    upgraded = in_sync(world)[1]
    _upgrade(world, upgraded)
    in_sync(world)
    switch(world, upgraded)
    wait_for_writes(world)
    return in_sync(world)


def _force_failing_copies(primary: FaultyMember, replicas: list[FaultyMember]) -> None:
    """The replicas miss more of the stream than the primary's backlog holds."""
    with primary.client() as client:
        client.config_set("repl-backlog-size", BEYOND_BACKLOG_BYTES // 4)
    for replica in replicas:
        replica.pause()
    with primary.client() as client, client.pipeline(transaction=False) as at_once:
        at_once.client_kill_filter(_type="replica")
        if len(replicas) == 1:
            at_once.execute()
            wait_until(lambda: "state" in primary.info().get("slave0", ()), "the other replica to reconnect")
        for _ in range(100):
            at_once.publish("ballast", b"x" * (BEYOND_BACKLOG_BYTES // 100))
        at_once.execute()
    for replica in replicas:
        replica.resume()
    wait_until(lambda: all("Can't handle RDB format" in replica.log_text for replica in replicas), "failed copies")


# The nemeses of a single server that need no failover


def _without_failover(fault: Fault, world: World, rng: random.Random) -> None:
    with no_failover(world):
        fault(world, rng)


for _fault in (
    data_loss.calm,
    data_loss.flushall,
    nodes.kill_the_leader,
    nodes.pause_the_leader,
    nodes.isolate_the_leader,
    nodes.one_way_partition,
    redis_without_loss.client_kill,
    redis_without_loss.client_pause,
    redis_without_loss.script_flush,
    redis_connections.messages_are_lost,
    refused_writes.memory_is_full,
):
    _name = f"group_{_fault.__name__}"
    REGISTERED[_name] = replace(
        REGISTERED[_fault.__name__],
        name=_name,
        family=GROUP_FAMILY,
        fault=partial(_without_failover, _fault),
        setup=GROUP,
        has_survivor=not REGISTERED[_fault.__name__].loses,
    )
