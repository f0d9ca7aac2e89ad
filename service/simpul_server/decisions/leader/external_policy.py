"""The leader's rules if somebody else promotes replicas: Sentinel, Redis Cluster, a provider or an operator."""

from collections.abc import Collection, Iterable

from simpul_server.decisions.leader.backup_replicas import backup_run_ids
from simpul_server.decisions.leader.replica_watch import ReplicaWatch
from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.state import State
from simpul_server.store.durability.replica_probe import Probe
from simpul_server.store.durability.replication import Replication


class ExternalInSyncRules:
    """Any replica may be promoted at any time, whatever the log says of it."""

    default_minimum = 0

    def __init__(self, *, has_one_address: bool) -> None:
        """`has_one_address`: whether REDIS_URL is one address that moves between servers."""
        self._has_one_address = has_one_address

    def possible_successors(
        self, watched: ReplicaWatch, now: float, replication: Replication, members: Iterable[Replica]
    ) -> dict[Replica, float]:
        return watched.silent_since(now, replication, members)

    def verified_run_id(self, probe: Probe) -> str:
        """A replica whose clock is ahead would end leases early. Its probe has no run id, so it is never complete."""
        return probe.run_id

    def remembered_backups(
        self, before: InSync | None, probes: Iterable[Probe], members: Iterable[Replica]
    ) -> tuple[str, ...]:
        """Behind one address, a backup that was detached would otherwise look like a promoted replica."""
        return backup_run_ids(before, probes, members) if self._has_one_address else ()

    def first_sets(self, sets: Collection[InSync], reached: Collection[str], state: State) -> tuple[InSync, ...]:
        """Their members are complete at once, because no node works in that generation without knowing the sets."""
        return tuple(new.with_complete(new.replicas) if new.primary in reached else new for new in sets)
