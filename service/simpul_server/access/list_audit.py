"""Show recent entries of the nodes' audit logs."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.api.audit_log import AuditEntry
from simpul_server.api.read import read
from simpul_server.api.scope import Need


class AuditPage(msgspec.Struct):
    """Recent entries of the audit logs."""

    entries: list[AuditEntry]
    """Entries since the start of each node, newest first. The logs themselves have more."""
    silent: list[str]
    """Nodes that did not respond. Their entries are missing."""


_PURGE = AuditEntry(
    "n1", "2026-12-22T18:19:23.000+00:00", "did", "b7k2", "10.0.0.9", "/queue/purge", {"request": {"topic": "t"}}
)


@read(
    "/audit",
    name="listAudit",
    needs=(Need("cluster:read"),),
    example=AuditPage([_PURGE], []),
    asks_redis=False,
)
async def list_audit(access: AccessContext) -> AuditPage:
    """List recent actions on the cluster, and requests whose keys were refused."""
    entries, silent = await access.cluster_audit.latest()
    return AuditPage(entries, [access.authority.member.name_of(node) for node in silent])
