"""Show the progress of a batch."""

from typing import Literal

import msgspec

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import BatchUnknown
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.store.scripts.script_call import Script

FIND_BATCH = Script("queue.find_batch")

BatchState = Literal["open", "closed", "finished"]
"""State of a batch. `finished`: it is closed, and every member has ended."""


class FindBatchRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which batch to show."""

    batch: Name
    """Id of the batch."""
    topic: Name = TOPIC_DEFAULT


class FoundBatch(msgspec.Struct):
    """A batch and the numbers of its members."""

    batch: str
    """Id of the batch."""
    state: BatchState
    """`finished`: it is closed, and every member has ended."""
    total: int
    """Number of members."""
    pending: int
    """Members that have not ended."""
    failed: int
    """Members that became dead letters, or were cancelled, purged or dropped, or expired."""
    then_id: str | None
    """Id of the message that follows; null while the batch is open."""


@operation(
    SHOWN,
    name="findBatch",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(BatchUnknown,),
    examples=(
        Example(
            {"topic": "t", "batch": "b-6f1c0e52a9d34b7788e0"},
            FoundBatch("b-6f1c0e52a9d34b7788e0", "closed", 1, 1, 0, "report"),
        ),
    ),
)
async def find_batch(queues: QueueContext, request: FindBatchRequest) -> FoundBatch:
    """Count the members of a batch that are pending or have failed."""
    topic = queues.topics.get(request.topic)
    reply = await queues.scripts.call(FIND_BATCH, topic, name=encode_name("batch", request.batch))
    if not reply.is_ok:
        raise BatchUnknown(topic=request.topic, batch=request.batch)
    state: BatchState = "open" if not reply.then_id else "closed" if reply.pending else "finished"
    return FoundBatch(request.batch, state, reply.total, reply.pending, reply.failed, reply.then_id or None)
