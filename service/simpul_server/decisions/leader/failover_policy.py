"""What the leader does differently, depending on who promotes a replica.

There are two cases, and REDIS_URL chooses one when the node is assembled. In a replication group the log promotes
(`group/`). Everywhere else somebody else does: Sentinel, Redis Cluster, a provider or an operator
(`external_policy.py`).
"""

from collections.abc import Collection, Iterable
from typing import Protocol

from simpul_server.decisions.leader.replica_watch import ReplicaWatch
from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.state import State
from simpul_server.store.durability.replica_probe import Probe
from simpul_server.store.durability.replication import Replication


class InSyncRules(Protocol):
    """The rules of the in-sync set that depend on who promotes."""

    @property
    def default_minimum(self) -> int:
        """The fewest members with which writes are accepted, unless Redis or this node's settings ask for more."""

    def possible_successors(
        self, watched: ReplicaWatch, now: float, replication: Replication, members: Iterable[Replica]
    ) -> dict[Replica, float]:
        """The members that may be silent because they are being promoted, with the time when each fell silent."""

    def verified_run_id(self, probe: Probe) -> str:
        """The run id under which a probed replica can become complete; empty if it cannot."""

    def remembered_backups(
        self, before: InSync | None, probes: Iterable[Probe], members: Iterable[Replica]
    ) -> tuple[str, ...]:
        """The run ids of the backups outside the set that the log must remember."""

    def first_sets(self, sets: Collection[InSync], reached: Collection[str], state: State) -> tuple[InSync, ...] | None:
        """The `sets` as a generation begins with them; None if it must wait for more replicas.

        `reached` has the run ids of the primaries whose sets were just read.
        """
