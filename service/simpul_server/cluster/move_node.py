"""Record that a node has another address."""

from typing import Annotated

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, NodeChanged, Url
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import MemberNotMoved, MemberUnknown


class MoveNodeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which node has moved, and where it is now."""

    url: Url
    """Earlier `SELF_URL` of the node, as shown by `GET /nodes`."""
    to: Annotated[str, msgspec.Meta(max_length=1024, pattern=r"^https?://[^\s/?#]+(/[^\s?#]*[^\s?#/])?$")]
    """New `SELF_URL` of the node."""


_URL = "http://127.0.0.1:8004"


@operation(
    DECIDED,
    name="moveNode",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    path="/cluster/move-node",
    errors=(*DECISION_ERRORS, MemberUnknown, MemberNotMoved),
    examples=(Example({"url": "http://127.0.0.1:8002", "to": _URL}, NodeChanged(True, _URL)),),
)
async def move_node(authority: Authority, request: MoveNodeRequest, caller: Caller) -> NodeChanged:
    """Change the address of a node. It keeps its folder, its vote and its locks. Stop it at its old address first."""
    await authority.move_member(request.url, request.to, by=caller.access.key_id)
    return NodeChanged(True, request.to)
