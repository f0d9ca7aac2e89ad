"""Decides which primary to use if the only address in REDIS_URL can lead to several. It does no I/O.

A node leaves a working primary only for a successor: `better_primary`. The leader accepts no primary while a successor
or the accepted one outranks it and responds as a primary: `objection`.
"""

from collections.abc import Collection
from enum import IntEnum, auto
from typing import NamedTuple

from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.durability.removal_rule import ADDRESS_MOVE_S


class Observation(NamedTuple):
    """What one server has reported about itself."""

    identity: Incarnation
    was_promoted: bool
    cluster_id: str = ""
    generation: int = 0
    """That of its fence; 0 if it has none."""
    lacks_replicas: bool = False
    """Whether it refuses writes until a replica connects."""
    own_address: str = ""
    """Empty if it was reached through the address in REDIS_URL."""
    has_intact_set: bool = False
    """Whether it has in-sync replicas, and none of them is silent. A node knows this only of its connected server."""


class Accepted(NamedTuple):
    """What the log says about the accepted primary."""

    cluster_id: str = ""
    generation: int = 0
    run_id: str = ""
    replication_id: str = ""
    in_sync_run_ids: tuple[str, ...] = ()
    has_unverified_replicas: bool = False
    backup_run_ids: tuple[str, ...] = ()
    """The replicas that stay out of the in-sync set because of `replica-priority 0`."""


class Rank(IntEnum):
    """The order of primaries, the worst first. A *successor* is a process that was a replica of the accepted data, and
    was promoted. The two lower ranks of successors are those that an operator has probably only detached."""

    BEHIND = auto()
    """It is empty, or has an older generation."""
    BACKUP_SUCCESSOR = auto()
    """Writes did not wait for it, and Sentinel never promotes it."""
    LEVEL = auto()
    """A restarted server or a copy, with the current generation."""
    UNWRITABLE_SUCCESSOR = auto()
    """No replica follows it yet, and it needs one."""
    ACCEPTED = auto()
    SUCCESSOR = auto()


_UNPROVEN = (Rank.BEHIND, Rank.LEVEL)
"""Nothing shows that anybody has chosen such a server as the primary. So it never displaces another one."""


class Objection(NamedTuple):
    """Why the leader must not accept a primary yet."""

    rival: Observation | None
    """The primary that outranks it. None: it was replaced, and its successor may come back."""


def rank(server: Observation, accepted: Accepted) -> Rank:
    identity = server.identity
    if identity.is_same(accepted.run_id, accepted.replication_id):
        return Rank.ACCEPTED
    is_current = server.cluster_id == accepted.cluster_id and server.generation >= accepted.generation
    continues_data = is_current or identity.earlier_replication_id == accepted.replication_id
    is_successor = identity.run_id in accepted.in_sync_run_ids or (server.was_promoted and continues_data)
    if not is_successor:
        return Rank.LEVEL if is_current else Rank.BEHIND
    if identity.run_id in accepted.backup_run_ids:
        return Rank.BACKUP_SUCCESSOR
    # Only a node's connection to it shows the leader that an unverified replica was promoted.
    if server.lacks_replicas and not accepted.has_unverified_replicas:
        return Rank.UNWRITABLE_SUCCESSOR
    return Rank.SUCCESSOR


def eligible_primaries(
    connected: Observation, at_address: Collection[Observation], accepted: Accepted
) -> Collection[Observation]:
    """The servers whose rank counts when a node decides whether to leave the one that it is connected to.

    A restored copy that had its own failover has the same rank as the last of several promoted replicas. But such a
    series begins with a replica that falls silent.
    """
    if connected.has_intact_set and rank(connected, accepted) is Rank.ACCEPTED:
        return [server for server in at_address if _has_data_directly(server.identity, accepted)]
    return at_address


def better_primary(
    connected: Observation, at_address: Collection[Observation], accepted: Accepted
) -> Observation | None:
    """The server for which a node leaves the one that it is connected to; None if it stays."""
    best = _best_proven(eligible_primaries(connected, at_address, accepted), accepted)
    if best is None:
        return None
    own_rank, best_rank = rank(connected, accepted), rank(best, accepted)
    # Once the address has left the accepted primary, a successor of any rank is meant.
    is_better = best_rank is not Rank.ACCEPTED if own_rank is Rank.ACCEPTED else best_rank > own_rank
    return best if is_better else None


def is_undisputed(candidate: Observation, accepted: Accepted) -> bool:
    """Whether the leader may accept this primary without asking other servers."""
    return candidate.identity.run_id == accepted.run_id or rank(candidate, accepted) > Rank.LEVEL


def objection(
    candidate: Observation,
    others: Collection[Observation],
    accepted: Accepted,
    *,
    was_replaced: bool,
    since_contact_s: float,
    refused_for_s: float,
) -> Objection | None:
    """None if the leader may accept the candidate.

    `was_replaced`: it is the primary of an earlier generation. `since_contact_s`: how long ago a node last reached the
    accepted primary. `refused_for_s`: how long the leader has had objections since that contact.
    """
    if is_undisputed(candidate, accepted) or refused_for_s >= ADDRESS_MOVE_S:
        return None
    own_rank = rank(candidate, accepted)
    rivals = others
    if own_rank is not Rank.BEHIND:
        # If the address no longer leads to the accepted primary, the operator has moved it on purpose.
        rivals = [other for other in others if not other.own_address or rank(other, accepted) is not Rank.ACCEPTED]
    rival = _best_proven(rivals, accepted)
    if rival is not None and rank(rival, accepted) > own_rank:
        return Objection(rival)
    # An accepted primary that is silent or dead may come back with its disk. As a replica, it has given up its data.
    is_demoted = any(other.identity.run_id == accepted.run_id and other.identity.role == "slave" for other in others)
    if was_replaced and not is_demoted and since_contact_s < ADDRESS_MOVE_S:
        return Objection(None)
    return None


def _has_data_directly(identity: Incarnation, accepted: Accepted) -> bool:
    """Whether a server is the accepted primary, or has its data from that primary with no other in between."""
    is_known = identity.run_id in (accepted.run_id, *accepted.in_sync_run_ids)
    return is_known or identity.earlier_replication_id == accepted.replication_id


def _best_proven(servers: Collection[Observation], accepted: Accepted) -> Observation | None:
    primaries = (server for server in servers if server.identity.is_writable_primary)
    proven = (server for server in primaries if rank(server, accepted) not in _UNPROVEN)
    return max(proven, key=lambda server: rank(server, accepted), default=None)
