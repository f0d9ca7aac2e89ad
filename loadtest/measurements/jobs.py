"""Empty tasks with results a second: what a worker gets done of a backlog, and with a caller that goes one by one."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from time import perf_counter, sleep
from typing import Any, NamedTuple

from simpul import Simpul

from loadtest.programs.simpul_tasks import task_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, require_library

PROCESSES = os.cpu_count() or 1
TASKS = 1_000
RESULT_S = 60
LOOKS_EVERY_S = 0.005


class Side(NamedTuple):
    """A running worker, and how to use it. Each task returns its number."""

    worker: subprocess.Popen[str]
    enqueue: Callable[[int], Any]
    is_done: Callable[[Any], bool]
    result: Callable[[Any], int]


def celery(stage: Stage, url: str) -> Side:
    require_library("celery", "celery")
    import_module("simpul.celery")
    app = stage.enter_context(import_module("celery").Celery(broker=url, backend=url, set_as_current=False))
    command = ("-A", "loadtest.programs.celery_tasks", "-b", url, "--result-backend", url, "worker")
    options = ("--concurrency", str(PROCESSES), "--without-mingle", "--without-gossip", "--loglevel", "error")
    worker = stage.start(
        sys.executable, "-m", "celery", *command, *options, env={"PYTHONWARNINGS": "ignore"}, stdout=subprocess.DEVNULL
    )
    return Side(
        worker, lambda number: app.send_task("empty", (number,)), lambda one: one.ready(), lambda one: one.get(RESULT_S)
    )


def simpul_worker(stage: Stage, url: str) -> Side:
    empty = task_of(stage.enter_context(Simpul(url)))
    command = ("worker", "loadtest.programs.simpul_tasks:client", "--processes", str(PROCESSES), "--log-level", "error")
    worker = stage.start(sys.executable, "-m", "simpul", *command, env={"SIMPUL_URL": url})
    return Side(worker, empty.enqueue, lambda job: job.status().state == "done", lambda job: job.result(RESULT_S))


def check(side: Side, sent: list[Any]) -> None:
    if [side.result(one) for one in sent] != list(range(len(sent))):
        raise BenchError("a task had a wrong result")


def one_by_one(side: Side, tasks: int) -> float:
    began = perf_counter()
    check(side, [side.enqueue(number) for number in range(tasks)])
    return tasks / (perf_counter() - began)


def backlog(side: Side, tasks: int) -> float:
    """The worker stands still while the tasks are enqueued. The time ends when the last one has its result."""
    side.worker.send_signal(signal.SIGSTOP)
    try:
        sent = [side.enqueue(number) for number in range(tasks)]
    finally:
        began = perf_counter()
        side.worker.send_signal(signal.SIGCONT)
    while not side.is_done(sent[-1]):
        if perf_counter() > began + RESULT_S:
            raise BenchError(f"the last task has no result after {RESULT_S} s")
        sleep(LOOKS_EVERY_S)
    took_s = perf_counter() - began
    check(side, sent)
    return tasks / took_s


def measure(stage: Stage) -> Iterator[str]:
    redis = stage.redis()
    node = f"127.0.0.1:{stage.node(redis).port}"
    sides = {
        "Celery on Redis": celery(stage, f"redis://127.0.0.1:{redis.port}/1"),
        "Celery on Simpul": celery(stage, f"simpul://{node}"),
        "`simpul worker`": simpul_worker(stage, f"http://{node}"),
    }
    rows = {title: [title] for title in sides}
    for way in (one_by_one, backlog):
        found = stage.turns({title: partial(way, side, stage.size(TASKS, 10)) for title, side in sides.items()})
        for title, rates in found.items():
            peer = found["Celery on Redis"]
            rows[title] += [figure(rates), "" if rates is peer else ratio(rates, peer)]
    heads = ["one by one, tasks/s", "ratio to Celery on Redis", "backlog, tasks/s", "ratio to Celery on Redis"]
    yield table([f"{PROCESSES} processes", *heads], list(rows.values()))
