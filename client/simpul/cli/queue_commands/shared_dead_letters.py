"""Finds which redrive to suggest for a dead-letter topic that several topics or subscriptions may share."""

from __future__ import annotations

from typing import NamedTuple

import msgspec

from simpul.api_types import PeekedPage
from simpul.blocking.topic import Topic
from simpul.error import SimpulError
from simpul.queue.topic_admin import Peeked, State, peek, peeked_of
from simpul.queue.topic_settings import read_topic

_IDS_MAX = 100
_NAMES_MAX = 10
_PAGE = 100
_PAGES_MAX = 30
_STATES: tuple[State, ...] = ("dead", "ready", "waiting")

_Queue = tuple[str, str | None]
"""A topic, and one of its subscriptions or None."""


class RedrivePlan(NamedTuple):
    ids: tuple[str, ...] | None
    """None: redrive the whole topic."""
    warning: str | None = None


def plan_redrive(dead_letter_topic: Topic, topic: str, subscription: str | None, reason: str | None) -> RedrivePlan:
    """How to redrive the letters that have come from `topic` or its `subscription`, with this `reason` if given."""
    letters, is_complete = _read_letters(dead_letter_topic)
    ids_by_origin: dict[_Queue, list[str]] = {}
    for letter in letters:
        if reason in (None, letter.reason):
            origin = letter.headers.get("dead-topic", dead_letter_topic.name), letter.headers.get("dead-subscription")
            ids_by_origin.setdefault(origin, []).append(letter.id)
    own_ids = tuple(ids_by_origin.pop((topic, subscription), ()))
    if is_complete and not ids_by_origin:
        return RedrivePlan(None)
    if is_complete and not own_ids:
        return RedrivePlan((), f"the letters in {dead_letter_topic.name} have all come from elsewhere")
    if is_complete and len(own_ids) <= _IDS_MAX:
        return RedrivePlan(own_ids)
    others = [_describe(dead_letter_topic, origin) for origin in list(ids_by_origin)[:_NAMES_MAX]]
    if not is_complete or len(ids_by_origin) > _NAMES_MAX:
        others.append(f"any other topic that uses {dead_letter_topic.name}")
    whose = ", and of ".join(dict.fromkeys(others))
    return RedrivePlan(None, f"the next command also redrives the letters of {whose}. To leave them, add --id")


def _read_letters(topic: Topic) -> tuple[list[Peeked], bool]:
    """The messages that a redrive would move, and whether these are all."""
    letters, pages = list[Peeked](), 0
    for state in _STATES:
        offset: int | None = 0
        while offset is not None:
            if pages == _PAGES_MAX:
                return letters, False
            try:
                response = topic._client._call(peek(topic, state, _PAGE, offset))
            except SimpulError:  # the API key may not allow it, and a hint must not change the exit code
                return letters, False
            page = msgspec.json.decode(response.body, type=PeekedPage)
            messages = (peeked_of(entry, msgspec.Raw)._replace(data=None) for entry in page.messages)
            letters += (message for message in messages if message.reason)
            offset, pages = page.next, pages + 1
    return letters, True


def _describe(dead_letter_topic: Topic, origin: _Queue) -> str:
    name, subscription = origin
    try:
        dead_letter_topic._client._call(read_topic(name))
    except SimpulError:
        return "a topic that your API key may not read"
    return repr(name) if subscription is None else f"the subscription {subscription!r} of {name!r}"
