"""Services shared by all operations on keys and tenants."""

from dataclasses import dataclass
from typing import Any

from simpul_server.access.cluster_audit import ClusterAudit
from simpul_server.access.keyring import Keyring
from simpul_server.api.audit_log import AuditLog
from simpul_server.api.quotas.tenant_use import Quotas
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.replicated.commands import Command
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import NodeOutdated

KEYS_SINCE = 4
"""The version of the log that added keys and tenants."""


@dataclass(frozen=True, slots=True)
class AccessContext:
    authority: Authority
    keyring: Keyring
    quotas: Quotas
    audit_log: AuditLog
    cluster_audit: ClusterAudit

    @property
    def state(self) -> State:
        return self.authority.member.machine.state

    async def decide(self, command: Command, request_id: str | None, by: str) -> dict[str, Any]:
        """Commit a command through Raft, and wait until all reachable nodes have applied it.

        `by` is the id of the caller's key. Raises NodeOutdated, and the errors of a Raft proposal.
        """
        if not self.state.access_index:
            # Only needed before the first such decision. After it, every node is known to understand them, even one
            # that is unreachable.
            await self._check_versions()
        decided = await self.authority.member.decisions.propose(command, request_id, by=by)
        await self.authority.catch_up.everywhere()
        return decided

    async def _check_versions(self) -> None:
        """Check that all nodes understand decisions about keys. Raises NodeOutdated."""
        nodes = await self.authority.leader.nodes()
        silent_ms = self.authority.member.machine.setting("owner_silent_ms")
        for member in self.authority.member.members.names:
            status = nodes.get(member)
            if status is None or status.since_report_ms > silent_ms or status.log_version < KEYS_SINCE:
                raise NodeOutdated(node=self.authority.member.name_of(member))
