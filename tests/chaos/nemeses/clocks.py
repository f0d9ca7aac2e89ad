"""Clocks that are set, or run at another rate."""

import random
import time

from tests.chaos.faulty_redis import SETTABLE
from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.world import NODES, Setup, World

FAST, SLOW = Setup(redis_clock="x1.02"), Setup(redis_clock="x0.98")
"""The difference that is tolerated between two clocks: docs/failures.md#clocks."""
JUMP_S = 5.0, 40.0
"""Longer than the leases and than a slow call, and shorter than the time for which request ids are remembered."""


@nemesis("clocks", setup=Setup(node_clocks=True))
def clock_jumps(world: World, rng: random.Random) -> None:
    """A node's wall clock is set an hour forwards or back, twice: nodes' clocks decide nothing."""
    for _ in range(2):
        number = rng.randrange(NODES)
        world.faketime_file(number).write_text(f"{rng.choice((3600, -3600)):+d}\n")
        time.sleep(FAULT_S / 2)


@nemesis("clocks", setup=FAST)
def redis_clock_is_fast(_: World, __: random.Random) -> None:
    """From its start on."""
    time.sleep(2 * FAULT_S)


@nemesis("clocks", loses=True, setup=FAST)
def flush_with_a_fast_clock(world: World, _: random.Random) -> None:
    """Redis also times the quarantine."""
    command(world.primary, "FLUSHALL")


@nemesis("clocks", setup=SLOW)
def redis_clock_is_slow(_: World, __: random.Random) -> None:
    time.sleep(2 * FAULT_S)


@nemesis("clocks", clock_steps="back", setup=Setup(redis_clock=SETTABLE))
def redis_clock_goes_back(world: World, rng: random.Random) -> None:
    """It is stepped, and not slewed: leases last longer."""
    world.redis.set_clock(-rng.uniform(0.1, FAULT_S))


@nemesis("clocks", clock_steps="forwards", setup=Setup(redis_clock=SETTABLE))
def redis_clock_goes_forwards(world: World, rng: random.Random) -> None:
    """Messages become due early, but locks keep their holders."""
    world.redis.set_clock(rng.uniform(*JUMP_S))
