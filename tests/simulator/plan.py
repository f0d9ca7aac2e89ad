"""The plan of a run: its faults and its clients. The whole plan is drawn from the seed before the run starts.

Each fault has its own random generator. Removing a fault therefore changes nothing before the time of that fault.
"""

import asyncio
from collections.abc import Callable, Iterator
from random import Random
from typing import Any, NamedTuple

from simpul_server.limits import CLOCK_DRIFT_MAX
from tests.chaos.run_context import RunContext
from tests.chaos.workload import ClientFunction
from tests.simulator.clients import ALWAYS_ON, WORKLOADS
from tests.simulator.clients.worst_case import LEAD_S, Scenario, worst_case_clients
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
from tests.simulator.operator_changes import OPERATOR_CHANGES, change_setting
from tests.simulator.system.fake_system import SNAPSHOT_ENTRIES_MIN
from tests.simulator.system.world import MS

WARM_UP_S = 0.3
"""The time before the first fault."""
FAULTS_MIN, FAULTS_MAX = 1, 8
"""The number of random faults. With the worst-case fault and an operator's change, a run has two to ten."""
FAULT_KINDS_MAX = 4
"""The most kinds among the random faults. Repeating a few kinds finds bugs that need a specific pair more often
(swarm testing)."""
GAP_S_MAX = 0.5
"""The longest gap between the starts of two faults."""
QUIET_S = 0.3
"""The fault-free time after the worst-case fault, when that fault comes first."""
OPERATOR_CHANGE_SHARE = 0.25
"""The share of runs in which an operator changes the cluster."""
SETTING_SHARES = {("snapshot_entries", SNAPSHOT_ENTRIES_MIN): 0.25, ("lock_history", 1): 0.1}
"""The share of runs that have each of these settings. They make nodes compact their logs all the time, and make scripts
record every event of a lock."""
DATA_LOSS_SHARE = 0.6
"""The share of runs in which Redis may lose acknowledged writes."""
WORST_CASES: tuple[tuple[Scenario, FaultAction], ...] = (
    ("acquired at the fault", redis_is_flushed),
    ("acquired at the fault", redis_goes_back_in_time),
    ("renewed after the fault", redis_is_flushed),
    ("released by force", redis_goes_back_in_time),
    ("acquired before the fault", a_host_of_a_node_and_redis_fails),
    ("released and reacquired", a_host_of_a_node_and_redis_fails),
    ("renewed through another node", a_host_of_a_node_and_redis_fails),
)
"""Pairs of a way to take a lock and the fault that tests it hardest. The lease must hold through any of them."""
TRIGGERED_SHARE = 0.8
"""The share of faults that wait for an injection point."""
_STRIDES = tuple(prime**0.5 for prime in (2, 3, 5, 7, 11, 13, 17, 19))
"""One irrational stride for each fault of a run. Their multiples spread evenly modulo 1, so consecutive seeds choose
different injection points."""
LEASES_MS: dict[Scenario | None, tuple[int, ...]] = {
    "renewed after the fault": (1_000,),
    "renewed through another node": (3_000,),
}
ANY_LEASE_MS = 1_000, 3_000, 600_000
"""The choices for a run's longest lease. With a lease beyond SIMPUL_LEASE_COVER_MS, a data loss stops all grants for a
long time."""
LOST_REPLY_SHARE = 0.3
"""The share of replies that lock and counter clients discard as if the network had lost them."""
TWO_WORKLOADS_SHARE = 0.25
"""The share of runs with two workloads instead of one. Few workloads have names in common, so they seldom interact."""
FAR_MS = 0, 0, 2, 15
"""The choices for one node's latency to Redis and the other nodes. At 50 ms the node could not reconnect: a new
connection takes four round trips, which must fit into half of these runs' SIMPUL_ELECTION_MS."""
SEEDS_SEARCHED = 10_000
"""`plans_with` stops after this many seeds, so that a condition that no plan meets cannot hang a test."""


class Spec(NamedTuple):
    """Everything that determines a run, apart from the source code."""

    seed: int
    faults: tuple[int, ...] | None = None
    """The numbers of the faults to keep, or None for all."""
    clients: tuple[int, ...] | None = None
    """The indexes of the clients to keep, or None for all."""
    timing_seed: int = 0
    """Another timing seed runs the same plan with other delays."""
    with_digest: bool = False
    """Whether to record every byte for the trace's digest. Recording does not change the run."""
    with_whole_story: bool = False
    """Whether the result lists every request, also if the run passes."""

    @property
    def command(self) -> str:
        """The command line that repeats the run."""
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
    """The node to hit, or empty for any node. The node of an injection point takes precedence."""

    def __str__(self) -> str:
        return (
            f"{self.number}: {self.fault.name} at {self.at_s:.2f} s"
            + ", or at the next injection point after that" * (self.trigger is not None)
        )


class Conditions(NamedTuple):
    """The clock drift, the latency and the settings that apply for the whole run."""

    client_rate: float
    """The rate of the clients' clock."""
    redis_rate: float
    far_node: int
    far_ms: int
    """The latency between `far_node` and both Redis and the other nodes."""
    settings: dict[str, int]
    """The settings of the cluster that differ from the usual ones."""

    def __str__(self) -> str:
        clocks = f"the clients' clock runs at {self.client_rate:g} and that of Redis at {self.redis_rate:g}"
        far = [f"n{self.far_node + 1} is {self.far_ms} ms away"] if self.far_ms else []
        return "; ".join((clocks, *far, *(f"{name} is {value}" for name, value in self.settings.items())))

    async def begin(self, cluster: Cluster) -> None:
        """Apply the settings at once, and the drift and the latency after the clients have finished their setup."""
        for name, value in self.settings.items():
            await change_setting(cluster, Random(0), name, value)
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
    """The scheduled time of the last fault."""
    conditions: Conditions
    lease_ms: int
    """The longest lease that the run's clients ask for."""

    @property
    def loses_data(self) -> bool:
        """Whether Redis may lose acknowledged writes in this run."""
        return any(scheduled.fault.loses_data for scheduled in self.schedule)

    @property
    def client_options(self) -> dict[str, Any]:
        """The keyword arguments for the clients' RunContext."""
        leases = {"job_ms": self.lease_ms, "watchdog_ms": self.lease_ms}
        return {"lossless": not self.loses_data, "answers_lost": LOST_REPLY_SHARE, **leases}


def plan(spec: Spec) -> Plan:
    rng = Random(f"{spec.seed}:plan")
    loses_data = rng.random() < DATA_LOSS_SHARE
    # The worst-case fault comes either first, on a healthy cluster, or last. LEAD_S may move it behind others.
    comes_first = loses_data and rng.random() < 0.5
    schedule = _random_faults(rng, spec.seed, WARM_UP_S + QUIET_S * comes_first, loses_data=loses_data)
    workloads = [ALWAYS_ON, *rng.sample(WORKLOADS, 2 if rng.random() < TWO_WORKLOADS_SHARE else 1)]
    at_s = WARM_UP_S if comes_first else schedule[-1].at_s + _gap_s(rng)
    scenario: Scenario | None = None
    if loses_data:
        scenario, action = rng.choice(WORST_CASES)
        at_s += LEAD_S.get(scenario, 0.0)
        worst = _worst_case_fault(spec.seed, len(schedule), at_s, scenario, fault_of(action))
        schedule.append(worst)
        workloads.append(worst_case_clients(scenario, worst.victim, at_s))
    else:
        schedule.append(_late_grant(spec.seed, len(schedule), at_s))
    schedule += _operator_changes(spec.seed, len(schedule), max(scheduled.at_s for scheduled in schedule))
    drawn = [one for workload in workloads for one in workload]
    clients = (one if spec.clients is None or at in spec.clients else _disabled_client for at, one in enumerate(drawn))
    lease_ms = rng.choice(LEASES_MS.get(scenario, ANY_LEASE_MS))
    ends_at_s = max(scheduled.at_s for scheduled in schedule)
    kept = (scheduled for scheduled in schedule if spec.faults is None or scheduled.number in spec.faults)
    return Plan(spec.seed, tuple(kept), tuple(clients), ends_at_s, _conditions(rng), lease_ms)


def plans_with(is_suitable: Callable[[Plan], bool]) -> Iterator[Plan]:
    """Yield the suitable plans in the order of their seeds. Tests use this because a new fault changes every plan."""
    return filter(is_suitable, (plan(Spec(seed)) for seed in range(SEEDS_SEARCHED)))


def _random_faults(rng: Random, seed: int, at_s: float, *, loses_data: bool) -> list[ScheduledFault]:
    """Draw a sequence of faults. The first one starts at `at_s`."""
    kinds = rng.sample(
        [fault for fault in FAULTS if loses_data or not fault.loses_data], rng.randint(1, FAULT_KINDS_MAX)
    )
    # The minimum of two draws favours few faults, which keeps runs short.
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
    has_trigger = scenario == "acquired at the fault" and fault.run is redis_is_flushed
    trigger = Trigger(fault.name, 0.0, rng, GRANTS, victim) if has_trigger else None
    return ScheduledFault(number, fault, at_s, trigger, rng, victim)


def _late_grant(seed: int, number: int, at_s: float) -> ScheduledFault:
    """Schedule a fault that delays the reply which hands a lock to a waiter."""
    rng, fault = Random(f"{seed}:late grant"), fault_of(answers_are_late)
    return ScheduledFault(number, fault, at_s, Trigger(fault.name, 0.0, rng, HANDED_OVER), rng)


def _operator_changes(seed: int, number: int, latest_s: float) -> list[ScheduledFault]:
    """Schedule one change by an operator among the other faults, in some runs."""
    rng = Random(f"{seed}:members")
    if rng.random() >= OPERATOR_CHANGE_SHARE:
        return []
    fault, at_s = rng.choice(OPERATOR_CHANGES), rng.uniform(WARM_UP_S, latest_s)
    trigger = Trigger(fault.name, seed * _STRIDES[0] % 1, rng) if rng.random() < TRIGGERED_SHARE else None
    return [ScheduledFault(number, fault, at_s, trigger, rng)]


def _conditions(rng: Random) -> Conditions:
    """Draw the conditions. The clients and Redis drift in opposite directions, which is the worst case for leases."""
    drift = rng.choice((0, -CLOCK_DRIFT_MAX, CLOCK_DRIFT_MAX))
    far = rng.randrange(NODES), rng.choice(FAR_MS)
    settings = dict(setting for setting, share in SETTING_SHARES.items() if rng.random() < share)
    return Conditions(1 + drift, 1 - drift, *far, settings)


async def _disabled_client(_context: RunContext, _name: str) -> None:
    """Stand in for a removed client, so that the other clients keep their names and thus their random choices."""
