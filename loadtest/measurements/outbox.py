"""How long the relay of a starting worker needs for a backlog of delayed jobs, compared with the client of 0.6.0."""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from loadtest.rounds import figure, in_turns, ratio, table
from loadtest.stage import BenchError, Missing, Stage, require_library
from tests.harness.postgres import find_initdb, postgres_server
from tests.harness.support import ROOT
from tests.upgrade.releases import Release

RELEASE_0_6_0 = "536836cf"


def measure(stage: Stage) -> Iterator[str]:
    require_library("psycopg", "psycopg")
    if find_initdb() is None:
        raise Missing("PostgreSQL", "apt-get install postgresql")
    count, old = stage.size(10_000, 150), Release(RELEASE_0_6_0, stage.folder()).tree
    arguments = stage.node(stage.redis()).url, str(stage.enter_context(postgres_server())), str(count)

    def seconds(orm: str, tree: Path) -> float:
        command = sys.executable, "-m", "loadtest.programs.outbox_relay", orm, *arguments
        process = stage.start(*command, env={"PYTHONPATH": str(tree / "client")}, stdout=subprocess.PIPE)
        output, _ = process.communicate()
        if process.returncode:
            raise BenchError(f"the worker with {orm} ended with {process.returncode}")
        return float(output)

    lines = []
    for orm in ("SQLAlchemy", "Django"):
        seconds(orm, ROOT)
        sides = {"new": partial(seconds, orm, ROOT), "old": partial(seconds, orm, old)}
        found = in_turns(sides, stage.rounds(3), warm_up=False)
        lines.append([orm, figure(found["new"]), figure(found["old"]), ratio(found["old"], found["new"], 1)])
    yield table([f"{count:,} delayed rows in PostgreSQL", "seconds", "with 0.6.0", "times as fast"], lines)
