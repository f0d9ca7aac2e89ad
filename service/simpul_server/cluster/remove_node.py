"""Remove a node from the cluster."""

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, NodeChanged, Url
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import MemberUnknown, QuorumAtRisk


class RemoveNodeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which node to remove."""

    url: Url
    """`SELF_URL` of the node, as shown by `GET /nodes`."""


_URL = "http://127.0.0.1:8004"


@operation(
    DECIDED,
    name="removeNode",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, MemberUnknown, QuorumAtRisk),
    removal_targets=("url",),
    examples=(Example({"url": _URL}, NodeChanged(True, _URL)),),
)
async def remove_node(authority: Authority, request: RemoveNodeRequest, caller: Caller) -> NodeChanged:
    """Remove a node from the cluster, even if it is permanently lost. If it still runs, stop it first."""
    await authority.leader.change_member("remove", request.url, by=caller.access.key_id)
    return NodeChanged(True, request.url)
