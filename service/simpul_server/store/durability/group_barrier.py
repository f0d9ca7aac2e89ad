"""The barrier of a *replication group*, where the Raft leader replaces a failed primary itself, without Sentinel.

With `appendfsync always`, Redis fsyncs once for all the commands that it has read together. A group has no proxy, so
Redis runs the commands of a connection in order. So the first half of a round follows the scripts on their own
connection, in the same write, and shares their fsync. This *trailer* has three commands:

1. It counts a round in the data, if the data has changed since the last count. Whoever changed it, these callers may
   have seen the change. If all servers restart, the one with the highest count has the most writes (see `Progress`).
2. It publishes a message, which raises the offset and reaches no disk. A primary that is cut off never has this offset
   confirmed, so it passes no stale read.
3. It reads the offset.

WAIT is sent at the same time, on the barrier's connection. If it overtakes the trailer, the replicas' offsets are too
low, and another round follows.
"""

import asyncio
import hashlib
from collections import deque
from typing import Any, NamedTuple

from simpul_server.keys import Partition
from simpul_server.store.connection.multiplexer import Trailer
from simpul_server.store.durability.barrier import Barrier
from simpul_server.store.durability.replication import Replication, offset_of
from simpul_server.store.durability.wait_connection import INFO, WaitConnection, pack
from simpul_server.store.durability.waiters import Waiter

_COUNT_IF_CHANGED = """
local info = redis.call('INFO', 'persistence')
local changes = info:match('rdb_changes_since_last_save:(%d+)')
local saved_at = info:match('rdb_last_save_time:(%d+)')
local origin = ARGV[1] .. ' ' .. saved_at .. ' '
if redis.call('GET', KEYS[1]) == origin .. changes then return 0 end
local own_changes = redis.call('DEL', KEYS[1]) + 2
local rounds = redis.call('INCR', KEYS[2])
if redis.call('TIME')[1] - saved_at > 1 then
  redis.call('SET', KEYS[1], origin .. string.format('%d', changes + own_changes))
end
return rounds
"""
"""KEYS[1] records how many changes Redis had made after the last count, including those of this script.

Redis counts its changes anew in each process and after each snapshot, so the record names both. A snapshot is known
only by its second, so nothing is recorded while another one could still end in that second.

The first write is DEL, because a full Redis refuses a script only if its first write needs memory.
"""
_COUNT_IF_CHANGED_SHA = hashlib.sha1(_COUNT_IF_CHANGED.encode(), usedforsecurity=False).hexdigest()
_COUNT = "redis.call('DEL', KEYS[1]) return redis.call('INCR', KEYS[2])"
"""Replaces _COUNT_IF_CHANGED before WAITAOF, which covers only the writes up to the last one of its connection."""


class _SentTrailer(NamedTuple):
    tickets: list[Waiter]
    """Those of the calls in the same write."""
    replies: "list[asyncio.Future[Any]]"


class GroupBarrier(Barrier):
    """Gives each call a ticket, which is released when the replicas have reached the offset of its trailer."""

    def __init__(self, connection: WaitConnection, partition: Partition) -> None:
        """The rounds are counted in `partition`."""
        super().__init__(connection, lambda: [partition.barrier])
        keys = (2, partition.barrier, partition.rounds)
        self._count = pack(("EVAL", _COUNT, *keys))
        # PUBLISH is not part of the script, which Redis 6.2 would wrap in a transaction that replicas write to disk.
        self._publish = pack(("PUBLISH", partition.rounds, ""))
        arguments = (*keys, connection.incarnation.run_id)
        self._commands = [pack(("EVAL", _COUNT_IF_CHANGED, *arguments)), self._publish, INFO]
        # Redis reads as little as 16 kB of a connection for each fsync, so a trailer must be short. If Redis lacks the
        # script, the whole round that follows loads it.
        short_count = pack(("EVALSHA", _COUNT_IF_CHANGED_SHA, *arguments))
        self.trailer = Trailer([short_count, self._publish, INFO], self._on_trailer_sent)
        self._trailers: deque[_SentTrailer] = deque()
        """Those whose replies have not been read yet, oldest first."""

    def ticket(self, *, is_renewal: bool) -> Waiter | None:
        if self.copies.is_on_disk or self._close_reason:
            return None
        return self._waiters.create(is_renewal=is_renewal)

    def _on_trailer_sent(self, tickets: list[Waiter], replies: "list[asyncio.Future[Any]]") -> None:
        self._trailers.append(_SentTrailer(tickets, replies))
        self._start_rounds()

    def _has_work(self) -> bool:
        return bool(self._trailers) or super()._has_work()

    async def _round(self, previous: Replication | None) -> Replication | None:
        """If all callers have a trailer, the round only collects the replicas' offsets."""
        self._read_trailers()
        if self._waiters.lacks_offset or self._refused_writes or self.copies.is_on_disk:
            return await super()._round(previous)
        oldest_reply = self._trailers[0].replies[-1] if self._trailers else None
        # WAIT asks the replicas only for what its own connection has sent them, so it follows a message.
        replies = await self._connection.wait([self._publish], self._replica_count(previous), waits_for_fsync=False)
        if oldest_reply is not None and not oldest_reply.done() and not super()._has_work():
            await asyncio.wait([oldest_reply])  # the main connection has a timeout
        self._read_trailers()
        return await self._finish_round(replies)

    def _read_trailers(self) -> None:
        """Make a batch of each trailer that has its replies. The callers of a failed one get a whole round."""
        trailers = self._trailers
        while trailers and trailers[0].replies[-1].done():
            tickets, replies = trailers.popleft()
            errors = [reply.exception() for reply in replies]  # the event loop logs each error that is not read
            offset = None if any(errors) else self._offset_in([reply.result() for reply in replies])
            if offset is None or self.copies.is_on_disk:
                self._waiters.unbatched += [ticket for ticket in tickets if not ticket.done()]
            else:
                self._waiters.add_batch(tickets, offset)

    def _offset_commands(self) -> list[bytes]:
        return [self._count, INFO] if self.copies.is_on_disk else self._commands

    def _offset_in(self, replies: list[Any]) -> int | None:
        """There is no offset if the count or the message was refused, because `Progress` would then miss a write."""
        *writes, info = replies
        return offset_of(info) if all(type(reply) is int for reply in writes) else None

    def _end(self) -> None:
        self._read_trailers()  # the main connection has ended, so all of them have replies or errors
        super()._end()
