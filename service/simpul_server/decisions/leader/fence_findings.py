"""Interprets a partition's reply to fence.check."""

from typing import NamedTuple

from simpul_server.decisions.leader.loss_reason import MISSING, OLDER
from simpul_server.store.fence_format import closed_fence, generation_of
from simpul_server.store.scripts.script_reply import Reply


class Finding(NamedTuple):
    generation: int
    """The generation of the fence; 0 if the fence or a counter is missing."""
    why: str = ""
    """Why this indicates data loss, for `LossReason.note`; empty if it does not."""
    is_in_order: bool = False
    is_closed: bool = False
    other_cluster: str = ""
    """The cluster to which the data belongs, if that is not this one."""


def interpret(reply: Reply, generation: int) -> Finding:
    """`generation` is the one that the cluster has decided on."""
    if reply.code == "cluster_foreign":
        why = f"has the data of the adopted cluster {reply.cluster_id}"
        return Finding(generation_of(reply.fence), why, other_cluster=reply.cluster_id)
    if reply.code == "fence_missing":
        return Finding(0, MISSING)
    if reply.code != "fence_stale":
        return Finding(generation, is_in_order=True)
    if reply.fence == closed_fence(generation):
        return Finding(generation, is_in_order=True, is_closed=True)
    installed = generation_of(reply.fence)
    if installed == generation:
        return Finding(installed)
    newer = f"has data of generation {installed}, which this cluster has not decided yet"
    return Finding(installed, newer if installed > generation else OLDER)
