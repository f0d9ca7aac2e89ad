"""Delays each response until the in-sync replicas have everything that the primary had when the script replied.

Redis replicates asynchronously. Suppose that a node acknowledged Alice's lock at once, and the primary died before a
replica had it. The promoted replica would then grant the same lock to Bob. So a caller of `Barrier.passed` waits for
the *in-sync replicas*, which the Raft log names.

The barrier works in *rounds*, on a connection of its own, because WAIT blocks its connection. One round serves all
callers that arrived before it began:

1. It makes a dummy write, because WAIT waits only for the writes of its own connection.
2. It reads the primary's replication offset: the number of bytes that it has sent to its replicas.
3. It calls WAIT.
4. It reads the replicas' offsets. Only these decide, because WAIT also counts replicas that are not in sync.

A caller joins a round only after its script has replied. Sending the round together with the script would save a round
trip, but a proxy may run pipelined commands in another order. The offset would then be read before the script's write,
and a write that no replica has would be acknowledged.
"""

import asyncio
import contextlib
import logging
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from math import inf
from typing import Any, NamedTuple

import hiredis

from simpul_server.error_registry import OutcomeUnknown, StoreBusy, StoreDiskFailed, StoreTooFewReplicas
from simpul_server.errors import SimpulError
from simpul_server.runtime import background
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import incarnation as identity
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.durability.replication import Replication, has_handed_over, offset_of, replication_of

log = logging.getLogger("simpul.store")

PATIENCE_S = 4.0
"""How long a caller waits before it gets OutcomeUnknown. The leader drops a hung in-sync replica in less time."""
WAIT_MS = 100
RETRY_S = 0.1
"""The pause after a round without a reply."""
ROUND_PAUSE_S = 0.01
"""The pause after a round that left callers waiting, if its commands may have returned without blocking."""
LAST_ROUNDS_S = 0.1
"""How long callers still wait after the main connection has ended, in case a round reveals a planned failover."""
FSYNC_WAIT_MS = 2_500
"""The timeout of WAITAOF. With `appendfsync everysec`, an fsync may take up to two seconds to happen."""

_NOT_READ = -1
_pack: Callable[[tuple[Any, ...]], bytes] = lru_cache(hiredis.pack_command)
_INFO = _pack(("INFO", "replication"))
_PING = _pack(("PING",))
_WAIT_FOR_FSYNC = _pack(("WAITAOF", 1, 0, FSYNC_WAIT_MS))
_WRITE = "redis.call('DEL', KEYS[1]) redis.call('SET', KEYS[1], '') return redis.call('DEL', KEYS[1])"
"""The dummy write, which leaves no Redis key behind. A full Redis refuses a script only if its first write needs
memory, so this one begins with DEL."""
_COUNTING_WRITE = "redis.call('DEL', KEYS[1]) return redis.call('INCR', KEYS[2])"
"""The dummy write in a *replication group*, where the Raft leader replaces a failed primary itself, without Sentinel.

It counts the rounds in the data. If all servers restart, the one with the highest count has the most writes.
"""
_LOST_CONTACT = ("NOREPLICAS", "CLUSTERDOWN", "cluster is down")
"""Texts in the errors of a primary that has lost contact with its replicas or its cluster.

The last one is for `cluster-allow-reads-when-down`, with which the error lacks the code CLUSTERDOWN.
"""


class Copies(NamedTuple):
    """Where a write must be stored before it is acknowledged, besides the memory of the primary."""

    replicas: tuple[str, ...] = ()
    """The addresses of the in-sync replicas."""
    minimum: int = 0
    """The fewest in-sync replicas with which writes are still acknowledged."""
    is_on_disk: bool = False
    excused: tuple[str, ...] = ()
    """Those of `replicas` that are *excused*: renewals of leases do not wait for them, although other writes do.

    A silent replica stays in the set while Sentinel may be promoting it, and no write passes meanwhile. If that lasts
    long, every lease would end for lack of a renewal. So the leader then excuses that replica.
    """


@dataclass(slots=True)
class _Batch:
    """The callers that came before one round."""

    callers: list["asyncio.Future[None]"]
    since_s: float
    offset: int = _NOT_READ
    """The offset that the replicas must reach."""
    renewals: list["asyncio.Future[None]"] = field(default_factory=list)
    """Those of `callers` that renew a lease."""


class Barrier:
    """The barrier of one connection to a primary."""

    def __init__(
        self,
        server: Callable[[], Server],
        incarnation: Incarnation,
        keys: Callable[[], Sequence[bytes]],
        *,
        client_name: str,
        timeout_s: float,
        rounds_key: bytes = b"",
    ) -> None:
        """`incarnation` identifies the primary's process. `keys` returns Redis keys on it, for the dummy write. With
        a `rounds_key`, that write counts the rounds there."""
        self._server = server
        self._incarnation = incarnation
        self._keys = keys
        self._rounds_key = rounds_key
        self._client_name = client_name
        self._timeout_s = timeout_s
        self._loop = asyncio.get_running_loop()
        self.copies = Copies()
        """The log decides this, and `Link.wait_for` sets it."""
        self._callers: list[asyncio.Future[None]] = []
        """Those that wait for the next round to begin."""
        self._renewals: list[asyncio.Future[None]] = []
        self._batches: deque[_Batch] = deque()
        """Those whose round has begun, and who are not confirmed yet, oldest first."""
        self._is_stalled = False
        """Whether a caller has waited in vain. New calls are then refused before they change anything."""
        self._fsync_is_late = False
        """Whether the last round ended without an fsync."""
        self._is_demoted = False
        """Whether the primary has become a replica."""
        self._close_reason = ""
        self._refused_writes = 0
        """How many dummy writes in a row Redis has refused."""
        self._multiplexer: Multiplexer | None = None
        """The barrier's own connection, if it is open."""
        self._rounds: asyncio.Task[None] | None = None

    # The plain path

    def passed(self) -> "asyncio.Future[None]":
        """Wait until all that the primary has done so far is copied. Raises OutcomeUnknown."""
        if self._close_reason:
            raise OutcomeUnknown(reason=self._close_reason)
        future = self._loop.create_future()
        self._callers.append(future)
        self._start_rounds()
        return future

    def _start_rounds(self) -> None:
        if self._rounds is None:
            self._rounds = background.finite(self._run(), "waiting for replicas")

    async def _run(self) -> None:
        previous: Replication | None = None
        try:
            while self._callers or self._batches:
                try:
                    previous = await self._round(previous)
                except (DialError, SimpulError, TimeoutError) as error:
                    log.debug("the barrier got no reply: %s", error)
                    await asyncio.sleep(RETRY_S)
                self._time_out_overdue()
        finally:
            self._rounds = None

    async def _round(self, previous: Replication | None) -> Replication | None:
        """Run one round, and release the callers whose writes it confirms.

        If callers are left waiting, this returns the state of the replicas, which the next round gets as `previous`.
        """
        if self._callers:
            self._batches.append(_Batch(self._callers, self._loop.time(), renewals=self._renewals))
            self._callers, self._renewals = [], []
        multiplexer, copies = self._multiplexer or await self._connect(), self.copies
        # If the last round left callers waiting, the same count could make WAIT return at once, in a busy loop.
        count = len(copies.replicas) if previous is None else self._count_after(previous)
        write_reply, info_before, wait_reply, *fsync_replies, info_after = await self._exchange(multiplexer, count)
        offset, after = offset_of(info_before), replication_of(info_after)
        if offset is None or after is None:  # the server is no longer a primary
            self._release_after_planned_failover(info_after, copies)
            return None
        self._refused_writes = self._refused_writes + 1 if isinstance(write_reply, hiredis.ReplyError) else 0
        self._set_offset_of_new_batches(offset)
        if self._check_fsync(write_reply, fsync_replies) and not self._is_cut_off(write_reply, after):
            self._release_confirmed(after)
        # WAIT normally paces the rounds. After an error, or if only the disk is late, it may return at once.
        may_not_have_blocked = self._refused_writes or isinstance(wait_reply, hiredis.ReplyError) or fsync_replies
        if self._batches and may_not_have_blocked:
            await asyncio.sleep(ROUND_PAUSE_S)
        return after if self._batches else None

    async def _exchange(self, multiplexer: Multiplexer, count: int) -> list[Any]:
        """Returns the replies to the commands of a round: a write, INFO, WAIT, WAITAOF if it is needed, and INFO.

        They are sent together. So the primary sends each replica one message, with both the barrier's write and the
        request to confirm it.
        """
        fsync = [_WAIT_FOR_FSYNC] if self.copies.is_on_disk else []
        sent = multiplexer.send_together([self._write_command(), _INFO, _pack(("WAIT", count, WAIT_MS)), *fsync, _INFO])
        _, _, wait, *_ = sent
        try:
            # A primary that becomes a replica ends WAIT with this error, and closes the connection.
            if str(await wait).startswith("UNBLOCKED"):
                self._is_demoted = True
            if fsync and not sent[-1].done():
                # Redis 7.2 notices its fsync only at the next event, which takes up to 100 ms on an idle server.
                multiplexer.send(_PING).cancel()
            await sent[-1]
        except BaseException:
            # Cancelling a future that has already failed keeps the event loop from logging its error.
            for reply in sent:
                reply.cancel()
            raise
        return [reply.result() for reply in sent]

    def _set_offset_of_new_batches(self, offset: int) -> None:
        """A batch keeps its first offset, so that its callers do not wait for later writes."""
        for batch in reversed(self._batches):
            if batch.offset != _NOT_READ:
                break  # an earlier round has read the offset of this batch, and of all older ones
            batch.offset = offset

    def _release_confirmed(self, now: Replication) -> None:
        """Release the callers whose offset every in-sync replica has reached. Renewals may pass earlier."""
        replicas = self.copies.replicas
        if len(replicas) >= self.copies.minimum:
            self._release_up_to(_confirmed_offset(replicas, now))
        if self.lets_renewals_pass:
            offset = _confirmed_offset([address for address in replicas if address not in self.copies.excused], now)
            for batch in self._batches:
                if batch.offset <= offset:
                    _release(batch.renewals)

    def _release_up_to(self, offset: float) -> None:
        batches = self._batches
        while batches and batches[0].offset <= offset:
            _release(batches.popleft().callers)
            if self._is_stalled:
                self._is_stalled = False
                log.info("writes to Redis at %s are confirmed again", self._server().address)

    def _time_out_overdue(self) -> None:
        """Fail the callers that have waited too long, and refuse new calls until a batch is confirmed again.

        Refused calls start no round. So the last batch stays, without callers, and keeps the rounds going.
        """
        late_s, batches = self._loop.time() - PATIENCE_S, self._batches
        while batches and batches[0].since_s < late_s:
            _fail(batches[0].callers, f"Redis executed it, and it did not reach {self._target()} in {PATIENCE_S:g} s")
            self._stall()
            if len(batches) == 1:
                return
            batches.popleft()

    # The state of the barrier

    @property
    def refusal(self) -> SimpulError | None:
        """The error with which new calls are refused while the barrier could not confirm them, or else None."""
        if self._close_reason:
            return None  # the main connection has ended, and its error says more
        if len(self.copies.replicas) < self.copies.minimum:
            return StoreTooFewReplicas()
        if self._is_stalled:
            return StoreDiskFailed() if self._waits_for_disk() else StoreTooFewReplicas()
        return None

    @property
    def lets_renewals_pass(self) -> bool:
        """Whether renewals of leases may be confirmed despite a `refusal`."""
        copies = self.copies
        return bool(copies.excused) and len(copies.replicas) - len(copies.excused) >= copies.minimum

    def probe_fsync(self, *, is_disabled: bool) -> None:
        """Send one write through the barrier, so that `refusal` shows a Redis that never fsyncs even without traffic.

        With `is_disabled`, Redis is known not to fsync, and calls are refused until this write has passed.
        """
        if self._close_reason or not self._keys():
            return
        self._batches.append(_Batch([], self._loop.time()))
        if is_disabled:
            self._fsync_is_late = True
            self._stall()
        self._start_rounds()

    def keep_alive(self) -> None:
        """Ping the idle connection so that no proxy closes it, because a new one might reach another server."""
        if self._multiplexer is not None and self._rounds is None:
            with contextlib.suppress(StoreBusy):  # earlier pings are still in flight
                self._multiplexer.send(_PING).cancel()

    def renewal_passed(self) -> "asyncio.Future[None]":
        """Like `passed`, but without waiting for the excused replicas."""
        future = self.passed()
        self._renewals.append(future)
        return future

    def close(self, reason: str) -> None:
        """Close the barrier after the main connection has ended. A running round may still confirm waiting callers."""
        self._close_reason = reason
        # A demoted primary closes its connections, but a new one can still show that the failover was planned.
        may_still_confirm = self._multiplexer is not None or self._is_demoted
        if self._rounds is not None and may_still_confirm:
            background.finite(self._end_soon(self._rounds), "closing the barrier")
        else:
            self._end()

    async def _end_soon(self, rounds: "asyncio.Task[None]") -> None:
        try:
            await asyncio.wait([rounds], timeout=LAST_ROUNDS_S)
            if self._is_demoted:
                await asyncio.wait([rounds], timeout=PATIENCE_S)
        finally:
            self._end()

    def _end(self) -> None:
        reason = self._close_reason
        if self._rounds is not None:
            self._rounds.cancel()
        if self._multiplexer is not None:
            self._multiplexer.close(reason)
        for callers in (self._callers, *(batch.callers for batch in self._batches)):
            _fail(callers, reason)

    # Special cases of a round

    def _release_after_planned_failover(self, info: Any, copies: Copies) -> None:
        """In a planned failover, the primary becomes a replica while callers wait. They pass if the new primary has
        taken over its data. Raises DialError otherwise."""
        self._is_demoted = isinstance(info, bytes) and replication_of(info) is None
        if copies.is_on_disk or not has_handed_over(info, self._incarnation.replication_id):
            raise DialError("the server is no longer a primary")
        self._release_up_to(inf)

    def _check_fsync(self, write_reply: Any, fsync_replies: list[Any]) -> bool:
        """Returns False if the writes must be on the disk, and this round does not show that they are."""
        needs_fsync = self.copies.is_on_disk  # it may have been switched on since the commands were sent
        self._fsync_is_late = needs_fsync and (not _is_synced(fsync_replies) or "MISCONF" in str(write_reply))
        return not (needs_fsync and (self._refused_writes or self._fsync_is_late))

    def _is_cut_off(self, write_reply: Any, now: Replication) -> bool:
        """Whether the primary refuses writes for lack of contact, while an in-sync replica may have taken over.

        The dummy write is what keeps an idle primary that is cut off from confirming a stale read: it raises the offset
        beyond what the silent replica has confirmed. Once the primary refuses that write, the offsets prove nothing.
        """
        if not self._refused_writes or not any(error in str(write_reply) for error in _LOST_CONTACT):
            return False
        return any(now.is_silent(address) for address in self.copies.replicas)

    def _count_after(self, previous: Replication) -> int:
        """Return how many replicas WAIT must wait for after a round that left callers waiting.

        WAIT counts any replica. So the count includes the other replicas that were ahead of an in-sync one, because
        they will probably confirm first. It excludes slower ones, such as a replica in another region.
        """
        members = self.copies.replicas
        are_connected = all(address in previous.copied for address in members)
        if not are_connected or self._refused_writes or len(members) < self.copies.minimum:
            return len(previous.copied) + 1  # no caller can pass, so let WAIT time out
        slowest = min((previous.copied[address] for address in members), default=inf)
        return sum(address in members or offset > slowest for address, offset in previous.copied.items())

    def _write_command(self) -> bytes:
        """Build the dummy write. After a refusal it uses another Redis key, because the hash slot may be migrating."""
        keys = self._keys()
        if not keys:
            return _pack(("EVAL", "return redis.error_reply('no slot')", 0))
        if self._rounds_key:
            return _pack(("EVAL", _COUNTING_WRITE, 2, keys[0], self._rounds_key))
        return _pack(("EVAL", _WRITE, 1, keys[self._refused_writes % len(keys)]))

    def _stall(self) -> None:
        if not self._is_stalled:
            self._is_stalled = True
            log.warning("writes to Redis at %s are refused until they reach %s", self._server().address, self._target())

    def _waits_for_disk(self) -> bool:
        """Whether it is the disk that holds callers up, and not a replica."""
        return self.copies.is_on_disk and (self._fsync_is_late or not self.copies.replicas)

    def _target(self) -> str:
        return "its disk" if self._waits_for_disk() else "its replicas"

    def _is_ours(self, info: bytes) -> bool:
        """Whether this INFO comes from the primary. It may have become a replica since, in a planned failover."""
        known, now = self._incarnation, identity.parse(info)
        is_demoted = now.role == "slave" and known.has_both_ids and now.run_id == known.run_id
        return is_demoted or identity.is_still(known, info)

    async def _connect(self) -> Multiplexer:
        server = self._server()
        line = await dial(server, client_name=self._client_name, timeout_s=self._timeout_s)

        def forget(_: str) -> None:
            self._multiplexer = None
            line.close()

        try:
            info = await line.execute("INFO")
            if not isinstance(info, bytes) or not self._is_ours(info):
                raise DialError("another server is at that address")
            timeout_s = self._timeout_s + (WAIT_MS + FSYNC_WAIT_MS * self.copies.is_on_disk) / 1000
            multiplexer = Multiplexer(address=server.address, in_flight_max=100, timeout_s=timeout_s, on_lost=forget)
            multiplexer.attach(line.detach())
        except BaseException:
            line.close()
            raise
        self._multiplexer = multiplexer
        return multiplexer


def _is_synced(fsync_replies: list[Any]) -> bool:
    """Whether the round had a WAITAOF, and Redis confirmed the fsync."""
    reply = fsync_replies[0] if fsync_replies else None
    return isinstance(reply, list) and reply[0] == 1


def _confirmed_offset(replicas: Sequence[str], now: Replication) -> int:
    """The offset that all these replicas have confirmed; -1 if one is disconnected."""
    return min((now.copied.get(address, -1) for address in replicas), default=now.offset)


def _release(callers: list["asyncio.Future[None]"]) -> None:
    for caller in callers:
        if not caller.done():
            caller.set_result(None)


def _fail(callers: list["asyncio.Future[None]"], reason: str) -> None:
    for caller in callers:
        if not caller.done():
            caller.set_exception(OutcomeUnknown(reason=reason))
    callers.clear()
