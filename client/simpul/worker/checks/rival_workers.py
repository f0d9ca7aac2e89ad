"""Refuses workers of different clients that would run each other's messages with the wrong function.

One client refuses such functions when they are registered. Two clients are compared only if their workers start
together, because a client that only enqueues may declare the same task with another function.
"""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterable
from itertools import combinations

from simpul.common.arguments.function_checks import innermost
from simpul.tasks.functions import TaskTable
from simpul.worker.registration import RegisteredWorker


def refuse_rival_workers(workers: Iterable[RegisteredWorker]) -> None:
    """Raises ValueError if two of these workers take the same messages, and have different functions for one."""
    by_queue = defaultdict[tuple[str, str | None], list[RegisteredWorker]](list)
    for worker in workers:
        by_queue[worker.topic.name, worker.topic.subscription].append(worker)
    for same_queue in by_queue.values():
        for first, second in combinations(same_queue, 2):
            if not set(first.client._nodes.urls).isdisjoint(second.client._nodes.urls):
                _require_same_functions(first, second)


def _require_same_functions(first: RegisteredWorker, second: RegisteredWorker) -> None:
    """A task that one of them lacks is no conflict: its jobs wait for the other worker."""
    for task in (*sorted(_task_names(first) | _task_names(second)), None):
        own, other = _location_for(first, task), _location_for(second, task)
        if own and other and own != other:
            messages = "messages" if task is None else f"jobs of the task {task}"
            raise ValueError(
                f"Two clients of this program have different functions for the {messages} in {first.topic.name}: "
                f"{own} and {other}. Each would get some of them. Give each function its own topic or task name, or "
                "its own subscription if both need every message"
            )


def _task_names(worker: RegisteredWorker) -> set[str]:
    return set(worker.handler.tasks) if isinstance(worker.handler, TaskTable) else set()


def _location_for(worker: RegisteredWorker, task: str | None) -> str | None:
    """The source of the function that would get a job of this task. It is the same for a module that is imported twice.

    None as the task stands for any other message.
    """
    function: object = worker.handler
    if isinstance(function, TaskTable):
        found = function.tasks.get(task or "", function.fallback)
        if found is None:
            return None
        function = found.function
    code = getattr(innermost(function), "__code__", None)
    return f"{os.path.realpath(code.co_filename)}:{code.co_firstlineno}" if code else type(function).__qualname__
