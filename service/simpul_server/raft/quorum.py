"""Counts majorities. These are pure functions. Any two majorities of the same members share a member (§5.2, §5.4)."""

from collections.abc import Iterable, Mapping
from enum import Enum

from simpul_server.raft.messages import NodeId


class Tally(Enum):
    """The state of an election."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


def majority(members: int) -> int:
    """The smallest size at which any two groups of `members` (>= 1) share a member."""
    return members // 2 + 1


def agreed_index(positions: Iterable[int]) -> int:
    """The highest index that a majority has reached, given one position for each member (§5.3, §5.4.2).

    This is used for the commit index (durable match indexes) and for ReadIndex (confirmed heartbeat rounds).
    """
    descending = sorted(positions, reverse=True)
    return descending[majority(len(descending)) - 1]


def tally(votes: Mapping[NodeId, bool], members: int) -> Tally:
    """Count the votes of one term. `votes` has at most one reply for each member, so a repeated reply adds nothing."""
    granted = sum(votes.values())
    needed = majority(members)
    if granted >= needed:
        return Tally.WON
    # The election is lost as soon as the remaining members cannot form a majority. The other replies are not needed.
    if members - (len(votes) - granted) < needed:
        return Tally.LOST
    return Tally.PENDING
