"""Revoke a key."""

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
from simpul_server.decisions.replicated.commands import RevokeKey
from simpul_server.error_registry import AccessKeyUnknown


class RevokeKeyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which key to revoke."""

    key_id: KeyId
    """Id of the key."""
    request_id: RequestId | None = None


class KeyRevoked(msgspec.Struct):
    """The key is revoked."""

    key_id: str
    """Id of the key."""
    revoked: Literal[True] = True
    """Always true."""


@operation(
    DECIDED,
    name="revokeKey",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, AccessKeyUnknown),
    removal_targets=("key_id",),
    examples=(Example({"key_id": "60303ae22b99"}, KeyRevoked("60303ae22b99")),),
)
async def revoke_key(access: AccessContext, request: RevokeKeyRequest, caller: Caller) -> KeyRevoked:
    """Revoke a key. Every connected node refuses it within a second."""
    await access.decide(RevokeKey(request.key_id), request.request_id, caller.access.key_id)
    return KeyRevoked(request.key_id)
