"""Stores the persistent state of a member in one SQLite file: identity, term and vote, log, snapshot, and the disks of
other members.

The file uses a rollback journal, not a write-ahead log, because of how each handles damage. In a write-ahead log,
SQLite takes a flipped bit for the incomplete end of a transaction, and silently forgets every acknowledged entry after
it. With a rollback journal, the two cases can be distinguished. If there is a valid journal at the start, the last
transaction was not finished. So it was never acknowledged, and is undone. Without a journal, everything in the file was
acknowledged, and any row that does not match its CRC is damaged. The price is a second flush for each transaction,
which is shared by batches.

Each row has a CRC. A missing row has none, so `ledger` says which rows must exist.
"""

import sqlite3
import struct
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from zlib import crc32

import msgspec

from simpul_server.raft.errors import RaftError
from simpul_server.raft.members import Members, url_in
from simpul_server.raft.messages import Entry, EntryKind, HardState, NodeId, Snapshot
from simpul_server.raft.state import Stored

FORMAT = 1
"""The format of the file. A file with another format is refused, and never converted silently."""
PAGE_BYTES = 4096

_KINDS = (EntryKind.NORMAL, EntryKind.NOOP, EntryKind.MEMBERS)
_KIND_NUMBERS = {kind: number for number, kind in enumerate(_KINDS)}
_HEAD = struct.Struct("<QQB")
_SCHEMA = """
CREATE TABLE identity(id INTEGER PRIMARY KEY CHECK (id = 1), format, cluster, node, name, members, disk, crc);
CREATE TABLE hard_state(id INTEGER PRIMARY KEY CHECK (id = 1), term, vote, commit_index, crc);
CREATE TABLE ledger(id INTEGER PRIMARY KEY CHECK (id = 1), snapshot, first, last, peers, crc);
CREATE TABLE entries(idx INTEGER PRIMARY KEY, term, kind, data, crc);
CREATE TABLE snapshot(id INTEGER PRIMARY KEY CHECK (id = 1), idx, term, members, data, crc);
CREATE TABLE peers(node TEXT PRIMARY KEY, disk, crc);
"""


class StorageFailed(RaftError):
    """A write may not have reached the disk. Nothing after it may be acknowledged, and the process must end."""


class StorageRefused(RaftError):
    """The file cannot be used as it is. The message says which row or setting is wrong, and what to do."""


@dataclass(frozen=True, slots=True)
class Identity:
    """The identity of the file's owner. `members` founded the cluster; a node that joined has none. `disk` is a random
    id that is created with the file, so that a lost disk can be detected."""

    cluster: str
    node: NodeId
    name: str
    members: tuple[NodeId, ...]
    disk: str


@dataclass(frozen=True, slots=True)
class Save:
    """The storage part of one Ready."""

    hard_state: HardState | None
    snapshot: Snapshot | None
    entries: tuple[Entry, ...]


@dataclass(frozen=True, slots=True)
class Compact:
    """This member's own snapshot. It is stored, and the entries that it covers are removed."""

    snapshot: Snapshot


@dataclass(frozen=True, slots=True)
class Register:
    """The disk of a member from now on. Empty: it is no longer known."""

    node: NodeId
    disk: str


Job = Save | Compact | Register


@dataclass(slots=True)
class Loaded:
    """The content of the file at the start."""

    identity: Identity
    stored: Stored
    peers: dict[NodeId, str]


class Storage:
    """The open file. Call `load` once, and then `save` from one thread only."""

    def __init__(self, path: Path, connection: type[sqlite3.Connection] = sqlite3.Connection) -> None:
        """Open or create the file, and lock it against other processes until `close`. Raises StorageRefused.

        With `connection`, tests can simulate a failing disk.
        """
        self.path = path
        self._snapshot = self._first = self._last = 0
        self._peers: set[NodeId] = set()
        path.parent.mkdir(parents=True, exist_ok=True)
        # check_same_thread: the file is opened and read before the writer thread exists. After that, only this thread
        # uses it.
        self._db = sqlite3.connect(path, isolation_level=None, factory=connection, check_same_thread=False, timeout=0)
        try:
            self._prepare()
        except sqlite3.DatabaseError as error:
            self._db.close()
            raise self._refusal_of(error) from error

    def _prepare(self) -> None:
        execute = self._db.execute
        # The lock is kept as long as the process runs: two nodes with the same folder would vote twice.
        execute("PRAGMA locking_mode = EXCLUSIVE")
        execute(f"PRAGMA page_size = {PAGE_BYTES}")
        execute("PRAGMA journal_mode = PERSIST")
        execute("PRAGMA synchronous = EXTRA")
        execute("PRAGMA fullfsync = ON")  # on macOS, fsync leaves the data in the cache of the drive
        execute("PRAGMA cell_size_check = ON")
        # Otherwise a journal that has grown because of a snapshot would keep its size.
        execute(f"PRAGMA journal_size_limit = {256 * PAGE_BYTES}")
        execute("BEGIN EXCLUSIVE")
        execute("COMMIT")

    def _refusal_of(self, error: sqlite3.DatabaseError) -> StorageRefused:
        if "locked" in str(error):
            return StorageRefused(
                f"{self.path} is in use by another process: two nodes cannot share one SIMPUL_DATA folder and NODE_ID"
            )
        return self._damage(f"SQLite says: {error}")

    def _damage(self, what: str) -> StorageRefused:
        return StorageRefused(
            f"{self.path} is damaged: {what}. What it holds was acknowledged to the other nodes, so this node does "
            f"not start. Restore the file only from a copy made since the node last ran; otherwise keep it for "
            f"examination and replace the disk as docs/operate/nodes.md#a-lost-disk says"
        )

    # Reading

    def load(self, expected: Identity) -> Loaded:
        """Read and check everything. On a first start, store `expected`.

        The node may have another URL than before. Raises StorageRefused for damage, or if the stored identity differs
        in anything else but the disk.
        """
        try:
            if not self._db.execute("SELECT count(*) FROM sqlite_master").fetchone()[0]:
                self._make(expected)
            (verdict,) = self._db.execute("PRAGMA integrity_check(1)").fetchone()
            if verdict != "ok":
                raise self._damage(f"SQLite says: {verdict}")
            self._refuse_later_format()
            identity = self._read_identity(expected)
            snapshot_index, first, last, peer_count = self._one("ledger", 4)
            hard_state = self._read_hard_state()
            snapshot = self._read_snapshot(snapshot_index)
            entries = self._read_entries(first, last)
            peers = self._read_peers(peer_count)
        except sqlite3.DatabaseError as error:
            raise self._refusal_of(error) from error
        if snapshot is None and not entries and url_in(identity.node) != url_in(expected.node):
            raise StorageRefused(
                f"{self.path} was made with SELF_URL {url_in(identity.node)}, but now it is {url_in(expected.node)}. "
                f"The file has no Raft entries yet: delete it, or set SELF_URL back"
            )
        self._snapshot, self._first, self._last = snapshot_index, first, last
        self._peers = set(peers)
        return Loaded(identity, Stored(hard_state, snapshot, entries), peers)

    def _make(self, identity: Identity) -> None:
        execute = self._db.execute
        execute("BEGIN IMMEDIATE")
        for statement in filter(str.strip, _SCHEMA.split(";")):
            execute(statement)
        members = "\n".join(identity.members)
        self._put(
            "identity", FORMAT, identity.cluster, identity.node, identity.name, members, identity.disk, replace=False
        )
        self._put("hard_state", 0, None, 0, replace=False)
        self._put("ledger", 0, 0, 0, 0, replace=False)
        execute("COMMIT")

    def _refuse_later_format(self) -> None:
        """The row of a later format may have other columns, so its CRC is that of all it has."""
        row = self._db.execute("SELECT * FROM identity WHERE id = 1").fetchone()
        if row is not None and row[-1] == _crc("identity", row[1:-1]) and row[1] != FORMAT:
            raise StorageRefused(
                f"{self.path} has format {row[1]}, and this release reads {FORMAT}: install the release that wrote it"
            )

    def _read_identity(self, expected: Identity) -> Identity:
        _, cluster, node, name, members, disk = self._one("identity", 6)
        found = Identity(cluster, node, name, tuple(filter(None, members.split("\n"))), disk)
        for setting, stored, now in (
            ("CLUSTER_NAME", found.cluster, expected.cluster),
            ("NODE_ID", found.name, expected.name),
        ):
            if stored != now:
                raise StorageRefused(
                    f"{self.path} was made with {setting} {stored}, but now it is {now}: votes and entries of one "
                    f"member must not be used as another's. Set it back, or give the node an empty SIMPUL_DATA folder "
                    f"together with all other nodes (that founds a new cluster). A new cluster has no API keys, and "
                    f"must adopt the data in Redis, so first read docs/operate/nodes.md#a-lost-majority"
                )
        # A node that joined has no founders, and a node that is already a member may still have the setting to join.
        # Founders may have moved since, but none are added.
        if found.members and expected.members and len(found.members) != len(expected.members):
            raise StorageRefused(
                f"{self.path} was made with PEERS (with SELF_URL) {','.join(found.members)}, but now it is "
                f"{','.join(expected.members)}. Set it back. More nodes join with SIMPUL_JOIN"
            )
        return found

    def _read_hard_state(self) -> HardState:
        term, vote, commit = self._one("hard_state", 3)
        return HardState(term, vote, commit)

    def _read_snapshot(self, index: int) -> Snapshot | None:
        if not index:
            return None
        stored_index, term, members, data = self._one("snapshot", 4)
        if stored_index != index:
            raise self._damage(f"the snapshot is of entry {stored_index}, but the ledger says {index}")
        return Snapshot(index, term, Members.of_lines(tuple(members.split("\n"))), data)

    def _read_entries(self, first: int, last: int) -> tuple[Entry, ...]:
        entries = []
        expected = first
        for index, term, kind, data, crc in self._db.execute("SELECT * FROM entries ORDER BY idx"):
            if index != expected:
                raise self._damage(f"row {expected} of table entries is missing (found row {index})")
            if not _is_sound(index, term, kind, data, crc):
                raise self._damage(f"row {index} of table entries does not match its CRC")
            entries.append(Entry(term, index, data, _KINDS[kind]))
            expected += 1
        if expected != (last + 1 if first else 0):
            raise self._damage(f"rows {expected} to {last} of table entries are missing")
        return tuple(entries)

    def _read_peers(self, count: int) -> dict[NodeId, str]:
        peers = {}
        for node, disk, crc in self._db.execute("SELECT node, disk, crc FROM peers"):
            if crc != _crc("peers", (node, disk)):
                raise self._damage(f"row {node} of table peers does not match its CRC")
            peers[node] = disk
        if len(peers) != count:
            raise self._damage(f"table peers has {len(peers)} rows, but the ledger says {count}")
        return peers

    def _one(self, table: str, columns: int) -> list[Any]:
        """The fields of a table's only row."""
        row = self._db.execute(f"SELECT * FROM {table} WHERE id = 1").fetchone()  # noqa: S608 - our own names
        if row is None:
            raise self._damage(f"the row of table {table} is missing")
        fields = row[1 : columns + 1]
        if row[-1] != _crc(table, fields):
            raise self._damage(f"the row of table {table} does not match its CRC")
        return list(fields)

    # Writing

    def save(self, jobs: Iterable[Job]) -> None:
        """Make all jobs durable, in order, in one transaction. Raises StorageFailed; then none of them can be relied
        on.
        """
        try:
            self._db.execute("BEGIN IMMEDIATE")
            for job in jobs:
                match job:
                    case Save():
                        self._save(job)
                    case Compact(snapshot):
                        self._compact(snapshot)
                    case Register(node, disk):
                        self._register(node, disk)
            self._put("ledger", self._snapshot, self._first, self._last, len(self._peers))
            self._db.execute("COMMIT")
        except (sqlite3.Error, OSError) as error:
            # A failed write is never repeated. After a failed flush, the kernel may have dropped the pages and report
            # success for the next one ("fsyncgate"). So nothing that this process assumes about its disk is certain any
            # more.
            raise StorageFailed(f"{self.path} cannot be written: {error}") from error

    def _save(self, job: Save) -> None:
        if job.hard_state is not None:
            state = job.hard_state
            self._put("hard_state", state.term, state.vote, state.commit)
        if job.snapshot is not None:
            self._put_snapshot(job.snapshot)
            self._db.execute("DELETE FROM entries")
            self._first, self._last = 0, job.snapshot.index
        if job.entries:
            self._put_entries(job.entries)

    def _put_entries(self, entries: tuple[Entry, ...]) -> None:
        start = entries[0].index
        if start <= self._last:
            self._db.execute("DELETE FROM entries WHERE idx >= ?", (start,))
        if not self._first or start < self._first:
            self._first = start
        self._last = entries[-1].index
        self._db.executemany("INSERT INTO entries VALUES (?, ?, ?, ?, ?)", map(_row, entries))

    def _compact(self, snapshot: Snapshot) -> None:
        if snapshot.index <= self._snapshot:
            return  # in the meantime, a newer one came from the leader
        self._put_snapshot(snapshot)
        self._db.execute("DELETE FROM entries WHERE idx <= ?", (snapshot.index,))
        self._first = snapshot.index + 1 if self._last > snapshot.index else 0
        self._last = max(self._last, snapshot.index)

    def _put_snapshot(self, snapshot: Snapshot) -> None:
        self._put("snapshot", snapshot.index, snapshot.term, "\n".join(snapshot.members.lines()), snapshot.data)
        self._snapshot = snapshot.index

    def _register(self, node: NodeId, disk: str) -> None:
        self._peers.discard(node)
        if not disk:
            self._db.execute("DELETE FROM peers WHERE node = ?", (node,))
            return
        self._peers.add(node)
        self._db.execute("INSERT OR REPLACE INTO peers VALUES (?, ?, ?)", (node, disk, _crc("peers", (node, disk))))

    def _put(self, table: str, *fields: Any, replace: bool = True) -> None:
        marks = ", ".join("?" * (len(fields) + 2))
        verb = "INSERT OR REPLACE" if replace else "INSERT"
        self._db.execute(f"{verb} INTO {table} VALUES ({marks})", (1, *fields, _crc(table, fields)))

    def close(self) -> None:
        """Close the file. Everything that was saved is already durable."""
        self._db.close()


def _crc(table: str, fields: Iterable[Any]) -> int:
    # The CRC includes the table's name, so that a row which damage has moved to another table is not accepted there.
    return crc32(msgspec.msgpack.encode((table, *fields)))


def _row(entry: Entry) -> tuple[int, int, int, bytes, int]:
    kind = _KIND_NUMBERS[entry.kind]
    return (
        entry.index,
        entry.term,
        kind,
        entry.data,
        crc32(entry.data, crc32(_HEAD.pack(entry.index, entry.term, kind))),
    )


def _is_sound(index: Any, term: Any, kind: Any, data: Any, crc: Any) -> bool:
    # Damage can also change the type of a value.
    if not (isinstance(term, int) and isinstance(data, bytes) and kind in (0, 1, 2) and index >= 0 and term >= 0):
        return False
    return bool(crc == crc32(data, crc32(_HEAD.pack(index, term, kind))))
