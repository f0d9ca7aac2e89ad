"""The jobs of a queue that wait for a worker whose code fits them."""

import msgspec

from simpul_server.limits import PEEK_MAX
from simpul_server.queue.admin.peek import PEEK
from simpul_server.queue.calls import call_of
from simpul_server.queue.context import QueueContext
from simpul_server.queue.records import last_delivery, message_of
from simpul_server.queue.topics import Topic


class WaitingMisfits(msgspec.Struct):
    """The delayed jobs of one task that wait for code that fits. The fields after `jobs` describe the first to fail."""

    topic: str
    subscription: str | None
    """Name of the subscription; null for the topic itself."""
    task: str
    """Its name; empty for messages that name none."""
    jobs: int
    """Number of such jobs among the queue's next 100 delayed messages."""
    id: str
    error: str
    """Why the job does not fit."""
    until_ms: int | None
    """When workers let the job fail, in milliseconds since 1970; null if it waits without a limit."""


async def waiting_misfits(queues: QueueContext, topic: Topic) -> list[WaitingMisfits]:
    """Such jobs are postponed by a minute at most, so they are among the first delayed ones. Raises store errors."""
    page = await queues.scripts.call(PEEK, topic, state="delayed", offset=0, limit=PEEK_MAX, ids=b"", with_journals=b"")
    by_task: dict[str, WaitingMisfits] = {}
    for stored in page.messages:
        last = last_delivery(stored.delivered)
        if last.misfit is None:
            continue
        call = call_of(message_of(stored.record).data)
        task = call.task if call else ""
        job = WaitingMisfits(topic.name, topic.subscription, task, 0, stored.id, last.error, last.misfit.until_ms)
        earlier = by_task.get(task, job)
        first = min(earlier, job, key=lambda found: found.until_ms or float("inf"))
        by_task[task] = msgspec.structs.replace(first, jobs=earlier.jobs + 1)
    return list(by_task.values())
