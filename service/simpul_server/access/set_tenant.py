"""Set the quotas that the keys of a tenant share."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.access.context import AccessContext
from simpul_server.access.fields import KeyId
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.replicated.commands import SetTenant

Quota = Annotated[int, Meta(ge=0, le=1_000_000)]


class SetTenantRequest(msgspec.Struct, forbid_unknown_fields=True):
    """A tenant and its quotas."""

    tenant: KeyId
    """Name of the tenant."""
    prefix: Name
    """Prefix of the names of its locks, topics and cache keys. It cannot change while the tenant has keys."""
    requests_per_s: Quota = 0
    """Requests per second that its keys may send to each node; 0 for no limit."""
    parked_max: Quota = 0
    """Number of requests of its keys that may wait on each node at a time; 0 for no limit."""
    request_id: RequestId | None = None


class TenantSet(msgspec.Struct):
    """The quotas are set, and apply on every node."""

    tenant: str
    """Name of the tenant."""


@operation(
    DECIDED,
    name="setTenant",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=DECISION_ERRORS,
    examples=(Example({"tenant": "shop", "prefix": "shop/", "requests_per_s": 500}, TenantSet("shop")),),
)
async def set_tenant(access: AccessContext, request: SetTenantRequest, caller: Caller) -> TenantSet:
    """Create a tenant, or change its quotas."""
    encode_name("prefix", request.prefix)
    command = SetTenant(request.tenant, request.prefix, request.requests_per_s, request.parked_max)
    await access.decide(command, request.request_id, caller.access.key_id)
    return TenantSet(request.tenant)
