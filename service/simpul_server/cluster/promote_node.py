"""Give a node a vote."""

from typing import Annotated

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, NodeChanged, Url
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import MemberBehind, MemberNotReplaced, MemberUnknown, QuorumAtRisk


class PromoteNodeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which node should vote."""

    url: Url
    """`SELF_URL` of the node, as shown by `GET /nodes`."""
    in_place_of: Annotated[str, msgspec.Meta(max_length=2048)] = ""
    """URL of a voter that is permanently lost. It is removed as soon as the new node votes. It may be the same URL."""


_URL = "http://127.0.0.1:8004"


@operation(
    DECIDED,
    name="promoteNode",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, MemberUnknown, MemberBehind, MemberNotReplaced, QuorumAtRisk),
    examples=(Example({"url": _URL}, NodeChanged(True, _URL)),),
)
async def promote_node(authority: Authority, request: PromoteNodeRequest, caller: Caller) -> NodeChanged:
    """Turn a learner into a voter. Has no effect on a voter."""
    by = caller.access.key_id
    if request.in_place_of:
        await authority.leader.replace_member(request.in_place_of, request.url, by=by)
    else:
        await authority.leader.change_member("promote", request.url, by=by)
    return NodeChanged(True, request.url)
