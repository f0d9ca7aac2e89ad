"""Show recent entries of the nodes' audit logs."""

from typing import Any

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.api.audit_log import AuditEntry
from simpul_server.api.caller import Caller
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.api.visibility import ALL_NAMES, Visibility, VisibleNames


class AuditPage(msgspec.Struct):
    """Recent entries of the audit logs."""

    entries: list[AuditEntry]
    """Entries since the start of each node, newest first. The logs themselves have more."""
    silent: list[str]
    """Nodes that did not respond. Their entries are missing."""


_TOPIC_FIELDS = ("topic", "to", "dead_letter_topic")
_CLUSTER_ACTIONS = ("/access/", "/cluster/", "/scripts/")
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
async def list_audit(access: AccessContext, visibility: Visibility, caller: Caller) -> AuditPage:
    """List recent actions on the cluster, and requests whose keys were refused."""
    entries, silent = await access.cluster_audit.latest()
    names = visibility.of(caller.access)
    shown = [
        entry if names == ALL_NAMES or _is_visible(entry, names) else _hidden(entry)
        for entry in _without_repeats(entries)
    ]
    return AuditPage(shown, [access.authority.member.name_of(node) for node in silent])


def _without_repeats(entries: list[AuditEntry]) -> list[AuditEntry]:
    """Merges the entries of a request that was repeated with its id into the newest. It is done if any of them is."""
    merged: dict[object, AuditEntry] = {}
    for position, entry in enumerate(entries):
        has_id = "request_id" in entry.about.get("request", {})
        identity = msgspec.json.encode([entry.key, entry.address, entry.action, entry.about]) if has_id else position
        if newer := merged.get(identity):
            outcome = "did" if entry.outcome == "did" else newer.outcome
            merged[identity] = msgspec.structs.replace(newer, outcome=outcome, times=newer.times + 1)
        else:
            merged[identity] = entry
    return list(merged.values())


def _is_visible(entry: AuditEntry, names: VisibleNames) -> bool:
    """Whether the caller sees every name in an entry. An action of an unknown kind is hidden."""
    if entry.outcome == "refused":
        return names.sees_scope(entry.about.get("allow", ""))
    request: dict[str, Any] = entry.about.get("request", {})
    if "resource" in request:
        return names.sees("lock", request["resource"])
    if "topic" in request:
        return all(names.sees("queue", request[field]) for field in _TOPIC_FIELDS if field in request)
    if entry.action.startswith("/cache/"):
        return names.sees("cache", request.get("tag") or request["prefix"])
    if "prefix" in request:
        return names.sees_tenant_prefix(request["prefix"])
    return entry.action.startswith(_CLUSTER_ACTIONS) and all(map(names.sees_scope, request.get("allow", ())))


def _hidden(entry: AuditEntry) -> AuditEntry:
    about = {field: entry.about[field] for field in ("code", "scope") if field in entry.about}
    return msgspec.structs.replace(entry, about={**about, "hidden": True})
