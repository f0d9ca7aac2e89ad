"""What one server of a replication group reports about its role and its data. This module does no I/O."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

import msgspec

from simpul_server.settings.redis_url import join
from simpul_server.store.durability.persistence import Persistence, persistence_of
from simpul_server.store.fence_format import generation_of

UNASSIGNED = "127.0.0.1:0"
"""A server that replicates this address is *unassigned*. Nothing can listen there, so its data cannot change. It takes
no write, and feeds no replica."""
START_OPTION = "--replicaof 127.0.0.1 0"
"""Makes a server start unassigned. It belongs on the command line, because CONFIG REWRITE would remove it from a
file."""

LINK_ADVICE = "If this lasts, read its log, and check masterauth and tls-replication"
"""For a replica without a link. Only its log has the cause."""

_LAST_SHARED_FORMAT = (7, 2)
"""Valkey 7 and 8 write the format of this release of Redis. Neither product reads the other's later formats."""
_FIRST_VALKEY_FORMAT = (9, 0)
_NO_ID = "0" * 40
_CONFIRMING_LAGS = ("0", "1")
"""An idle replica confirms once a second."""


class Progress(NamedTuple):
    """How recent a copy of the data is. Unlike a replication offset, this is part of the data, and survives a restart.

    Each acknowledged write precedes a round of the barrier. So a copy has every acknowledged write that a copy with
    less progress has.
    """

    generation: int = 0
    rounds: int = 0

    def __str__(self) -> str:
        return f"generation {self.generation}, round {self.rounds}"


class Marks(NamedTuple):
    """The Redis keys that say whose data a server has, and how recent it is. A missing key is empty."""

    cluster_id: str = ""
    fence: str = ""
    rounds: str = ""
    owner: str = ""
    published_in_sync: str = ""


class ServerView(NamedTuple):
    """One server at one moment. While it loads, its data cannot be read, and the fields about that are empty."""

    address: str
    run_id: str
    follows: str
    """The address that it replicates, in lower case as in `RedisUrl.seeds`; empty if it is a primary."""
    replication_id: str
    earlier_replication_id: str = ""
    """The id of the stream that the current one continues, if there is one."""
    offset: int = 0
    has_keys: bool = False
    """Whether any database has a key, also of another program."""
    cluster_id: str = ""
    """The cluster whose data it has under our CLUSTER_NAME."""
    progress: Progress = Progress()
    owner: str = ""
    """The cluster that manages its group."""
    published_in_sync: str = ""
    """The run ids that the leader has last written into the data, for readiness probes."""
    version: str = ""
    is_loading: bool = False
    is_linked: bool = False
    """Whether it is a replica that receives the stream of its primary."""
    awaits_copy: bool = False
    """Whether it is loading, or expects a full copy. Its primary may have refused that: see `is_receiving_copy`."""
    copy_recipients: tuple[str, ...] = ()
    """The announced addresses of the replicas for which it is preparing or sending a full copy."""
    full_copies: int = 0
    """How many it has begun to send."""
    received_bytes: int = 0
    """How much it has received of the full copy in flight."""
    is_backup: bool = False
    """Whether it is a replica with `replica-priority 0`."""
    has_disk_failed: bool = False
    active_replicas: int = 0
    """How many replicas confirm its writes, or are getting a full copy from it."""
    has_sentinel: bool = False
    persistence: Persistence = Persistence()
    fsyncs_always: bool = False
    """Whether it is known to have `appendfsync always`."""

    @property
    def is_primary(self) -> bool:
        return not self.follows

    @property
    def is_unassigned(self) -> bool:
        return self.follows == UNASSIGNED

    @property
    def replication_ids(self) -> tuple[str, ...]:
        return tuple(filter(None, (self.replication_id, self.earlier_replication_id)))

    @property
    def copy_format(self) -> tuple[int, ...]:
        """The major and minor version of the release whose format its full copies have."""
        product, _, number = self.version.partition(" ")
        release = tuple(int(part) for part in number.split(".")[:2] if part.isdecimal())
        return _LAST_SHARED_FORMAT if product == "valkey" and release < _FIRST_VALKEY_FORMAT else release

    def can_load_copy_of(self, source: "ServerView") -> bool:
        """False if that is in doubt: some later releases have kept the format."""
        is_same_product = self.version.partition(" ")[0] == source.version.partition(" ")[0]
        is_known_kind = is_same_product or source.copy_format <= _LAST_SHARED_FORMAT
        return is_known_kind and self.copy_format >= source.copy_format


class LeaderNotice(NamedTuple):
    """What the leader cannot solve by itself. It sends this with each response to a report."""

    blocker: str = ""
    """Why no server can become the primary, and what to do."""
    owner: str = ""
    """The other cluster that owns the servers, if that is the reason."""
    refusals: tuple[str, ...] = ()
    """About each server that refuses a command of a failover."""


class DiskNotice(msgspec.Struct, array_like=True, frozen=True):
    """What the leader has found out about the servers' disks, by address. It sends this with each response, too."""

    slow_ms: dict[str, int] = {}
    """How long an fsync of each slow disk takes."""
    failing_copies: tuple[str, ...] = ()
    """The replicas whose full copies fail again and again."""
    unmeasured: dict[str, str] = {}
    """Why a server does not report its fsyncs, and what to do."""


def view_of(
    address: str,
    info: Mapping[str, str],
    marks: Marks,
    *,
    refuses_writes_for_disk: bool,
    has_sentinel: bool,
    fsyncs_always: bool = False,
) -> ServerView:
    """`info` has the fields of INFO. Raises KeyError if one is missing that a group needs."""
    product = "valkey" if "valkey_version" in info else "redis"
    is_loading, persistence = info.get("loading") == "1", persistence_of(info)
    lines = (value for name, value in info.items() if name.startswith("slave") and ",state=" in value)
    replicas = [dict(field.partition("=")[::2] for field in line.split(",")) for line in lines]
    recipients = (replica for replica in replicas if replica["state"] != "online")
    return ServerView(
        address,
        info["run_id"],
        follows=join(info["master_host"].lower(), info["master_port"]) if info["role"] != "master" else "",
        replication_id=info["master_replid"],
        earlier_replication_id=info["master_replid2"] if info["master_replid2"] != _NO_ID else "",
        offset=int(info["master_repl_offset"]),
        has_keys=any(value.startswith("keys=") for value in info.values()),
        cluster_id=marks.cluster_id,
        progress=Progress(generation_of(marks.fence), int(marks.rounds) if marks.rounds.isdecimal() else 0),
        owner=marks.owner,
        published_in_sync=marks.published_in_sync,
        version=f"{product} {info.get(f'{product}_version', '')}",
        is_loading=is_loading,
        is_linked=info.get("master_link_status") == "up",
        awaits_copy=is_loading or info.get("master_sync_in_progress") == "1",
        copy_recipients=tuple(join(replica.get("ip", "").lower(), replica.get("port", "")) for replica in recipients),
        full_copies=int(info.get("sync_full", 0)),
        received_bytes=int(info.get("master_sync_read_bytes", 0)),
        is_backup=info.get("slave_priority") == "0",
        has_disk_failed=(
            refuses_writes_for_disk or info.get("aof_last_write_status") == "err" or persistence.has_rewrite_failed
        ),
        active_replicas=sum(map(_is_active, replicas)),
        has_sentinel=has_sentinel,
        persistence=persistence,
        fsyncs_always=fsyncs_always,
    )


def _is_active(replica: Mapping[str, str]) -> bool:
    """`replica` has the fields of its line in the INFO of its primary."""
    return replica["state"] != "online" or replica.get("lag") in _CONFIRMING_LAGS


def is_receiving_copy(replica: ServerView, views: Collection[ServerView]) -> bool:
    """Whether a full copy for this replica is in flight. `views` are those of all servers that respond.

    Only the primary knows that. A replica whose PSYNC was refused, as without `masterauth`, falls back to SYNC, and
    reports a copy in progress: Redis for a moment in each attempt, and Valkey 9 nearly all the time.
    """
    addresses = {view.address for view in views}
    primary = next((view for view in views if view.address == replica.follows), None)
    if primary is None:
        return replica.awaits_copy
    may_announce_other_address = not addresses.issuperset(primary.copy_recipients)
    return replica.address in primary.copy_recipients or (replica.awaits_copy and may_announce_other_address)
