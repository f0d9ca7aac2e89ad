"""Give a client a new secret while the old one is still valid."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.access.create_key import DIGEST, KeyCreated
from simpul_server.access.fields import Digest, KeyId, TimeMs
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.replicated.commands import RotateKey
from simpul_server.error_registry import AccessKeysFull, AccessKeyUnknown


class RotateKeyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which key to replace."""

    key_id: KeyId
    """Id of the old key. The new key has the same scopes."""
    digest: Digest
    old_expires_at_ms: TimeMs
    """Time when the old key expires, in milliseconds since 1970. It never expires later than before."""
    expires_at_ms: TimeMs = 0
    """Time when the new key expires, in milliseconds since 1970; 0 for never."""
    request_id: RequestId | None = None


@operation(
    DECIDED,
    name="rotateKey",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, AccessKeyUnknown, AccessKeysFull),
    examples=(
        Example(
            {"key_id": "60303ae22b99", "digest": DIGEST, "old_expires_at_ms": 1_790_000_000_000},
            KeyCreated(DIGEST[:12]),
        ),
    ),
)
async def rotate_key(access: AccessContext, request: RotateKeyRequest, caller: Caller) -> KeyCreated:
    """Give a client a new key with the same scopes as its old one. Both are valid until the old one expires."""
    digest = bytes.fromhex(request.digest)
    command = RotateKey(request.key_id, digest, request.expires_at_ms, request.old_expires_at_ms)
    decided = await access.decide(command, request.request_id, caller.access.key_id)
    return KeyCreated(decided["key_id"])
