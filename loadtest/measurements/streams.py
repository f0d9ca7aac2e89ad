"""The cost and the delay of live output: 50 jobs each emit 50 values a second from a step, and each has a reader.

The worker and the readers are two processes, on one node. The script calls are all that Redis counts during a round, so
they include those of the jobs themselves and of the node's background work. A round fails if a value is missing.
"""

import select
import subprocess
from collections.abc import Callable, Iterator
from statistics import median, quantiles
from typing import NamedTuple

from loadtest.cpu import cpu_s
from loadtest.programs.commands import CLIENTS
from loadtest.rounds import figure, table
from loadtest.stage import BenchError, Stage, new_name, pid
from tests.harness.support import NodeProcess, RedisServer

ROUND_S_MAX = 120


class Round(NamedTuple):
    """The calls and CPU times for one value, and the delays from `emit` to the reader."""

    script_calls: float
    worker_us: float
    reader_us: float
    node_us: float
    redis_us: float
    median_ms: float
    p99_ms: float


def start(stage: Stage, command: tuple[str, ...], node: NodeProcess, redis: RedisServer) -> Callable[[], Round]:
    streams, values = stage.size(50, 5), stage.size(500, 25)
    total = streams * values
    topic, env = new_name(), {"SIMPUL_URL": node.url}
    worker = stage.start(*command, "worker", topic, env=env)
    readers = stage.start(*command, "readers", topic, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def read_delays() -> list[float]:
        assert readers.stdout
        print(streams, values, file=readers.stdin, flush=True)
        if not select.select([readers.stdout], [], [], ROUND_S_MAX)[0]:
            raise BenchError(f"the streams of {command[0]} did not end within {ROUND_S_MAX} s")
        delays_ms = [float(delay) for delay in readers.stdout.readline().split()]
        if len(delays_ms) != total:
            raise BenchError(f"the readers of {command[0]} received {len(delays_ms)} of {total} values")
        return delays_ms

    def run() -> Round:
        client = redis.kept_client()
        client.config_resetstat()
        before = {process: cpu_s(process) for process in (worker.pid, readers.pid, pid(node), pid(redis))}
        delays_ms = read_delays()
        cpu_us = [(cpu_s(process) - before_s) / total * 1e6 for process, before_s in before.items()]
        calls = sum(stats["calls"] for name, stats in client.info("commandstats").items() if "_eval" in name)
        p99_ms = quantiles(delays_ms, n=100, method="inclusive")[-1]
        return Round._make([calls / total, *cpu_us, median(delays_ms), p99_ms])

    return run


def measure(stage: Stage) -> Iterator[str]:
    redis = stage.redis()
    node = stage.node(redis)
    sides = {}
    for title, command in CLIENTS.items():
        with stage.if_installed():
            sides[title] = start(stage, command("streams"), node, redis)
    rows = [[title, *map(figure, zip(*rounds, strict=True))] for title, rounds in stage.turns(sides, 3).items()]
    cpu = [f"{process} µs" for process in ("worker", "reader", "node", "Redis")]
    yield table(["per value", "script calls", *cpu, "delay, p50 ms", "p99 ms"], rows)
