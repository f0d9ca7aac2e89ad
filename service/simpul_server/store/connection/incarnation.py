"""The identity of a running Redis primary. It is read on every new connection before anything else."""

from collections.abc import Mapping
from typing import NamedTuple

UNKNOWN = "unknown"
"""Stands for a field that INFO lacks, also in the log. Two ids that are both UNKNOWN prove nothing."""
_NONE = "0" * 40


class Incarnation(NamedTuple):
    """The identity of a primary. `run_id` changes with every start of the process. `replication_id` changes when its
    data may have been replaced. Each id may be UNKNOWN."""

    run_id: str
    replication_id: str
    earlier_replication_id: str
    """The id of the data that it had before it became a primary: as a replica, or in the snapshot that it loaded."""
    role: str
    version: str
    loading: bool

    @property
    def is_writable_primary(self) -> bool:
        return self.role == "master" and not self.loading

    @property
    def has_both_ids(self) -> bool:
        """Only with both ids does every restart and every failover change the identity. A server that hides one is
        probably behind a proxy, whose other id may outlive a restart or a failover."""
        return UNKNOWN not in (self.run_id, self.replication_id)

    def is_same(self, run_id: str, replication_id: str) -> bool:
        """Whether this process still has the data that it had when it was seen with these ids, as far as they show.

        A primary gets a new replication id when its first replica connects. It gets another one an hour after the last
        replica has left, and then forgets the earlier id. If it followed another server in the meantime, it remembers
        that server's id.
        """
        never_followed = run_id != UNKNOWN and not self.earlier_replication_id
        return self.run_id == run_id and (self.replication_id == replication_id or never_followed)

    def __str__(self) -> str:
        return f"{self.version} {self.role} {self.run_id[:8]}/{self.replication_id[:8]}"


def describes(description: str, run_id: str) -> bool:
    """Whether the text of an Incarnation, as nodes report it, is about this process."""
    return f" {run_id[:8]}/" in description


def is_still(known: Incarnation, info: bytes) -> bool:
    """Whether a later reply of INFO shows the same identity."""
    now = parse(info)
    return now.role == known.role and now.is_same(known.run_id, known.replication_id)


def parse(info: bytes) -> Incarnation:
    """Read the identity from the reply of INFO. A server that names no role counts as a primary until it refuses a
    write."""
    found = fields_of(info)
    product = "valkey" if "valkey_version" in found else "redis"
    run_id, replication_id, earlier, version = (
        found.get(name) or UNKNOWN for name in ("run_id", "master_replid", "master_replid2", f"{product}_version")
    )
    return Incarnation(
        UNKNOWN if run_id == _NONE else run_id,
        UNKNOWN if replication_id == _NONE else replication_id,
        "" if earlier == _NONE else earlier,
        found.get("role", "master"),
        f"{product} {version}",
        found.get("loading") == "1",
    )


def was_promoted(fields: Mapping[str, str]) -> bool:
    """Whether these fields of INFO are those of a primary whose process has been a replica.

    From Redis 7, a primary that starts from a snapshot has an earlier replication id, too. But it has received no
    replication stream. Redis 6.2 neither does this, nor counts those bytes.
    """
    has_earlier_id = (fields.get("master_replid2") or _NONE) != _NONE
    may_have_received_stream = fields.get("total_net_repl_input_bytes") != "0"
    return has_earlier_id and may_have_received_stream


def fields_of(info: bytes) -> dict[str, str]:
    """The fields in a reply of INFO, from all its sections."""
    pairs = (line.partition(":") for line in info.decode("utf-8", "replace").splitlines() if ":" in line)
    return {name: value.strip() for name, _, value in pairs}
