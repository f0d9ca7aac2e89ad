"""Judges the observations of one Redis primary: has it lost data, and must its holds be restored?

Begin at `judge`. It combines where the process comes from (`origin_of`) with what its fences show (`compare_fences`).
A complete replica that took over is new, but has lost nothing. A Redis that came back empty lacks its fences.

A Redis that has lost a grant would issue the same token again, unless a new generation raises its counters. A needless
generation costs only a moment. So every new process needs one, even if nothing proves a loss.
"""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.partition import Installation, PartitionRecord
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.replicated.accepted import is_accepted_primary
from simpul_server.decisions.replicated.commands import Choice, Replica
from simpul_server.decisions.replicated.standing import Standing
from simpul_server.decisions.replicated.state import State
from simpul_server.keys import Partition
from simpul_server.store.connection.incarnation import Incarnation


class Origin(NamedTuple):
    """Where a primary's process comes from."""

    is_new: bool = False
    """Whether the cluster has not accepted this process yet."""
    was_complete: bool = False
    """Whether it was a replica that had every acknowledged write."""
    lacks_only_renewals: bool = False
    """The same, except that its leases may end too early: it was excused, or its clock is ahead. There is
    no loss to report, but the holds must be restored."""
    was_added: bool = False
    """Whether it has joined a Redis Cluster without replacing a primary. Its holds are restored all the same, because
    nothing proves that it has not restarted since it got its slots."""
    was_restarted_cleanly: bool = False
    """Whether `simpul up` stopped the accepted process with everything saved, and started this one on its files."""


class Fences(NamedTuple):
    """The findings at one primary, compared with this leader's records."""

    highest_generation: int
    regressed: tuple[Finding, ...]
    """Those that are older than what this leader has seen in the same partition."""
    unexplained: Mapping[Partition, Finding]
    """The other findings of a missing fence, or of one from another generation. `judge` decides if they show a loss."""


class Observation(NamedTuple):
    """Everything that a pass has read from one primary."""

    address: str
    partitions: tuple[Partition, ...]
    origin: Origin
    fences: Fences
    unchanged: Collection[Partition] = ()
    """Those of `fences.unexplained` that never got the current fence. They still match the findings that a leader
    stored in Redis before it proposed the current generation."""
    may_be_unreached: bool = False
    """Whether that leader could not reach all partitions."""
    has_token_rollback: bool = False
    """Whether a token counter has gone back, as when a virtual machine is reset to a snapshot."""
    clock_jump_ms: int | None = None


class Verdict(NamedTuple):
    address: str
    partitions: tuple[Partition, ...]
    origin: Origin
    highest_generation: int = 0
    """The highest generation in its fences."""
    losses: tuple[Finding, ...] = ()
    """The findings that prove a loss."""
    is_unfenced: bool = False
    """Whether a partition is known not to have got the fence of the current generation."""
    is_fence_ambiguous: bool = False
    """Whether a partition has an older fence, and the leader that began this generation may not have reached it. It may
    also have had the current fence, and lost it."""
    clock_jump_ms: int | None = None
    """How far its clock has jumped forwards, if it has."""

    @property
    def has_clock_jump(self) -> bool:
        return self.clock_jump_ms is not None

    @property
    def is_loss_certain(self) -> bool:
        """A server that was only restarted or replaced may also have lost nothing."""
        return bool(self.losses)

    @property
    def may_lack_holds(self) -> bool:
        """Whether it may have lost holds together with its data. Only a complete replica is known to have them."""
        return self.is_loss_certain or self.is_fence_ambiguous or (self.origin.is_new and not self.origin.was_complete)

    @property
    def needs_restoration(self) -> bool:
        return self.may_lack_holds or self.is_unfenced or self.has_clock_jump

    @property
    def needs_new_generation(self) -> bool:
        return self.origin.is_new or self.needs_restoration

    @property
    def is_intact(self) -> bool:
        """Whether there is no loss to report to the operator. The holds may be restored all the same."""
        origin = self.origin
        was_in_sync = origin.was_complete or origin.lacks_only_renewals
        has_kept_data = not origin.is_new or was_in_sync or origin.was_added or origin.was_restarted_cleanly
        return has_kept_data and not self.is_loss_certain and not self.is_fence_ambiguous


def judge(observed: Observation) -> Verdict:
    """A fence that is missing or older is a loss, unless the partition may never have had the current one."""
    losses = list(observed.fences.regressed)
    is_unfenced = is_fence_ambiguous = False
    for partition, finding in observed.fences.unexplained.items():
        if partition in observed.unchanged:
            is_unfenced = True
        elif finding.kind is Found.OLDER and observed.may_be_unreached:
            is_fence_ambiguous = True
        else:
            losses.append(finding)
    if observed.has_token_rollback:
        losses.append(Finding(Found.OLDER))  # a counter is below a token that a node has seen
    return Verdict(
        observed.address,
        observed.partitions,
        observed.origin,
        highest_generation=observed.fences.highest_generation,
        losses=tuple(losses),
        is_unfenced=is_unfenced,
        is_fence_ambiguous=is_fence_ambiguous,
        clock_jump_ms=observed.clock_jump_ms,
    )


def origin_of(primary: Incarnation, state: State, *, may_be_added: bool, was_restarted_cleanly: bool) -> Origin:
    """`may_be_added` is for Redis Cluster: no primary was replaced, and this node has never used this address."""
    if is_accepted_primary(primary, state.primaries):
        return Origin(was_restarted_cleanly=was_restarted_cleanly)
    if state.group is not None:
        return _origin_in_group(primary, state, state.group.choice, was_restarted_cleanly=was_restarted_cleanly)
    members = _former_in_sync_set(primary, state)
    standings = [member.standing for member in members if member.known_run_id == primary.run_id]
    return Origin(
        is_new=True,
        was_complete=any(standing.is_complete for standing in standings),
        lacks_only_renewals=Standing.EXCUSED_WAS_COMPLETE in standings,
        was_added=may_be_added and primary.has_both_ids,
        was_restarted_cleanly=was_restarted_cleanly,
    )


def compare_fences(findings: Mapping[Partition, Finding], records: Records, decided_generation: int) -> Fences:
    regressed: list[Finding] = []
    unexplained: dict[Partition, Finding] = {}
    for partition, finding in findings.items():
        if not finding.suggests_loss:
            continue
        if finding.generation < records[partition].highest_found:
            regressed.append(finding)
        elif not _is_expected(finding, records[partition], decided_generation):
            unexplained[partition] = finding
    highest = max((finding.generation for finding in findings.values()), default=0)
    return Fences(highest, tuple(regressed), unexplained)


def _is_expected(finding: Finding, record: PartitionRecord, decided_generation: int) -> bool:
    """Whether the partition still awaits the fence of a generation that this leader has begun. That generation then
    covers whatever it has lost.

    Suppose that the reply to the installation was lost. The partition may have got the fence, issued tokens, and then
    been emptied. So after a lost reply, an older fence is expected, but a missing one is not.
    """
    if not record.awaits_fence or finding.generation >= decided_generation:
        return False
    return record.installation is Installation.PENDING or finding.generation > 0


def _origin_in_group(primary: Incarnation, state: State, choice: Choice, *, was_restarted_cleanly: bool) -> Origin:
    """In a replication group, the leader's choice records whether the process had every acknowledged write.

    The in-sync set alone would not show that: the process may be the old primary itself, or have followed a server
    whose promotion failed.
    """
    replication_ids = (primary.earlier_replication_id, primary.replication_id)  # the latter if it was promoted before
    is_chosen = primary.run_id == choice.run_id and choice.replication_id in replication_ids
    members = [replica for in_sync in state.in_sync for replica in in_sync.replicas if replica.run_id == primary.run_id]
    is_complete = is_chosen and choice.is_complete
    ends_leases_early = any(replica.is_clock_ahead for replica in members)
    return Origin(
        is_new=True,
        was_complete=is_complete and not ends_leases_early,
        lacks_only_renewals=is_complete and ends_leases_early,
        was_restarted_cleanly=was_restarted_cleanly,
    )


def _former_in_sync_set(promoted: Incarnation, state: State) -> list[Replica]:
    """The in-sync replicas of the primary whose data this one continues."""
    return [
        replica
        for in_sync in state.in_sync
        if promoted.has_both_ids and in_sync.replication_id == promoted.earlier_replication_id
        for replica in in_sync.replicas
    ]


def is_no_primary_replaced(state: State, records: Records, serving_run_ids: frozenset[str]) -> bool:
    """In a Redis Cluster, a failover or a restart takes all partitions from a process. If none has lost them, a new
    process was added."""
    served_before = records.serving_run_ids or {primary.run_id for primary in state.primaries}
    return served_before <= serving_run_ids
