"""Returns to the previous script set."""

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import RequestId
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import ScriptSetFirst
from simpul_server.scripts.fields import ACTIVATION_ERRORS, DECIDED_EXAMPLE, ScriptSetNamed


class RollbackRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Returns to the set that was active before."""

    request_id: RequestId | None = None


@operation(
    DECIDED,
    name="rollBackScripts",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*ACTIVATION_ERRORS, ScriptSetFirst),
    examples=(Example({}, DECIDED_EXAMPLE),),
)
async def rollback(authority: Authority, request: RollbackRequest, caller: Caller) -> ScriptSetNamed:
    """Return to the script set that was active before."""
    return ScriptSetNamed(True, await authority.leader.go_back(request.request_id, by=caller.access.key_id))
