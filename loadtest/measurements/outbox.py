"""How long the relay of a starting worker needs for a backlog of delayed jobs, and for a tenth of that backlog.

The jobs of the rows are already in the cluster, so the relay only checks them.
"""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial

from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Missing, Stage, require_library
from tests.harness.databases.postgres import find_initdb, postgres_server


def measure(stage: Stage) -> Iterator[str]:
    require_library("psycopg", "psycopg")
    if find_initdb() is None:
        raise Missing("PostgreSQL", "apt-get install postgresql")
    many, few = stage.size(10_000, 150), stage.size(1000, 15)
    urls = {count: stage.node(stage.redis()).url for count in (many, few)}
    ports = {count: stage.enter_context(postgres_server()) for count in (many, few)}

    def seconds(orm: str, count: int) -> float:
        arguments = orm, urls[count], str(ports[count]), str(count)
        command = sys.executable, "-m", "loadtest.programs.outbox_relay", *arguments
        process = stage.start(*command, stdout=subprocess.PIPE)
        output, _ = process.communicate()
        if process.returncode:
            raise BenchError(f"the worker with {orm} ended with {process.returncode}")
        return float(output)

    lines = []
    for orm in ("SQLAlchemy", "Django"):
        # The warm-up round adds the rows and publishes their jobs.
        found = stage.turns({"many": partial(seconds, orm, many), "few": partial(seconds, orm, few)})
        lines.append([orm, figure(found["many"]), ratio(found["many"], found["few"], 1)])
    yield table([f"{many:,} delayed rows in PostgreSQL", "seconds", f"ratio to the time for {few:,} rows"], lines)
