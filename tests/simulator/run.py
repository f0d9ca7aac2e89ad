"""One simulated run: start the clients, inject the planned faults, and check the recorded history."""

import asyncio
from functools import partial
from typing import Any, NamedTuple

from simpul_server.decisions.replicated.cause_flags import CLOCK_JUMP_PREFIX
from tests.chaos.history import NEMESIS, Violation, select
from tests.chaos.recorder import Recorder
from tests.chaos.run_context import RunContext
from tests.chaos.workload import run_workload
from tests.chaos.world import DELEGATION_MS
from tests.simulator.checkers import INTERRUPTED_JUMP, check_history
from tests.simulator.cluster import Cluster
from tests.simulator.faults import VICTIM
from tests.simulator.injection_points import HELD_US
from tests.simulator.leaks import find_leaks
from tests.simulator.pace import Pace
from tests.simulator.plan import Plan, ScheduledFault, Spec, plan
from tests.simulator.recovery import probe_recovery
from tests.simulator.story import format_story
from tests.simulator.system.node import PORT, RESTART, STARTS_AGAIN
from tests.simulator.system.world import MS, Stuck
from tests.simulator.trace import Trace

TAIL_S = 0.5
"""How long the clients keep running after the last fault."""
RUN_S_MAX = 120
GIVING_BACK_MS = 100
"""Overrides the value in tests/chaos/checkers/messages.py. Simulated nodes need only a few milliseconds."""


class RunResult(NamedTuple):
    spec: Spec
    faults: tuple[str, ...]
    requests: int
    violations: list[Violation]
    defects: list[str]
    digest: str
    hits: dict[tuple[str, str], int]
    """How often each type of injection point was reached. See injection_points.py."""
    triggered: tuple[tuple[str, str, str], ...]
    """The faults that fired at an injection point, each with the point's kind and script."""
    story: tuple[str, ...]
    """The readable timeline of the run. It is empty if the run passed and nobody asked for it."""

    @property
    def failure(self) -> str:
        """The name of the first violated rule, "defect" for any other failure, or empty if the run passed."""
        return next((found.rule for found in self.violations), "defect" if self.defects else "")


def prepare(cluster: Cluster) -> None:
    """Start the cluster, and wait until every node is ready and the long delegations of its start have ended.

    With those, no delegation would end during a run, and a quarantine would wait far longer than a silent node needs.
    """
    cluster.start()
    cluster.run(_wait_until_ready(_run_context(cluster, Recorder(), lossless=True)))
    machines = [node.context.member.machine for node in cluster.nodes]
    cluster.run_until(
        lambda: all(one.state.delegation_most_ms() == DELEGATION_MS for one in machines), "the short delegation"
    )


def simulate(cluster: Cluster, spec: Spec) -> RunResult:
    """Execute one run. It leaves the cluster unusable, so call this only inside `forks.in_fork`."""
    planned = plan(spec)
    cluster.world.trace.is_complete = spec.with_digest
    cluster.clients.clocks.run_at(planned.conditions.client_rate)
    recorder = Recorder(lambda: cluster.clients.clocks.steady_s)
    for node in cluster.nodes:
        node.on_restart = partial(recorder.instant, node.name, RESTART, node.name, "ok")
    triggered: list[tuple[str, str, str]] = []
    try:
        leaks, defects = cluster.run(_run_clients(cluster, recorder, planned, triggered), RUN_S_MAX), []
    except Stuck as stuck:
        leaks, defects = [], [str(stuck)]
    jumps = [fault for fault in select(recorder.history, NEMESIS) if fault.values.get("clock_steps")]
    if jumps and was_jump_unprotected(cluster.world.trace):
        recorder.fault("an unprotected jump", jumps[0].invoked_ms, ends_leases=True, generations=0)
    if jumps and was_jump_interrupted(cluster.world.trace):
        recorder.fault(INTERRUPTED_JUMP, jumps[0].invoked_ms, generations=0)
    history, client_rate = recorder.history, planned.conditions.client_rate
    defects += [defect for machine in cluster.network.machines.values() for defect in machine.defects]
    violations = [*check_history(history), *leaks]
    story: tuple[str, ...] = ()
    if violations or defects or spec.with_whole_story:
        story = format_story(cluster.world.trace, history, violations, client_rate, is_whole=spec.with_whole_story)
    return RunResult(
        spec,
        tuple(scheduled.fault.name for scheduled in planned.schedule),
        len(history),
        violations,
        defects,
        cluster.world.trace.digest() if spec.with_digest else "",
        dict(cluster.network.injection_points.hits),
        tuple(triggered),
        story,
    )


def was_jump_unprotected(trace: Trace) -> bool:
    """Whether a node was missing at a jump of the clock of Redis, or a new process became the leader.

    Such a leader may have no earlier reading of the clock. See docs/failures.md#a-jump-of-the-clock-of-redis.
    """
    logs = [str(event.what) for event in trace.events if event.kind == "log"]
    if any("could not be restored" in line for line in logs):
        return True
    has_restored = any(CLOCK_JUMP_PREFIX in line for line in logs)
    return _was_new_process_elected(trace) and not has_restored


def was_jump_interrupted(trace: Trace) -> bool:
    """In a run with a jump of the clock: whether a leader has failed before it installed the fence of a generation."""
    logs = (str(event.what) for event in trace.events if event.kind == "log")
    return any("had not received the last generation" in line for line in logs)


def _was_new_process_elected(trace: Trace) -> bool:
    restarted = set()
    for event in trace.events:
        if event.what == STARTS_AGAIN:
            restarted.add(event.who)
        elif event.kind == "log" and event.who in restarted and "became leader" in str(event.what):
            return True
    return False


def _run_context(cluster: Cluster, recorder: Recorder, seed: int = 0, **details: Any) -> RunContext:
    nodes = [(node.machine.host, PORT) for node in cluster.nodes]
    return RunContext(recorder, nodes, seed, **details)


async def _wait_until_ready(context: RunContext) -> None:
    client, _ = context.client("operator")
    for number in range(len(context.nodes)):
        while not await client.look(number, "/readyz"):  # noqa: ASYNC110 - readiness can only be polled
            await asyncio.sleep(0.05)
    await client.exchange(0, "/cluster/settings", "", {"name": "delegation_ms", "value": DELEGATION_MS})
    client.close()


async def _run_clients(
    cluster: Cluster, recorder: Recorder, planned: Plan, triggered: list[tuple[str, str, str]]
) -> list[Violation]:
    """Run the clients and the faults, and return the leaks that remain afterwards."""
    context = _run_context(cluster, recorder, planned.seed, **planned.client_options)
    await run_workload(
        context, asyncio.ensure_future(_run_nemesis(cluster, context, planned, triggered)), planned.clients
    )
    return await find_leaks(cluster, recorder.history, lossless=not planned.loses_data, lease_ms=planned.lease_ms)


async def _run_nemesis(
    cluster: Cluster, context: RunContext, planned: Plan, triggered: list[tuple[str, str, str]]
) -> None:
    pace = Pace(context)
    async with asyncio.TaskGroup() as group:
        group.create_task(planned.conditions.begin(cluster))
        for scheduled in planned.schedule:
            group.create_task(_inject(cluster, context.recorder, pace, scheduled, triggered))
        await asyncio.sleep(planned.ends_at_s)
    await asyncio.gather(probe_recovery(context), _stop_clients(context))


async def _stop_clients(context: RunContext) -> None:
    await asyncio.sleep(TAIL_S)
    context.over.set()


async def _inject(
    cluster: Cluster, recorder: Recorder, pace: Pace, scheduled: ScheduledFault, triggered: list[tuple[str, str, str]]
) -> None:
    await asyncio.sleep(scheduled.at_s)
    pace.hurry()
    fault, point = scheduled.fault, None
    if scheduled.trigger:
        point = await cluster.network.injection_points.next(cluster.clients.loop, scheduled.trigger)
    if point:
        triggered.append((fault.name, point.kind, point.about))
    VICTIM.set(point.node if point else scheduled.victim)
    name = f"fault {scheduled.number} {fault.name}"
    cluster.world.note("fault", name, f"begins while this is held: {point}" if point else "begins")
    began_ms = recorder.now_ms()
    pace.hurry()
    await fault.run(cluster, scheduled.rng)
    pace.hurry()
    generations = max(fault.generations, 1 if point else 0)  # held data can make the leader step down
    if point and point.kind == "write" and fault.generations:
        # A leader whose log does not answer steps down before it has installed its fence. The next leader raises the
        # generation again. See docs/failures.md#the-generation.
        generations += 1
    details = {"loses": fault.loses_data, "generations": generations, "giving_back_ms": GIVING_BACK_MS}
    details["keeps_earlier_writes"] = fault.keeps_earlier_writes
    details["held_ms"] = max(HELD_US) // MS if point else 0
    recorder.fault(fault.name, began_ms, clock_steps=fault.clock_steps, **details)
    cluster.world.note("fault", name, "is over")
