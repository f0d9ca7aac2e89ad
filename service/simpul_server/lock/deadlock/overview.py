"""GET /locks/waits: the reported waits, and what blocks each of them."""

from collections import Counter
from itertools import islice

import msgspec

from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.decisions.recovery.grant_times import GrantTimes
from simpul_server.decisions.replicated.commands import Outcome, refused
from simpul_server.error_registry import NotCommitted
from simpul_server.errors import SimpulError
from simpul_server.limits import LOCK_WAITERS_SHOWN_MAX
from simpul_server.lock.deadlock.blocked_locks import BlockedLocks
from simpul_server.lock.deadlock.detector import DeadlockDetector
from simpul_server.lock.deadlock.graph import Hold, Wait, WaitQueue, blocks_wait
from simpul_server.lock.deadlock.wait_graph_reader import Head, WaitGraphReader
from simpul_server.lock.forgotten_holders import forgotten_for_ms
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.raft.runner import Runner
from simpul_server.runtime.time_slices import TimeSlice
from simpul_server.store.topology.primaries import Primaries

PATH = "/raft/waits/shown"
DEADLINE_S = 5.0
_BLOCKERS_SHOWN_MAX = 10


class BlockingHold(msgspec.Struct, frozen=True):
    """A hold that blocks a wait."""

    owner: str
    """Name of the lock's owner."""
    mode: str
    """Mode of the hold."""
    token: int
    """Fencing token of the hold."""
    held_ms: int = 0
    """How long the hold has lasted, at least, in milliseconds. What was granted before the leader started counts from
    then on."""


class LockWait(msgspec.Struct, frozen=True):
    """A request's wait for one lock."""

    owner: str
    """Owner that waits."""
    waits_for: str
    """Name of the lock."""
    mode: str
    """Mode in which the lock is requested."""
    waits_ms: int
    """Duration of the wait, in milliseconds by the clock of Redis."""
    position: int
    """Position in the wait queue, from 1."""
    behind: str | None
    """Owner of the request directly ahead; null for the first in the queue."""
    held_by: list[BlockingHold]
    """Up to 10 of the holds that block the wait."""
    holder_count: int
    """Number of holds that block the wait."""
    is_standby: bool = False
    """Whether the request has the longest `timeout`, so it expects a long wait, as a standby in a leader election
    does."""


class BlockedLock(msgspec.Struct, frozen=True):
    """A lock that one holder has had for long while others waited."""

    resource: str
    """Name of the lock."""
    hold: BlockingHold
    """The oldest hold that blocked them."""


class LockWaits(msgspec.Struct, frozen=True):
    """Waits for locks on all nodes, and what blocks them."""

    leader: str
    """URL of the leader, which produced this response."""
    term: int
    """Term of the leader."""
    told: int
    """Number of waits that were reported to the leader, for locks that the API key may see."""
    deadlocks: int
    """Number of waits that this leader has ended because of deadlocks since its start."""
    waits: list[LockWait]
    """The first waits for the locks of the first 100 reported requests. The longest come first, at most 100."""
    more: bool
    """Whether there are more."""
    forgotten_ms: int = 0
    """For how many milliseconds locks may still have holders that Redis forgot in a loss of data; 0 if there are
    none."""
    blocked_locks: list[BlockedLock] | msgspec.UnsetType = msgspec.UNSET
    """Up to 20 locks that the metric `simpul_lock_blocked_seconds` has shown within five minutes, and whose hold still
    lasts, even if nobody waits now. Locks with only standbys are left out."""


_encoder = msgspec.msgpack.Encoder()
_decode_prefixes = msgspec.msgpack.Decoder(tuple[bytes, ...]).decode
_outcome_decoder = msgspec.msgpack.Decoder(Outcome)


class Overview:
    """The overview that the leader returns."""

    def __init__(
        self,
        runner: Runner,
        detector: DeadlockDetector,
        graph_reader: WaitGraphReader,
        *,
        primaries: Primaries,
        grant_times: GrantTimes,
        blocked_locks: BlockedLocks,
    ) -> None:
        self._runner = runner
        self._detector = detector
        self._graph_reader = graph_reader
        self._primaries = primaries
        self._grant_times = grant_times
        self._blocked_locks = blocked_locks

    async def answer(self, _: NodeId, visible: bytes) -> bytes:
        """The encoded overview. `visible` has the prefixes of the lock names to show."""
        try:
            self._detector.must_lead()
            view = await self.view(_decode_prefixes(visible))
        except SimpulError as error:
            return _encoder.encode(refused(error))
        return _encoder.encode(Outcome("ok", msgspec.to_builtins(view)))

    async def view(self, visible: tuple[bytes, ...]) -> LockWaits:
        """The waits for locks whose names begin with one of these prefixes. Raises store errors."""
        reported, graph_reader = self._detector.reported, self._graph_reader
        first, total = self._first_requests(visible)
        wanted = Counter(name for resources in first for name in resources)
        queues = await graph_reader.read(wanted, heads={name: self._head(count) for name, count in wanted.items()})
        shown, turn = [], TimeSlice()
        for (name, count), queue in zip(wanted.items(), queues.values(), strict=True):
            reports = ((at, report) for at, wait in enumerate(queue.waits) if (report := reported.find(wait.waiter)))
            for at, report in islice(reports, count):
                shown.append(self._shown(name, queue, at, graph_reader.now_ms, report.is_standby))
                if turn.is_over:  # a lock may have ten thousand holders
                    await turn.yield_to_loop()
        still_held = await self._blocked_locks.still_held(visible)
        state = self._runner.soft_state
        return LockWaits(
            leader=state.leader or "",
            term=state.term,
            told=total,
            deadlocks=self._detector.ended,
            # Limited because a request may wait for several locks, and another node reads only responses of limited
            # size.
            waits=sorted(shown, key=lambda wait: -wait.waits_ms)[:LOCK_WAITERS_SHOWN_MAX],
            more=total > len(first) or len(shown) > LOCK_WAITERS_SHOWN_MAX,
            forgotten_ms=await forgotten_for_ms(self._primaries),
            blocked_locks=[BlockedLock(name, self._shown_hold(name, hold)) for name, hold in still_held.items()],
        )

    def _first_requests(self, visible: tuple[bytes, ...]) -> tuple[list[list[str]], int]:
        """The visible locks of each of the first reported requests, and the number of all requests for such locks."""
        reported = self._detector.reported
        names = ([name for name in wait.resources if name.encode().startswith(visible)] for wait in reported.all())
        requests = filter(None, names)
        first = list(islice(requests, LOCK_WAITERS_SHOWN_MAX))
        if b"" in visible:
            return first, len(reported)
        return first, len(first) + sum(1 for _ in requests)

    def _head(self, count: int) -> Head:
        """The head of a queue that has so many reported waits."""
        is_reported = self._detector.reported.knows
        return Head(count, lambda queue: sum(is_reported(wait.waiter) for wait in queue.waits) >= count)

    def _shown(self, resource: str, queue: WaitQueue, at: int, now_ms: int, is_standby: bool) -> LockWait:
        wait: Wait = queue.waits[at]
        holds = [hold for hold in queue.holds if blocks_wait(wait, hold)]
        return LockWait(
            owner=wait.owner.decode(),
            waits_for=resource,
            mode=wait.mode,
            waits_ms=max(0, now_ms - wait.joined_us // 1000),
            position=at + 1,
            behind=queue.waits[at - 1].owner.decode() if at else None,
            held_by=[self._shown_hold(resource, hold) for hold in holds[:_BLOCKERS_SHOWN_MAX]],
            holder_count=len(holds),
            is_standby=is_standby,
        )

    def _shown_hold(self, resource: str, hold: Hold) -> BlockingHold:
        held_ms = self._grant_times.age_ms(self._graph_reader.keys_of(resource).partition, hold.token)
        return BlockingHold(hold.owner.decode(), hold.mode, hold.token, held_ms)


class OverviewClient:
    """Asks the leader for the overview, from any node."""

    def __init__(self, leader: LeaderConnection) -> None:
        self._leader = leader

    async def waits(self, visible: tuple[bytes, ...]) -> LockWaits:
        """Waits for locks whose names begin with one of these prefixes.

        Raises NotCommitted if no leader responds, and what the leader's Redis raises.
        """
        try:
            outcome = _outcome_decoder.decode(await self._leader.ask(PATH, _encoder.encode(visible), DEADLINE_S))
        except (Unreachable, msgspec.DecodeError) as error:
            raise NotCommitted(reason=str(error)) from None
        return msgspec.convert(outcome.result(), LockWaits)
