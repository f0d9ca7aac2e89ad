"""Redis forgets, or goes back to what it was: nothing at all, a restart, a failover, deleted keys, an old snapshot."""

import random
import time
from functools import partial

from tests.chaos.nemeses.commands import command, delete
from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.world import NODES, Setup, World
from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import NodeProcess, wait_until

LAG_S = 0.4
KEEPS_NOTHING = Setup(aof=False)
WITH_REPLICA = Setup(replica=True)


@nemesis("calm")
def calm(_: World, __: random.Random) -> None:
    """No fault: what the workload alone shows."""


@nemesis("redis forgets", loses=True)
def flushall(world: World, _: random.Random) -> None:
    command(world.primary, "FLUSHALL")


@nemesis("redis forgets", loses=True)
def flush_twice(world: World, rng: random.Random) -> None:
    """Two losses at a short distance: the second may come while the first is being dealt with."""
    command(world.primary, "FLUSHALL")
    time.sleep(rng.uniform(0, 0.3))
    command(world.primary, "FLUSHALL")


@nemesis("redis forgets", loses=True, keeps_earlier_writes=True)
def old_snapshot(world: World, rng: random.Random) -> None:
    """The running server gets the data back that it had, as when a virtual machine is reset to a snapshot. No
    connection survives that."""
    command(world.primary, "SAVE")
    time.sleep(rng.uniform(1.5, 2.5) * FAULT_S)
    with world.primary.client() as client, client.pipeline(transaction=False) as at_once:
        at_once.execute_command("DEBUG", "RELOAD", "NOSAVE")
        at_once.client_kill_filter(_type="normal", skipme=True)
        at_once.execute()


@nemesis("redis forgets", loses=True, setup=KEEPS_NOTHING)
def restart_empty(world: World, _: random.Random) -> None:
    world.primary.kill()
    world.primary.start()


@nemesis("redis forgets", loses=True)
def restart_with_truncated_aof(world: World, rng: random.Random) -> None:
    """The last part of the append-only file never reached the disk."""
    world.primary.kill()
    (log,) = (world.folder / "primary" / "appendonlydir").glob("*.incr.aof")
    content = log.read_bytes()
    log.write_bytes(content[: int(len(content) * rng.uniform(0.3, 0.9))])
    world.primary.start("--aof-load-truncated", "yes")


@nemesis("redis forgets", loses=True, setup=KEEPS_NOTHING)
def restart_everything_empty(world: World, _: random.Random) -> None:
    """Power fails, and Redis kept nothing."""
    for node in world.nodes:
        kill(node)
    world.primary.kill()
    world.primary.start()
    for node in world.nodes:
        node.spawn()
    for node in world.nodes:
        node.wait_for("/readyz")


@nemesis("another primary", loses=True, keeps_earlier_writes=True, setup=WITH_REPLICA)
def lagging_failover(world: World, _: random.Random) -> None:
    """The replica misses the last writes, the primary dies, the replica takes over."""
    assert world.replica
    assert world.replication
    world.replication.hold()
    time.sleep(LAG_S)
    old = world.primary
    old.kill()
    command(world.replica, "REPLICAOF", "NO", "ONE")
    world.move_to(world.replica)


@nemesis("another primary", loses=True, keeps_earlier_writes=True, setup=WITH_REPLICA)
def promote_by_hand(world: World, _: random.Random) -> None:
    """An operator promotes a replica that is nearly in step, moves the address, and demotes the old primary."""
    assert world.replica
    old = world.primary
    command(world.replica, "REPLICAOF", "NO", "ONE")
    world.move_to(world.replica)
    command(old, "REPLICAOF", "127.0.0.1", str(world.replica.port))


@nemesis("another primary", loses=True, keeps_earlier_writes=True, setup=WITH_REPLICA)
def two_primaries(world: World, rng: random.Random) -> None:
    """A replica is promoted while the old primary goes on: for a while some nodes reach the one, some the other."""
    assert world.replica
    old, new = world.primary, world.replica
    command(new, "REPLICAOF", "NO", "ONE")
    order = rng.sample(range(NODES), NODES)
    for number in order[: rng.choice((1, 2))]:
        world.to_redis[number].retarget(new.port)
    time.sleep(2 * FAULT_S)
    world.move_to(new)
    command(old, "REPLICAOF", "127.0.0.1", str(new.port))


@nemesis("redis forgets", loses=True)
def swapped_redis(world: World, _: random.Random) -> None:
    """REDIS_URL reaches another, empty server."""
    world.move_to(world.spare)


@nemesis("another primary", loses=True, keeps_earlier_writes=True, setup=Setup(servers="sentinel"))
def sentinel_failover(world: World, _: random.Random) -> None:
    """The primary dies, and sentinels promote its replica."""
    _kill_the_primary(world)


@nemesis("another primary", loses=True, keeps_earlier_writes=True, setup=Setup(servers="cluster"))
def cluster_failover(world: World, _: random.Random) -> None:
    """One of three primaries dies, and the others promote its replica."""
    _kill_the_primary(world)


def _kill_the_primary(world: World) -> None:
    """Until each node works with its successor."""
    world.primary.kill()
    for node in world.nodes:
        wait_until(partial(_works_everywhere, node), f"{node.name} to work with the new primary")


def _works_everywhere(node: NodeProcess) -> bool:
    """With every primary: names that begin differently live on different ones."""
    return all(node.post("/cache/put", {"key": f"works-{n}", "value": n}).status == 200 for n in range(10))


@nemesis("redis forgets", loses=True)
def delete_a_fence(world: World, rng: random.Random) -> None:
    delete(world, "*:fence", rng)


@nemesis("redis forgets", loses=True)
def delete_all_counters(world: World, rng: random.Random) -> None:
    delete(world, "*:tokens", rng, every=True)
