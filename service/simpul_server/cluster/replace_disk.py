"""Allow a node to return after its disk was lost."""

from typing import Annotated, Literal

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId, Short
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import DiskInUse, DiskNotRegistered


class ReplaceDiskRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which disk is permanently lost."""

    url: Annotated[str, msgspec.Meta(min_length=1, max_length=2048)]
    """`SELF_URL` of the node."""
    lost: Short
    """Id of the lost disk, as shown for the node by `GET /cluster`."""
    request_id: RequestId | None = None


class DiskReplaced(msgspec.Struct):
    """The node may return with an empty disk."""

    ok: Literal[True]
    url: str
    """`SELF_URL` of the node."""


_URL = "http://127.0.0.1:8003"


@operation(
    DECIDED,
    name="replaceDisk",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, DiskInUse, DiskNotRegistered),
    examples=(Example({"url": _URL, "lost": "6f1c2a9b0d4e4a52b7f3c1d2e3f40516"}, DiskReplaced(True, _URL)),),
)
async def replace_disk(authority: Authority, request: ReplaceDiskRequest, caller: Caller) -> DiskReplaced:
    """Declare the disk of a node permanently lost, so that the node may return with an empty one."""
    await authority.leader.declare_lost(request.url, request.lost, request.request_id, by=caller.access.key_id)
    return DiskReplaced(True, request.url)
