"""What the statistics by task cost a worker of empty jobs: the same process with and without them, in turns."""

import signal
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from importlib import import_module
from time import perf_counter, sleep
from typing import Any

from simpul import Simpul
from simpul.blocking import Topic

from loadtest.cpu import cpu_s
from loadtest.programs.commands import node_command
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, require_library

ROUNDS = 31
BACKLOG_S = 60
POLL_EVERY_S = 0.005
PYTHON = sys.executable, "-m", "loadtest.programs.counted_tasks"


def backlog(worker: subprocess.Popen[str], topic: Topic[Any], jobs: list[Any], switch: int) -> tuple[float, float]:
    """Microseconds of wall time and of the worker's CPU time for each job."""
    worker.send_signal(switch)
    topic.pause(publish=False)
    topic.publish_many(jobs)
    used_s, began = cpu_s(worker.pid), perf_counter()
    topic.resume()
    while (status := topic.status()).ready or status.inflight:
        if perf_counter() > began + BACKLOG_S:
            raise BenchError(f"the worker of {topic.name} has not finished after {BACKLOG_S} s")
        sleep(POLL_EVERY_S)
    if status.dead or status.delayed:
        raise BenchError(f"jobs of {topic.name} have failed")
    return (perf_counter() - began) / len(jobs) * 1e6, (cpu_s(worker.pid) - used_s) / len(jobs) * 1e6


def celery_jobs(url: str, topic: Topic[Any], count: int) -> list[Any]:
    require_library("celery", "celery")
    import_module("simpul.celery")
    with import_module("celery").Celery(broker=url.replace("http", "simpul"), set_as_current=False) as app:
        for number in range(count):
            app.send_task("empty", (number,))
    messages = topic.consume(count)
    topic.ack_many(messages)
    return [message.data for message in messages]


def measure(stage: Stage) -> Iterator[str]:
    url, rows = stage.node(stage.redis()).url, []
    sp = stage.enter_context(Simpul(url))

    def compare(title: str, command: tuple[str, ...], topic: str, jobs: list[Any]) -> None:
        worker = stage.start(*command, env={"SIMPUL_URL": url, "PYTHONWARNINGS": "ignore"}, stdout=subprocess.DEVNULL)
        run = partial(backlog, worker, sp.topic(topic), jobs)
        run(signal.SIGURG)  # waits for the worker's start
        found = stage.turns({"with": partial(run, signal.SIGURG), "without": partial(run, signal.SIGWINCH)}, ROUNDS)
        (wall, cpu), (plain_wall, plain_cpu) = (zip(*rounds, strict=True) for rounds in found.values())
        rows.append([title, figure(wall), ratio(wall, plain_wall, 3), figure(cpu), ratio(cpu, plain_cpu, 3)])

    jobs = [{"task": "empty", "args": [number]} for number in range(stage.size(4_000, 10))]
    compare("blocking Python", (*PYTHON, "blocking"), "blocking", jobs)
    compare("async Python", (*PYTHON, "async"), "async", jobs)
    with stage.if_installed():
        compare("TypeScript", node_command("counted_tasks"), "node", jobs)
    with stage.if_installed():
        messages = celery_jobs(url, sp.topic("celery:celery"), stage.size(500, 10))
        compare("Celery's main process", (*PYTHON, "celery"), "celery:celery", messages)
    yield table(["an empty job", "time, µs", "ratio to no statistics", "worker's CPU, µs", "ratio"], rows)
