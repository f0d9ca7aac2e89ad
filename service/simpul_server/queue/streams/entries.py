"""The key of a job's stream, and the batches in its entries (lua/queue/lib/storage/job_stream.lua)."""

from collections.abc import Iterable
from itertools import groupby
from typing import Literal, NamedTuple

import msgspec

from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

READ_STREAM = Script("queue.read_stream")
NULL = msgspec.Raw(b"null")

ItemKind = Literal["value", "begin", "gap"]
"""What an item of a stream is: an emitted value, the beginning of a step's output, or a mark of lost items."""


class Item(NamedTuple):
    kind: ItemKind
    step: str | None
    value: msgspec.Raw


class ItemGroup(msgspec.Struct, array_like=True):
    """Adjacent items of one kind and one step. A batch is a JSON array of these, or empty if it has no items."""

    kind: ItemKind
    step: str | None
    values: list[msgspec.Raw]


_decode_groups = msgspec.json.Decoder(list[ItemGroup]).decode


def stream_key(topic: Topic, job_id: bytes) -> bytes:
    return b"%b%b\0%b" % (topic.partition.job_stream, topic.name_in_keys, job_id)


def encode_batch(items: Iterable[Item]) -> bytes:
    groups = [
        ItemGroup(kind, step, [item.value for item in adjacent])
        for (kind, step), adjacent in groupby(items, lambda item: (item.kind, item.step))
    ]
    return msgspec.json.encode(groups) if groups else b""


def groups_in(batch: bytes) -> list[ItemGroup]:
    return _decode_groups(batch) if batch else []


def decode_batch(batch: bytes) -> list[Item]:
    return [Item(group.kind, group.step, value) for group in groups_in(batch) for value in group.values]


async def read_entries(topics: Topics, topic: Topic, job_id: bytes, first: str, bytes_max: int | None = None) -> Reply:
    """A page that begins with the entry `first`, or with the oldest if there is no such entry."""
    keys = [stream_key(topic, job_id)]
    return await topics.call(READ_STREAM, topic, keys=keys, id=job_id, first=first, bytes_max=bytes_max or b"")
