"""A parent that waits for its empty children: beside DBOS, and with ten times the children.

DBOS starts the children in the parent's process, without a queue.
"""

import asyncio
import sys
from collections.abc import Iterator
from functools import partial
from time import perf_counter

from simpul import AsyncSimpul

from loadtest.measurements.coroutines import Call, launch_dbos, result_of
from loadtest.programs.async_tasks import tasks_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage

ROUNDS = 11


async def parent_ms(parent: Call, children: int) -> float:
    began = perf_counter()
    if await parent(children) != list(range(children)):
        raise BenchError(f"a parent of {children} children returned wrong results")
    return 1000 * (perf_counter() - began)


def measure(stage: Stage) -> Iterator[str]:
    url, few = stage.node(stage.redis()).url, 3 if stage.options.quick else 100
    stage.start(sys.executable, "-m", "loadtest.programs.async_tasks", env={"SIMPUL_URL": url})
    sp = AsyncSimpul(url)
    ours = partial(result_of, tasks_of(sp)[2])
    with asyncio.Runner() as runner:

        def timed(parent: Call, children: int) -> float:
            return runner.run(parent_ms(parent, children))

        sides = {
            f"{few} children": partial(timed, ours, few),
            f"{10 * few:,} children": partial(timed, ours, 10 * few),
        }
        try:
            with stage.if_installed():
                sides[f"{few} children on DBOS"] = partial(timed, launch_dbos(stage).with_children, few)
            found = stage.turns(sides, ROUNDS)
        finally:
            runner.run(sp.close())
    first = next(iter(found.values()))
    rows = [[title, figure(times), "" if times is first else ratio(times, first, 1)] for title, times in found.items()]
    yield table(["a parent and its result", "ms", "ratio to the first row"], rows)
