"""What a nemesis is: a fault, and the world and the clients that it needs."""

import random
from collections.abc import Callable
from dataclasses import dataclass

from tests.chaos.history import Step
from tests.chaos.world import Setup, World

FAULT_S = 0.8
"""How long a fault lasts that lasts: longer than most leases of the workload, and than an election of its nodes."""

Fault = Callable[[World, random.Random], None]


@dataclass(frozen=True)
class Nemesis:
    """A fault. It returns when it is over, or has done what it does.

    A pause in it is the length of a fault, not a wait for something. `loses` says that Redis may forget what it
    acknowledged: then messages and values from before may be gone, but no lock may have two holders. After
    a failover that is excused only if the cluster reports a loss, as it must unless the replica was in sync.
    """

    name: str
    family: str
    fault: Fault
    setup: Setup
    loses: bool = False
    keeps_earlier_writes: bool = False
    """Whether Redis goes back to a replica, or to a snapshot that the fault takes. Then only later writes are lost."""
    clock_steps: Step = ""
    """How the clock of Redis is set: then some promises do not hold."""
    job_ms: int = 0
    watchdog_ms: int = 1000
    """Leases of clients: see RunContext. A `job_ms` of 0 leaves it to chance."""
    failovers: int = 1
    """How many it may cause. Each may use as many generations as a single fault."""
    has_survivor: bool = False
    """Whether an in-sync server of a group keeps running with its data. Then not even a possible loss is reported."""
    is_harmless: bool = False
    """Whether the fault may only delay requests. Then none may fail because the cluster is unavailable."""


GROUP_FAMILY = "replication group"
FAMILIES = (
    "calm",
    "redis forgets",
    "another primary",
    "redis refuses",
    "redis hiccups",
    "way to redis",
    "nodes",
    "partitions",
    "clocks",
    "two in a row",
    GROUP_FAMILY,
)
"""In the order of the table."""
REGISTERED: dict[str, Nemesis] = {}


def in_order() -> dict[str, Nemesis]:
    """All that are registered, by name and family after family."""
    return dict(sorted(REGISTERED.items(), key=lambda one: FAMILIES.index(one[1].family)))


def nemesis(
    family: str,
    *,
    loses: bool = False,
    keeps_earlier_writes: bool = False,
    clock_steps: Step = "",
    job_ms: int = 0,
    watchdog_ms: int = 1000,
    failovers: int = 1,
    has_survivor: bool = False,
    is_harmless: bool = False,
    setup: Setup = Setup(),  # noqa: B008 - it cannot be changed
) -> Callable[[Fault], Fault]:
    """Registers a fault under its own name."""

    def add(fault: Fault) -> Fault:
        name = fault.__name__
        REGISTERED[name] = Nemesis(
            name,
            family,
            fault,
            setup,
            loses,
            keeps_earlier_writes,
            clock_steps,
            job_ms,
            watchdog_ms,
            failovers,
            has_survivor,
            is_harmless,
        )
        return fault

    return add
