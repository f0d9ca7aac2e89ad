"""The paused topics, for the status. A pause is no early warning, because the manual advises lasting ones."""

import math

import msgspec

from simpul_server.api.visibility import VisibleNames
from simpul_server.queue.listing.list_topics import TopicListing
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.recent_result import RecentResult

CACHED_S = 10.0
"""Monitors poll the status, and listing the topics takes a call for each partition."""
WAIT_S = 1.0
SHOWN_MAX = 20


class PausedTopic(msgspec.Struct):
    """A topic or a subscription that is paused."""

    topic: str
    """Name of the topic. Without `queue:read` for it, this and the subscription are pseudonyms."""
    subscription: str | None
    """Name of the subscription; null for the topic itself."""
    paused_in: bool
    """Whether publishing is paused."""
    paused_out: bool
    """Whether deliveries are paused."""


def _as_seen(paused: PausedTopic, names: VisibleNames) -> PausedTopic:
    subscription = paused.subscription and names.shown_in_topic(paused.topic, paused.subscription)
    return msgspec.structs.replace(paused, topic=names.shown_topic(paused.topic), subscription=subscription)


class PausedTopics:
    """Checks on demand, so that an idle cluster stays idle."""

    def __init__(self, listing: TopicListing) -> None:
        self._listing = listing
        self._paused = RecentResult("listing paused topics", self._read)
        self._checked_s = -math.inf

    async def current(self, names: VisibleNames, *, is_store_usable: bool) -> list[PausedTopic] | None:
        """The first paused topics by name. None if Redis refuses requests, or if no recent check has succeeded."""
        if not is_store_usable:
            return None
        if self._paused.value is None or steady_s() - self._checked_s >= CACHED_S:
            await self._paused.refresh(WAIT_S)
            self._checked_s = steady_s()
        paused = self._paused.value
        return None if paused is None else [_as_seen(topic, names) for topic in paused]

    async def _read(self) -> list[PausedTopic]:
        paused = []
        for counted in await self._listing.paused(SHOWN_MAX):
            topic, _, subscription = counted.name.decode().partition("\1")
            paused.append(PausedTopic(topic, subscription or None, counted.paused_in, counted.paused_out))
        return paused
