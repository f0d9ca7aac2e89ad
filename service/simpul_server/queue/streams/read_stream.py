"""Read what a job has emitted, or wait for more."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import ConsumersFull, MessageNotKept, MessageUnknown, SubscriptionUnknown
from simpul_server.limits import CONSUME_WAIT_MS_MAX, STREAM_BYTES_MAX
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.jobs.job_notices import emitted, ended
from simpul_server.queue.streams.entries import read_entries, stream_key
from simpul_server.queue.streams.pages import (
    ITEMS_PER_PAGE,
    UNKNOWN,
    StreamItem,
    StreamPage,
    cursor_after,
    is_beyond_its_entry,
    page_after,
    parse_cursor,
)

_FIRST_READ_BYTES = 8 * 1024
"""A script cannot count the items of a batch, and what it returns beyond a page is read again for the next page. So a
page begins with a small read, and each further read is twice as large."""


class ReadStreamRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which stream to read."""

    id: Name
    """Id of the job."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    after: Annotated[str, Meta(max_length=512)] | None = None
    """The `id` of the last item that the reader has. If that is unknown, a `gap` comes, and then all that is left."""
    wait_ms: Annotated[int, Meta(ge=0, le=CONSUME_WAIT_MS_MAX)] = 0
    """Milliseconds to wait for an item or the job's end."""


@operation(
    SHOWN,
    name="readStream",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(ConsumersFull, MessageNotKept, MessageUnknown, SubscriptionUnknown),
    examples=(Example({"topic": "t", "id": "order-17"}, StreamPage([], "done")),),
)
async def read_stream(queues: QueueContext, request: ReadStreamRequest, caller: Caller = PRESENT) -> StreamPage:
    """Read what a job has emitted, or wait for more."""
    topic, job_id = queues.topics.get(request.topic, request.subscription), encode_name("id", request.id)

    async def read() -> StreamPage:
        cursor, read_bytes = parse_cursor(request.after), _FIRST_READ_BYTES
        items: list[StreamItem] = []
        while True:
            reply = await read_entries(queues.topics, topic, job_id, cursor.entry_id, read_bytes)
            if not reply.is_ok:
                await check_known(queues, topic)
                raise MessageUnknown(topic=request.topic, id=request.id)
            if not reply.is_kept and not reply.ended:
                raise MessageNotKept(topic=request.topic, id=request.id)
            if is_beyond_its_entry(cursor, reply):
                cursor = UNKNOWN
                continue
            page = page_after(cursor, reply, ITEMS_PER_PAGE - len(items))
            items += page.items
            was_largest_read = read_bytes == STREAM_BYTES_MAX
            if not page.more or len(items) >= ITEMS_PER_PAGE or (items and was_largest_read):
                return StreamPage(items, page.end, page.more)
            cursor, read_bytes = cursor_after(reply.entries[-1]), min(2 * read_bytes, STREAM_BYTES_MAX)

    if not request.wait_ms:
        return await read()
    subjects = [ended(topic, job_id), emitted(stream_key(topic, job_id))]
    notices = queues.waiting_consumers.job_notices
    return await caller.wait(notices.until(subjects, read, lambda page: bool(page.items or page.end), request.wait_ms))
