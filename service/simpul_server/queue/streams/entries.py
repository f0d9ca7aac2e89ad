"""The key of a job's stream, and the batches in its entries (lua/queue/lib/storage/job_stream.lua)."""

from collections.abc import Iterable
from itertools import groupby
from typing import Literal

import msgspec

from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

READ_STREAM = Script("queue.read_stream")
NULL = msgspec.Raw(b"null")

ItemKind = Literal["value", "begin", "gap"]
"""What an item of a stream is: an emitted value, the beginning of a step's output, or a mark of lost items."""
Item = tuple[ItemKind, str | None, msgspec.Raw]
"""Kind, step and value."""

_decode_batch = msgspec.json.Decoder(list[tuple[ItemKind, str | None, list[msgspec.Raw]]]).decode


def stream_key(topic: Topic, job_id: bytes) -> bytes:
    return b"%b%b\0%b" % (topic.partition.job_stream, topic.name_in_keys, job_id)


def encode_batch(items: Iterable[Item]) -> bytes:
    """Adjacent items share their kind and their step. A batch without items is empty."""
    runs = [(kind, step, [value for _, _, value in run]) for (kind, step), run in groupby(items, lambda item: item[:2])]
    return msgspec.json.encode(runs) if runs else b""


def decode_batch(batch: bytes) -> list[Item]:
    return [(kind, step, value) for kind, step, values in _decode_batch(batch) for value in values] if batch else []


async def read_entries(topics: Topics, topic: Topic, job_id: bytes, first: str) -> Reply:
    """A page that begins with the entry `first`, or with the oldest if there is no such entry."""
    return await topics.call(READ_STREAM, topic, keys=[stream_key(topic, job_id)], id=job_id, first=first)
