"""Rows through Django's tasks, which take only plain JSON."""

import sys
from collections.abc import Callable
from importlib import import_module
from typing import Any

import django
from django.conf import settings

from loadtest.programs.payloads.rounds import RESULT_S, rows_of, serve

settings.configure(TASKS={"default": {"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": sys.argv[1]}})
django.setup()
api = import_module("django.tasks" if django.VERSION >= (6,) else "django_tasks")
task: Callable[[Any], Any] = api.task
backend = api.task_backends["default"]


@task
def count_rows(rows: list[Any]) -> int:
    return len(rows)


@task
def load_rows(shape: str, size: int) -> list[Any]:
    return rows_of(shape, size)


def call(use: str, shape: str, size: int) -> object:
    """Django's API can only poll for a result, so this waits through the client."""
    enqueued = count_rows.enqueue(rows_of(shape, size)) if use == "argument" else load_rows.enqueue(shape, size)
    return backend.client.job(backend.topic_of("default"), enqueued.id).result(RESULT_S)


if __name__ == "__main__":
    backend.serve("default")
    with backend.client.running_workers():
        serve(call)
