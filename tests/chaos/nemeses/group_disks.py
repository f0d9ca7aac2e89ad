"""Slow, stalled and full disks, and power cuts, in a replication group with `appendfsync always`.

A *host* is a server and the node of the same number. Their disks stall together, and lose their power together.
No nemesis gives an operator's order, and only the one with `everysec` excuses a lost write.
"""

import itertools
import random
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace

from simpul import Simpul

from tests.chaos.group_servers import FaultyDiskMember
from tests.chaos.nemeses.group import FAILOVER_S, group_nemesis
from tests.chaos.nemeses.group_steps import (
    in_sync,
    no_failover,
    restart,
    slow_down_copies,
    wait_for_detail,
    wait_for_successor,
    wait_for_writes,
    working_node,
)
from tests.chaos.nemeses.registry import FAULT_S, GROUP_FAMILY, nemesis
from tests.chaos.second_faults.workload import is_lost
from tests.chaos.world import Setup, World
from tests.harness.redis.simulated_disk import SimulatedDisk, cut_power, kill_at_once
from tests.harness.support import wait_until

DISKS = Setup(servers="group", fsync="always", fsync_ms=0.2)
DEFAULT_TIMEOUTS = replace(DISKS, has_default_timeouts=True)
SLOW_FSYNC_MS = 60
SLOW_S = 8.0
SICK_FSYNC_MS = 400
"""So slow that the leader takes the server out of the path of writes."""
_WRITE_BYTES = 200
"""More than the pings of a primary add to its offset in a minute."""
_LEFT_OUT = "stays out of the in-sync set"
STALL_S = 2.0
STALLS = 3
BETWEEN_STALLS_S = (1.0, 2.0)
LEASE_S = 10
"""A third of the default. The client renews it, and it survives an outage of 4.6 s."""
COPY_S = 2.0
AFTER_FAILOVER_S = (0.7, 1.4)

harmless_nemesis = nemesis(GROUP_FAMILY, setup=DEFAULT_TIMEOUTS, has_survivor=True, is_harmless=True)


# Slow and stalled disks


@harmless_nemesis
def group_slow_disks(world: World, _: random.Random) -> None:
    with _only_delays(world):
        for disk in _disks_of(world, world.group.servers):
            disk.set_fsync_ms(SLOW_FSYNC_MS)
        time.sleep(SLOW_S)


@harmless_nemesis
def group_disk_of_primary_stalls(world: World, rng: random.Random) -> None:
    _stall(world, rng, [world.primary])


@harmless_nemesis
def group_disk_of_replica_stalls(world: World, rng: random.Random) -> None:
    _stall(world, rng, [rng.choice(in_sync(world)[1:])])


@harmless_nemesis
def group_all_disks_stall(world: World, rng: random.Random) -> None:
    _stall(world, rng, world.group.servers)


def _stall(world: World, rng: random.Random, servers: Sequence[FaultyDiskMember]) -> None:
    disks = _disks_of(world, servers)
    with _only_delays(world, stalled=servers):
        for _ in range(STALLS):
            for disk in disks:
                disk.stall()
            time.sleep(STALL_S)
            for disk in disks:
                disk.resume()
            time.sleep(rng.uniform(*BETWEEN_STALLS_S))


def _disks_of(world: World, servers: Sequence[FaultyDiskMember]) -> list[SimulatedDisk]:
    """Those of these servers, and of the nodes on their hosts."""
    of_nodes = [world.node_disks[world.group.servers.index(server)] for server in servers]
    return [*(server.disk for server in servers), *of_nodes]


@contextmanager
def _only_delays(world: World, stalled: Sequence[FaultyDiskMember] = ()) -> Iterator[None]:
    """Fails after a failover, a full copy, or the loss of a lock that is renewed.

    Only a `stalled` replica may leave the in-sync set, because all writes wait for it.
    """
    copies = world.group.full_copies()
    with closing(Simpul([node.url for node in world.nodes])) as client:
        hold = client.lock("held throughout", ttl=LEASE_S).acquire()
        with no_failover(world):
            yield
        assert not is_lost(hold), "a lock was lost"
    assert world.group.full_copies() == copies, "a replica needed a full copy"
    lines = (line for node in world.nodes for line in node.log.read_text().splitlines())
    removals = [line for line in lines if "left the in-sync set" in line]
    stalled_ports = [server.address.rpartition(":")[2] for server in stalled]
    removals = [line for line in removals if not any(f":{port} " in line for port in stalled_ports)]
    assert not removals, f"a needless removal: {removals}"


# One sick disk


@group_nemesis(DEFAULT_TIMEOUTS)
def group_disk_of_primary_is_slow(world: World, _: random.Random) -> None:
    primary = world.primary
    with _lock_kept(world):
        _slow_down(world, primary)
        wait_for_successor(world, primary)
        wait_for_detail(world, primary, _LEFT_OUT)
    _heal_and_restart(primary)


@group_nemesis(DEFAULT_TIMEOUTS)
def group_disk_of_replica_is_slow(world: World, rng: random.Random) -> None:
    replica = rng.choice(in_sync(world)[1:])
    with no_failover(world), _lock_kept(world):
        _slow_down(world, replica)
        wait_for_detail(world, replica, _LEFT_OUT)
        _heal_and_restart(replica)


@group_nemesis(DEFAULT_TIMEOUTS)
def group_primary_dies_beside_slow_replica(world: World, rng: random.Random) -> None:
    """The minimum then needs the replica that was left out."""
    primary, *replicas = in_sync(world)
    slow = rng.choice(replicas)
    _slow_down(world, slow)
    wait_for_detail(world, slow, _LEFT_OUT)
    primary.kill()
    assert wait_for_successor(world, primary) is not slow
    primary.start()
    _heal_and_restart(slow)


@group_nemesis(DISKS)
def group_copies_fail_on_full_disk(world: World, rng: random.Random) -> None:
    replica = rng.choice(in_sync(world)[1:])
    with no_failover(world):
        replica.disk.fill()
        restart(replica)
        wait_for_detail(world, replica, "its full copies fail")
        replica.disk.heal()


@group_nemesis(DISKS, failovers=3, has_survivor=False)
def group_restart_with_full_disk(world: World, rng: random.Random) -> None:
    _restart_with_full_disk(world, rng.choice(in_sync(world)[1:]))


@group_nemesis(DISKS, failovers=3, has_survivor=False)
def group_restart_with_full_disk_of_primary(world: World, _rng: random.Random) -> None:
    """The primary is ahead by an unacknowledged write, so the leader promotes it until its disk has free space."""
    primary, *replicas = in_sync(world)
    for replica in replicas:
        replica.pause()
    with primary.client() as client:
        ahead = client.info("replication")["master_repl_offset"] + _WRITE_BYTES
        wait_until(lambda: client.info("replication")["master_repl_offset"] > ahead, "an unconfirmed write")
    _restart_with_full_disk(world, primary, exits_until_room=3)


def _restart_with_full_disk(world: World, full: FaultyDiskMember, exits_until_room: int | None = None) -> None:
    """A server that exits for its full disk is started again, as its supervisor would do."""
    cut_power(*world.group.servers)
    full.disk.fill()
    for server in world.group.servers:
        server.start(wait=False)
    exits = itertools.count(1)

    def accepts_writes() -> bool:
        if full.process.poll() is not None:
            if next(exits) == exits_until_room:
                full.disk.heal()
            full.start(wait=False)
        return working_node(world).post("/cache/put", {"key": "works", "value": 1}).status == 200

    wait_until(accepts_writes, "a write")
    _heal_and_restart(full)


def _slow_down(world: World, server: FaultyDiskMember) -> None:
    for member in world.group.servers:
        member.allow_fsync_reports()
    server.disk.slow_down(SICK_FSYNC_MS)


def _heal_and_restart(server: FaultyDiskMember) -> None:
    """A new process has no slow fsyncs on record, so the run need not wait a minute for its return."""
    server.disk.heal()
    restart(server)


@contextmanager
def _lock_kept(world: World) -> Iterator[None]:
    """Fails if a lock with the default lease is lost."""
    with closing(Simpul([node.url for node in world.nodes])) as client:
        hold = client.lock("held throughout").acquire()
        yield
        assert not is_lost(hold), "a lock was lost"


# Power cuts


@group_nemesis(DISKS, has_survivor=False)
def group_power_cut(world: World, rng: random.Random) -> None:
    _cut_all_power(world)
    _restore_power(world, rng)


@group_nemesis(DISKS, failovers=2, has_survivor=False)
def group_power_cut_after_failover(world: World, rng: random.Random) -> None:
    """The primary loses its power first. The cut of all hosts comes during the failover, or about a second after it."""
    _cut_power_after_failover(world, rng, rng.choice(((0, FAILOVER_S), AFTER_FAILOVER_S)))


@nemesis(GROUP_FAMILY, setup=replace(DISKS, fsync="everysec"), loses=True, failovers=2)
def group_power_cut_after_failover_everysec(world: World, rng: random.Random) -> None:
    """The new generation may be on no disk yet. Acknowledged writes may be lost, but no operator is needed."""
    _cut_power_after_failover(world, rng, AFTER_FAILOVER_S)


def _cut_power_after_failover(world: World, rng: random.Random, delay_s: tuple[float, float]) -> None:
    primary, *replicas = in_sync(world)
    cut_power(primary)
    wait_until(lambda: any(replica.info().get("role") == "master" for replica in replicas), "a promotion")
    if rng.random() < 0.5:
        primary.start(wait=False)
    time.sleep(rng.uniform(*delay_s))
    _cut_all_power(world)
    _restore_power(world, rng)


@group_nemesis(DISKS, has_survivor=False)
def group_power_cut_during_full_copy(world: World, rng: random.Random) -> None:
    primary, *replicas = in_sync(world)
    slow_down_copies(world, "rdb-key-save-delay", COPY_S)
    copies = primary.info("stats")["sync_full"]
    for replica in rng.sample(replicas, rng.choice((1, 2))):
        restart(replica, has_disk=False)
    wait_until(lambda: primary.info("stats")["sync_full"] > copies, "the copy to begin")
    time.sleep(rng.uniform(0, COPY_S))
    _cut_all_power(world)
    _restore_power(world, rng)


@group_nemesis(DISKS, failovers=2, has_survivor=False)
def group_power_cut_during_rewrite(world: World, rng: random.Random) -> None:
    """Both replicas have a full copy only in their memory when the primary loses its power, and they follow soon.
    Valkey 9 needs no rewrite: it keeps the file of the copy."""
    primary, *replicas = in_sync(world)
    for replica in replicas:
        cut_power(replica)
        replica.disk.hold_rewrites()
    _overflow_backlog(primary)
    for replica in replicas:
        replica.start()
    wait_until(lambda: all(replica.info().get("master_link_status") == "up" for replica in replicas), "the copies")
    time.sleep(5 * FAULT_S)  # long enough to join the in-sync set, if the memory counted
    cut_power(primary)
    time.sleep(3 * FAULT_S)
    _cut_all_power(world)
    for replica in replicas:
        replica.disk.release_rewrites()
    _restore_power(world, rng)


def _overflow_backlog(primary: FaultyDiskMember) -> None:
    """A replica that is away now will need a full copy."""
    with primary.client() as client:
        backlog_bytes = int(client.config_get("repl-backlog-size")["repl-backlog-size"])
        for _ in range(20):
            client.publish("ballast", b"x" * (backlog_bytes // 10))


def _cut_all_power(world: World) -> None:
    processes = [part.process for part in (*world.group.servers, *world.nodes) if part.process]
    kill_at_once([process.pid for process in processes])
    cut_power(*world.group.servers)
    for node, disk in zip(world.nodes, world.node_disks, strict=True):
        node.process.wait()
        disk.drop_unsynced()


def _restore_power(world: World, rng: random.Random) -> None:
    """The hosts return in any order."""
    hosts = list(zip(world.group.servers, world.nodes, strict=True))
    for server, node in rng.sample(hosts, len(hosts)):
        server.start(wait=False)
        node.spawn()
        time.sleep(rng.uniform(0, FAULT_S))
    for node in world.nodes:
        node.wait_for("/livez")
    wait_for_writes(world)
