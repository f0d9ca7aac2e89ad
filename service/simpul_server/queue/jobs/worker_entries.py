"""The stored entries of workers, which their heartbeats write."""

import msgspec

from simpul_server.keys import Partition
from simpul_server.limits import PARTITION_WORKERS_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

WORKERS = Script("queue.workers")


class About(msgspec.Struct, array_like=True):
    """The metadata that a worker reports, in its stored form."""

    host: str | None
    pid: int | None
    concurrency: int | None
    unapplied_settings: dict[str, int | str | None] = {}
    scheduled_tasks: list[str] | None = None
    """The tasks whose schedules it declares; None if it does not report them."""


decode_about = msgspec.json.Decoder(About).decode


async def pages_of_workers(queues: QueueContext, partition: Partition) -> list[Reply]:
    """The live workers of all queues of a partition."""
    pages: list[Reply] = [await queues.scripts.call(WORKERS, partition)]
    while pages[-1].cursor and len(pages) < PARTITION_WORKERS_MAX:
        pages.append(await queues.scripts.call(WORKERS, partition, cursor=pages[-1].cursor))
    return pages
