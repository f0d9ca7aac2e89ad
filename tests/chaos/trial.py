"""One run: a new cluster, its clients, one nemesis, and what the checkers say of the history."""

import asyncio
import random
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import pairwise
from pathlib import Path

from tests.chaos.checkers import violations
from tests.chaos.checkers.cache import reads
from tests.chaos.checkers.generations import RAISES_MAX
from tests.chaos.history import Event, Violation, select
from tests.chaos.nemeses import NEMESES, Nemesis
from tests.chaos.nemeses.group_steps import in_sync, wait_for_writes
from tests.chaos.recorder import Recorder
from tests.chaos.run_context import RunContext
from tests.chaos.workload import run_workload
from tests.chaos.world import World, world

WARM_S = (0.8, 1.2)
"""How long the clients run before the fault."""
TAIL_S = 1.5
"""And after it."""
WARM_EVENTS, TAIL_EVENTS = 150, 400
"""What they do in this time at least: a machine that others use as well takes longer."""
REQUIRED_OPERATIONS = ("renew", "release", "publish", "ack", "put", "get", "write")
"""A run in which one of these never succeeds shows too little."""
SLOW_MOST_S = 15.0
"""How much longer."""
JOBS_MS = (1000, 1000, 1000, 3000)
"""Leases of long pieces of work, where the nemesis does not say."""
HARMLESS_DELAY_S_MAX = 20.0
"""A harmless fault may delay a response for this long. Some requests make many writes in sequence: one for two locks
makes up to 16 if its lease is shorter than a write, because it starts over three times."""
GROUP_PAUSE_FACTOR = 4.0
"""The faults of a group last many times longer than the others, so its clients work at a slower pace."""


@dataclass(frozen=True)
class Trial:
    """What came of one run."""

    nemesis: str
    seed: int
    history: list[Event]
    violations: list[Violation]
    grant_gap_ms: float
    publish_gap_ms: float
    """The longest time after the fault began in which one node granted no lock, accepted no message."""
    codes: Counter[str] = field(default_factory=Counter)
    stale_ms: list[float] = field(default_factory=list)
    """Of each read that may come from a near cache: how long what it returned had been out of date, 0 if it was not."""
    fsync_ms: float | None = None

    @property
    def grants(self) -> int:
        return len(select(self.history, "acquire", outcome="ok"))

    @property
    def command(self) -> str:
        """What runs it again."""
        return command_for(self.nemesis, self.seed, self.fsync_ms)


def command_for(name: str, seed: int, fsync_ms: float | None) -> str:
    disks = "" if fsync_ms is None else f" --group --fsync-ms {fsync_ms:g}"
    return f"python -m tests.chaos --nemesis {name} --seed {seed}{disks}"


def run_trial(name: str, seed: int, folder: Path, fsync_ms: float | None = None) -> Trial:
    """Run one nemesis with one seed in an empty folder. `fsync_ms` gives a group slow disks, and its nodes
    the default timeouts, because the short ones assume a fast disk."""
    nemesis = NEMESES[name]
    setup = nemesis.setup
    if fsync_ms is not None:
        setup = replace(setup, fsync="always", fsync_ms=fsync_ms, has_default_timeouts=True)
    with world(folder, setup, seed) as made:
        trial = asyncio.run(_record(nemesis, seed, made))
    return replace(trial, fsync_ms=fsync_ms)


async def _record(nemesis: Nemesis, seed: int, made: World) -> Trial:
    made.recorder = recorder = Recorder()
    if nemesis.is_harmless:
        recorder.timeout_margin_s = HARMLESS_DELAY_S_MAX
    rng = random.Random(f"{seed}-{nemesis.name}")
    leases_ms = nemesis.job_ms or rng.choice(JOBS_MS), nemesis.watchdog_ms
    context = RunContext(recorder, made.addresses, seed, not nemesis.loses, *leases_ms)
    if made.group:
        context.pause_factor = GROUP_PAUSE_FACTOR
    fault = asyncio.create_task(_strike(nemesis, made, recorder, rng))
    await run_workload(context, fault)
    began_ms, ended_ms = await fault
    history = recorder.history
    return Trial(
        nemesis.name,
        seed,
        history,
        violations(history),
        longest_gap_ms(history, "acquire", began_ms, ended_ms),
        longest_gap_ms(history, "publish", began_ms, ended_ms),
        Counter(event.code for event in history if event.code),
        [read.stale_ms for read in reads(history)],
    )


async def _strike(nemesis: Nemesis, made: World, recorder: Recorder, rng: random.Random) -> tuple[float, float]:
    """When the fault began, and when the time to recover from it was over."""
    await _let_work(recorder, rng.uniform(*WARM_S), WARM_EVENTS)
    began_ms = recorder.now_ms()
    if nemesis.keeps_earlier_writes:
        await asyncio.to_thread(made.wait_for_replicas)
    await asyncio.to_thread(nemesis.fault, made, rng)
    if made.group:
        await asyncio.to_thread(wait_for_writes, made)
        await asyncio.to_thread(in_sync, made)
    is_excused = nemesis.loses and (nemesis.family != "another primary" or await asyncio.to_thread(made.reports_a_loss))
    recorder.fault(
        nemesis.name,
        began_ms,
        loses=is_excused,
        keeps_earlier_writes=nemesis.keeps_earlier_writes,
        clock_steps=nemesis.clock_steps,
        generations=nemesis.failovers * RAISES_MAX,
        has_survivor=nemesis.has_survivor,
        is_harmless=nemesis.is_harmless,
    )
    await _let_work(recorder, TAIL_S, TAIL_EVENTS)
    ended_ms = recorder.now_ms()
    made.speed_up_disks()  # the topics are drained one message at a time
    await _wait_for_required_operations(recorder)
    if nemesis.clock_steps == "forwards" and await asyncio.to_thread(made.reports_unrestored_holds):
        recorder.fault(nemesis.name, began_ms, ends_leases=True)
    return began_ms, ended_ms


async def _let_work(recorder: Recorder, least_s: float, events: int) -> None:
    """Let this time pass, and so much happen."""
    wanted = len(recorder.history) + events
    await asyncio.sleep(least_s)
    with suppress(TimeoutError):
        async with asyncio.timeout(SLOW_MOST_S):
            await recorder.reaches(wanted)


async def _wait_for_required_operations(recorder: Recorder) -> None:
    """On a slow machine, the events of the tail may all be refusals."""
    with suppress(TimeoutError):
        async with asyncio.timeout(SLOW_MOST_S):
            while not all(select(recorder.history, operation, outcome="ok") for operation in REQUIRED_OPERATIONS):
                await recorder.reaches(len(recorder.history) + TAIL_EVENTS)


def longest_gap_ms(history: list[Event], operation: str, began_ms: float, ended_ms: float) -> float:
    """The longest time between `began` and `ended` in which the worst node did not succeed with this operation."""
    successes = select(history, operation, outcome="ok")
    worst = 0.0
    for node in ("n1", "n2", "n3"):
        times = sorted(e.completed_ms for e in successes if e.node == node and began_ms < e.completed_ms < ended_ms)
        moments = [began_ms, *times, ended_ms]
        worst = max([worst, *(later - earlier for earlier, later in pairwise(moments))])
    return worst
