"""A worker of empty tasks, whose kind is the argument. SIGWINCH turns its statistics off, and SIGURG on."""

import asyncio
import os
import signal
import sys
from importlib import import_module

from simpul import AsyncSimpul, Simpul
from simpul.worker.pipeline.delivery import Deliveries

from loadtest.programs import async_tasks, simpul_tasks


def run_celery() -> None:
    stats, app = import_module("simpul.celery.task_stats"), import_module("loadtest.programs.celery_tasks").app
    signal.signal(signal.SIGWINCH, lambda *_: stats.task_received.disconnect(stats._on_received))
    signal.signal(signal.SIGURG, lambda *_: stats.observe_tasks())
    app.conf.update(broker_url=os.environ["SIMPUL_URL"].replace("http", "simpul"), worker_prefetch_multiplier=100)
    app.worker_main(["worker", "--concurrency=1", "--without-mingle", "--without-gossip", "--loglevel=error"])


def run_simpul(kind: str) -> None:
    count = Deliveries._count_runs
    signal.signal(signal.SIGWINCH, lambda *_: setattr(Deliveries, count.__name__, lambda *_: None))
    signal.signal(signal.SIGURG, lambda *_: setattr(Deliveries, count.__name__, count))
    if kind == "async":
        (asp := AsyncSimpul()).task(kind, concurrency=32)(async_tasks.empty)
        asyncio.run(asp.run_workers())
    else:
        (sp := Simpul()).task(kind)(simpul_tasks.empty)
        sp.run_workers()


if __name__ == "__main__":
    if sys.argv[1] == "celery":
        run_celery()
    else:
        run_simpul(sys.argv[1])
