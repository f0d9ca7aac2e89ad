"""Workers that send heartbeats, and what each is running."""

import heapq
from collections import defaultdict
from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.caller import Caller
from simpul_server.api.read import read
from simpul_server.api.scope import NeedOfList
from simpul_server.limits import NAME_BYTES_MAX, WORKER_LIST_DEFAULT, WORKER_LIST_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.jobs.worker_entries import decode_about, pages_of_workers
from simpul_server.queue.topics import Topic
from simpul_server.runtime.time_slices import TimeSlice
from simpul_server.store.scripts.multi_call_requests import few_at_a_time
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record

RUNNING = Script("queue.running")
_PARTITIONS_AT_ONCE = 16
_QUEUES_AT_ONCE = 2
"""Few, because Redis runs calls that arrive together without a pause."""


class ListWorkersRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the workers to show."""

    topic: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Show only the workers of this topic, and only what they do there."""
    after: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Value of `next` in the previous page."""
    limit: Annotated[int, Meta(ge=1, le=WORKER_LIST_MAX)] = WORKER_LIST_DEFAULT
    """Largest number of names in a page."""


class RunningMessage(msgspec.Struct):
    """A message in flight."""

    topic: str
    id: str
    attempt: int
    """Number of deliveries so far, including this one."""
    since_ms: int
    """Time of the delivery, in milliseconds since 1970 by the clock of Redis."""


class UnappliedSetting(msgspec.Struct):
    """A setting that a worker declares, but that its key may not apply. The topic may have that value anyway."""

    topic: str
    setting: str
    """Name of a field of /queue/settings."""
    value: int | str | None
    """Declared value; null for the default."""


class ListedWorker(msgspec.Struct):
    """A worker, as its heartbeats describe it."""

    name: str
    """Name with which it consumes."""
    host: str | None
    """Name of its machine."""
    pid: int | None
    """Id of its process."""
    concurrency: int | None
    """How many messages it handles at once."""
    subscription: str | None
    """Subscription from which it consumes; null for the topics' own queues."""
    topics: list[str]
    """Topics from which it consumes."""
    started_ms: int
    """Time of its first heartbeat, in milliseconds since 1970 by the clock of Redis."""
    seen_ms: int
    """Time at which its last heartbeat began."""
    running: list[RunningMessage]
    """Its deliveries, oldest first. At most 1000 deliveries of each topic are searched."""
    unapplied_settings: list[UnappliedSetting] = []
    """Settings that it declares, but that its key may not apply."""


class WorkerList(msgspec.Struct):
    """One page of the workers."""

    workers: list[ListedWorker]
    """Workers of this page, by name."""
    next: str | None
    """Value of `after` for the next page; null on the last page."""
    now_ms: int
    """Time of the response, in milliseconds since 1970 by the clock of Redis."""


_EXAMPLE = ListedWorker(
    name="web-3:4711",
    host="web-3",
    pid=4711,
    concurrency=4,
    subscription=None,
    topics=["t"],
    started_ms=1_763_890_000_000,
    seen_ms=1_763_890_290_000,
    running=[RunningMessage("t", "order-17", 1, 1_763_890_299_000)],
)


@read(
    "/workers",
    name="listWorkers",
    needs=(NeedOfList("queue:read"),),
    example=WorkerList([_EXAMPLE], None, 1_763_890_300_000),
)
async def list_workers(queues: QueueContext, request: ListWorkersRequest, caller: Caller) -> WorkerList:
    """Workers that send heartbeats, with their topics and the messages that they are running."""
    partitions = [queues.topics.get(request.topic).partition] if request.topic else queues.partitions
    read_all = await few_at_a_time(
        (pages_of_workers(queues, partition) for partition in partitions), _PARTITIONS_AT_ONCE
    )
    by_name, turn = defaultdict[str, dict[str, Record]](dict), TimeSlice()
    for pages in read_all:
        for page in pages:
            for entry in page.workers:
                queue, _, name = entry.member.partition("\0")
                topic = queue.partition("\1")[0]
                if name > request.after and request.topic in ("", topic) and caller.access.allows("queue:read", topic):
                    by_name[name][queue] = entry
            if turn.is_over:
                await turn.yield_to_loop()
    names = heapq.nsmallest(request.limit, by_name)
    workers: dict[tuple[str, str | None], ListedWorker] = {}
    topics = {queue: queues.topics.stored_as(queue) for name in names for queue in by_name[name]}
    for name in names:
        for queue, entry in sorted(by_name[name].items()):
            _add(workers, name, topics[queue], entry)
    await few_at_a_time((_add_running(queues, workers, topic) for topic in topics.values()), _QUEUES_AT_ONCE)
    for worker in workers.values():
        worker.running.sort(key=lambda running: (running.since_ms, running.topic, running.id))
    return WorkerList([*workers.values()], names[-1] if len(by_name) > len(names) else None, read_all[0][0].now_ms)


def _add(workers: dict[tuple[str, str | None], ListedWorker], name: str, topic: Topic, listed: Record) -> None:
    about = decode_about(listed.about)
    new = ListedWorker(name, about.host, about.pid, about.concurrency, topic.subscription, [], listed.started_ms, 0, [])
    worker = workers.setdefault((name, topic.subscription), new)
    worker.topics.append(topic.name)
    worker.unapplied_settings += [UnappliedSetting(topic.name, *item) for item in about.unapplied_settings.items()]
    worker.started_ms, worker.seen_ms = min(worker.started_ms, listed.started_ms), max(worker.seen_ms, listed.seen_ms)


async def _add_running(queues: QueueContext, workers: dict[tuple[str, str | None], ListedWorker], topic: Topic) -> None:
    for delivery in (await queues.scripts.call(RUNNING, topic)).deliveries:
        worker = workers.get((delivery.consumer, topic.subscription))
        if worker is not None and topic.name in worker.topics:
            worker.running.append(RunningMessage(topic.name, delivery.id, delivery.attempt, delivery.since_ms))
