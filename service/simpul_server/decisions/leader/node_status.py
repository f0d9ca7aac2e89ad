"""The leader's view of the nodes: the last report of each, and when it arrived. No I/O except for the clock.

Only `take_over`, `record` and the methods `track_…` change it.
"""

from collections.abc import Callable, Collection
from math import ceil, inf
from typing import NamedTuple

from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.recovery.leases import DRIFT_FACTOR
from simpul_server.decisions.replicated.commands import ChangeSetting
from simpul_server.decisions.replicated.state import State
from simpul_server.raft.messages import NodeId


class ReceivedReport(NamedTuple):
    report: Report
    at: float


class _FirstSeen(NamedTuple):
    """When this node first saw a value of the replicated state."""

    value: int
    at: float

    def age_s(self, value: int, now: float) -> float:
        """How long this node has known `value`. Any other value counts as new, which only makes a wait longer."""
        return now - self.at if value == self.value else 0.0


class NodeStatuses:
    def __init__(self, clock: Callable[[], float]) -> None:
        """`clock` returns seconds and never goes back. Only differences between its values have a meaning."""
        self._clock = clock
        self.taken_at = clock()
        """When this node became leader. Before that, other leaders may have extended delegations that this node does
        not know of."""
        self.latest: dict[NodeId, ReceivedReport] = {}
        self._extended_at: dict[NodeId, float] = {}
        """When this leader last extended the delegation of each node."""
        self._cut_off_since: dict[NodeId, float] = {}
        """Nodes that cannot reach a Redis primary which another node reaches, and since when."""
        self._generation = _FirstSeen(0, self.taken_at)
        self._delegation = _FirstSeen(-1, self.taken_at)
        """The index of the decision that set `delegation_ms`, and when this node first knew of it."""

    def take_over(self) -> None:
        """Begin a new term: reports from an earlier term no longer count."""
        self.taken_at = self._clock()
        self.latest.clear()
        self._extended_at.clear()
        self._cut_off_since.clear()
        self._generation = _FirstSeen(0, self.taken_at)

    def record(self, report: Report, state: State) -> bool:
        """Store a report. Returns True if it differs from the node's previous one."""
        now = self._clock()
        before = self.latest.get(report.node)
        self.latest[report.node] = ReceivedReport(report, now)
        # A new leader's log may reach the generation in the report only just before it responds.
        if report.generation >= state.generation:
            self._extended_at[report.node] = now
        return before is None or _significant_fields(before.report) != _significant_fields(report)

    def track_redis_access(self, state: State) -> None:
        """Note which nodes cannot reach a primary that a live node reaches. Call this before `able_owners`."""
        accepted = {primary.run_id for primary in state.primaries}
        reached = {node: accepted.intersection(latest.report.run_ids) for node, latest in self.latest.items()}
        reachable = {run_id for node in self.live(state) for run_id in reached[node]}
        now = self._clock()
        for node, run_ids in reached.items():
            if reachable <= run_ids:
                self._cut_off_since.pop(node, None)
            elif node not in self._cut_off_since:
                # A node without partitions gets none until it reaches Redis.
                has_grace_period = not state.owners or node in state.owners
                self._cut_off_since[node] = now if has_grace_period else -inf

    def track_generation(self, state: State) -> None:
        """Start the timer of a new generation. Call this before `old_leases_left_ms`."""
        if state.generation != self._generation.value:
            self._generation = _FirstSeen(state.generation, self._clock())

    def track_delegation(self, state: State) -> None:
        """Start the timer of a shortened delegation. Call this before `outlived_delegation`."""
        is_shortened = state.delegation_most_ms() != state.setting("delegation_ms")
        if is_shortened and state.delegation_index != self._delegation.value:
            self._delegation = _FirstSeen(state.delegation_index, self._clock())

    def live(self, state: State) -> tuple[NodeId, ...]:
        """Registered nodes that reported within the setting owner_silent_ms."""
        since = self._clock() - state.setting("owner_silent_ms") / 1000
        return tuple(node for node in state.nodes if node in self.latest and self.latest[node].at >= since)

    def able_owners(self, state: State) -> tuple[NodeId, ...]:
        """Live nodes that can run the background tasks of partitions. This excludes nodes that could not reach a Redis
        primary for longer than owner_silent_ms while another live node could.

        A restart of Redis affects all nodes, so it takes no partition from its owner.
        """
        live = self.live(state)
        since = self._clock() - state.setting("owner_silent_ms") / 1000
        cut_off = {node for node, cut_off_at in self._cut_off_since.items() if cut_off_at < since}
        able = tuple(node for node in live if node not in cut_off)
        return able or live

    def voter_with_redis(self, state: State, voters: Collection[NodeId], *, must_be_accepted: bool) -> NodeId | None:
        """A live voter that is connected to Redis, according to its last report. With `must_be_accepted`, this must
        be a Redis that the cluster has accepted.
        """
        wanted = {primary.run_id for primary in state.primaries}
        for node in self.live(state):
            run_ids = self.latest[node].report.run_ids
            reached = wanted.intersection(run_ids) if must_be_accepted else run_ids
            if reached and node in voters:
                return node
        return None

    def opposing_nodes(self, run_id: str, seen: Collection[str], state: State) -> tuple[NodeId, ...]:
        """The live nodes that object to accepting the Redis process `run_id`. They still reach an accepted process that
        is not among those that the leader has `seen`. They are outvoted if more live nodes reach the new process.

        This is needed because a node with a wrong REDIS_URL may become leader, and must not move all others to its
        Redis.
        """
        left = {primary.run_id for primary in state.primaries} - {*seen}
        reports = {node: self.latest[node].report for node in self.live(state)}
        against = tuple(node for node, report in reports.items() if left.intersection(report.run_ids))
        in_favour = sum(run_id in report.run_ids for report in reports.values())
        return against if len(against) >= in_favour else ()

    def successors_of(self, replication_id: str, state: State) -> set[str]:
        """The replication ids of the promoted replicas of this primary to which live nodes are connected."""
        lineages = (lineage for node in self.live(state) for lineage in self.latest[node].report.lineages.values())
        return {lineage.current_id for lineage in lineages if replication_id and lineage.earlier_id == replication_id}

    def has_waited_for_reports(self, state: State) -> bool:
        """Whether every node has reported, or has had enough time to do so."""
        waited_s = self._clock() - self.taken_at
        return all(node in self.latest for node in state.nodes) or waited_s > state.setting("owner_silent_ms") / 1000

    def all_wait_for_in_sync(self, state: State) -> bool:
        """Whether every node that may grant locks has reported that it waits for the decided in-sync replicas."""
        since = self._clock() - state.delegation_most_ms() / 1000 * DRIFT_FACTOR
        granting = {node for node in state.nodes if self._last_extension(node) >= since}
        waiting = {node for node, latest in self.latest.items() if latest.report.in_sync_index >= state.in_sync_index}
        return granting <= waiting

    def working_with(self, state: State) -> list[NodeId]:
        """The live nodes that have reported the current generation."""
        return [node for node in self.live(state) if self.latest[node].report.generation == state.generation]

    def may_know_holds(self, state: State) -> list[NodeId]:
        """The nodes that are live, or whose leases of older generations may still run."""
        live = self.live(state)
        return [node for node in state.nodes if node in live or self._left_ms(node, state)]

    def granted_until(self, state: State, without: Collection[NodeId]) -> float:
        """The last moment at which the other nodes may have granted a lease that can still run; 0 if none can."""
        delegation_s = state.delegation_most_ms() / 1000 * DRIFT_FACTOR
        nodes = [node for node in state.nodes if node not in without and self._left_ms(node, state)]
        return max([0.0, *(self._last_extension(node) + delegation_s for node in nodes)])

    def old_leases_left_ms(self, state: State, without: Collection[NodeId] = ()) -> int:
        """How long leases of older generations can still run, at most, apart from those of the nodes in `without`.

        A node that works with the current generation has reported how long its own leases run. Any other node may have
        granted leases until its delegation ended, counted from its last report, and each lease can have the announced
        length. The node's clock may be slow and this one's fast, which is added to these times. Reported times already
        include this allowance.
        """
        adopted_lease_ms = state.generations[-1].hold_ms if state.generations else 0
        generation_age_s = self._generation.age_s(state.generation, self._clock())
        adopted_left_ms = ceil(adopted_lease_ms * DRIFT_FACTOR - generation_age_s * 1000)
        nodes_left_ms = [self._left_ms(node, state) for node in state.nodes if node not in without]
        return max(0, adopted_left_ms, *nodes_left_ms)

    def has_outlived_leases(self, node: NodeId, state: State) -> bool:
        """Whether all leases that `node` granted must have ended, whatever their generation. This stays true only
        for a node that gets no more delegation."""
        if state.have_leases_expired(node):
            return True
        return self._clock() - self._last_extension(node) > _lease_horizon_s(node, state)

    def _last_extension(self, node: NodeId) -> float:
        """The latest time at which any leader may have extended the node's delegation."""
        return self._extended_at.get(node, self.taken_at)

    def _left_ms(self, node: NodeId, state: State) -> int:
        """How long the node's leases of older generations can still run."""
        if state.have_leases_expired(node):
            return 0
        now = self._clock()
        latest = self.latest.get(node)
        if latest is not None and latest.report.generation == state.generation:
            left_s = latest.report.old_leases_ms / 1000 - (now - latest.at)
        else:
            left_s = _lease_horizon_s(node, state) - (now - self._last_extension(node))
        return max(0, ceil(left_s * 1000))

    def outlived_delegation(self, state: State) -> ChangeSetting | None:
        """The command that makes the nodes forget longer delegations than the current one; None while a lease granted
        under a longer one may run.

        A node with a longer delegation asked for it before the current one was decided, and so before this node knew of
        that decision.
        """
        longest_ms, decided_ms = state.delegation_most_ms(), state.setting("delegation_ms")
        if longest_ms == decided_ms:
            return None
        granted_ms = longest_ms + max((state.cover(node).lease_ms for node in state.nodes), default=0)
        if self._delegation.age_s(state.delegation_index, self._clock()) * 1000 <= granted_ms * DRIFT_FACTOR:
            return None
        return ChangeSetting("delegation_ms", decided_ms, expected=state.delegation_index)


def _lease_horizon_s(node: NodeId, state: State) -> float:
    """How long after the last extension of its delegation a node's leases can run."""
    return (state.delegation_most_ms() + state.cover(node).lease_ms) / 1000 * DRIFT_FACTOR


def _significant_fields(report: Report) -> tuple[object, ...]:
    return report.generation, report.shipped, report.loaded, report.redis, report.in_sync_index
