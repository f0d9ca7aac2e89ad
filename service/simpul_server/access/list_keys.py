"""List all keys, and clients without a key."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.access.keyless import Keyless
from simpul_server.api.caller import Caller
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.api.visibility import Visibility


class KeyAbout(msgspec.Struct):
    """A key, without its secret."""

    key_id: str
    """Id of the key."""
    name: str
    """Name of the client."""
    allow: tuple[str, ...]
    """Scopes of the key. A prefix that the caller's scopes do not cover is a pseudonym."""
    tenant: str | None
    """Tenant whose quotas the key uses."""
    created_at_ms: int
    """Time when the key was created, in milliseconds since 1970."""
    expires_at_ms: int | None
    """Time when the key expires, in milliseconds since 1970; null for never."""
    first_expires_at_ms: int | None
    """Time when the key was to expire when it was created; null for never. A rotation ends it earlier."""


class KeyList(msgspec.Struct):
    """Keys of the cluster."""

    are_enforced: bool
    """Whether this node requires a key for every request."""
    keys: list[KeyAbout]
    """All keys, oldest first."""
    without_key: list[Keyless]
    """Clients that sent requests to this node without a key, the latest first. They are counted as long as the cluster
    has keys."""
    without_key_by_node: dict[str, list[Keyless] | None] = {}
    """The same for all nodes, by URL; null for a node that does not respond. Empty if the cluster has no keys, or this
    node requires one."""


@read(
    "/access/keys",
    name="listKeys",
    needs=(Need("cluster:read"),),
    example=KeyList(
        False,
        [KeyAbout("60303ae22b99", "billing", ("queue:publish:orders/",), None, 1_790_000_000_000, None, None)],
        [Keyless("127.0.0.1", 12, "/queue/publish", 800)],
    ),
    asks_redis=False,
)
async def list_keys(access: AccessContext, visibility: Visibility, caller: Caller) -> KeyList:
    """List all keys of the cluster, and the clients that still use this node without a key."""
    names = visibility.of(caller.access)
    keys = [
        KeyAbout(
            key_id=key_id,
            name=key.name,
            allow=tuple(map(names.shown_scope, key.scopes)),
            tenant=key.tenant or None,
            created_at_ms=key.created_at_ms,
            expires_at_ms=key.expires_at_ms or None,
            first_expires_at_ms=key.first_expires_at_ms or None,
        )
        for key_id, key in access.state.access_keys.items()
    ]
    is_open, keyless = access.keyring.is_open, access.keyring.keyless
    by_node = await keyless.of_all_nodes(access.authority.member) if keys and is_open else {}
    return KeyList(not is_open, keys, keyless.latest(), by_node)
