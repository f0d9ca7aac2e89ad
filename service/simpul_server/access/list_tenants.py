"""List tenants, their quotas, and their use of this node."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.api.caller import Caller
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.api.visibility import Visibility


class TenantAbout(msgspec.Struct):
    """A tenant."""

    tenant: str
    """Name of the tenant."""
    prefix: str
    """Prefix of the names that belong to the tenant; a pseudonym if the caller's scopes do not cover it."""
    requests_per_s: int | None
    """Requests per second that its keys may send to each node; null for no limit."""
    parked_max: int | None
    """Number of requests of its keys that may wait on each node at a time; null for no limit."""
    parked: int
    """Number of its requests that wait on this node now."""
    refused: int
    """Number of its requests that this node refused because of a quota."""


class TenantList(msgspec.Struct):
    """The tenants of the cluster."""

    tenants: list[TenantAbout]
    """All tenants, by name."""


@read(
    "/tenants",
    name="listTenants",
    needs=(Need("cluster:read"),),
    example=TenantList([TenantAbout("shop", "shop/", 500, None, 3, 0)]),
    asks_redis=False,
)
async def list_tenants(access: AccessContext, visibility: Visibility, caller: Caller) -> TenantList:
    """List all tenants with their quotas and their use of this node."""
    names = visibility.of(caller.access)
    return TenantList(
        [
            TenantAbout(
                name,
                tenant.prefix if names.sees_tenant_prefix(tenant.prefix) else names.pseudonym(tenant.prefix),
                tenant.requests_per_s or None,
                tenant.parked_max or None,
                access.quotas.of(name).parked["requests"],
                access.quotas.of(name).refused,
            )
            for name, tenant in sorted(access.state.tenants.items())
        ]
    )
