"""Turns the stored entries of a stream into a reader's items, with a gap wherever some may be missing.

An item's id is `<entry id>.<number>`. The items of an entry have the numbers from 1, and a gap before them has 0.
"""

import re
from typing import Literal, NamedTuple

import msgspec

from simpul_server.queue.streams.entries import NULL, Item, ItemKind, decode_batch, groups_in
from simpul_server.store.scripts.script_reply import Record, Reply

ITEMS_PER_PAGE = 2000
"""A page ends with the entry that reaches this number."""
_ITEM_ID = re.compile(r"([0-9]{1,16}-[0-9]{1,16})\.([0-9]{1,4})")
_GAP = Item("gap", None, NULL)


class Cursor(NamedTuple):
    """The last item that a reader has."""

    entry_id: str
    number: int = 0


_START = Cursor("")
_AFTER_TOTAL_LOSS = Cursor("0-0")
"""The reader has got a gap while the stream had no entry."""
UNKNOWN = Cursor("0-1")
"""No entry ends at the offset 0."""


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


def parse_cursor(after: str | None) -> Cursor:
    """A browser may send any text as its last id."""
    if not after:
        return _START
    found = _ITEM_ID.fullmatch(after)
    return Cursor(found[1], int(found[2])) if found else UNKNOWN


def cursor_after(entry: Record) -> Cursor:
    return Cursor(entry.id, sum(len(group.values) for group in groups_in(entry.batch)))


def is_beyond_its_entry(cursor: Cursor, reply: Reply) -> bool:
    if not reply.entries or reply.entries[0].id != cursor.entry_id:
        return False
    final_gap_number = 1 + cursor_after(reply.entries[0]).number
    return cursor.number > final_gap_number


def page_after(cursor: Cursor, reply: Reply, items_wanted: int) -> StreamPage:
    """`reply` is that of queue.read_stream for this cursor. The entry that reaches `items_wanted` ends the page."""
    if not reply.entries:
        return _page_without_entries(cursor, reply)
    items: list[StreamItem] = []
    for entry in reply.entries:
        if len(items) >= items_wanted:
            return StreamPage(items, None, more=True)
        has_gap = _has_gap_between(cursor, entry) if entry is reply.entries[0] else entry.is_gap
        if has_gap:
            items.append(StreamItem(f"{entry.id}.0", *_GAP))
        stored = decode_batch(entry.batch)
        if _needs_final_gap(reply, entry):
            stored.append(_GAP)
        skipped = cursor.number if entry.id == cursor.entry_id else 0
        for number, item in enumerate(stored[skipped:], skipped + 1):
            items.append(StreamItem(f"{entry.id}.{number}", *item))
    if reply.is_full:
        return StreamPage(items, None, more=True)
    return StreamPage(items, reply.ended or None)


def _page_without_entries(cursor: Cursor, reply: Reply) -> StreamPage:
    has_gap = reply.may_have_emitted if cursor == _START else cursor != _AFTER_TOTAL_LOSS
    items = [StreamItem(f"{_AFTER_TOTAL_LOSS.entry_id}.0", *_GAP)] if has_gap else []
    return StreamPage(items, reply.ended or None)


def _has_gap_between(cursor: Cursor, first_entry: Record) -> bool:
    if cursor == _START:
        return bool(first_entry.offset or first_entry.is_gap)
    return cursor != _AFTER_TOTAL_LOSS and cursor.entry_id != first_entry.id


def _needs_final_gap(reply: Reply, entry: Record) -> bool:
    """Whether the job is done without the batch that this entry has announced."""
    is_last = entry is reply.entries[-1] and not reply.is_full
    is_only_a_gap = entry.is_gap and not entry.batch
    return bool(is_last and reply.ended == "done" and entry.has_more and not is_only_a_gap)
