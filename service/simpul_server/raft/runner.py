"""The main loop around the Raft core. All inputs of a member go through one queue, and are handled one at a time.

Inputs (messages, ticks, proposals, storage acks, reads) are only added to the queue, which schedules an iteration. An
iteration passes everything in the queue to the core, and then does all that the core asks for. It never awaits, so two
iterations never overlap.
"""

import asyncio
import logging
from collections import deque
from collections.abc import Callable
from typing import Any, NamedTuple, Protocol

from simpul_server.raft.config import Config
from simpul_server.raft.core import Raft
from simpul_server.raft.disk.storage import Compact, Job, Save
from simpul_server.raft.errors import InvariantBroken, NotLeader, Refused
from simpul_server.raft.event_history import Chronicle
from simpul_server.raft.message_checks import Reader, objection
from simpul_server.raft.messages import Entry, EntryKind, Message, NodeId, Snapshot
from simpul_server.raft.ready import Proposed, Ready, Role, SoftState
from simpul_server.raft.waiting import Proposals, Reads

log = logging.getLogger("simpul.raft")

QUIET_HEARTBEATS = 2
"""Maximum number of heartbeats without a timer. This is longer than the gap between a live leader's messages, so no
timer wakes a follower. It is not much longer, because after a stall it is unknown how much of this time was the stall.
"""
STALL_GRACE_S = 0.02
"""How many seconds ticks wait after a stall, so that messages that arrived during it are read first."""
LOG_EVERY_S = 60.0
"""A refused message is logged at most this often, in seconds, because its sender may repeat it with every heartbeat."""


class Machine(Reader, Protocol):
    """The functions of the replicated state machine that the runner uses. They change only the state machine itself."""

    def apply(self, index: int, data: bytes) -> Any:
        """Apply one command and return its outcome."""

    def save(self) -> bytes: ...

    def restore(self, data: bytes) -> None: ...


class Disk(Protocol):
    """The functions of a Writer that the runner uses."""

    pending: int

    def submit(self, job: Job, done: Callable[[], None]) -> None: ...


class Timing(NamedTuple):
    """The length of a tick in seconds, and after how many ticks a disk that does not respond counts as hung."""

    tick_s: float
    disk_hung_ticks: int


class Runner:
    """A running member. Call all its methods on the same event loop."""

    def __init__(
        self,
        core: Raft,
        machine: Machine,
        disk: Disk,
        timing: Timing,
        chronicle: Chronicle,
        *,
        send: Callable[[list[Message]], None],
        fatal: Callable[[str], None],
        snapshot_entries: Callable[[], int],
    ) -> None:
        """`fatal` must end the process. It is called when this member may no longer take part. `snapshot_entries` (>=
        1) is called again for every snapshot."""
        self.core = core
        self.config: Config = core.config
        self.applied = core.log.base
        self.soft_state: SoftState = core.soft_state()
        self.proposals = Proposals()
        self.stalls = 0
        self.is_dead = False
        self.has_begun = False
        """Whether this member takes part. Before that, it does not campaign."""
        self.members = core.log.members
        self.on_members: Callable[[], None] = lambda: None
        """Called when the members have changed in this node's log. The change may not be committed yet."""
        self._machine = machine
        self._disk = disk
        self._timing = timing
        self._chronicle = chronicle
        self._send = send
        self._fatal = fatal
        self._snapshot_entries = snapshot_entries
        self._reads = Reads()
        self._inputs: deque[tuple[Callable[..., None], tuple[Any, ...]]] = deque()
        self._iteration_is_due = False
        self._is_snapshotting = False
        self._write_ticks = 0
        self._changed = asyncio.Event()
        self._timer: asyncio.TimerHandle | None = None
        self._must_reset_timer = False
        self._ticked_at = 0.0
        self._logged_at = -LOG_EVERY_S
        self._planned_ticks = 1
        """How many ticks after `_ticked_at` the timer fires."""
        self._loop: asyncio.AbstractEventLoop

    # Start and stop

    def start(self, *, waits: bool = False) -> None:
        """Apply the stored decisions, and take inputs from now on. Unless it `waits`, this member also begins to take
        part."""
        self._loop = asyncio.get_running_loop()
        self._schedule_iteration()
        if not waits:
            self.begin()

    def begin(self) -> None:
        """Begin to tick, if this member does not do so yet.

        A member that is its own majority elects itself at once, because there is nobody to wait for. Any other member
        counts the time in which it was not running as time without a leader, up to a limit, so that a new cluster need
        not wait. If there is a leader, the pre-vote is refused, and nobody is disturbed.
        """
        if self.has_begun:
            return
        self.has_begun = True
        self._ticked_at = self._loop.time()
        is_alone = self.core.voters == (self.core.id,)
        election_ticks = self.config.election_ticks
        absent_ticks = 2 * election_ticks if is_alone else election_ticks - self.config.heartbeat_ticks
        self._enqueue(self.core.count_downtime, absent_ticks)
        self._enqueue(self.core.tick)
        self._set_timer()
        self._notify_changed()

    def stop(self) -> None:
        """Stop taking part. Callers that wait for a result learn that it is unknown."""
        self.is_dead = True
        if self._timer is not None:
            self._timer.cancel()
        for _, arguments in self._inputs:
            for future in arguments:
                if isinstance(future, asyncio.Future) and not future.done():
                    future.set_exception(NotLeader(None))  # certainly nothing was appended
        self._inputs.clear()
        self.proposals.abandon("this node is stopping")
        self._reads.lost_all()
        self._notify_changed()

    def die(self, why: str) -> None:
        """Stop leading and sending at once, and end the process."""
        if not self.is_dead:
            self.stop()
            self._fatal(why)

    # Inputs

    def step(self, message: Message) -> None:
        """Handle a message from another member. The ticks since the last one are counted first, so that no timer need
        wake an idle process for that. After a stall they are not counted yet, because other messages that arrived
        during it must be read first."""
        due = self._ticks_due()
        if due > 0 and not self._is_stall(due):
            self._enqueue_ticks(due)
        self._enqueue(self._on_message, message)

    def unreachable(self, peer: NodeId) -> None:
        """A request to `peer` failed."""
        self._enqueue(self.core.report_unreachable, peer)

    def snapshot_ended(self, peer: NodeId, delivered: bool) -> None:
        """The transfer of a snapshot to `peer` is over."""
        self._enqueue(self._report_snapshot, peer, delivered)

    def disk_replaced(self, peer: NodeId) -> None:
        """The disk of `peer` was lost, together with everything that `peer` acknowledged."""
        self._enqueue(self.core.report_disk_replaced, peer)

    def propose(self, data: bytes) -> asyncio.Future[Any]:
        """Propose a command. The result is its outcome after it was applied here. Fails with Refused or `Superseded`
        (certainly not committed), or with `Unknown`."""
        future: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        if self.is_dead:
            future.set_exception(NotLeader(None))
        else:
            self._enqueue(self._append_proposal, lambda: self.core.propose(data), future)
        return future

    def change_members(self, change: Callable[[Raft], Proposed]) -> asyncio.Future[Any]:
        """Change the members. `change` calls one of the core's changes. The result is there once the change is
        committed. Fails like `propose`, or with ChangeRefused or UnknownMember."""
        future: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        if self.is_dead:
            future.set_exception(NotLeader(None))
        else:
            self._enqueue(self._append_proposal, lambda: change(self.core), future)
        return future

    def confirm_read(self, *, is_urgent: bool = True) -> asyncio.Future[None]:
        """Wait until this node's state includes everything committed before the call (ReadIndex, thesis §6.4). On a
        leader, a read that is not urgent waits for the next heartbeats. Fails with Refused or `ReadLost`; then ask
        again."""
        future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        if self.is_dead:
            future.set_exception(NotLeader(None))
        else:
            self._enqueue(self._read, future, is_urgent)
        return future

    @property
    def heartbeat_s(self) -> float:
        """How many seconds a read that is not urgent waits for its heartbeat round, at most."""
        return self.config.heartbeat_ticks * self._timing.tick_s

    async def changed(self) -> None:
        """Wait for the next change of role, term or leader, or until this member begins to take part."""
        await self._changed.wait()

    def leads(self) -> bool:
        """Whether this node is the leader, as far as it knows."""
        return self.soft_state.role is Role.LEADER and not self.is_dead

    def silent_s(self, peer: NodeId) -> float:
        """Seconds since this leader's last contact with `peer`, counted from the start of its term at the earliest. 0
        for itself and for nodes that are not members."""
        progress = self.core.peers.get(peer)
        return progress.silent_ticks * self._timing.tick_s if progress is not None else 0.0

    async def hand_over(self, within_s: float, to: NodeId | None = None) -> bool:
        """Hand over leadership to `to`, or to the follower with most of the log, within `within_s` seconds. Returns
        True if this node does not lead afterwards."""
        if not self.leads():
            return True
        self._enqueue(self._transfer, to)
        try:
            async with asyncio.timeout(within_s):
                while self.leads():
                    await self.changed()
        except TimeoutError:
            return False
        return True

    def _enqueue(self, handler: Callable[..., None], *arguments: Any) -> None:
        if self.is_dead:
            return
        self._inputs.append((handler, arguments))
        self._schedule_iteration()

    def _schedule_iteration(self) -> None:
        if not self._iteration_is_due:
            self._iteration_is_due = True
            self._loop.call_soon(self._iterate)

    # Time

    def _set_timer(self) -> None:
        self._must_reset_timer = False
        if self._timer is not None:
            self._timer.cancel()
        most = QUIET_HEARTBEATS * self.config.heartbeat_ticks
        self._planned_ticks = max(1, min(self.core.idle_ticks(), most))
        self._timer = self._loop.call_at(self._ticked_at + self._planned_ticks * self._timing.tick_s, self._on_timer)

    def _ticks_due(self) -> int:
        return int((self._loop.time() - self._ticked_at) / self._timing.tick_s + 0.01)

    def _is_stall(self, due_ticks: int) -> bool:
        """Whether the timer is late by a heartbeat or more."""
        return due_ticks >= self._planned_ticks + self.config.heartbeat_ticks

    def _on_timer(self) -> None:
        due = self._ticks_due()
        if due > 0 and not self._is_stall(due):
            self._enqueue_ticks(due)
            return
        if due:
            # There was a stall: the process was stopped, or the event loop was busy. So this node was silent, not the
            # leader. Messages that arrived in the meantime must be read before ticks are counted.
            self.stalls += 1
            self._ticked_at = self._loop.time()
            self._loop.call_later(STALL_GRACE_S, self._enqueue, self._run_ticks, self.config.heartbeat_ticks)
        self._set_timer()

    def _enqueue_ticks(self, due: int) -> None:
        self._ticked_at += due * self._timing.tick_s
        self._must_reset_timer = True
        self._enqueue(self._run_ticks, due)

    def _run_ticks(self, count: int) -> None:
        for _ in range(count):
            self.core.tick()
        if not self._disk.pending:
            return
        # This is counted in ticks and not by the clock. Otherwise a process that was stopped would take that time for a
        # hung disk.
        self._write_ticks += count
        if self._write_ticks > self._timing.disk_hung_ticks:
            waited_s = self._write_ticks * self._timing.tick_s
            self.die(f"the disk has not completed a write for {waited_s:.1f} s")

    # One iteration

    def _iterate(self) -> None:
        self._iteration_is_due = False
        try:
            while self._inputs:
                handler, arguments = self._inputs.popleft()
                handler(*arguments)
            self._drain_core()
            if self._must_reset_timer and not self.is_dead:
                self._set_timer()
        except Exception as error:
            # After any error here, this member can no longer be trusted (see simpul_server.raft.core).
            log.critical("Raft cannot continue", exc_info=error)
            self.die(f"{type(error).__name__}: {error}")

    def _drain_core(self) -> None:
        messages: list[Message] = []
        while not self.is_dead and self.core.has_ready():
            ready = self.core.ready()
            messages += ready.messages
            self._handle_ready(ready)
        if self.core.log.members != self.members:
            self.members = self.core.log.members
            self.on_members()
        if messages and not self.is_dead:
            # These are sent together, so that the replies to one request can return in one response.
            self._send(messages)
        self._snapshot_if_due()

    def _handle_ready(self, ready: Ready) -> None:
        if ready.write_ack is not None:
            save = Save(ready.hard_state, ready.snapshot, ready.entries)
            self._disk.submit(save, lambda: self._enqueue(self._on_written, ready))
        for event in ready.events:
            self._chronicle.record(event)
        for entry in ready.committed:
            self._apply(entry)
        if ready.apply_ack is not None:
            self.core.advance(ready.apply_ack)
        for context in ready.reads_lost:
            self._reads.lost(context)
        for read in ready.read_states:
            self._reads.confirmed(read.context, read.index)
        self._reads.applied(self.applied)
        if ready.soft_state is not None:
            self.soft_state = ready.soft_state
            self._must_reset_timer = True  # the timer was set for another role
            self._notify_changed()

    def _apply(self, entry: Entry) -> None:
        outcome = self._machine.apply(entry.index, entry.data) if entry.kind is EntryKind.NORMAL else None
        self.applied = entry.index
        self.proposals.applied(entry.index, entry.term, outcome)

    def _on_written(self, ready: Ready) -> None:
        self._write_ticks = 0
        if ready.snapshot is not None:
            self._machine.restore(ready.snapshot.data)
            self.applied = ready.snapshot.index
            self.proposals.skipped_to(self.applied)
        if ready.write_ack is not None:
            self.core.advance(ready.write_ack)

    def _notify_changed(self) -> None:
        changed, self._changed = self._changed, asyncio.Event()
        changed.set()

    # Snapshots

    def _snapshot_if_due(self) -> None:
        """Makes a snapshot of the state after a certain number of entries, so that neither memory nor disk use grows
        without limit.
        """
        core = self.core
        since = core.log.snapshot.index if core.log.snapshot else 0
        if self.is_dead or self._is_snapshotting or self.applied - since < max(1, self._snapshot_entries()):
            return
        term = core.log.term_at(self.applied)
        if term is None or core.log.pending_snapshot is not None:
            return  # a snapshot from the leader is being installed
        members = core.log.members_at(self.applied)
        if not members.voters:
            return  # this node is joining, and does not have the entry with the members yet
        snapshot = Snapshot(self.applied, term, members, self._machine.save())
        self._is_snapshotting = True
        self._disk.submit(Compact(snapshot), lambda: self._enqueue(self._on_compacted, snapshot))

    def _on_compacted(self, snapshot: Snapshot) -> None:
        self._write_ticks = 0
        self._is_snapshotting = False
        if self.core.log.snapshot is None or snapshot.index > self.core.log.snapshot.index:
            self.core.compact(snapshot)

    # Requests

    def _on_message(self, message: Message) -> None:
        """Handles a message of another member, which is never a reason to end the process. The core detects that a
        message contradicts this member's log before it changes the log."""
        why = objection(message, self.core.term, self._machine)
        try:
            if not why:
                self.core.step(message)
        except InvariantBroken as error:
            why = str(error)
        if why and self._loop.time() - self._logged_at >= LOG_EVERY_S:
            self._logged_at = self._loop.time()
            log.error("rejected a message from %s (%s): %s", message.sender, type(message).__name__, why)

    def _append_proposal(self, append: Callable[[], Proposed], future: asyncio.Future[Any]) -> None:
        if future.done():
            return  # its caller has given up, and certainly nothing was appended
        try:
            place = append()
        except Refused as error:
            future.set_exception(error)
        else:
            self.proposals.add(place.index, place.term, future)

    def _read(self, future: asyncio.Future[None], is_urgent: bool) -> None:
        context = self._reads.add(future)
        try:
            self.core.read_index(context, is_urgent=is_urgent)
        except Refused as error:
            self._reads.refused(context, error)

    def _report_snapshot(self, peer: NodeId, delivered: bool) -> None:
        self.core.report_snapshot(peer, delivered=delivered)

    def _transfer(self, to: NodeId | None) -> None:
        to = (to or self.core.best_transferee()) if self.leads() else None
        if to is not None and to in self.core.voters:  # an earlier input may have taken its vote
            self.core.transfer_leadership(to)
