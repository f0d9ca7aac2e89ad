"""Read what a job has emitted, or wait for more."""

import re
from typing import Annotated, Literal

import msgspec
from msgspec import Meta

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import ConsumersFull, MessageNotKept, MessageUnknown, SubscriptionUnknown
from simpul_server.limits import CONSUME_WAIT_MS_MAX
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.jobs.job_notices import emitted, ended
from simpul_server.queue.streams.entries import NULL, Item, ItemKind, decode_batch, read_entries, stream_key
from simpul_server.store.scripts.script_reply import Reply

_ITEMS_PER_PAGE = 2000
"""A page ends with the entry that reaches this number."""
_NO_ENTRY = "0-0"
"""The position of a reader that has got a gap while the stream had no entry."""
_UNKNOWN_ENTRY = "0-1"
"""No entry ends at the offset 0."""
_CURSOR = re.compile(r"([0-9]{1,16}-[0-9]{1,16})\.([0-9]{1,4})")
_GAP: Item = ("gap", None, NULL)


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


class StreamItem(msgspec.Struct):
    """An item of a stream."""

    id: str
    """Its position, for `after`."""
    kind: ItemKind
    """`begin`: the earlier values of `step` are void. `gap`: items may be missing, so all earlier values are void."""
    step: str | None
    """The step that emitted it; null outside of steps."""
    value: msgspec.Raw
    """The value, byte for byte; null for the other kinds."""


class StreamPage(msgspec.Struct):
    """The next items."""

    items: list[StreamItem]
    """The items, in order."""
    end: Literal["done", "cancelled", "expired", "dead"] | None
    """How the job has ended; null if more items may come."""
    more: bool = False
    """Whether further items may be stored already."""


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
        first, taken = _position_in(request.after)
        while True:
            reply = await read_entries(queues.topics, topic, job_id, first)
            if not reply.is_ok:
                await check_known(queues, topic)
                raise MessageUnknown(topic=request.topic, id=request.id)
            if not reply.is_kept and not reply.ended:
                raise MessageNotKept(topic=request.topic, id=request.id)
            page = _page_of(reply, first, taken)
            if page.items or not page.more:
                return page
            first, taken = reply.entries[-1].id, 0  # these entries were empty

    if not request.wait_ms:
        return await read()
    subjects = [ended(topic, job_id), emitted(stream_key(topic, job_id))]
    notices = queues.waiting_consumers.job_notices
    return await caller.wait(notices.until(subjects, read, lambda page: bool(page.items or page.end), request.wait_ms))


def _position_in(cursor: str | None) -> tuple[str, int]:
    """The id of an entry, and how many of its items the reader has. A browser may send any text as its last id."""
    if not cursor:
        return "", 0
    found = _CURSOR.fullmatch(cursor)
    return (found[1], int(found[2])) if found else (_UNKNOWN_ENTRY, 0)


def _page_of(reply: Reply, first: str, taken: int) -> StreamPage:
    """The items of an entry have the numbers from 1, and a gap before them has 0."""
    entries = reply.entries
    if not entries:
        is_lost = first != _NO_ENTRY and (first or reply.has_stream)
        return StreamPage([StreamItem(f"{_NO_ENTRY}.0", *_GAP)] if is_lost else [], reply.ended or None)
    items: list[StreamItem] = []
    for entry in entries:
        if len(items) >= _ITEMS_PER_PAGE:
            return StreamPage(items, None, more=True)
        has_gap = entry.is_gap
        if entry is entries[0]:
            has_gap = first not in (entry.id, _NO_ENTRY) and (first or entry.offset or entry.is_gap)
        if has_gap:
            items.append(StreamItem(f"{entry.id}.0", *_GAP))
        stored = decode_batch(entry.batch)
        is_cut_off = entry is entries[-1] and not reply.is_full and reply.ended == "done" and entry.has_more
        if is_cut_off and (stored or not entry.is_gap):
            stored.append(_GAP)
        skipped = taken if entry.id == first else 0
        items += [StreamItem(f"{entry.id}.{at}", *item) for at, item in enumerate(stored[skipped:], skipped + 1)]
    return StreamPage(items, None if reply.is_full else reply.ended or None, more=bool(reply.is_full))
