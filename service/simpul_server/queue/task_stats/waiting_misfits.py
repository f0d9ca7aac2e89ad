"""The jobs of a queue that wait for a worker whose code fits them."""

import msgspec

from simpul_server.limits import PEEK_MAX
from simpul_server.queue.admin.peek import PEEK, described_fields, peek_ids
from simpul_server.queue.calls import call_of
from simpul_server.queue.context import QueueContext
from simpul_server.queue.records import last_delivery
from simpul_server.queue.topics import Topic

_PAGES_MAX = 10
_POSTPONED_MS_MAX = 60_000
"""Workers postpone such a job by at most this long, so the messages that are due later need no search."""


class WaitingMisfits(msgspec.Struct):
    """The delayed jobs of one task that wait for code that fits. The fields after `jobs` describe the first to fail."""

    topic: str
    subscription: str | None
    """Name of the subscription; null for the topic itself."""
    task: str
    """Its name; empty for messages that name none."""
    jobs: int
    """Number of such jobs that were found. At most the queue's next 1,000 delayed messages are searched."""
    id: str
    error: str
    """Why the job does not fit."""
    until_ms: int | None
    """When the job fails or expires, in milliseconds since 1970; null if it waits without a limit."""


async def waiting_misfits(queues: QueueContext, topic: Topic, reported: set[str]) -> list[WaitingMisfits]:
    """Searches the delayed messages until it has a job of each `reported` task. Raises store errors."""
    by_task: dict[str, WaitingMisfits] = {}
    offset = 0
    for _ in range(_PAGES_MAX):
        page = await queues.scripts.call(
            PEEK, topic, state="delayed", offset=offset, limit=PEEK_MAX, ids=b"", with_journals=b""
        )
        marked = [stored.id for stored in page.messages if last_delivery(stored.delivered).misfit]
        for job in await _still_waiting(queues, topic, marked) if marked else ():
            earlier = by_task.get(job.task, job)
            first = min(earlier, job, key=lambda found: found.until_ms or float("inf"))
            by_task[job.task] = msgspec.structs.replace(first, jobs=earlier.jobs + 1)
        are_later = bool(page.messages) and page.messages[-1].at_ms > page.now_ms + _POSTPONED_MS_MAX
        if page.next < 0 or are_later or by_task.keys() >= reported:
            break
        offset = page.next
    return list(by_task.values())


async def _still_waiting(queues: QueueContext, topic: Topic, ids: list[str]) -> list[WaitingMisfits]:
    """An item for each of these jobs that no later run has suspended. Its `jobs` is 0."""
    found = []
    for _, job in await described_fields(await peek_ids(queues, topic, ids), "delayed"):
        if misfit := job["misfit"]:
            call = call_of(job["message"].data)
            task = call.task if call else ""
            found.append(
                WaitingMisfits(topic.name, topic.subscription, task, 0, job["id"], job["error"], misfit.until_ms)
            )
    return found
