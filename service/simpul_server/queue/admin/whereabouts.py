"""Finds the messages that a request has missed: those in subscriptions, and dead letters that have moved.

The result is only a hint. A store error shortens it, and never changes the outcome of the request.
"""

import asyncio
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.scope import Access
from simpul_server.error_registry import MessageUnknown
from simpul_server.errors import SimpulError
from simpul_server.limits import PEEK_MAX, QUEUE_MOVE_MAX
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.peek import PEEK, peek_ids
from simpul_server.queue.admin.settings import subscriptions_in, unpack
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.letters import id_after_move, source_topic_of
from simpul_server.queue.elsewhere import Elsewhere, described, listed, may_see
from simpul_server.queue.records import job_of, last_delivery, message_of
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Record, Reply

_PAGES_MAX = QUEUE_MOVE_MAX // PEEK_MAX
_READY_EXAMINED = 20
_LETTER_NOT_FOUND = (
    "The dead letter has left this queue, and was not found in {searched!r}. A copy may still run: it may have been "
    "redriven under a new id, or wait in a dead-letter topic since before a rename or a change of dead_letter_topic. "
    "To find it, search those topics for the job's id followed by ~."
)


class Located(NamedTuple):
    is_dead: bool
    """Whether it is a dead letter of this topic, here or moved away."""
    moved_id: str
    """The id that a move gives to a dead letter."""
    is_finished: bool
    is_blocked_letter: bool
    """Whether another topic has sent it here as a dead letter, and it waits for its ordering key."""


class _MessageElsewhere(MessageUnknown):
    """Has the hint in its detail too, which all clients show."""

    @property
    def detail(self) -> str:
        return f"{super().detail} {self.fields['elsewhere']['detail']}"


class Whereabouts:
    """Makes the field `elsewhere` for a request to one topic or subscription."""

    def __init__(self, queues: QueueContext, topic: str, subscription: str | None, access: Access) -> None:
        self._queues = queues
        self._access = access
        self._topic = queues.topics.get(topic, subscription)

    async def of_topic(self, *, with_dead_letters: bool) -> Elsewhere | UnsetType:
        """For a request that names no messages."""
        found = await self._from_settings()
        if not with_dead_letters:
            found.dead_letter_topic = ""
        return self._described(found)

    async def of_state(self, state: str) -> Elsewhere | UnsetType:
        """For a request about all messages in one state."""
        if state == "dead":
            return await self._of_dead()
        if state == "finished":
            return await self._of_finished()
        return await self.of_topic(with_dead_letters=False)

    async def _of_dead(self) -> Elsewhere | UnsetType:
        """Also names the topics whose letters are here, because their state is not `dead`."""
        found = await self._from_settings()
        with suppress(SimpulError):
            ready = await self._first("ready", _READY_EXAMINED)
            sources = (source_topic_of(stored.record) for stored in ready)
            found.source_topics = sorted(set(filter(None, sources)))
        return self._described(found)

    async def _of_finished(self) -> Elsewhere | UnsetType:
        """Names the dead-letter topic only if it may have a letter of one of the first finished jobs."""
        found = await self._from_settings()
        if not found.dead_letter_topic:
            return self._described(found)
        with suppress(SimpulError):
            finished = await self._first("finished", PEEK_MAX)
            located = {stored.id: _located(self._topic, stored, b"finished") for stored in finished}
            found.moved_ids = await self._moved_ids(located, found.dead_letter_topic) or {}
            is_hidden = not may_see(self._access, found.dead_letter_topic)
            if found.moved_ids or (is_hidden and any(job.is_dead for job in located.values())):
                return self._described(found)
        found.dead_letter_topic = ""
        return self._described(found)

    async def of_ids(self, ids: list[str], *, reports_gone: bool = False) -> Elsewhere | UnsetType:
        """For a request that names its messages. There is no hint if all of them are here.

        `reports_gone`: say that a moved letter was not found even if nothing at all is elsewhere.
        """
        found = await self._from_settings(only_with_letters=not reports_gone)
        if not found.subscriptions and not found.dead_letter_topic and not reports_gone:
            return UNSET
        located = await locate(self._queues, self._topic, ids)
        moved_ids = await self._moved_ids(located, found.dead_letter_topic) if found.dead_letter_topic else {}
        found.moved_ids = moved_ids or {}
        if len(located) == len(ids):
            found.subscriptions = []
            dead = [message for message in located.values() if message.is_dead]
            if not dead:
                return UNSET
            is_known_absent = moved_ids is not None and not moved_ids
            if is_known_absent and all(message.is_finished for message in dead):
                return Elsewhere(_LETTER_NOT_FOUND.format(searched=found.dead_letter_topic or self._topic.name))
        return self._described(found)

    async def of_paused_subscriptions(self) -> Elsewhere | UnsetType:
        """For a request that resumes the topic itself, and may therefore manage it."""
        state = await self._inspect(self._topic)
        names = subscriptions_in(state.settings) if state else []
        are_paused = await asyncio.gather(*map(self._is_paused, names))
        paused = [name for name, is_paused in zip(names, are_paused, strict=True) if is_paused]
        if not paused:
            return UNSET
        return Elsewhere(f"These subscriptions of {self._topic.name!r} are still paused: {listed(paused)}.", paused)

    async def unknown(self, message_id: str) -> MessageUnknown:
        """The error for a message that is not here."""
        state = await self._inspect(self._topic)
        return unknown_message(self._topic, message_id, state.settings if state else b"", self._access)

    async def _is_paused(self, subscription: str) -> bool:
        state = await self._inspect(self._queues.topics.get(self._topic.name, subscription))
        settings = unpack(state.settings if state else b"")
        return settings.paused_in or settings.paused_out

    async def _from_settings(self, *, only_with_letters: bool = True) -> Elsewhere:
        """By default, names the dead-letter topic only if letters may be there, or are about to move there."""
        state = await self._inspect(self._topic)
        if state is None:
            return Elsewhere("")
        found = _queues_in(state.settings)
        may_be_unused = only_with_letters and found.dead_letter_topic and not state.dead
        if may_be_unused and await self._is_empty(found.dead_letter_topic):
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

    async def _moved_ids(self, located: dict[str, Located], dead_letter_topic: str) -> dict[str, str] | None:
        """The other topic is asked, because a letter may have left it, or may have moved to a third one.

        An empty result means that no letter is there. None means that this is not known.
        """
        original_ids = {message.moved_id: message_id for message_id, message in located.items() if message.is_dead}
        if not original_ids or not may_see(self._access, dead_letter_topic):
            return None
        destination = self._queues.topics.get(dead_letter_topic)
        try:
            arrived = await read_located(self._queues, destination, list(original_ids)[:PEEK_MAX])
        except SimpulError:
            return None
        moved_ids = {original_ids[moved_id]: moved_id for moved_id, letter in arrived.items() if not letter.is_finished}
        if moved_ids:
            return moved_ids
        state = await self._inspect(destination)
        has_examined_all = len(original_ids) <= PEEK_MAX and state is not None and not subscriptions_in(state.settings)
        return {} if has_examined_all else None

    def _described(self, found: Elsewhere) -> Elsewhere | UnsetType:
        shown = described(found, self._topic.name, self._access)
        return shown if shown.detail else UNSET


def unknown_message(topic: Topic, message_id: str, settings: bytes, access: Access) -> MessageUnknown:
    """The error for a message that is not in a topic with these stored settings."""
    found = described(_queues_in(settings), topic.name, access)
    if not found.detail:
        return MessageUnknown(topic=topic.name, id=message_id)
    return _MessageElsewhere(topic=topic.name, id=message_id, elsewhere=msgspec.to_builtins(found))


def _queues_in(settings: bytes) -> Elsewhere:
    return Elsewhere("", subscriptions_in(settings), unpack(settings).dead_letter_topic or "")


async def locate(queues: QueueContext, topic: Topic, ids: list[str]) -> dict[str, Located]:
    """Those of the messages that a bounded number of reads finds; none after a store error."""
    try:
        return await read_located(queues, topic, ids)
    except SimpulError:
        return {}


async def read_located(queues: QueueContext, topic: Topic, ids: list[str]) -> dict[str, Located]:
    """Like `locate`, but raises store errors."""
    located = {}
    for _ in range(_PAGES_MAX):
        if not ids:
            break
        page = await peek_ids(queues, topic, ids[:PEEK_MAX])
        for stored, state in zip(page.messages, page.states, strict=True):
            located[stored.id] = _located(topic, stored, state)
        ids = ids[page.next :] if page.next >= 0 else ids[PEEK_MAX:]
    return located


def _located(topic: Topic, stored: Record, state: bytes) -> Located:
    is_dead = state == b"dead" or job_of(stored.job).state == "dead"
    delivered = last_delivery(stored.delivered).time
    return Located(
        is_dead=is_dead,
        moved_id=id_after_move(topic, stored.id, message_of(stored.record), delivered) if is_dead else "",
        is_finished=state == b"finished",
        is_blocked_letter=state == b"waiting" and source_topic_of(stored.record) is not None,
    )
