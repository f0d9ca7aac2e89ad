"""A bulk worker and a plain worker that commit a backlog of messages to PostgreSQL, with equally many connections."""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial

from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Missing, Stage, new_name, require_library
from tests.harness.databases.postgres import find_initdb, postgres_server


def measure(stage: Stage) -> Iterator[str]:
    require_library("psycopg", "psycopg")
    if find_initdb() is None:
        raise Missing("PostgreSQL", "apt-get install postgresql")
    count = stage.size(10_000, 400)
    url = stage.node(stage.redis()).url
    port = stage.enter_context(postgres_server())

    def messages_per_s(kind: str, connections: int) -> float:
        arguments = kind, url, new_name(), str(port), str(connections), str(count)
        process = stage.start(sys.executable, "-m", "loadtest.programs.row_inserts", *arguments, stdout=subprocess.PIPE)
        output, _ = process.communicate()
        if process.returncode:
            raise BenchError(f"the {kind} worker ended with {process.returncode}")
        return count / float(output)

    lines = []
    for connections in (1, 4):
        found = stage.turns({kind: partial(messages_per_s, kind, connections) for kind in ("plain", "bulk")}, rounds=3)
        plain, bulk = found["plain"], found["bulk"]
        lines.append([str(connections), figure(plain), figure(bulk), ratio(bulk, plain, 1)])
    yield table(["connections to PostgreSQL", "`worker`, messages/s", "`bulk_worker`, messages/s", "ratio"], lines)
