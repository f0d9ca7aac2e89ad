"""Faults of the connections to Redis, or only of the Pub/Sub notifications for near caches and waiters."""

import random
import time

from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.world import World
from tests.harness.network.proxy import FROM_TARGET


@nemesis("way to redis")
def one_node_loses_redis(world: World, rng: random.Random) -> None:
    proxy = rng.choice(world.to_redis)
    proxy.refuse()
    time.sleep(FAULT_S)
    proxy.heal()


@nemesis("way to redis")
def answers_of_redis_lost(world: World, rng: random.Random) -> None:
    """Redis executes the calls of one node, but the replies are lost."""
    proxy = rng.choice(world.to_redis)
    proxy.mute(FROM_TARGET)
    time.sleep(FAULT_S)
    proxy.heal()


@nemesis("way to redis")
def slow_redis(world: World, rng: random.Random) -> None:
    proxy = rng.choice(world.to_redis)
    proxy.delay(rng.uniform(50, 200))
    time.sleep(FAULT_S)
    proxy.heal()


@nemesis("way to redis")
def a_node_is_deaf(world: World, rng: random.Random) -> None:
    """Its subscription is open and carries nothing; what it asks is answered."""
    proxy = rng.choice(world.to_redis)
    proxy.deafen()
    time.sleep(2 * FAULT_S)
    proxy.heal()


@nemesis("way to redis")
def messages_are_lost(world: World, rng: random.Random) -> None:
    """Subscriptions end again and again, and what is published meanwhile reaches nobody."""
    ends_at = time.monotonic() + FAULT_S
    while time.monotonic() < ends_at:
        command(world.primary, "CLIENT", "KILL", "TYPE", "pubsub")
        time.sleep(rng.uniform(0.02, 0.2))
