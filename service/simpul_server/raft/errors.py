"""Errors of the core: refused requests, and states in which it cannot continue."""

from enum import Enum

from simpul_server.raft.messages import NodeId


class RaftError(Exception):
    """The base class of all errors of this package."""


class ConfigError(RaftError):
    """A setting breaks a rule. The message names it."""


class CorruptState(RaftError):
    """The stored state contradicts itself or what this member has acknowledged.

    To continue could undo a committed entry. The process must end, and an operator must investigate.
    """


class InvariantBroken(RaftError):
    """A rule of Raft was broken, for example by two leaders of a term, or by the acknowledgement of something that was
    never sent.

    To continue could undo a committed entry. If a message was the reason, it is dropped; otherwise the process must
    end.
    """


class Refused(RaftError):
    """A request was not accepted and certainly has no effect. It is safe to send it again."""


class NotLeader(Refused):
    """Only the leader accepts this request. `leader` is the one that this member knows, or None."""

    def __init__(self, leader: NodeId | None) -> None:
        super().__init__(f"not the leader; leader is {leader or 'unknown'}")
        self.leader = leader


class Transferring(Refused):
    """Leadership is being handed over to `to` (thesis §3.10). Try again after an election timeout."""

    def __init__(self, to: NodeId) -> None:
        super().__init__(f"leadership is being transferred to {to}")
        self.to = to


class TooLarge(Refused):
    """The data of one proposal exceeds the limit for entries. It will never be accepted."""

    def __init__(self, size_bytes: int, limit_bytes: int) -> None:
        super().__init__(f"proposal of {size_bytes} bytes exceeds the limit of {limit_bytes} bytes")
        self.size_bytes = size_bytes
        self.limit_bytes = limit_bytes


class BacklogFull(Refused):
    """Too many requests wait for a majority already. Send fewer, and try again."""

    def __init__(self, waiting: int, limit: int, unit: str) -> None:
        super().__init__(f"{waiting} {unit} wait for a majority; the limit is {limit} {unit}")
        self.waiting = waiting
        self.limit = limit
        self.unit = unit


class UnknownMember(Refused):
    """A request names a node that is not a member, or not of the required kind."""

    def __init__(self, node: NodeId) -> None:
        super().__init__(f"{node} is not a member")
        self.node = node


class Obstacle(Enum):
    """Why the members cannot be changed now."""

    TERM_NOT_OPEN = "the leader has not committed an entry of its term yet"
    CHANGING = "the change before this one is not committed yet"
    IS_MEMBER = "it is a member already"
    NOT_CAUGHT_UP = "it lacks too much of the log"
    NO_QUORUM = "too few of the resulting voters are reachable from the leader"
    LEADS = "it is the leader"


class ChangeRefused(Refused):
    """The members were not changed. TERM_NOT_OPEN and CHANGING are temporary."""

    def __init__(self, node: NodeId, obstacle: Obstacle) -> None:
        super().__init__(f"{node} cannot be added, promoted or removed: {obstacle.value}")
        self.node = node
        self.obstacle = obstacle
