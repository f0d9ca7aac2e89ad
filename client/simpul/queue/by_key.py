"""Finds the messages of one ordering key, for a kick, a redrive or a purge."""

from __future__ import annotations

import re
import sys

import msgspec

from simpul.queue.hints import Hints
from simpul.queue.message import Source
from simpul.queue.search import searching
from simpul.queue.topic_admin import Found, State
from simpul.transport.call import Flow

_GENERATED_ID = re.compile(r"(?:[0-9a-f]{20}|[a-z2-7]{16})-([0-9]+)")
"""An id that a node has generated. Its number rises with each message of a request."""


def messages_of_key(source: Source, key: str, state: State | None, hints: Hints) -> Flow[list[Found]]:
    """Oldest first. Without a `state`, this leaves out the jobs that are kept after their end."""
    matches = yield from searching(source, None, msgspec.Raw, key=key, state=state, limit=sys.maxsize, hints=hints)
    matches.sort(key=_age_order)
    return [found for found in matches if state or not found.message.ended]


def _age_order(found: Found) -> tuple[float, int, float, str]:
    """The messages of one request have the same publish time. Those of one key die in their order."""
    message = found.message
    generated = _GENERATED_ID.fullmatch(message.id)
    return message.published_at or 0, int(generated[1]) if generated else 0, message.died_at or 0, message.id
