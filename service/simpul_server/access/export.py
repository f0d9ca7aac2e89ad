"""Export what operators have stored in the Raft log: keys, tenants and cluster settings."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.access.create_key import DIGEST
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.decisions.member import Member
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import State
from simpul_server.raft.messages import EntryKind

FORMAT = 1


class ExportedTenant(msgspec.Struct):
    """A tenant, as a request of `POST /access/set-tenant`."""

    tenant: str
    """Name of the tenant."""
    prefix: str
    """Prefix of the names that belong to the tenant."""
    requests_per_s: int
    """Requests per second that its keys may send to each node; 0 for no limit."""
    parked_max: int
    """Number of requests of its keys that may wait on each node at a time; 0 for no limit."""


class ExportedKey(msgspec.Struct):
    """A key, as a request of `POST /access/create-key`."""

    name: str
    """Name of the client."""
    digest: str
    """SHA-256 of the secret, in hexadecimal."""
    allow: tuple[str, ...]
    """Scopes of the key."""
    tenant: str | None
    """Tenant whose quotas the key uses."""
    expires_at_ms: int
    """Time when the key expires, in milliseconds since 1970; 0 for never."""


class ClusterExport(msgspec.Struct):
    """The keys, tenants and settings of a cluster. `simpul cluster import` reads this."""

    format: int
    """Version of this document."""
    cluster_id: str
    """Id of the cluster."""
    tenants: list[ExportedTenant]
    """All tenants, by name."""
    keys: list[ExportedKey]
    """All keys, oldest first."""
    are_keys_enforced: bool
    """Whether `POST /access/enforce-keys` has made keys mandatory on every node."""
    settings: dict[str, int]
    """The cluster settings that were changed."""


@read(
    "/access/export",
    name="exportAccess",
    needs=(Need("cluster:operate"),),
    example=ClusterExport(
        FORMAT,
        "6f1c2a9b0d4e4a52b7f3c1d2e3f40516",
        [ExportedTenant("shop", "shop/", 500, 0)],
        [ExportedKey("billing", DIGEST, ("queue:publish:shop/",), "shop", 0)],
        False,
        {"lock_history": 1},
    ),
    asks_redis=False,
)
async def export(access: AccessContext) -> ClusterExport:
    """Export the keys as digests, the tenants and the cluster settings. They come from this node's copy of the log, so
    the last node of a cluster that has lost its majority still responds to the root key."""
    state = _state_at_end_of_log(access.authority.member)
    return ClusterExport(
        format=FORMAT,
        cluster_id=state.cluster_id,
        tenants=[
            ExportedTenant(name, tenant.prefix, tenant.requests_per_s, tenant.parked_max)
            for name, tenant in sorted(state.tenants.items())
        ],
        keys=[
            ExportedKey(key.name, key.digest.hex(), key.scopes, key.tenant or None, key.expires_at_ms)
            for key in state.access_keys.values()
        ],
        are_keys_enforced=state.are_keys_enforced,
        settings=dict(state.settings),
    )


def _state_at_end_of_log(member: Member) -> State:
    """The state with the entries that this node has not applied yet. They may be committed: a node that restarts
    without a majority does not learn that of its last ones."""
    log, applied = member.runner.core.log, member.runner.applied
    if not log.base <= applied < log.last:
        return member.machine.state
    copy = DecisionMachine()
    copy.restore(member.machine.save())
    for entry in log.entries[applied - log.base :]:
        if entry.kind is EntryKind.NORMAL:
            copy.apply(entry.index, entry.data)
    return copy.state
