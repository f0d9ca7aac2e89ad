"""What workers report about their tasks, as a part of their heartbeats."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.names import Name

TASKS_MAX = 100
"""How many tasks of a queue are named. queue.add_task_counts and the clients have the same limit."""
TASK_CHARS_MAX = 200
OTHER = "(other)"
"""The name under which further tasks are counted."""
_COUNT_MAX = 2**32


class RunTimes(msgspec.Struct, forbid_unknown_fields=True):
    """Runs that took about equally long."""

    mean_ms: Annotated[float, Meta(ge=0, le=_COUNT_MAX)]
    """Their mean duration in milliseconds."""
    count: Annotated[int, Meta(ge=1, le=_COUNT_MAX)]
    """Number of runs."""


class TaskRuns(msgspec.Struct, forbid_unknown_fields=True):
    """The runs of one task since the previous report."""

    task: Annotated[str, Meta(max_length=TASK_CHARS_MAX)]
    """Name of the task; empty for messages that name none."""
    done: Annotated[int, Meta(ge=0, le=_COUNT_MAX)] = 0
    """Runs that completed their job."""
    failed: Annotated[int, Meta(ge=0, le=_COUNT_MAX)] = 0
    """Failed attempts, including runs that were suspended for the backoff of a step that failed in them. Any other run
    that was suspended, postponed or cancelled is neither done nor failed."""
    run_times: Annotated[list[RunTimes], Meta(max_length=128)] = []
    """Durations of all runs, in groups."""
    misfit: Annotated[int, Meta(ge=0, le=_COUNT_MAX)] | UnsetType = UNSET
    """Those of the failed runs that were postponed because they do not fit the worker's code."""


class TaskReport(msgspec.Struct, forbid_unknown_fields=True):
    """What a worker has run in one topic since its previous report."""

    topic: Name
    """One of the heartbeat's `topics`."""
    reporter: Name
    """A random id that the worker chooses at its start."""
    sequence: Annotated[int, Meta(ge=1, le=_COUNT_MAX)]
    """Number of the report. It counts only if this is above the reporter's earlier numbers for the topic."""
    tasks: Annotated[list[TaskRuns], Meta(min_length=1, max_length=TASKS_MAX + 1)]
    """Its runs, by task."""
