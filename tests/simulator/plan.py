"""What is to go wrong in a run, and which clients live in it: all drawn before it begins.

Each fault draws from a stream of its own, so a run without one of them is the same run up to where that one struck.
"""

import asyncio
from random import Random
from typing import Any, NamedTuple

from service.limits import CLOCK_DRIFT_MAX
from tests.chaos.run_context import RunContext
from tests.chaos.workload import PlaysPart
from tests.simulator.clients import IN_EACH_RUN, SCENES
from tests.simulator.clients.survivors import Way, survivors
from tests.simulator.cluster import NODES, Cluster
from tests.simulator.faults import (
    FAULTS,
    Fault,
    Run,
    a_host_of_a_node_and_redis_fails,
    answers_are_late,
    fault_that,
    redis_goes_back_in_time,
    redis_is_flushed,
)
from tests.simulator.member_changes import MEMBER_CHANGES
from tests.simulator.moments import GRANTS, HANDED_OVER, Aim
from tests.simulator.world import MS

WARM_S = 0.3
"""Before the first fault."""
FAULTS_LEAST, FAULTS_MOST = 2, 10
KINDS_MOST = 4
"""Of the faults of one run. What takes two certain ones comes more often when a few repeat themselves than when each is
another one."""
APART_S = 0.5
"""The longest pause between the beginnings of two faults."""
CALM_S = 0.3
"""After a fault that comes before all others."""
CHANGES_MEMBERS = 0.25
"""Of the runs."""
LOSES = 0.6
"""Of the runs: those in which Redis may forget what it acknowledged."""
AT_WORST: tuple[tuple[Way, Run], ...] = (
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
AIMED = 0.8
"""Of the faults: those that wait for a moment at which they do most harm."""
_WALKS = tuple(prime**0.5 for prime in (2, 3, 5, 7, 11, 13, 17, 19, 23, 29))
"""For each fault of a run. Multiples of an irrational number lie evenly between whole ones, so seeds that follow one
another aim at different moments."""
LEASES_MS: dict[Way | None, tuple[int, ...]] = {"renewed again": (1_000,), "renewed elsewhere": (3_000,)}
ANY_LEASE_MS = 1_000, 3_000, 600_000
"""The longest of a run. Beyond what nodes announce (SIMPUL_LEASE_COVER_MS), a loss of data ends all grants for long."""
ANSWERS_LOST = 0.3
PACE = 2.5
"""Simulated nodes answer at once, so that clients would ask more often than those of real ones."""
SCENES_LEAST, SCENES_MOST = 1, 2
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
    luck: int = 0
    """Another one gives the same plan other delays."""
    wants_digest: bool = False
    """Whether every byte is recorded, for the digest of the trace. The run is the same without it."""

    @property
    def command(self) -> str:
        """What repeats the run."""
        words = [f"python -m tests.simulator --seed {self.seed}"]
        for name, kept in (("faults", self.faults), ("clients", self.clients)):
            if kept is not None:
                words.append(f"--{name} {','.join(map(str, kept)) or 'none'}")
        if self.luck:
            words.append(f"--luck {self.luck}")
        return " ".join(words)


class Strike(NamedTuple):
    number: int
    fault: Fault
    at_s: float
    aim: Aim | None
    dice: Random
    victim: str = ""
    """The node that it hits, unless the moment says another; empty: any."""

    def __str__(self) -> str:
        return f"{self.number}: {self.fault.name} at {self.at_s:.2f} s" + ", aimed" * (self.aim is not None)


class Surroundings(NamedTuple):
    """What is so all the time."""

    client_rate: float
    """How fast the clock of the clients runs."""
    redis_rate: float
    far_node: int
    far_ms: int
    """How far that node is from Redis and the others."""

    async def begin(self, cluster: Cluster) -> None:
        """When the clients have prepared what they need."""
        await asyncio.sleep(WARM_S * 0.9)
        cluster.redis.machine.clocks.run_at(self.redis_rate)
        far = cluster.nodes[self.far_node].name
        for name in (cluster.redis.machine.name, *(node.name for node in cluster.nodes)):
            cluster.network.slow_us |= {(far, name): self.far_ms * MS, (name, far): self.far_ms * MS}


class Plan(NamedTuple):
    seed: int
    strikes: tuple[Strike, ...]
    clients: tuple[PlaysPart, ...]
    ends_at_s: float
    """No fault begins later."""
    surroundings: Surroundings
    lease_ms: int
    """The longest one."""

    @property
    def loses(self) -> bool:
        """Redis may forget what it acknowledged."""
        return any(strike.fault.loses for strike in self.strikes)

    @property
    def about_clients(self) -> dict[str, Any]:
        """For their stage."""
        leases = {"job_ms": self.lease_ms, "watchdog_ms": self.lease_ms}
        return {"keeps_all": not self.loses, "answers_lost": ANSWERS_LOST, "pace": PACE, **leases}


def plan(spec: Spec) -> Plan:
    dice = Random(f"{spec.seed}:plan")
    loses = dice.random() < LOSES
    # The worst comes first, while all is well, or last.
    comes_first = loses and dice.random() < 0.5
    strikes = _strikes(dice, spec.seed, WARM_S + CALM_S * comes_first, loses=loses)
    scenes = [IN_EACH_RUN, *dice.sample(SCENES, dice.randint(SCENES_LEAST, SCENES_MOST))]
    at_s = WARM_S if comes_first else strikes[-1].at_s + _pause_s(dice)
    way: Way | None = None
    if loses:
        way, run = dice.choice(AT_WORST)
        worst = _worst(spec.seed, len(strikes), at_s, way, fault_that(run))
        strikes.append(worst)
        scenes.append(survivors(way, worst.victim, at_s))
    else:
        strikes.append(_late_grant(spec.seed, len(strikes), at_s))
    strikes += _member_changes(spec.seed, len(strikes), max(strike.at_s for strike in strikes))
    drawn = [one for scene in scenes for one in scene]
    clients = (one if spec.clients is None or at in spec.clients else _stays_away for at, one in enumerate(drawn))
    lease_ms = dice.choice(LEASES_MS.get(way, ANY_LEASE_MS))
    ends_at_s = max(strike.at_s for strike in strikes)
    kept = (strike for strike in strikes if spec.faults is None or strike.number in spec.faults)
    return Plan(spec.seed, tuple(kept), tuple(clients), ends_at_s, _surroundings(dice), lease_ms)


def _strikes(dice: Random, seed: int, at_s: float, *, loses: bool) -> list[Strike]:
    """The first one at `at_s`."""
    kinds = dice.sample([fault for fault in FAULTS if loses or not fault.loses], dice.randint(1, KINDS_MOST))
    # Few are likelier than many: a run with few is short.
    count = min(dice.randint(FAULTS_LEAST, FAULTS_MOST) for _ in range(2))
    strikes = []
    for number in range(count):
        own, fault = Random(f"{seed}:fault {number}"), dice.choice(kinds)
        aim = Aim(fault.name, seed * _WALKS[number] % 1, own) if dice.random() < AIMED else None
        strikes.append(Strike(number, fault, at_s, aim, own))
        at_s += _pause_s(dice)
    return strikes


def _pause_s(dice: Random) -> float:
    return dice.choice((0.01, 1)) * dice.uniform(0, APART_S)


def _worst(seed: int, number: int, at_s: float, way: Way, fault: Fault) -> Strike:
    dice = Random(f"{seed}:at worst")
    victim = f"n{dice.randint(1, NODES)}"
    is_aimed = way == "just then" and fault.run is redis_is_flushed
    aim = Aim(fault.name, 0.0, dice, GRANTS, victim) if is_aimed else None
    return Strike(number, fault, at_s, aim, dice, victim)


def _late_grant(seed: int, number: int, at_s: float) -> Strike:
    """Who has waited for a lock hears late that it is there."""
    dice, fault = Random(f"{seed}:late grant"), fault_that(answers_are_late)
    return Strike(number, fault, at_s, Aim(fault.name, 0.0, dice, HANDED_OVER), dice)


def _member_changes(seed: int, number: int, latest_s: float) -> list[Strike]:
    """One, in some runs, amid their other faults."""
    dice = Random(f"{seed}:members")
    if dice.random() >= CHANGES_MEMBERS:
        return []
    fault, at_s = dice.choice(MEMBER_CHANGES), dice.uniform(WARM_S, latest_s)
    aim = Aim(fault.name, seed * _WALKS[0] % 1, dice) if dice.random() < AIMED else None
    return [Strike(number, fault, at_s, aim, dice)]


def _surroundings(dice: Random) -> Surroundings:
    """A slow clock of one who holds a lock is as bad as a fast one of Redis, and both at once are worst."""
    drift = dice.choice((0, -CLOCK_DRIFT_MAX, CLOCK_DRIFT_MAX))
    return Surroundings(1 + drift, 1 - drift, dice.randrange(3), dice.choice(FAR_MS))


async def _stays_away(_stage: RunContext, _name: str) -> None:
    """The others keep their names, and so their choices."""
