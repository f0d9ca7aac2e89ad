"""The replicas that may have joined the in-sync set without this node's knowledge.

Before the leader relies on a new member, every node with a delegation must have reported that it waits for it. A node
without a delegation is not asked, but still serves queues and caches. So it also waits for each replica that it has
seen online since then. It keeps waiting if that replica disconnects, because a failover may be promoting it.

These replicas never count for the minimum: only the leader checks that a replica has the data on its disk.
"""

from collections.abc import Callable

from simpul_server.store.durability.replica_probe import ReplicaProber
from simpul_server.store.durability.replication import Replication


class UnlistedReplicas:
    """Those of one primary. They outlast a connection to it."""

    def __init__(self, may_miss_members: Callable[[], bool] = lambda: False) -> None:
        """`may_miss_members` returns whether the leader can now rely on a member that this node does not know."""
        self.may_miss_members = may_miss_members
        self._seen: set[str] = set()
        self._backups: set[str] = set()
        """The replicas with `replica-priority 0`, which no automatic failover promotes."""

    @property
    def addresses(self) -> set[str]:
        """The replicas that a write must reach. Some of them may be known members too."""
        return self._seen - self._backups if self._seen and self.may_miss_members() else set()

    def observe(self, replication: Replication) -> None:
        """Record the replicas that confirm writes. One that hangs cannot join, nor can a tool that only downloads a
        snapshot."""
        if not self.may_miss_members():
            self.clear()
            return
        for address, offset in replication.copied.items():
            if offset and not replication.is_silent(address):
                self._seen.add(address)

    async def find_backups(self, prober: ReplicaProber, replication: Replication, replication_id: str) -> None:
        """Ask the replicas for their priority. One that confirms writes but does not respond counts as promotable.

        Only probes that have already ended count. Otherwise a backup that exits or hangs during its probe would look
        like such a replica, and writes would wait for it in vain.
        """
        if confirming := {address for address in self._seen if not replication.is_silent(address)}:
            probes = await prober.probe(confirming, replication, replication_id, wait_s=0)
            self._backups -= confirming
            self._backups |= {address for address, probe in probes.items() if probe.is_backup}

    def clear(self) -> None:
        self._seen.clear()
        self._backups.clear()
