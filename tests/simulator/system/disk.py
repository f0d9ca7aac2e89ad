"""A node's simulated disk. It gives SQLite's guarantees without SQLite.

Jobs submitted during a transaction go into the next one, as in raft/disk/writer.py. Transactions are atomic. A crash
either keeps or loses the transaction in flight.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from simpul_server.decisions.replicated.commands import decode
from simpul_server.raft.disk.storage import Compact, Identity, Job, Loaded, Register, Save
from simpul_server.raft.messages import Entry, EntryKind, HardState, NodeId, Snapshot
from simpul_server.raft.state import Stored
from simpul_server.runtime.histogram import LatencyHistogram
from tests.simulator.injection_points import InjectionPoints
from tests.simulator.system.world import MS, World

if TYPE_CHECKING:
    from tests.simulator.system.loop import Loop

FLUSH_US = 300, 3 * MS


class Disk:
    """The durable state of a machine. It survives the machine's processes."""

    def __init__(self, world: World, injection_points: InjectionPoints, name: str) -> None:
        self.world = world
        self.injection_points = injection_points
        self.name = name
        self.rng = world.rng(f"disk of {name}")
        self.hung = False
        self.slow_us = 0
        self._identity: Identity | None = None
        self._hard_state = HardState()
        self._snapshot: Snapshot | None = None
        self._entries: dict[int, Entry] = {}
        self._peers: dict[NodeId, str] = {}
        self._in_flight: list[Job] = []

    def load(self, expected: Identity) -> Loaded:
        self._identity = self._identity or expected
        entries = tuple(self._entries[index] for index in sorted(self._entries))
        return Loaded(self._identity, Stored(self._hard_state, self._snapshot, entries), dict(self._peers))

    def begin(self, jobs: list[Job]) -> int:
        """Begin a transaction and return its duration in microseconds."""
        self._in_flight = jobs
        return self.rng.randrange(*FLUSH_US) + self.slow_us

    def written(self) -> None:
        if self.world.trace.is_complete:
            self.world.note("disk", self.name, repr(self._in_flight))
        for job in self._in_flight:
            self._write(job)
        self._in_flight = []

    def crash(self) -> None:
        if self._in_flight and self.rng.random() < 0.5:
            self.written()
        self._in_flight = []

    def wipe(self) -> None:
        """Replace the disk with an empty one."""
        self.__init__(self.world, self.injection_points, self.name)  # type: ignore[misc]

    def copy_from(self, other: Disk) -> None:
        """Replace the contents with those of another disk."""
        self._identity, self._hard_state, self._snapshot = other._identity, other._hard_state, other._snapshot
        self._entries, self._peers = dict(other._entries), dict(other._peers)

    def _write(self, job: Job) -> None:
        if isinstance(job, Register):
            self._peers[job.node] = job.disk
            if not job.disk:
                del self._peers[job.node]
        elif isinstance(job, Compact):
            if self._snapshot is None or job.snapshot.index > self._snapshot.index:
                self._snapshot = job.snapshot
                self._entries = {index: one for index, one in self._entries.items() if index > job.snapshot.index}
        else:
            self._save(job)

    def _save(self, job: Save) -> None:
        self._hard_state = job.hard_state or self._hard_state
        if job.snapshot is not None:
            self._snapshot, self._entries = job.snapshot, {}
        if job.entries:
            first = job.entries[0].index
            self._entries = {index: one for index, one in self._entries.items() if index < first}
            self._entries.update((entry.index, entry) for entry in job.entries)


class Writer:
    """The stand-in for simpul_server.raft.disk.writer.Writer in one simulated process."""

    def __init__(self, disk: Disk, loop: Loop) -> None:
        self.pending = 0
        self.flushes = 0
        self.flush_times = LatencyHistogram()
        self._disk = disk
        self._loop = loop
        self._world = disk.world
        self._queue: list[tuple[Job, Callable[[], None]]] = []
        self._is_writing = False

    def load(self, expected: Identity) -> Loaded:
        return self._disk.load(expected)

    def start(self) -> None: ...

    def submit(self, job: Job, done: Callable[[], None]) -> None:
        self.pending += 1
        self._queue.append((job, done))
        if not self._is_writing:
            self._is_writing = True
            self._world.after(0, self._write)

    def _write(self) -> None:
        if self._loop.is_dead:
            return
        batch, self._queue = self._queue, []
        self._is_writing = bool(batch)
        if batch:
            self._world.after(self._disk.begin([job for job, _ in batch]), self._written, batch)

    def _written(self, batch: list[tuple[Job, Callable[[], None]]]) -> None:
        if self._loop.is_dead:
            return
        if self._disk.hung:
            self._world.after(10 * MS, self._written, batch)
            return
        self._disk.written()
        self.flushes += 1
        decisions = [name for job, _ in batch if isinstance(job, Save) for name in _decisions(job)]
        self._world.after(self._disk.injection_points.reached("write", self._disk.name, decisions), self._notify, batch)

    def _notify(self, batch: list[tuple[Job, Callable[[], None]]]) -> None:
        self._loop.call_soon(self._done, batch)
        self._write()

    def _done(self, batch: list[tuple[Job, Callable[[], None]]]) -> None:
        self.pending -= len(batch)
        for _, done in batch:
            done()

    def stop(self, grace_s: float) -> bool:
        """Write the transaction in flight and the queued jobs at once, because the process shuts down cleanly."""
        self._disk.written()
        for job, _ in self._queue:
            self._disk._write(job)
        return True


def _decisions(job: Save) -> Iterator[str]:
    """Yield the name of each command in the job's entries, and "members" for each membership change."""
    for entry in job.entries:
        if entry.kind is EntryKind.MEMBERS:
            yield "members"
        elif entry.data:
            yield type(decode(entry.data).command).__name__


def opener(disk: Disk, loop: Loop) -> Callable[[Path, Callable[[str], None]], Writer]:
    """Return the writer factory that `assemble` takes."""
    return lambda _path, _on_failure: Writer(disk, loop)
