"""The log of the core: its entries, those given to storage, and those that storage has confirmed.

Invariants, true between any two calls:

    base <= applied <= applying <= commit <= last          (a snapshot being installed jumps to its index)
    applying <= durable_commit <= handed_commit <= durable <= handed <= last

An entry is applied only when storage has both the entry and a commit index that includes it. So a member that restarts
applies all that it had applied before, without a leader.

All entries after `base` are in memory. Compaction keeps them few, because the replicated state is small. If the core
had to wait for a disk to reply to AppendEntries, it would not be a pure function.
"""

from bisect import bisect_right
from collections.abc import Sequence

from simpul_server.raft.errors import CorruptState, InvariantBroken
from simpul_server.raft.members import Members
from simpul_server.raft.messages import Entry, EntryKind, Snapshot

ENTRY_OVERHEAD_BYTES = 32
"""The size that each entry counts in addition to its data: terms, indexes and framing."""


_NOBODY = Members()


def entry_bytes(entry: Entry) -> int:
    """The size of an entry for every byte limit of the core."""
    return len(entry.data) + ENTRY_OVERHEAD_BYTES


def _term_of(entry: Entry) -> int:
    return entry.term


class Log:
    """Entries after a base, the newest snapshot, and the positions described above."""

    def __init__(
        self, snapshot: Snapshot | None, entries: Sequence[Entry], commit: int, founders: Members = _NOBODY
    ) -> None:
        """Restore the log from storage. `founders` are the members until an entry or a snapshot names others. Raises
        CorruptState if acknowledged entries must be missing."""
        self.snapshot = snapshot
        self.base = snapshot.index if snapshot else 0
        self.base_term = snapshot.term if snapshot else 0
        # Storage may have entries from before its snapshot. They are useless, because the term before them is missing.
        self.entries = [entry for entry in entries if entry.index > self.base]
        self._check_contiguous()
        self.changes: list[tuple[int, Members]] = [(self.base, snapshot.members if snapshot else founders)]
        """The members at the base, and each later change, with the index from which it is valid."""
        self._note_changes(self.entries)
        self.handed = self.durable = self.last
        if commit > self.last:
            raise CorruptState(f"commit index {commit} is stored but the log ends at {self.last}")
        self.commit = self.handed_commit = self.durable_commit = max(commit, self.base)
        self.applied = self.applying = self.base
        self.pending_snapshot: Snapshot | None = None

    def _check_contiguous(self) -> None:
        index, term = self.base, self.base_term
        for entry in self.entries:
            if entry.index != index + 1 or entry.term < term:
                raise CorruptState(
                    f"log has entry {entry.index} of term {entry.term} after entry {index} of term {term}"
                )
            index, term = entry.index, entry.term

    @property
    def last(self) -> int:
        """Index of the newest entry, or of the base when there is none."""
        return self.base + len(self.entries)

    @property
    def last_term(self) -> int:
        """Term of the newest entry, or of the base when there is none."""
        return self.entries[-1].term if self.entries else self.base_term

    def term_at(self, index: int) -> int | None:
        """The term at `index`, or None when it is compacted away or not yet written."""
        if index == self.base:
            return self.base_term
        if self.base < index <= self.last:
            return self.entries[index - self.base - 1].term
        return None

    def holds(self, index: int, term: int) -> bool:
        """Whether the entry at `index` has `term`. Then both logs agree up to it (§5.3, log matching)."""
        return self.term_at(index) == term

    def is_up_to_date(self, last_index: int, last_term: int) -> bool:
        """Whether a log with this end is at least as complete as this one (§5.4.1)."""
        return (last_term, last_index) >= (self.last_term, self.last)

    def slice(self, start: int, max_bytes: int, end: int | None = None) -> tuple[Entry, ...]:
        """Entries from `start` up to `end` (inclusive, default the last) within `max_bytes`, at least one."""
        stop = self.last if end is None else min(end, self.last)
        if start <= self.base:
            raise InvariantBroken(f"entry {start} was compacted away; the log starts after {self.base}")
        size = 0
        taken = start
        for position in range(start - self.base - 1, stop - self.base):
            size += entry_bytes(self.entries[position])
            if size > max_bytes and taken > start:
                break
            taken += 1
        return tuple(self.entries[start - self.base - 1 : taken - self.base - 1])

    @property
    def members(self) -> Members:
        """The newest members in the log, even if their entry is not committed (thesis §4.1)."""
        return self.changes[-1][1]

    def members_at(self, index: int) -> Members:
        """The members as of `index`, at or after the base. A snapshot at that index contains them."""
        return next(members for since, members in reversed(self.changes) if since <= index)

    def _note_changes(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            if entry.kind is EntryKind.MEMBERS:
                self.changes.append((entry.index, Members.decode(entry.data)))

    def append(self, entries: Sequence[Entry]) -> None:
        """Add entries directly after the last one."""
        self.entries.extend(entries)
        self._note_changes(entries)

    def merge(self, prev_index: int, prev_term: int, entries: Sequence[Entry]) -> int | None:
        """Take a leader's entries (§5.3). Returns the index up to which the logs now agree, or None.

        Only an entry that *conflicts* removes the entries after it. A delayed copy of an old request has nothing new.
        If the log were cut at its end, acknowledged entries would be lost.
        """
        if not self.holds(prev_index, prev_term):
            return None
        agreed = prev_index + len(entries)
        fresh = self.first_difference(entries)
        if fresh < len(entries):
            self.truncate_from(entries[fresh].index)
            self.append(entries[fresh:])
        return agreed

    def first_difference(self, entries: Sequence[Entry]) -> int:
        """The position in `entries` of the first one that this log lacks; their number if it has them all."""
        for position, entry in enumerate(entries):
            if not self.holds(entry.index, entry.term):
                return position
        return len(entries)

    def truncate_from(self, index: int) -> None:
        """Drop the entries from `index` on. Raises InvariantBroken if one of them is committed."""
        if index <= self.commit:
            raise InvariantBroken(f"entry {index} conflicts with the leader's but is committed ({self.commit})")
        del self.entries[index - self.base - 1 :]
        while self.changes[-1][0] >= index:
            self.changes.pop()  # the removed change was not committed, so the one before it is valid again
        self.handed = min(self.handed, index - 1)
        self.durable = min(self.durable, index - 1)

    def agree_by_term(self, index: int, term: int) -> tuple[int, int]:
        """The highest (index, its term) up to `index` whose term is at most `term` (§5.3).

        Nothing above it can agree with a log whose entry at `index` has `term`, because terms never fall along a log.
        Both sides use this, so each refusal skips a whole conflicting term on both.
        """
        index = min(index, self.last)
        if index < self.base:
            return (index, 0)
        position = bisect_right(self.entries, term, hi=index - self.base, key=_term_of)
        if position == 0:
            return (self.base, self.base_term)
        return (self.base + position, self.entries[position - 1].term)

    def commit_to(self, index: int) -> bool:
        """Raise the commit index, but never lower it. Returns True if it rose. Raises InvariantBroken beyond the log's
        end.
        """
        if index <= self.commit:
            return False
        if index > self.last:
            raise InvariantBroken(
                f"asked to commit {index} but the log ends at {self.last}: acknowledged entries were lost"
            )
        self.commit = index
        return True

    @property
    def storable_commit(self) -> int:
        """The commit index for the next write. It includes only durable entries, because a crash may keep the index
        and lose the entries that were written with it."""
        return min(self.commit, self.durable)

    def unhanded(self) -> tuple[Entry, ...]:
        """Entries that storage does not have yet. They replace everything stored from their first index on."""
        return tuple(self.entries[self.handed - self.base :])

    def stable_to(self, index: int, term: int) -> None:
        """Storage has made the log durable up to `index`.

        This is ignored unless the log still has `term` there: the acknowledged entries may have been replaced while
        they were being written.
        """
        if self.holds(index, term):
            self.durable = max(self.durable, index)

    def restore(self, snapshot: Snapshot) -> None:
        """Replace the whole log by `snapshot` (§7). Raises InvariantBroken if this would go backwards."""
        if snapshot.index <= self.commit:
            raise InvariantBroken(f"snapshot {snapshot.index} is behind the commit index {self.commit}")
        self.snapshot = self.pending_snapshot = snapshot
        self.base, self.base_term = snapshot.index, snapshot.term
        self.entries.clear()
        self.changes = [(snapshot.index, snapshot.members)]
        # The disk still has entries after the old commit index, and the snapshot may contradict them. If the commit
        # index included them before the snapshot is stored, a restarted member would apply them.
        self.durable = min(self.durable, self.commit)
        self.commit = self.handed = snapshot.index

    def snapshot_stored(self, index: int) -> None:
        """The new snapshot is durable, and the state machine was restored from it."""
        if self.pending_snapshot is not None and self.pending_snapshot.index == index:
            self.pending_snapshot = None
            # While it was pending, nothing after the old commit index was durable or applied.
            self.durable = self.applied = self.applying = index
            self.handed_commit = self.durable_commit = index

    def next_committed(self, max_bytes: int) -> tuple[Entry, ...]:
        """Entries that are stored as committed, but not yet passed to the state machine."""
        if self.pending_snapshot is not None:
            return ()
        return self.slice(self.applying + 1, max_bytes, self.durable_commit)

    def compact(self, snapshot: Snapshot, trailing: int) -> None:
        """Keep `snapshot` for members that are far behind, and forget entries more than `trailing` before it.

        A snapshot older than the current one is ignored. Raises InvariantBroken beyond the applied entries.
        """
        if self.snapshot is not None and snapshot.index <= self.snapshot.index:
            return
        if snapshot.index > self.applied:
            raise InvariantBroken(f"snapshot {snapshot.index} is ahead of the applied index {self.applied}")
        if not self.holds(snapshot.index, snapshot.term):
            raise InvariantBroken(f"snapshot says entry {snapshot.index} has term {snapshot.term}")
        self.snapshot = snapshot
        cut = snapshot.index - trailing
        cut_term = self.term_at(cut)
        if cut_term is not None:
            members = self.members_at(cut)
            self.changes = [(cut, members), *(change for change in self.changes if change[0] > cut)]
            del self.entries[: cut - self.base]
            self.base, self.base_term = cut, cut_term
