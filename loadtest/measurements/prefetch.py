"""Jobs a second of a Python worker with 16 threads and a backlog, at several distances from its node.

In the rows with a rate, the topic releases 100 messages in each tenth of a second.
With `--against`, that tree's worker takes turns with ours on the same node.
"""

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from time import perf_counter, sleep
from typing import NamedTuple

from simpul import Simpul

from loadtest.links import Link, Links
from loadtest.measurements.cost import tree_of
from loadtest.programs.commands import python_command
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, new_name
from tests.harness.support import ROOT

RATE, PER_S = 100, 0.1
BACKLOG_S = 60
POLL_EVERY_S = 0.005
JOBS = {0: 4_000, 5: 1_200, 50: 160}
"""The jobs in a round, by the milliseconds of one."""
LIMITED_JOBS_MAX = 500


class Row(NamedTuple):
    job_ms: int
    has_rate: bool
    has_long_job: bool = False

    @property
    def jobs(self) -> int:
        return min(JOBS[self.job_ms], LIMITED_JOBS_MAX) if self.has_rate else JOBS[self.job_ms]

    def title(self, round_trip_ms: int) -> str:
        parts = [f"{self.job_ms} ms" if self.job_ms else "empty"]
        parts.append(f"round trip of {round_trip_ms} ms" if round_trip_ms else "loopback")
        if self.has_rate:
            parts.append("with a rate")
        if self.has_long_job:
            parts.append("beside a long job")
        return ", ".join(parts)


USUAL_ROWS = [Row(job_ms, has_rate) for has_rate in (False, True) for job_ms in JOBS]
ROWS = {0: USUAL_ROWS, 30: USUAL_ROWS, 150: [Row(5, has_rate=True, has_long_job=True)]}
"""By the milliseconds of a round trip between the worker and its node."""


class Side:
    """A worker of one tree, with its own topic."""

    def __init__(self, stage: Stage, sp: Simpul, tree: Path, port: int) -> None:
        self._topic = sp.topic(new_name())
        self._long_jobs = 0
        env = {"PYTHONPATH": str(tree / "client"), "SIMPUL_URL": f"http://127.0.0.1:{port}"}
        stage.start(*python_command("sleeping_jobs"), self._topic.name, env=env)

    def prepare(self, row: Row) -> None:
        """Also waits for the worker's start."""
        self._topic.configure(rate=RATE if row.has_rate else None, per=PER_S)
        self._topic.publish("hold" if row.has_long_job else 0)
        self._long_jobs += row.has_long_job
        self._wait_until_done()

    def jobs_per_s(self, job_ms: int, jobs: int) -> float:
        self._topic.pause(publish=False)
        self._topic.publish_many([job_ms / 1000] * jobs)
        began = perf_counter()
        self._topic.resume()
        self._wait_until_done()
        return jobs / (perf_counter() - began)

    def end_long_jobs(self) -> None:
        for _ in range(self._long_jobs):
            self._topic.publish("release")
        self._long_jobs = 0
        self._wait_until_done()

    def _wait_until_done(self) -> None:
        deadline = perf_counter() + BACKLOG_S
        while (status := self._topic.status()).ready or status.inflight != self._long_jobs:
            if perf_counter() > deadline:
                raise BenchError(f"the worker has not finished after {BACKLOG_S} s")
            sleep(POLL_EVERY_S)
        if status.dead or status.delayed:
            raise BenchError("jobs have failed")


def rows_at(stage: Stage, trees: dict[str, Path], round_trip_ms: int) -> Iterator[list[str]]:
    node = stage.node(stage.redis())
    sp, port = stage.enter_context(Simpul(node.url)), node.port
    if round_trip_ms:
        links = Links(stage)
        port = links.to(Link.CLIENT, port)
        links.set_round_trips({Link.CLIENT: round_trip_ms})
    sides = {name: Side(stage, sp, tree, port) for name, tree in trees.items()}
    for row in ROWS[round_trip_ms]:
        for side in sides.values():
            side.prepare(row)
        jobs = stage.size(row.jobs, 20)
        found = stage.turns({name: partial(side.jobs_per_s, row.job_ms, jobs) for name, side in sides.items()})
        cells = [row.title(round_trip_ms), figure(found["here"])]
        if "there" in found:
            cells.append(ratio(found["here"], found["there"]))
        yield cells
    for side in sides.values():
        side.end_long_jobs()


def measure(stage: Stage) -> Iterator[str]:
    against = stage.options.against
    trees = {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}
    rows: list[list[str]] = []
    for round_trip_ms in ROWS:
        with stage.part() as part:
            rows += rows_at(part, trees, round_trip_ms)
    yield table(["jobs", "a second", *([f"ratio to {against}"] if against else [])], rows)
