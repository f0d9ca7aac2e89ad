"""Activates a staged script set."""

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import RequestId, Short
from simpul_server.decisions.authority import Authority
from simpul_server.scripts.fields import ACTIVATION_ERRORS, DECIDED_EXAMPLE, ScriptSetNamed


class ActivateRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which set to activate."""

    version: Short
    """Version of a staged set."""
    request_id: RequestId | None = None


@operation(
    DECIDED,
    name="activateScripts",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=ACTIVATION_ERRORS,
    examples=(Example({"version": "3f0c9a1b2d4e"}, DECIDED_EXAMPLE),),
)
async def activate(authority: Authority, request: ActivateRequest, caller: Caller) -> ScriptSetNamed:
    """Make every node use the scripts of a staged set from now on."""
    await authority.leader.activate(request.version, request.request_id, by=caller.access.key_id)
    return ScriptSetNamed(True, request.version)
