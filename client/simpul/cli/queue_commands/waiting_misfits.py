"""Says which jobs wait for a worker whose code fits them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

import msgspec

from simpul.cli.output import one_line
from simpul.common.output.wording import counted, in_utc
from simpul.error import SimpulError
from simpul.transport.call import read

if TYPE_CHECKING:
    from simpul.blocking.client import Simpul
    from simpul.queue.topic_admin import ListedTopic


def misfit_notes(client: Simpul, topics: Sequence[ListedTopic]) -> Iterator[str]:
    """A sentence for each task of these topics that has such jobs."""
    queues = {(topic.name, topic.subscription) for topic in topics if topic.delayed}
    if not queues:
        return
    try:
        failing = msgspec.json.decode(client._call(read("/tasks/failing")).body)
    except SimpulError as error:
        yield f"cannot check whether delayed jobs wait for a deploy: {error.detail}"
        return
    for row in failing.get("misfits", ()):
        if (row["topic"], row["subscription"]) in queues:
            queue = " ".join(filter(None, (row["topic"], row["subscription"])))
            jobs = f"{counted(row['jobs'], 'job')} of {row['task'] or 'no task'}"
            until_ms = row["until_ms"]
            fate = f"fails at {in_utc(until_ms / 1000)} without a deploy" if until_ms else "waits without a limit"
            yield one_line(f"{queue} has {jobs} waiting for code that fits. Job {row['id']} {fate}: {row['error']}")
