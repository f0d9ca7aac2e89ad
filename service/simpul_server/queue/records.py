"""Read the records in which scripts store messages. lua/queue/lib/storage/record.lua describes the format."""

import re
from typing import Literal, NamedTuple

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.queue.misfits import Misfit, unmarked
from simpul_server.queue.notes import SEPARATOR, split_notes
from simpul_server.queue.publishing.message import Message

_ATTRIBUTES = re.compile(rb"(\d+)\t(\d) (\d+) (\d+) (\d+) ")
_TAB, _NOTES_SEPARATOR = ord("\t"), ord(SEPARATOR)
"""Searching bytes for an integer is faster than for a bytes object."""
_DELIVERED = re.compile(rb"(\d+)\.(\d+)(?: |\t\d \d+ (\d+) )?([^\0]*)(?:\0([\d.]+))?(?:\0(.*))?", re.DOTALL)


def message_of(record: bytes) -> Message:
    published_ms, separator, data = record.partition(b" ")
    if separator and _TAB not in published_ms:
        if _NOTES_SEPARATOR not in data:
            return Message(int(published_ms) / 1000, msgspec.Raw(data))
        payload, notes = split_notes(data)
        return Message(int(published_ms) / 1000, payload, notes=notes)
    found = _ATTRIBUTES.match(record)
    assert found, "a record that no script wrote"  # noqa: S101
    ms, priority, _, key_bytes, headers_bytes = map(int, found.groups())
    key_end = found.end() + key_bytes
    headers_end = key_end + headers_bytes
    key, headers = record[found.end() : key_end], record[key_end:headers_end]
    payload, notes = split_notes(record[headers_end:])
    return Message(
        ms / 1000,
        payload,
        priority=priority,
        key=key.decode() if key else None,
        headers=msgspec.Raw(headers) if headers else None,
        notes=notes,
    )


def expiry_of(record: bytes) -> int | None:
    """When the message expires, in milliseconds since 1970; None if it does not."""
    found = _ATTRIBUTES.match(record)
    return (int(found[3]) or None) if found else None


class LastDelivery(NamedTuple):
    """The last delivery of a message."""

    attempts: int
    consumer: str
    error: str
    """Last error that a consumer reported for the message, at this delivery or an earlier one."""
    time: str
    """Time of the delivery as in its receipt, different for each delivery of a message; empty if there was none."""
    max_deliveries: int | None = None
    """The message's own limit, which replaces that of its topic."""
    misfit: Misfit | None = None

    @property
    def at_ms(self) -> int | None:
        """Time of the delivery, in milliseconds since 1970; None if there was none."""
        return int(self.time[:13]) if self.time else None  # deliveries of layout 2 have no hundredths


def last_delivery(delivered: bytes) -> LastDelivery:
    found = _DELIVERED.fullmatch(delivered)
    if not found:
        return LastDelivery(0, "", "", "")
    consumer = found[4][int(found[3] or 0) :]
    error, misfit = unmarked(found[6].decode()) if found[6] else ("", None)
    _, _, limit = (found[5] or b"").partition(b"..")
    max_deliveries = int(limit) if limit else None
    return LastDelivery(int(found[1]), consumer.decode(), error, found[2].decode(), max_deliveries, misfit)


FinishedState = Literal["done", "cancelled", "expired", "dead"]
"""How a message ended. `dead`: it became a dead letter and moved to another topic."""
RESULT_DROPPED = b"!"
"""Stored in place of a result for which there was no memory. It is not JSON, so no result is equal to it."""


def result_of(stored: bytes) -> tuple[msgspec.Raw | UnsetType, msgspec.Raw | UnsetType]:
    """The stored result of a job and its notes. Both are UNSET if there is no result, or if it was dropped."""
    return (UNSET, UNSET) if stored in (b"", RESULT_DROPPED) else split_notes(stored)


class Job(msgspec.Struct):
    """What is stored of a message that is a job."""

    state: FinishedState | None = None
    finished_ms: int | None = None
    is_cancelled: bool = False
    batch: str | None = None
    keep_ms: int | None = None
    is_journal_dropped: bool = False
    is_undone: bool = False
    is_superseded: bool = False


_decode_job = msgspec.msgpack.Decoder(Job).decode


def job_of(packed: bytes) -> Job:
    return _decode_job(packed) if packed else Job()
