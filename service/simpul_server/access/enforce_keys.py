"""Require a key for every request, even on nodes that are open to their own machine."""

import msgspec

from simpul_server.access.context import AccessContext
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.replicated.commands import EnforceKeys


class EnforceKeysRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Whether every request needs a key."""

    enforce: bool
    """`false`: nodes that are open to their own machine need no keys again."""
    request_id: RequestId | None = None


class KeysEnforced(msgspec.Struct):
    """The change is committed."""

    enforce: bool
    """Whether every request needs a key."""


@operation(
    DECIDED,
    name="enforceKeys",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=DECISION_ERRORS,
    examples=(Example({"enforce": False}, KeysEnforced(False)),),
)
async def enforce_keys(access: AccessContext, request: EnforceKeysRequest, caller: Caller) -> KeysEnforced:
    """Require a key for every request from now on, or stop requiring it."""
    await access.decide(EnforceKeys(request.enforce), request.request_id, caller.access.key_id)
    return KeysEnforced(request.enforce)
