"""The result of one pass of the reconciler, which the leader logs and sends to the nodes."""

from typing import NamedTuple

from simpul_server.decisions.node.reports import Refusal
from simpul_server.errors import SimpulError


class Mismatch(NamedTuple):
    """Why Redis did not match the log after a pass. The defaults mean that it did."""

    description: str = ""
    """For people. It is never empty if `foreign_cluster` or `refusal` is set."""
    foreign_cluster: str = ""
    """The other cluster whose data Redis has."""
    refusal: SimpulError | None = None
    """The error that keeps the leader from writing the fence to any primary, such as a lack of replicas."""
    partial_refusals: tuple[Refusal, ...] = ()
    """In a Redis Cluster: such errors of single primaries, while others work. A pass that fails early keeps them."""

    @property
    def has_any_refusal(self) -> bool:
        return self.refusal is not None or bool(self.partial_refusals)
