"""One simulated run: clients at work, faults in a random sequence, and what the judge says of the history."""

import asyncio
from functools import partial
from typing import Any, NamedTuple

from tests.chaos.history import Violation
from tests.chaos.recorder import Recorder
from tests.chaos.run_context import RunContext
from tests.chaos.workload import play
from tests.chaos.world import DELEGATION_MS
from tests.simulator.cluster import Cluster
from tests.simulator.judge import RESTART, judge
from tests.simulator.moments import HELD_US
from tests.simulator.node import PORT
from tests.simulator.plan import Plan, Spec, Strike, plan
from tests.simulator.recovery import left_behind, serves_again
from tests.simulator.story import tell
from tests.simulator.world import MS, Stuck

TAIL_S = 0.5
"""So long clients go on after the last fault."""
RUN_S_MAX = 120
GIVING_BACK_MS = 100
"""As in tests/chaos/checkers/messages.py. Here nodes take no time, and connections a few milliseconds."""


class Life(NamedTuple):
    spec: Spec
    faults: tuple[str, ...]
    requests: int
    violations: list[Violation]
    defects: list[str]
    digest: str
    passed: dict[tuple[str, str], int]
    """How often there was a moment to strike, by its kind and script: see moments.py."""
    struck: tuple[tuple[str, str, str], ...]
    """The faults that were aimed, with the kind and the script of their moments."""
    story: tuple[str, ...]
    """Only of a run that shows something."""

    @property
    def shows(self) -> str:
        """The first thing that is wrong, in a word; empty if there is none."""
        return next((found.rule for found in self.violations), "defect" if self.defects else "")


def prepare(cluster: Cluster) -> None:
    """Until each node is ready."""
    cluster.start()
    cluster.run(_settle(_stage(cluster, Recorder(), keeps_all=True)))


def live(cluster: Cluster, spec: Spec) -> Life:
    """Only in a process that ends by `forks.in_fork`, for it leaves a cluster in disorder."""
    planned = plan(spec)
    cluster.world.trace.is_complete = spec.wants_digest
    cluster.clients.clocks.run_at(planned.surroundings.client_rate)
    recorder = Recorder(lambda: cluster.clients.clocks.steady_s)
    for node in cluster.nodes:
        node.on_restart = partial(recorder.instant, node.name, RESTART, node.name, "ok")
    struck: list[tuple[str, str, str]] = []
    try:
        defects = cluster.run(_live(cluster, recorder, planned, struck), RUN_S_MAX)
    except Stuck as stuck:
        defects = [str(stuck)]
    history, client_rate = recorder.history, planned.surroundings.client_rate
    defects += [defect for machine in cluster.network.machines.values() for defect in machine.defects]
    violations = judge(history)
    return Life(
        spec,
        tuple(strike.fault.name for strike in planned.strikes),
        len(history),
        violations,
        defects,
        cluster.world.trace.digest() if spec.wants_digest else "",
        dict(cluster.network.moments.passed),
        tuple(struck),
        tell(cluster.world.trace, history, violations, client_rate) if violations or defects else (),
    )


def _stage(cluster: Cluster, recorder: Recorder, seed: int = 0, **about: Any) -> RunContext:
    nodes = [(node.machine.host, PORT) for node in cluster.nodes]
    return RunContext(recorder, nodes, seed, **about)


async def _settle(stage: RunContext) -> None:
    client, _ = stage.client("operator")
    for number in range(len(stage.nodes)):
        while not await client.look(number, "/readyz"):  # noqa: ASYNC110 - it is asked from outside
            await asyncio.sleep(0.05)
    await client.exchange(0, "/cluster/settings", "", {"name": "delegation_ms", "value": DELEGATION_MS})
    client.close()


async def _live(cluster: Cluster, recorder: Recorder, planned: Plan, struck: list[tuple[str, str, str]]) -> list[str]:
    """What is left behind in the end."""
    stage = _stage(cluster, recorder, planned.seed, **planned.about_clients)
    await play(stage, asyncio.ensure_future(_strike(cluster, stage, planned, struck)), planned.clients)
    return await left_behind(cluster, keeps_all=not planned.loses, lease_ms=planned.lease_ms)


async def _strike(cluster: Cluster, stage: RunContext, planned: Plan, struck: list[tuple[str, str, str]]) -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(planned.surroundings.begin(cluster))
        for strike in planned.strikes:
            group.create_task(_suffer(cluster, stage.recorder, strike, struck))
        await asyncio.sleep(planned.ends_at_s)
    await asyncio.gather(serves_again(stage), _end(stage))


async def _end(stage: RunContext) -> None:
    await asyncio.sleep(TAIL_S)
    stage.over.set()


async def _suffer(cluster: Cluster, recorder: Recorder, strike: Strike, struck: list[tuple[str, str, str]]) -> None:
    await asyncio.sleep(strike.at_s)
    fault, moment = strike.fault, None
    if strike.aim:
        moment = await cluster.network.moments.next(cluster.clients.loop, strike.aim)
    if moment:
        struck.append((fault.name, moment.kind, moment.about))
    cluster.victim = moment.node if moment else strike.victim
    cluster.world.note("fault", fault.name, f"strikes, before a node hears of it: {moment}" if moment else "strikes")
    began_ms = recorder.now_ms()
    await fault.run(cluster, strike.dice)
    about = {"loses": fault.loses, "generations": fault.generations, "giving_back_ms": GIVING_BACK_MS}
    about["held_ms"] = max(HELD_US) // MS if moment else 0
    recorder.fault(fault.name, began_ms, **about)
    cluster.world.note("fault", fault.name, "is over")
