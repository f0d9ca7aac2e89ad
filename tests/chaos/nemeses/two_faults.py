"""Two faults in a row, by chance or aimed: the second comes while the first still has an effect.

The aimed ones wait for a request of a client, because chance would hardly meet the moment.
"""

import random
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from tests.chaos.clients.lock_clients import JOBS, TTL_MS
from tests.chaos.history import Event, select
from tests.chaos.nemeses import data_loss, nodes, redis_connections, redis_without_loss, refused_writes
from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.registry import FAULT_S, Fault, nemesis
from tests.chaos.recorder import Request
from tests.chaos.world import NODES, SETTINGS, Setup, World
from tests.harness.nodes.raft_cluster import kill, pause, resume
from tests.harness.support import wait_until

WAITS_MOST_S = 3.0
"""For a request of a client; then the fault comes all the same."""
TEN_MINUTES_MS = 600_000
FORCED_RELEASES = 70
"""More than `GET /cluster` shows."""

KEEPING: tuple[Fault, ...] = (
    redis_without_loss.restart_with_aof,
    redis_without_loss.client_kill,
    nodes.kill_a_node,
    nodes.pause_a_node,
    nodes.isolate_the_leader,
    refused_writes.too_few_replicas,
    redis_connections.one_node_loses_redis,
    redis_connections.answers_of_redis_lost,
)
LOSING: tuple[Fault, ...] = (data_loss.flushall, data_loss.lagging_failover, data_loss.old_snapshot)


@nemesis("two in a row")
def two_faults(world: World, rng: random.Random) -> None:
    """Of those in which Redis keeps its data."""
    _one_after_the_other(world, rng, rng.sample(KEEPING, 2))


@nemesis("two in a row", loses=True, setup=Setup(replica=True))
def two_faults_and_a_loss(world: World, rng: random.Random) -> None:
    """One of the two is a loss of data."""
    chosen = [rng.choice(KEEPING), rng.choice(LOSING)]
    rng.shuffle(chosen)
    _one_after_the_other(world, rng, chosen)


def _one_after_the_other(world: World, rng: random.Random, faults: list[Fault]) -> None:
    for fault in faults:
        fault(world, rng)
        time.sleep(rng.uniform(0, FAULT_S / 2))


@nemesis("two in a row", loses=True)
def flush_and_kill_the_leader(world: World, _: random.Random) -> None:
    """Who would decide dies as Redis forgets."""
    leader = world.nodes[world.leader]
    command(world.primary, "FLUSHALL")
    kill(leader)
    time.sleep(FAULT_S)
    leader.start()


@nemesis("two in a row", loses=True)
def flush_while_the_leader_is_isolated(world: World, _: random.Random) -> None:
    """Nobody is there to decide when Redis forgets."""
    world.cut_ways(nodes.around(world.leader))
    command(world.primary, "FLUSHALL")
    time.sleep(2 * FAULT_S)
    world.cut_ways(set())


@nemesis("two in a row", loses=True, job_ms=TEN_MINUTES_MS)
def flush_after_a_restart(world: World, _: random.Random) -> None:
    """The node that granted a long lease is killed and comes back. Then Redis forgets the lease."""
    node = world.nodes[_granted_jobs(world)]
    kill(node)
    node.start()
    # By this time a node has withdrawn an announcement that is no longer needed.
    time.sleep(1.2 * int(SETTINGS["SIMPUL_LEASE_COVER_MS"]) / 1000)
    command(world.primary, "FLUSHALL")


@nemesis("two in a row", loses=True, watchdog_ms=TEN_MINUTES_MS)
def flush_after_forced_releases(world: World, _: random.Random) -> None:
    """Operators end a hold by force, and then many others. Then Redis forgets."""
    world.recorder.next_request(lambda one: one.path == "/lock/force-release", WAITS_MOST_S)
    with ThreadPoolExecutor(2 * NODES) as pool:
        list(pool.map(partial(_force_release, world), range(FORCED_RELEASES)))
    command(world.primary, "FLUSHALL")


def _force_release(world: World, number: int) -> None:
    """Of a hold that Redis need not have: then it is named by owner and token."""
    named = {"resource": "other", "owner": f"somebody-{number}", "token": number + 1}
    world.nodes[number % NODES].post("/lock/force-release", {**named, "reason": "a test"})


@nemesis("two in a row", loses=True, job_ms=2_000)
def flush_during_a_renewal(world: World, rng: random.Random) -> None:
    """A node hangs while another may wait for it before confirming a renewal. Meanwhile Redis loses data."""
    granting = _granted_jobs(world)
    hung = world.nodes[(granting + rng.choice((1, 2))) % NODES]
    pause(hung)
    world.recorder.next_request(lambda one: _asks_for_a_long_lease(one) and one.path == "/lock/renew", WAITS_MOST_S)
    time.sleep(0.03)
    command(world.primary, "FLUSHALL")
    time.sleep(FAULT_S / 2)
    resume(hung)


@nemesis("two in a row", job_ms=3_000)
def isolate_before_a_renewal(world: World, _: random.Random) -> None:
    """A node is cut off from the others, and then renews a lease. While it still asks them about that, its own right to
    grant locks ends."""
    granting = _granted_jobs(world)
    # An early renewal comes a fifth of the lease after this.
    world.recorder.next_request(_asks_for_a_long_lease, WAITS_MOST_S)
    nodes.isolate(world, granting)


def _granted_jobs(world: World) -> int:
    """The number of the node through which the workers get their locks."""

    def last() -> Event | None:
        grants = select(world.recorder.history, "acquire", outcome="ok")
        return next((one for one in grants if one.target in JOBS and one.values["ttl_ms"] > TTL_MS[1]), None)

    grant = wait_until(last, "a lock for a long piece of work")
    assert grant
    return [node.name for node in world.nodes].index(grant.node)


def _asks_for_a_long_lease(one: Request) -> bool:
    """An acquire or a late renewal of a worker."""
    return one.body.get("resource") in JOBS and one.body.get("ttl_ms", 0) > TTL_MS[1]
