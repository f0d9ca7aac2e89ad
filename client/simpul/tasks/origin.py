"""Where a task call comes from."""

from __future__ import annotations

from typing import Any, NamedTuple

from simpul.queue.publish_options import JobOptions
from simpul.tasks.functions import TaskCall


class Origin(NamedTuple):
    """What a TaskCall knows besides its data, if a task has made it."""

    topic: Any
    options: JobOptions
    result_type: Any


def origin_of(call: object) -> Origin | None:
    """Raises TypeError for anything but a TaskCall."""
    if not isinstance(call, TaskCall):
        raise TypeError(f"{call!r} is not a task call: create one as in resize.call('a.png'), not with enqueue")
    origin: Origin | None = vars(call).get("origin")
    return origin
