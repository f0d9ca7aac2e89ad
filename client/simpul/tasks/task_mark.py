"""The header that distinguishes the schedules of tasks from those of `Topic.schedule`. Nodes read it too."""

from collections.abc import Mapping

TASK_MARK = {"declared-by": "task"}


def has_task_mark(headers: Mapping[str, str]) -> bool:
    return TASK_MARK.items() <= headers.items()
