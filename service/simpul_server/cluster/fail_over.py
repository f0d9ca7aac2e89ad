"""Make another server of a replication group the primary."""

from typing import Annotated, Literal

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import FailoverMayLoseData, FailoverRefused, FieldInvalid
from simpul_server.settings.redis_url import server_address
from simpul_server.store.topology.primaries import Primaries


class FailOverRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which server becomes the primary."""

    address: Annotated[str, msgspec.Meta(max_length=2048)] = ""
    """One of the addresses in `REDIS_URL`. By default, the leader chooses an in-sync replica."""
    accept_loss: bool = False
    """Whether the server at `address` may lack acknowledged writes. The other servers then lose them, too."""
    request_id: RequestId | None = None


class PrimaryChosen(msgspec.Struct):
    """The choice is committed. Writes resume once the server is promoted, and has enough replicas."""

    ok: Literal[True]
    address: str
    """Address of the chosen server."""


@operation(
    DECIDED,
    name="failOver",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, FailoverRefused, FailoverMayLoseData),
    examples=(Example({"address": "b:6379"}, PrimaryChosen(True, "b:6379")),),
)
async def fail_over(
    primaries: Primaries, authority: Authority, request: FailOverRequest, caller: Caller
) -> PrimaryChosen:
    """Make another server of a replication group the primary."""
    if primaries.group is None:
        raise FailoverRefused(reason="this node's REDIS_URL names no replication group")
    try:
        address = server_address(request.address.strip()) if request.address else ""
    except ValueError as error:
        raise FieldInvalid(field="address", reason=f"is not the address of a server: {error}") from None
    if request.accept_loss and not address:
        raise FieldInvalid(field="accept_loss", reason="needs the address of the server whose data is to be kept")
    chosen = await authority.leader.fail_over(
        address, request.request_id, accepts_loss=request.accept_loss, by=caller.access.key_id
    )
    return PrimaryChosen(True, chosen)
