"""Pickled rows through Celery and redis-py. A step is a task that stores a checkpoint in Redis."""

import pickle
import sys
from importlib import import_module
from itertools import count
from typing import Any

from celery import Celery
from redis import Redis

from loadtest.programs.payloads.rounds import KEEP_S, RESULT_S, rows_of, serve

app = Celery("payloads", broker=sys.argv[1], backend=sys.argv[1])
app.conf.update(task_serializer="pickle", result_serializer="pickle", accept_content=["pickle"], result_expires=KEEP_S)
redis = Redis.from_url(sys.argv[1])
new_keys = count(1)


def cached(shape: str, size: int, key: int) -> Any:
    name = f"blocking:{shape}:{size}:{key}"
    stored: Any = redis.get(name)
    if stored is not None:
        return pickle.loads(stored)  # noqa: S301 - this program has written it
    rows = rows_of(shape, size)
    redis.set(name, pickle.dumps(rows), ex=KEEP_S)
    return rows


def step(shape: str, size: int) -> int:
    return len(cached(shape, size, next(new_keys)))


def argument(rows: list[Any]) -> int:
    return len(rows)


def result(shape: str, size: int) -> list[Any]:
    return rows_of(shape, size)


tasks = {function.__name__: app.task(function) for function in (argument, step, result)}


def call(use: str, shape: str, size: int) -> object:
    if use in ("miss", "hit"):
        return cached(shape, size, next(new_keys) if use == "miss" else 0)
    arguments = (rows_of(shape, size),) if use == "argument" else (shape, size)
    return tasks[use].delay(*arguments).get(RESULT_S, disable_sync_subtasks=False)


if __name__ == "__main__":
    app.conf.worker_redirect_stdouts = False
    start_worker = import_module("celery.contrib.testing.worker").start_worker
    with start_worker(app, perform_ping_check=False):
        serve(call)
