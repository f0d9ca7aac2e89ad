"""Nodes die, hang, or are cut off from each other."""

import random
import time

from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.world import NODES, World
from tests.harness.nodes.raft_cluster import kill, pause, resume


@nemesis("nodes")
def kill_a_node(world: World, rng: random.Random) -> None:
    node = rng.choice(world.nodes)
    kill(node)
    node.start()


@nemesis("nodes")
def kill_the_leader(world: World, _: random.Random) -> None:
    node = world.nodes[world.leader]
    kill(node)
    node.start()


@nemesis("nodes")
def pause_a_node(world: World, rng: random.Random) -> None:
    _pause(world, rng.randrange(NODES))


@nemesis("nodes")
def pause_the_leader(world: World, _: random.Random) -> None:
    _pause(world, world.leader)


def _pause(world: World, number: int) -> None:
    pause(world.nodes[number])
    time.sleep(2 * FAULT_S)
    resume(world.nodes[number])


@nemesis("partitions")
def isolate_a_follower(world: World, rng: random.Random) -> None:
    """Cut off from the other nodes, not from Redis and clients."""
    leader = world.leader
    isolate(world, rng.choice([number for number in range(NODES) if number != leader]))


@nemesis("partitions")
def isolate_the_leader(world: World, _: random.Random) -> None:
    isolate(world, world.leader)


@nemesis("partitions")
def one_way_partition(world: World, _: random.Random) -> None:
    """Drop the leader's outgoing messages. It still receives those of the other nodes."""
    leader = world.leader
    world.cut_ways({(leader, other) for other in range(NODES) if other != leader})
    time.sleep(2 * FAULT_S)
    world.cut_ways(set())


def isolate(world: World, number: int) -> None:
    world.cut_ways(around(number))
    time.sleep(2 * FAULT_S)
    world.cut_ways(set())


def around(number: int) -> set[tuple[int, int]]:
    """The ways from and to a node."""
    return {way for other in range(NODES) if other != number for way in ((number, other), (other, number))}
