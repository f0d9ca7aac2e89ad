"""Finds the messages that a request has missed: those in subscriptions, and dead letters that have moved.

The result is only a hint. A store error shortens it, and never changes the outcome of the request.
"""

from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.error_registry import MessageUnknown
from simpul_server.errors import SimpulError
from simpul_server.limits import PEEK_MAX, QUEUE_MOVE_MAX
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.peek import PEEK, peek_ids
from simpul_server.queue.admin.settings import subscriptions_in, unpack
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.letters import id_after_move, source_topic_of
from simpul_server.queue.elsewhere import Elsewhere, describe
from simpul_server.queue.records import job_of, last_delivery, message_of
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Record, Reply

_PAGES_MAX = QUEUE_MOVE_MAX // PEEK_MAX
_READY_EXAMINED = 20


class Located(NamedTuple):
    is_dead: bool
    """Whether it is a dead letter of this topic, here or moved away."""
    moved_id: str
    """The id that a move gives to a dead letter."""


class _MessageElsewhere(MessageUnknown):
    """Has the hint in its detail too, which clients of every release show."""

    @property
    def detail(self) -> str:
        return f"{super().detail} {self.fields['elsewhere']['detail']}"


class Whereabouts:
    """Makes the field `elsewhere` for a request to one topic or subscription."""

    def __init__(self, queues: QueueContext, topic: str, subscription: str | None) -> None:
        self._queues = queues
        self._topic = queues.topics.get(topic, subscription)

    async def of_topic(self, *, with_dead_letters: bool) -> Elsewhere | UnsetType:
        """For a request that names no messages."""
        found = await self._from_settings()
        if not with_dead_letters:
            found.dead_letter_topic = ""
        return self._described(found)

    async def of_state(self, state: str) -> Elsewhere | UnsetType:
        """For a request about all messages in one state."""
        found = await self._from_settings()
        with suppress(SimpulError):
            if state == "dead":
                ready = await self._first("ready", _READY_EXAMINED)
                sources = (source_topic_of(stored.record) for stored in ready)
                found.source_topics = sorted(set(filter(None, sources)))
            elif state == "finished" and found.dead_letter_topic:
                finished = await self._first(state, PEEK_MAX)
                located = {stored.id: _located(self._topic, stored, b"finished") for stored in finished}
                found.moved_ids = await self._moved_ids(located, found.dead_letter_topic)
        if state != "dead" and not found.moved_ids:
            found.dead_letter_topic = ""
        return self._described(found)

    async def of_ids(self, ids: list[str]) -> Elsewhere | UnsetType:
        """For a request that names its messages. There is no hint if all of them are here."""
        found = await self._from_settings()
        if not found.subscriptions and not found.dead_letter_topic:
            return UNSET
        located = await locate(self._queues, self._topic, ids)
        if found.dead_letter_topic:
            found.moved_ids = await self._moved_ids(located, found.dead_letter_topic)
        if len(located) == len(ids):
            found.subscriptions = []
            if not any(message.is_dead for message in located.values()):
                return UNSET
        return self._described(found)

    async def unknown(self, message_id: str) -> MessageUnknown:
        """The error for a message that is not here."""
        state = await self._inspect(self._topic)
        return unknown_message(self._topic, message_id, state.settings if state else b"")

    async def _from_settings(self) -> Elsewhere:
        """Names the dead-letter topic only if letters may be there, or are about to move there."""
        state = await self._inspect(self._topic)
        if state is None:
            return Elsewhere("")
        found = _queues_in(state.settings)
        if found.dead_letter_topic and not state.dead and await self._is_empty(found.dead_letter_topic):
            found.dead_letter_topic = ""
        return found

    async def _is_empty(self, topic: str) -> bool:
        """False also if the topic passes its messages on to other queues."""
        state = await self._inspect(self._queues.topics.get(topic))
        if state is None:
            return False
        others = _queues_in(state.settings)
        if others.subscriptions or others.dead_letter_topic:
            return False
        return not any((state.ready, state.delayed, state.inflight, state.waiting, state.dead))

    async def _inspect(self, topic: Topic) -> Reply | None:
        try:
            state: Reply = await self._queues.scripts.call(INSPECT, topic)
        except SimpulError:
            return None
        return state

    async def _first(self, state: str, limit: int) -> Iterable[Record]:
        page = await self._queues.scripts.call(PEEK, self._topic, state=state, offset=0, limit=limit)
        return list(page.messages)

    async def _moved_ids(self, located: dict[str, Located], dead_letter_topic: str) -> dict[str, str]:
        """The other topic is asked, because a letter may have left it, or may have moved to a third one."""
        original_ids = {message.moved_id: message_id for message_id, message in located.items() if message.is_dead}
        destination = self._queues.topics.get(dead_letter_topic)
        arrived = await locate(self._queues, destination, list(original_ids)[:PEEK_MAX])
        return {original_ids[moved_id]: moved_id for moved_id in arrived}

    def _described(self, found: Elsewhere) -> Elsewhere | UnsetType:
        found.detail = describe(found, self._topic.name)
        return found if found.detail else UNSET


def unknown_message(topic: Topic, message_id: str, settings: bytes) -> MessageUnknown:
    """The error for a message that is not in a topic with these stored settings."""
    found = _queues_in(settings)
    found.detail = describe(found, topic.name)
    if not found.detail:
        return MessageUnknown(topic=topic.name, id=message_id)
    return _MessageElsewhere(topic=topic.name, id=message_id, elsewhere=msgspec.to_builtins(found))


def _queues_in(settings: bytes) -> Elsewhere:
    return Elsewhere("", subscriptions_in(settings), unpack(settings).dead_letter_topic or "")


async def locate(queues: QueueContext, topic: Topic, ids: list[str]) -> dict[str, Located]:
    """Those of the messages that a bounded number of reads finds."""
    located = {}
    with suppress(SimpulError):
        for _ in range(_PAGES_MAX):
            if not ids:
                break
            page = await peek_ids(queues, topic, ids[:PEEK_MAX])
            for stored, state in zip(page.messages, page.states, strict=True):
                located[stored.id] = _located(topic, stored, state)
            ids = ids[page.next :] if page.next >= 0 else []
    return located


def _located(topic: Topic, stored: Record, state: bytes) -> Located:
    if state != b"dead" and job_of(stored.job).state != "dead":
        return Located(is_dead=False, moved_id="")
    moved_id = id_after_move(topic, stored.id, message_of(stored.record), last_delivery(stored.delivered).time)
    return Located(is_dead=True, moved_id=moved_id)
