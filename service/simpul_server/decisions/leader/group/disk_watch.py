"""Tracks which servers of a group have the data on their own disks. core/disks.py has the rule."""

from math import inf

import msgspec

from simpul_server.decisions.leader.group.core.disks import counted_members, has_data_on_disk, is_kept_out
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.replicated.commands import InSync
from simpul_server.decisions.replicated.standing import Standing
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import StoreDiskFailed, StoreLoading, StoreUnavailable
from simpul_server.keys import Partition
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.link import Link
from simpul_server.store.durability.persistence import Persistence, persistence_of
from simpul_server.store.durability.replica_probe import PENDING, Probe, Problem, ReplicaProber
from simpul_server.store.durability.replication import Replication
from simpul_server.store.fence_format import generation_of

FENCE_SAVED_S = 5.0
"""How long a fence may take to reach the disks. With `appendfsync everysec`, that is up to two seconds."""
_BELOW_MINIMUM = "Writes are refused, because too few replicas are connected and have the data on their disks."
"""A leader of 0.18.0 cannot read `is_below_minimum`. It clears this text, and so replaces the set that has the flag."""


class DiskWatch:
    """The `DiskRule` for one primary of a group. Its coroutines raise the store's errors."""

    def __init__(self, link: Link, prober: ReplicaProber, partition: Partition) -> None:
        self._link = link
        self._prober = prober
        self._partition = partition
        self._full_copies: int | None = None
        """How many the primary had begun at the last pass."""
        self._persistence = Persistence()
        """That of the primary, in this pass."""
        self._has_copy_begun = False
        """Whether that number has changed in this pass."""
        self._copied: dict[str, int] = {}
        """The replicas' offsets at the last pass."""
        self._suspects: dict[str, int] = {}
        """The members that may have got a full copy since their last probe, each with its offset before that."""
        self._verdicts: dict[str, bool] = {}
        """The results of `may_be_member` in this pass."""
        self._fenced_generation = 0
        self._fenced_at_s = inf

    async def require_primary_on_disk(self, state: State) -> None:
        if not state.is_promoting:
            return
        (info,) = await self._info("default")
        persistence, replication_ids = persistence_of(info), (info["master_replid"], info["master_replid2"])
        if not has_data_on_disk(info["run_id"], replication_ids, persistence, state):
            raise Refused(StoreDiskFailed() if persistence.has_rewrite_failed else StoreLoading())

    async def begin_pass(self, replication: Replication, state: State) -> None:
        """A member can lose its link and get a small full copy between two passes. The primary counts only how many it
        has begun, so every replica is then probed again. The first pass takes the earlier count from the log."""
        stats, persistence = await self._info("stats", "persistence")
        full_copies, self._persistence = int(stats.get("sync_full", 0)), persistence_of(persistence)
        earlier = _logged_full_copies(state) if self._full_copies is None else self._full_copies
        self._has_copy_begun = earlier not in (None, full_copies)
        if self._has_copy_begun:
            for member in counted_members(state):
                self._suspects.setdefault(member.address, self._copied.get(member.address, -1))
            for address in replication.copied:
                self._prober.forget(address)
        self._full_copies, self._copied, self._verdicts = full_copies, replication.copied, {}
        await self._note_fence(state)

    def may_be_member(self, address: str, probe: Probe, state: State) -> bool:
        if probe.problem in (Problem.UNREACHABLE, Problem.WRONG_SERVER):
            is_on_disk = any(member.address == address for member in counted_members(state))
        else:
            is_on_disk = probe.problem is not Problem.SYNCHRONIZING and self._is_proven(address, probe, state)
        if not is_on_disk and probe is not PENDING:
            self._prober.forget(address)  # so that the end of its rewrite is seen at once
        self._verdicts[address] = is_on_disk
        return is_on_disk

    def _is_proven(self, address: str, probe: Probe, state: State) -> bool:
        run_id = probe.run_id or probe.run_id_if_clock_ahead
        if is_kept_out(run_id, probe.persistence, self._persistence, state):
            return False
        has_new_backlog = probe.backlog_start > self._suspects.get(address, inf) + 1
        if has_new_backlog and not probe.persistence.is_current:
            return False
        self._suspects.pop(address, None)
        is_member = any(member.run_id == run_id for in_sync in state.in_sync for member in in_sync.replicas)
        if is_member and self._full_copies == _logged_full_copies(state):
            return True  # it may have been disconnected, but has continued from its offset
        return has_data_on_disk(run_id, probe.replication_ids, probe.persistence, state)

    def with_disk_state(self, in_sync: InSync, replication: Replication, state: State) -> InSync:
        """A member that is disconnected may come back with a full copy, and confirm writes that its disk lacks. So if
        the minimum keeps it in the set, nodes must acknowledge nothing. One that only lags is waited for."""
        counted = {member.address for member in counted_members(state)} - self._suspects.keys()
        lagging = counted.intersection(replication.copied) - self._verdicts.keys()
        proven = lagging | {address for address, is_on_disk in self._verdicts.items() if is_on_disk}
        before = state.in_sync_of(in_sync.primary)
        is_fence_saved = self._fenced_generation == state.generation and steady_s() - self._fenced_at_s >= FENCE_SAVED_S
        is_below_minimum = any(member.address not in proven for member in in_sync.replicas)
        is_count_due = not is_below_minimum and self._is_settled(in_sync)
        return msgspec.structs.replace(
            in_sync,
            blocked_reason=_BELOW_MINIMUM if is_below_minimum else in_sync.blocked_reason,
            is_below_minimum=is_below_minimum,
            full_copies=self._full_copies if is_count_due else _logged_full_copies(state),
            saved_generation=None if before is None or is_fence_saved else before.saved_generation,
        )

    def _is_settled(self, in_sync: InSync) -> bool:
        """Whether the log may get the count of full copies. Each member must have been online since it was read. And no
        member may be joining, because each change of the set delays that, and a copy can fail again and again."""
        return not self._has_copy_begun and not any(
            member.address in self._suspects or member.standing is Standing.JOINING for member in in_sync.replicas
        )

    async def _info(self, *sections: str) -> list[dict[str, str]]:
        replies = await self._link.execute_all([("INFO", section) for section in sections])
        for reply in replies:
            if not isinstance(reply, bytes):
                raise StoreUnavailable(address=self._link.address, reason=f"it refuses INFO ({reply})")
        return [fields_of(reply) for reply in replies]

    async def _note_fence(self, state: State) -> None:
        if self._fenced_generation != state.generation:
            fence = await self._link.execute("GET", self._partition.fence)
            if isinstance(fence, bytes) and generation_of(fence.decode(errors="replace")) == state.generation:
                self._fenced_generation, self._fenced_at_s = state.generation, steady_s()


def _logged_full_copies(state: State) -> int | None:
    """None during a promotion, because the set in the log is then that of another primary."""
    return None if state.is_promoting else next((in_sync.full_copies for in_sync in state.in_sync), None)
