"""Imported messages reserve memory for their end (lua/queue/lib/reserve.lua), but only while there is room.

A reserve must not keep a later message of the import out. So near the limit, messages are stored without one, and
messages that were imported before give theirs up. A node knows only the queues into which it has imported itself.
"""

import logging
from dataclasses import dataclass

from simpul_server.queue.memory import QueueMemory
from simpul_server.queue.topics import Topic
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.queue")

RELEASE_RESERVES = Script("queue.release_reserves", rank=Rank.BEGINNING)
MARGIN_POINTS = 3
"""Imports stop reserving this many percentage points below the limit for new work, so that they do not reach it."""
_RESERVE_BYTES_MIN = 250
_CALLS_MAX = 16
"""Calls that release reserves for one request. They free about as much as the largest request stores."""
_QUEUES_MAX = 10_000


@dataclass
class _Search:
    """The search for reserves in one queue."""

    offset: int = 0
    passes_left: int = 2
    """Two, because the present pass may have gone by the place of a new message."""


class ImportReserves:
    def __init__(self, scripts: Scripts, memory: QueueMemory) -> None:
        self._scripts = scripts
        self._memory = memory
        self._searches: dict[bytes, tuple[Topic, _Search]] = {}
        """The queues that may have such reserves, by their names in keys."""
        self._warned_of = ""

    def is_short(self, topic: Topic) -> bool:
        """Whether Redis has no room for the reserves of an import."""
        points_above = self._scripts.memory_limit(topic.partition).points_above
        is_near_limit = points_above is not None and points_above > -MARGIN_POINTS
        return is_near_limit or self._scripts.is_nearly_full(topic.partition)

    def reserves(self, topic: Topic, messages: int) -> bytes:
        """The argument `reserves` of queue.import, for a time when there is room."""
        if not self._scripts.has(RELEASE_RESERVES) or not self._memory.reserves(topic.partition, messages):
            return b""
        if len(self._searches) >= _QUEUES_MAX:
            del self._searches[next(iter(self._searches))]
        self._searches.setdefault(topic.name_in_keys, (topic, _Search()))[1].passes_left = _Search.passes_left
        return b"1"

    async def make_room(self, topic: Topic, size_bytes: int) -> int:
        """Free about this much memory on the topic's server. Returns how many messages have lost their reserve."""
        if self._warned_of != topic.name:
            self._warned_of = topic.name
            log.warning(
                "Redis has no room for the reserves of the import into %r, so the ends of its messages may take Redis "
                "above maxmemory. Raise maxmemory before they are delivered",
                topic.name,
            )
        released = 0
        for _ in range(_CALLS_MAX):
            searches = self._searches.values()
            found = next(
                (s for s in searches if self._scripts.are_on_one_server(s[0].partition, topic.partition)), None
            )
            if found is None or released * _RESERVE_BYTES_MIN >= size_bytes:
                break
            released += await self._release(*found)
        return released

    async def _release(self, queue: Topic, search: _Search) -> int:
        reply = await self._scripts.call(RELEASE_RESERVES, queue, offset=search.offset)
        search.offset = reply.next_offset
        search.passes_left -= not reply.next_offset
        if search.passes_left <= 0:
            self._searches.pop(queue.name_in_keys, None)
        released: int = reply.released
        return released
