"""What every node does differently, depending on who promotes a replica. It is a part of the `FailoverPolicy`."""

from typing import Protocol

from simpul_server.decisions.node.admission import accepted_of
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group import Group
from simpul_server.store.topology.group_view import DiskNotice, LeaderNotice
from simpul_server.store.topology.moving_address import MovingAddress


class NodeRules(Protocol):
    @property
    def group_addresses(self) -> tuple[str, ...]:
        """The servers in REDIS_URL if it names a replication group. The node reports them to the leader."""

    def has_wrong_url(self, state: State) -> bool:
        """Whether REDIS_URL contradicts the log, so that this node must use no Redis."""

    def follow_log(self, state: State) -> None:
        """Passes on what the connections need from the log to find the primary. Call this after each decision."""

    def on_notice(self, notice: LeaderNotice | None, disks: DiskNotice) -> None:
        """Call this with the notices in each response of the leader."""


class ExternalNodeRules:
    """Somebody else promotes replicas, and the node finds the primary by itself."""

    group_addresses = ()

    def __init__(self, moving_address: MovingAddress | None) -> None:
        """`moving_address` is set if REDIS_URL is one address, which can move between servers, as behind a proxy."""
        self._moving_address = moving_address

    def has_wrong_url(self, state: State) -> bool:
        """In a replication group, this node would miss a failover, and its writes would not be counted in the data."""
        return state.group is not None

    def follow_log(self, state: State) -> None:
        if self._moving_address is not None:
            self._moving_address.accepted = accepted_of(state)

    def on_notice(self, notice: LeaderNotice | None, disks: DiskNotice) -> None:
        """A notice concerns only a replication group."""


class GroupNodeRules:
    """The log names the primary."""

    def __init__(self, group: Group) -> None:
        self.group_addresses = group.url.seeds
        self._group = group

    def has_wrong_url(self, state: State) -> bool:
        """If the log has no group, the cluster is entering one, and the node waits for the first choice."""
        return False

    def follow_log(self, state: State) -> None:
        self._group.follow(state.group.choice.address if state.group else "", state.cluster_id)

    def on_notice(self, notice: LeaderNotice | None, disks: DiskNotice) -> None:
        """The leader says why there is no primary, so that this node's errors can say it."""
        self._group.on_notice(notice, disks)
