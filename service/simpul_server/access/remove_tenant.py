"""Remove a tenant that has no keys any more."""

from typing import Literal

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.access.fields import KeyId
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.replicated.commands import RemoveTenant
from simpul_server.error_registry import TenantUnknown


class RemoveTenantRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which tenant to remove."""

    tenant: KeyId
    """Name of the tenant."""
    request_id: RequestId | None = None


class TenantRemoved(msgspec.Struct):
    """The tenant is removed."""

    tenant: str
    """Name of the tenant."""
    removed: Literal[True] = True
    """Always true."""


@operation(
    DECIDED,
    name="removeTenant",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, TenantUnknown),
    removal_targets=("tenant",),
    examples=(Example({"tenant": "shop"}, TenantRemoved("shop")),),
)
async def remove_tenant(access: AccessContext, request: RemoveTenantRequest, caller: Caller) -> TenantRemoved:
    """Remove a tenant that has no keys any more. Its locks, messages and values stay."""
    await access.decide(RemoveTenant(request.tenant), request.request_id, caller.access.key_id)
    return TenantRemoved(request.tenant)
