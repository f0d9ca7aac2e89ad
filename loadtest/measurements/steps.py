"""The time of a job of concurrent, empty steps, and how that time grows with ten times the steps.

A ratio of 10 between 990 steps and 99 means that the time grows in proportion to the number of steps.
"""

import subprocess
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from loadtest.programs.commands import CLIENTS
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage

ROUNDS = 21


class Times(NamedTuple):
    job_ms: float
    """From the enqueue to the result."""
    store_ms: float
    """The steps of a first run."""
    replay_ms: float
    """The same steps after a sleep, with the request for the journal."""


def start(stage: Stage, command: tuple[str, ...], url: str) -> Callable[[int], Times]:
    program = stage.start(*command, env={"SIMPUL_URL": url}, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def run(steps: int) -> Times:
        assert program.stdout
        print(steps, file=program.stdin, flush=True)
        if not (line := program.stdout.readline()):
            raise BenchError(f"{command[0]} ended in a job of {steps} steps")
        return Times(*map(float, line.split()))

    return run


def compare(stage: Stage, run_job: Callable[[int], Times]) -> list[str]:
    few, many = stage.turns({"few": partial(run_job, 99), "many": partial(run_job, 990)}, ROUNDS).values()
    return [
        figure(times.job_ms for times in few),
        ratio((times.store_ms for times in many), (times.store_ms for times in few), 1),
        ratio((times.replay_ms for times in many), (times.replay_ms for times in few), 1),
    ]


def measure(stage: Stage) -> Iterator[str]:
    url = stage.node(stage.redis()).url
    rows = []
    for title, command in CLIENTS.items():
        with stage.if_installed():
            rows.append([title, *compare(stage, start(stage, command("concurrent_steps"), url))])
    growth = [f"time to {work} 990 steps, ratio to 99" for work in ("store", "replay")]
    yield table(["concurrent steps", "job of 99 steps, ms", *growth], rows)
