"""What is to go wrong in a run, and which clients live in it: all drawn before it begins.

Each fault draws from a stream of its own, so a run without one of them is the same run up to where that one struck.
"""

import asyncio
from random import Random
from typing import Any, NamedTuple

from service.limits import CLOCK_DRIFT_MAX
from tests.chaos.run_context import RunContext
from tests.chaos.workload import ClientFunction
from tests.simulator.clients import ALWAYS_ON, WORKLOADS
from tests.simulator.clients.worst_case import Scenario, worst_case_clients
from tests.simulator.cluster import NODES, Cluster
from tests.simulator.faults import (
    FAULTS,
    Fault,
    FaultAction,
    a_host_of_a_node_and_redis_fails,
    answers_are_late,
    fault_of,
    redis_goes_back_in_time,
    redis_is_flushed,
)
from tests.simulator.injection_points import GRANTS, HANDED_OVER, Trigger
from tests.simulator.member_changes import MEMBER_CHANGES
from tests.simulator.world import MS

WARM_UP_S = 0.3
"""Before the first fault."""
FAULTS_MIN, FAULTS_MAX = 2, 10
FAULT_KINDS_MAX = 4
"""Of the faults of one run. What takes two certain ones comes more often when a few repeat themselves than when each is
another one."""
GAP_S_MAX = 0.5
"""The longest pause between the beginnings of two faults."""
QUIET_S = 0.3
"""After a fault that comes before all others."""
MEMBER_CHANGE_SHARE = 0.25
"""Of the runs."""
DATA_LOSS_SHARE = 0.6
"""Of the runs: those in which Redis may forget what it acknowledged."""
WORST_CASES: tuple[tuple[Scenario, FaultAction], ...] = (
    ("just then", redis_is_flushed),
    ("just then", redis_goes_back_in_time),
    ("renewed again", redis_is_flushed),
    ("ended by force", redis_goes_back_in_time),
    ("before", a_host_of_a_node_and_redis_fails),
    ("twice", a_host_of_a_node_and_redis_fails),
    ("renewed elsewhere", a_host_of_a_node_and_redis_fails),
)
"""How a client takes a lock, and what then shows most of what nodes know of it. Whatever else is wrong, it may count on
what it was told."""
TRIGGERED_SHARE = 0.8
"""Of the faults: those that wait for a moment at which they do most harm."""
_STRIDES = tuple(prime**0.5 for prime in (2, 3, 5, 7, 11, 13, 17, 19, 23, 29))
"""For each fault of a run. Multiples of an irrational number lie evenly between whole ones, so seeds that follow one
another aim at different moments."""
LEASES_MS: dict[Scenario | None, tuple[int, ...]] = {"renewed again": (1_000,), "renewed elsewhere": (3_000,)}
ANY_LEASE_MS = 1_000, 3_000, 600_000
"""The longest of a run. Beyond what nodes announce (SIMPUL_LEASE_COVER_MS), a loss of data ends all grants for long."""
ANSWERS_LOST = 0.3
PACE = 2.5
"""Simulated nodes answer at once, so that clients would ask more often than those of real ones."""
WORKLOADS_MIN, WORKLOADS_MAX = 1, 2
FAR_MS = 0, 0, 2, 15
"""How far one of the nodes is from Redis and the others. With 50 and SIMPUL_ELECTION_MS of these runs it would not come
back: a new connection needs four round trips, and they must be over in half of that time."""


class Spec(NamedTuple):
    """What a run depends on, beside the sources."""

    seed: int
    faults: tuple[int, ...] | None = None
    """The numbers of those that strike; None: all."""
    clients: tuple[int, ...] | None = None
    """The places in the plan of those that come; None: all."""
    timing_seed: int = 0
    """Another one gives the same plan other delays."""
    with_digest: bool = False
    """Whether every byte is recorded, for the digest of the trace. The run is the same without it."""

    @property
    def command(self) -> str:
        """What repeats the run."""
        words = [f"python -m tests.simulator --seed {self.seed}"]
        for name, kept in (("faults", self.faults), ("clients", self.clients)):
            if kept is not None:
                words.append(f"--{name} {','.join(map(str, kept)) or 'none'}")
        if self.timing_seed:
            words.append(f"--timing-seed {self.timing_seed}")
        return " ".join(words)


class ScheduledFault(NamedTuple):
    number: int
    fault: Fault
    at_s: float
    trigger: Trigger | None
    rng: Random
    victim: str = ""
    """The node that it hits, unless the moment says another; empty: any."""

    def __str__(self) -> str:
        return f"{self.number}: {self.fault.name} at {self.at_s:.2f} s" + ", aimed" * (self.trigger is not None)


class Conditions(NamedTuple):
    """What is so all the time."""

    client_rate: float
    """How fast the clock of the clients runs."""
    redis_rate: float
    far_node: int
    far_ms: int
    """How far that node is from Redis and the others."""

    async def begin(self, cluster: Cluster) -> None:
        """When the clients have prepared what they need."""
        await asyncio.sleep(WARM_UP_S * 0.9)
        cluster.redis.machine.clocks.run_at(self.redis_rate)
        far = cluster.nodes[self.far_node].name
        for name in (cluster.redis.machine.name, *(node.name for node in cluster.nodes)):
            cluster.network.slow_us |= {(far, name): self.far_ms * MS, (name, far): self.far_ms * MS}


class Plan(NamedTuple):
    seed: int
    schedule: tuple[ScheduledFault, ...]
    clients: tuple[ClientFunction, ...]
    ends_at_s: float
    """No fault begins later."""
    conditions: Conditions
    lease_ms: int
    """The longest one."""

    @property
    def loses_data(self) -> bool:
        """Redis may forget what it acknowledged."""
        return any(scheduled.fault.loses_data for scheduled in self.schedule)

    @property
    def client_options(self) -> dict[str, Any]:
        """For their stage."""
        leases = {"job_ms": self.lease_ms, "watchdog_ms": self.lease_ms}
        return {"lossless": not self.loses_data, "answers_lost": ANSWERS_LOST, "pace": PACE, **leases}


def plan(spec: Spec) -> Plan:
    rng = Random(f"{spec.seed}:plan")
    loses_data = rng.random() < DATA_LOSS_SHARE
    # The worst comes first, while all is well, or last.
    comes_first = loses_data and rng.random() < 0.5
    schedule = _random_faults(rng, spec.seed, WARM_UP_S + QUIET_S * comes_first, loses_data=loses_data)
    workloads = [ALWAYS_ON, *rng.sample(WORKLOADS, rng.randint(WORKLOADS_MIN, WORKLOADS_MAX))]
    at_s = WARM_UP_S if comes_first else schedule[-1].at_s + _gap_s(rng)
    scenario: Scenario | None = None
    if loses_data:
        scenario, action = rng.choice(WORST_CASES)
        worst = _worst_case_fault(spec.seed, len(schedule), at_s, scenario, fault_of(action))
        schedule.append(worst)
        workloads.append(worst_case_clients(scenario, worst.victim, at_s))
    else:
        schedule.append(_late_grant(spec.seed, len(schedule), at_s))
    schedule += _member_changes(spec.seed, len(schedule), max(scheduled.at_s for scheduled in schedule))
    drawn = [one for workload in workloads for one in workload]
    clients = (one if spec.clients is None or at in spec.clients else _disabled_client for at, one in enumerate(drawn))
    lease_ms = rng.choice(LEASES_MS.get(scenario, ANY_LEASE_MS))
    ends_at_s = max(scheduled.at_s for scheduled in schedule)
    kept = (scheduled for scheduled in schedule if spec.faults is None or scheduled.number in spec.faults)
    return Plan(spec.seed, tuple(kept), tuple(clients), ends_at_s, _conditions(rng), lease_ms)


def _random_faults(rng: Random, seed: int, at_s: float, *, loses_data: bool) -> list[ScheduledFault]:
    """The first one at `at_s`."""
    kinds = rng.sample(
        [fault for fault in FAULTS if loses_data or not fault.loses_data], rng.randint(1, FAULT_KINDS_MAX)
    )
    # Few are likelier than many: a run with few is short.
    count = min(rng.randint(FAULTS_MIN, FAULTS_MAX) for _ in range(2))
    schedule = []
    for number in range(count):
        fault_rng, fault = Random(f"{seed}:fault {number}"), rng.choice(kinds)
        trigger = (
            Trigger(fault.name, seed * _STRIDES[number] % 1, fault_rng) if rng.random() < TRIGGERED_SHARE else None
        )
        schedule.append(ScheduledFault(number, fault, at_s, trigger, fault_rng))
        at_s += _gap_s(rng)
    return schedule


def _gap_s(rng: Random) -> float:
    return rng.choice((0.01, 1)) * rng.uniform(0, GAP_S_MAX)


def _worst_case_fault(seed: int, number: int, at_s: float, scenario: Scenario, fault: Fault) -> ScheduledFault:
    rng = Random(f"{seed}:at worst")
    victim = f"n{rng.randint(1, NODES)}"
    has_trigger = scenario == "just then" and fault.run is redis_is_flushed
    trigger = Trigger(fault.name, 0.0, rng, GRANTS, victim) if has_trigger else None
    return ScheduledFault(number, fault, at_s, trigger, rng, victim)


def _late_grant(seed: int, number: int, at_s: float) -> ScheduledFault:
    """Who has waited for a lock hears late that it is there."""
    rng, fault = Random(f"{seed}:late grant"), fault_of(answers_are_late)
    return ScheduledFault(number, fault, at_s, Trigger(fault.name, 0.0, rng, HANDED_OVER), rng)


def _member_changes(seed: int, number: int, latest_s: float) -> list[ScheduledFault]:
    """One, in some runs, amid their other faults."""
    rng = Random(f"{seed}:members")
    if rng.random() >= MEMBER_CHANGE_SHARE:
        return []
    fault, at_s = rng.choice(MEMBER_CHANGES), rng.uniform(WARM_UP_S, latest_s)
    trigger = Trigger(fault.name, seed * _STRIDES[0] % 1, rng) if rng.random() < TRIGGERED_SHARE else None
    return [ScheduledFault(number, fault, at_s, trigger, rng)]


def _conditions(rng: Random) -> Conditions:
    """A slow clock of one who holds a lock is as bad as a fast one of Redis, and both at once are worst."""
    drift = rng.choice((0, -CLOCK_DRIFT_MAX, CLOCK_DRIFT_MAX))
    return Conditions(1 + drift, 1 - drift, rng.randrange(3), rng.choice(FAR_MS))


async def _disabled_client(_context: RunContext, _name: str) -> None:
    """The others keep their names, and so their choices."""
