"""Create a key for a client."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.access.fields import Allow, Digest, KeyId, TimeMs, checked_scopes
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.replicated.commands import CreateKey
from simpul_server.error_registry import AccessKeysFull, TenantUnknown


class CreateKeyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The client of the key, and what the key allows."""

    name: Name
    """Name of the client. Keys with the same name and tenant belong to one client."""
    digest: Digest
    allow: Allow
    """Scopes, for example `queue:publish:orders/`."""
    tenant: KeyId | None = None
    """Tenant whose quotas the key uses. The scopes of the key must stay within the names of that tenant."""
    expires_at_ms: TimeMs = 0
    """Time when the key expires, in milliseconds since 1970; 0 for never."""
    request_id: RequestId | None = None


class KeyCreated(msgspec.Struct):
    """The key is created, and every node that could be reached accepts it from now on."""

    key_id: str
    """Id of the key. Clients send `simpul_<key_id>_<secret>`."""


DIGEST = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"


@operation(
    DECIDED,
    name="createKey",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, AccessKeysFull, TenantUnknown),
    examples=(
        Example({"name": "billing", "digest": DIGEST, "allow": ["queue:publish:orders/"]}, KeyCreated(DIGEST[:12])),
    ),
)
async def create_key(access: AccessContext, request: CreateKeyRequest, caller: Caller) -> KeyCreated:
    """Create a key for a client, with the given scopes. A repeat with the same digest does not create a second key."""
    encode_name("name", request.name)
    command = CreateKey(
        bytes.fromhex(request.digest),
        request.name,
        checked_scopes(request.allow),
        request.tenant or "",
        request.expires_at_ms,
    )
    decided = await access.decide(command, request.request_id, caller.access.key_id)
    return KeyCreated(decided["key_id"])
