"""A model of one Redis server: its data, its disk and its replication stream."""

from functools import lru_cache
from typing import NamedTuple

from simpul_server.store.durability.persistence import Persistence
from simpul_server.store.topology.group_view import UNASSIGNED, Progress, ServerView

CLUSTER = "ours"
OTHER_PROGRAM = "a key of another program"

Data = tuple[int | str, ...]
"""What a server has applied. A number is the fence of that generation, and a text is a write."""


def writes_in(data: Data) -> set[str]:
    return {entry for entry in data if isinstance(entry, str)}


def generation_in(data: Data) -> int:
    return next((entry for entry in reversed(data) if isinstance(entry, int)), 0)


class Server(NamedTuple):
    address: str
    data: Data = ()
    follows: str = UNASSIGNED
    starts: int = 0
    promotions: int = 0
    replication_id: str = ""
    earlier_replication_id: str = ""
    offset: int = 0
    has_backlog: bool = False
    is_up: bool = True
    is_hidden: bool = False
    """Whether the leader cannot reach it. The other nodes and servers can."""
    is_cut_off: bool = False
    """Whether it receives nothing from the server that it follows."""
    is_backup: bool = False
    owner: str = ""
    detached: Data | None = None
    """A volume that it had before, and that may come back."""
    old_file: Data | None = None
    """What its disk has, from a full copy until the rewrite of its append-only file ends."""
    needs_full_copy: bool = False
    is_copy_unnoticed: bool = False
    """Whether it got that copy by itself as a member of the set, and the leader has not probed it since."""
    fsyncs_always: bool = False
    is_disk_slow: bool = False
    is_disk_full: bool = False
    """It then exits at its next write, and stores no full copy."""
    have_copies_failed: bool = False
    """Whether the leader has noticed that. Its pause then lasts until the disk has space."""
    exits_for_disk: int = 0
    """How often it has exited since its disk is full."""

    @property
    def on_disk(self) -> Data:
        return self.data if self.old_file is None else self.old_file

    @property
    def has_failed_to_load(self) -> bool:
        return self.needs_full_copy and not self.data and not self.is_primary

    def saved(self) -> "Server":
        return self._replace(old_file=None, is_copy_unnoticed=False)

    def stopped(self) -> "Server":
        return self.saved()._replace(data=self.on_disk, is_up=False, is_hidden=False, is_cut_off=False)

    def exited_for_disk(self) -> "Server":
        return self.stopped()._replace(exits_for_disk=self.exits_for_disk + 1)

    def with_entry(self, entry: int | str) -> "Server":
        """The effect of a write or a fence."""
        if self.is_disk_full:
            return self.exited_for_disk()
        return self._replace(data=(*self.data, entry), offset=self.offset + 1)

    @property
    def run_id(self) -> str:
        return f"{self.address}{self.starts}"

    @property
    def is_primary(self) -> bool:
        return self.is_up and not self.follows

    @property
    def responds(self) -> bool:
        return self.is_up and not self.is_hidden

    def restarted(self, data: Data) -> "Server":
        """Without the ids and the offset of its stream, which an append-only file does not keep."""
        loaded = self.saved()._replace(data=data, needs_full_copy=False, have_copies_failed=False)
        started = loaded._replace(follows=UNASSIGNED, starts=self.starts + 1, promotions=0, is_up=True)
        return started._replace(
            replication_id=started.run_id, earlier_replication_id="", offset=0, has_backlog=False, is_cut_off=False
        )

    def with_backlog(self) -> "Server":
        """A primary begins a new stream when its first replica connects, and forgets both ids."""
        return self._replace(has_backlog=True, replication_id=f"{self.replication_id}+", earlier_replication_id="")

    def replicating(self, follows: str) -> "Server":
        """The effect of REPLICAOF."""
        if follows or not self.follows:
            return self._replace(follows=follows)
        return self._replace(
            follows="",
            promotions=self.promotions + 1,
            replication_id=f"{self.run_id}.{self.promotions + 1}",
            earlier_replication_id=self.replication_id,
        )

    def can_continue(self, source: "Server") -> bool:
        """Whether it needs no full copy."""
        is_behind = self.data == source.data[: len(self.data)]
        is_same_stream = self.replication_id == source.replication_id
        is_earlier_stream = self.replication_id == source.earlier_replication_id and is_behind
        return (is_same_stream or is_earlier_stream) and not self.needs_full_copy

    def copy_of(self, source: "Server") -> "Server":
        """It keeps its earlier id only if the source can continue its stream."""
        earlier_id = (
            self.earlier_replication_id if self.replication_id == source.replication_id else self.replication_id
        )
        return self._replace(
            data=source.data,
            offset=source.offset,
            owner=source.owner,
            has_backlog=True,
            needs_full_copy=False,
            replication_id=source.replication_id,
            earlier_replication_id=earlier_id if self.can_continue(source) else "",
        )


@lru_cache(maxsize=1 << 16)
def view_of(server: Server, is_linked: bool = False) -> ServerView:
    generation = generation_in(server.data)
    return ServerView(
        server.address,
        server.run_id,
        server.follows,
        server.replication_id,
        server.earlier_replication_id,
        server.offset,
        has_keys=bool(server.data),
        cluster_id=CLUSTER if generation else "",
        progress=Progress(generation, len(writes_in(server.data)) if generation else 0),
        owner=server.owner,
        is_linked=is_linked,
        is_backup=server.is_backup and bool(server.follows),
        persistence=Persistence(is_rewriting=server.old_file is not None),
        fsyncs_always=server.fsyncs_always,
    )
