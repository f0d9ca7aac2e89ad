"""Finds the messages of one ordering key, for a kick, a redrive or a purge."""

from __future__ import annotations

import sys

import msgspec

from simpul.queue.hints import Hints
from simpul.queue.message import Source
from simpul.queue.search import searching
from simpul.queue.topic_admin import Found, State
from simpul.transport.call import Flow


def messages_of_key(source: Source, key: str, state: State | None, hints: Hints) -> Flow[list[Found]]:
    """Oldest first. Without a `state`, this leaves out the jobs that are kept after their end."""
    matches = yield from searching(source, None, msgspec.Raw, key=key, state=state, limit=sys.maxsize, hints=hints)
    matches.sort(key=lambda found: (found.message.published_at or 0, found.message.id))
    return [found for found in matches if state or not found.message.ended]
