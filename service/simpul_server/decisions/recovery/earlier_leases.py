"""Leases that earlier processes of this node may have granted, and those of a former cluster whose data was taken over.

These leases may still run, and their holders rely on them. A node that was stopped regularly has stored its
leases. Without this record, the node assumes a lease of the announced length that was granted at the moment of its
start, because every earlier process of this node had ended by then.

A record of another boot may come from a snapshot of the disk. It counts only if the log shows that no process has run
since: each one replaces the node's announcement before it grants anything, and the record names the last it knew.
"""

import logging
from pathlib import Path

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.recovery import lease_file
from simpul_server.decisions.recovery.announcement import LeaseAnnouncement
from simpul_server.decisions.recovery.lease_file import LeaseRecord, LogPosition
from simpul_server.decisions.recovery.leases import DRIFT_FACTOR, Leases
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Cover
from simpul_server.error_registry import NotCommitted
from simpul_server.runtime.clock import steady_s

log = logging.getLogger("simpul.decisions")

CATCH_UP_S = 1.0


class EarlierLeases:
    def __init__(
        self,
        machine: DecisionMachine,
        decisions: Decisions,
        announcement: LeaseAnnouncement,
        leases: Leases,
        *,
        path: Path,
        is_disk_new: bool,
    ) -> None:
        self._machine = machine
        self._decisions = decisions
        self._announcement = announcement
        self._leases = leases
        self._path = path
        self._is_disk_new = is_disk_new
        self._started_at = steady_s()
        self._found: Cover | None = None
        """The announcement that the earlier processes left."""
        self.is_ready = False
        self._record = lease_file.read_and_delete(path)
        """The stored record, until it is loaded or rejected."""
        self.is_accounted = False
        """Whether `leases` covers all that earlier processes may have granted."""
        if self._record is not None and self._record.is_of_this_boot:
            self._record.load(leases)
            self._record, self.is_accounted = None, True

    async def take_into_account(self) -> None:
        """Take account of leases from earlier processes. Until this is done, nothing may be granted or announced,
        and no report may be sent. The known holds are complete as soon as `is_accounted` is true.

        Raises NotCommitted. Then it must be called again.
        """
        # This node may not have applied the latest announcement. That includes the one of an earlier attempt: to
        # propose it again would put a slow disk further behind.
        await self._decisions.confirm_read(CATCH_UP_S)
        if self._found is None:
            self._found = self._announcement.decided
            if not self.is_accounted and self._had_any():
                self._account_for_earlier_processes(self._found)
            self._record, self.is_accounted = None, True
        if self._had_any() and self._announcement.is_possible:
            await self._renew_announcement(self._found)
        elif not self._is_disk_new:
            self._announcement.invalidate()  # its first grant after it has registered outdates older records
        self.is_ready = True

    def _account_for_earlier_processes(self, found: Cover) -> None:
        if self._machine.state.have_leases_expired(self._announcement.node):
            return
        record = self._record
        if record is not None and record.position is not None and record.position == self._position():
            record.load_after_reboot(self._leases, self._started_at)
            return
        if record is not None:
            log.warning("%s is from an earlier boot and may be stale: recovering as after a crash", self._path)
        self._leases.forget(self._started_at + found.lease_ms / 1000 * DRIFT_FACTOR)

    def _position(self) -> LogPosition | None:
        if not self._announcement.is_possible:
            return None
        return LogPosition(self._machine.state.cluster_id, self._announcement.node, self._announcement.decided.index)

    def _had_any(self) -> bool:
        """Whether there were earlier processes. This includes a node whose disk was replaced."""
        return not self._is_disk_new or bool(self._machine.state.lost_disks)

    async def _renew_announcement(self, found: Cover) -> None:
        """Renews the announcement. A shorter announcement that an earlier process proposed could still be decided,
        while this process relies on the longer one. Any other announcement that is decided first makes the old proposal
        invalid."""
        if self._announcement.decided.index == found.index:
            await self._announcement.replace(found.lease_ms)
        if self._announcement.decided.index == found.index:
            raise NotCommitted(reason="no leader decided in time which leases this node may grant")

    async def adopt_leases(self, lease_ms: int) -> None:
        """Treat leases of a former cluster like this node's own. Every new generation then waits until they have ended,
        whatever happens to this node.

        Raises NotCommitted. Then it must be called again.
        """
        if not self.is_ready:
            raise NotCommitted(reason="the leader does not know yet which leases it granted before it was started")
        if self._announcement.node in self._machine.state.suspensions:
            raise NotCommitted(reason="the other nodes do not count the leader's leases again yet")
        self._leases.forget(steady_s() + lease_ms / 1000 * DRIFT_FACTOR)
        if lease_ms > self._announcement.lease_ms:
            await self._announcement.replace(lease_ms)
        if lease_ms > self._announcement.lease_ms or not self._announcement.is_possible:
            raise NotCommitted(reason="it was not decided in time how long leases of the former cluster run")

    def store(self) -> None:
        """Store the leases. Call this only when nothing more can be granted."""
        if self.is_accounted:
            lease_file.write(self._path, LeaseRecord.of(self._leases, self._position()))
        elif self._record is not None:
            lease_file.write(self._path, self._record)  # this process has granted nothing, so the next one can judge it
