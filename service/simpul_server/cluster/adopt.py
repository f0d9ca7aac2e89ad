"""Take over the data of a cluster that no longer exists."""

from typing import Annotated, Literal

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId, Short
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.replicated.commands import AdoptData
from simpul_server.error_registry import ClusterForeign, FieldInvalid
from simpul_server.limits import LEASE_MS_MAX
from simpul_server.store.topology.primaries import Primaries


class AdoptRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which data to take over."""

    cluster_id: Short
    """Id of the cluster whose data is in Redis."""
    quarantine_ms: Annotated[int, msgspec.Meta(ge=0, le=LEASE_MS_MAX)]
    """Milliseconds for which a lease granted by that cluster may still run; 0 if its Redis lost nothing."""
    request_id: RequestId | None = None


class Adopted(msgspec.Struct):
    """The data now belongs to this cluster."""

    ok: Literal[True]
    cluster_id: str
    """Id of the cluster that had the data before."""


_ID = "6f1c2a9b0d4e4a52b7f3c1d2e3f40516"


@operation(
    DECIDED,
    name="adoptData",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=DECISION_ERRORS,
    examples=(Example({"cluster_id": _ID, "quarantine_ms": 60000}, Adopted(True, _ID)),),
)
async def adopt(primaries: Primaries, authority: Authority, request: AdoptRequest, caller: Caller) -> Adopted:
    """Take over the data in Redis of another cluster that is permanently lost."""
    member = authority.member
    state = member.machine.state
    refusals = [link.refusal for link in primaries.links]
    found = {refusal.fields["cluster_id"] for refusal in refusals if isinstance(refusal, ClusterForeign)}
    # Only ids found in Redis are accepted, because the log keeps every id for ever and has room for few.
    if request.cluster_id not in {*found, *state.adopted, state.cluster_id}:
        reason = "is not the id of a cluster whose data Redis holds: see GET /readyz"
        raise FieldInvalid(field="cluster_id", reason=reason)
    command = AdoptData(request.cluster_id, request.quarantine_ms)
    result = await member.decisions.propose(command, request.request_id, by=caller.access.key_id)
    return Adopted(True, result["cluster_id"])
