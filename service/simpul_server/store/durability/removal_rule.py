"""Decides whether a replica that has stopped confirming writes may leave the in-sync set. It does no I/O.

The replica may be silent because it is being promoted. Writes that the old primary acknowledged without it would then
be lost. So the rule needs reports from the replica and from the *electors*, which are the servers that could promote
it: the sentinels, or the primaries of a Redis Cluster. If REDIS_URL names one server, the electors are unknown, and a
promoted replica stays until that address has had time to move to it. All times are on the leader's steady clock.
"""

from collections.abc import Collection, Mapping
from math import inf
from typing import NamedTuple

PROMOTED_S = 15.0
"""How long a replica's own promotion keeps it in the set, because an operator may only have detached it. The objection
of an elector that has stopped responding counts for the same time."""
ADDRESS_MOVE_S = 60.0
"""How long the only address in REDIS_URL may take to move to a promoted replica."""
UNREACHABLE_S = 1.9
"""The same for a replica that cannot be asked, and may simply have died. It ends just before the leader's second pass
after the disconnection was noticed, so that no request outlasts `barrier.PATIENCE_S`."""
EXCUSED_AFTER_S = 6.0
"""From this long after a promotion, renewals of leases stop waiting for a replica that stays only because of it. A
default lease survives an outage of 14 s."""
CONTACT_AGE_S_MAX = 3.0
"""An elector's contact with the primary counts for this long. A sentinel pings once a second."""
LIVE_BEFORE_S = 5.0
"""A sentinel is *live* if it has responded since this long before the replica went silent. It may be cut off together
with the replica. One that fell silent earlier is taken to be dead or replaced."""


class MissingReplica(NamedTuple):
    """A member of the set that is disconnected or lags."""

    silent_since_s: float
    promoted_at_s: float = -inf
    """When it first reported that it is a primary."""
    successor_seen_s: float = -inf
    """When a node first reported a connection to any promoted replica of the same primary."""
    is_disconnected: bool = False
    refuses_connections: bool = False
    was_reachable: bool = False
    is_backup: bool = False
    last_contact_s: float | None = None
    """When it last confirmed something. For a new leader, this may be long before `silent_since_s`."""

    @property
    def has_exited(self) -> bool:
        return self.was_reachable and self.refuses_connections


class ElectorReport(NamedTuple):
    """What one elector knows about the primary."""

    at_s: float
    last_contact_s: float = -inf
    """When it last received something from its primary; -inf if it suspects that primary to be down."""
    names_other_primary: bool = False
    is_failing_over: bool = False
    epoch: int = 0
    """The number of the latest failover that a sentinel knows."""
    known_electors: int = 0
    """How many sentinels it knows, including itself. REDIS_URL may list fewer."""
    id: str = ""
    """The id of the sentinel that responded, if it may be read."""
    open_vote: int = 0
    """The epoch of a sentinel's last vote; 0 if that election is known to have ended."""


class SentinelContact(NamedTuple):
    """What this node knows about the sentinel at one address, from before the replica went silent."""

    id: str
    """Its address, if its id is unknown."""
    is_listed: bool = True
    """Whether REDIS_URL has this address. Otherwise it was learned from another sentinel."""
    last_response_s: float = -inf


class Obstacle(NamedTuple):
    """Why a replica must stay in the set."""

    reason: str
    is_objection: bool = True
    """False if nobody objects, but too few electors have confirmed the primary."""
    excuses_renewals: bool = False


def removal_obstacle(
    replica: MissingReplica,
    electors: Mapping[str, ElectorReport | None],
    sentinels: Mapping[str, SentinelContact],
    in_sync_min: int,
    now_s: float,
) -> Obstacle | None:
    """None if the replica may leave. `electors` has the latest report of each elector by address, or None."""
    if not electors:
        return _obstacle_behind_one_address(replica, now_s)
    reports = {address: report for address, report in electors.items() if report and report.at_s > now_s - PROMOTED_S}
    if objection := _objection(reports):
        return Obstacle(objection)
    unconfirmed = _obstacle_of_electors(replica, electors, reports, sentinels, in_sync_min=in_sync_min, now_s=now_s)
    if replica.promoted_at_s > now_s - PROMOTED_S:
        is_only_detached = unconfirmed is None and replica.promoted_at_s <= now_s - EXCUSED_AFTER_S
        return Obstacle("it has become a primary", excuses_renewals=is_only_detached)
    return unconfirmed


def _obstacle_of_electors(
    replica: MissingReplica,
    electors: Collection[str],
    reports: Mapping[str, ElectorReport],
    sentinels: Mapping[str, SentinelContact],
    *,
    in_sync_min: int,
    now_s: float,
) -> Obstacle | None:
    if replica.has_exited or replica.is_backup or not in_sync_min:
        return None

    contacts = {address: sentinels.get(address, SentinelContact(address)) for address in electors}
    if unconfirmed := ", ".join(_lacking_confirmations(replica, contacts, reports, now_s)):
        reason = f"{unconfirmed} could promote it, and did not confirm contact with the primary"
        if _is_election_open(reports):
            reason = f"the sentinels have begun an election, and {reason}"
        return Obstacle(reason, is_objection=False)
    return None


def _obstacle_behind_one_address(replica: MissingReplica, now_s: float) -> Obstacle | None:
    if replica.promoted_at_s > now_s - (PROMOTED_S if replica.has_exited else ADDRESS_MOVE_S):
        return Obstacle(
            f"it has become a primary, and the address in REDIS_URL has {ADDRESS_MOVE_S:g} s to move to it. If you "
            "have detached it by hand, stop that server, unless other programs use it. Next time, set its "
            "replica-priority to 0 first, and wait until it has left the set",
            excuses_renewals=replica.promoted_at_s <= now_s - EXCUSED_AFTER_S,
        )
    if replica.has_exited:
        return None
    if replica.successor_seen_s > now_s - ADDRESS_MOVE_S:
        return Obstacle(
            f"the address in REDIS_URL leads some nodes to a promoted replica, and has {ADDRESS_MOVE_S:g} s to move "
            "for the others",
            excuses_renewals=replica.successor_seen_s <= now_s - EXCUSED_AFTER_S,
        )
    if replica.is_disconnected and not replica.was_reachable and replica.silent_since_s > now_s - UNREACHABLE_S:
        return Obstacle("it has just disconnected, and cannot be asked whether it has become a primary")
    return None


def _is_election_open(reports: Mapping[str, ElectorReport]) -> bool:
    """Whether a sentinel has voted in an election that no known failover has completed."""
    latest_failover = max((report.epoch for report in reports.values()), default=0)
    return any(report.open_vote > latest_failover for report in reports.values())


def _lacking_confirmations(
    replica: MissingReplica, contacts: Mapping[str, SentinelContact], reports: Mapping[str, ElectorReport], now_s: float
) -> list[str]:
    """The addresses of the electors that have not confirmed the primary; empty if enough others have."""
    ids = {address: contact.id for address, contact in contacts.items()}
    ids |= {address: report.id for address, report in reports.items() if report.id}

    def distinct_electors(addresses: set[str]) -> int:
        return len({ids[address] for address in addresses})

    since_s = max(replica.silent_since_s, now_s - CONTACT_AGE_S_MAX)
    confirming = {
        address
        for address, report in reports.items()
        if report.last_contact_s >= since_s and not report.names_other_primary
    }
    live_since_s = min(replica.silent_since_s, replica.last_contact_s or inf) - LIVE_BEFORE_S
    live = {address for address, contact in contacts.items() if contact.last_response_s >= live_since_s}
    listed = {address for address, contact in contacts.items() if contact.is_listed}
    counted = listed | live
    known = max((report.known_electors for report in reports.values()), default=0)

    if _is_election_open(reports):
        # The winner needs no majority any more, and may be any sentinel that has not confirmed.
        confirming_ids = {ids[address] for address in confirming}
        return [address for address in contacts if address in counted and ids[address] not in confirming_ids]
    if distinct_electors(confirming) >= _confirmations_needed(distinct_electors(counted), known):
        return []
    # Learned sentinels overrule the listed ones only if most live sentinels have not confirmed.
    enough_listed_confirm = len(confirming & listed) >= _confirmations_needed(len(listed), known)
    half_of_live_confirm = 2 * distinct_electors(confirming) >= distinct_electors(live)
    if enough_listed_confirm and half_of_live_confirm:
        return []
    return [address for address in contacts if address in counted - confirming]


def _confirmations_needed(asked: int, known: int) -> int:
    """A majority of the electors that were asked. Half of all is enough, too: the other half cannot elect anybody."""
    majority_of_asked = asked // 2 + 1
    half_of_all = (max(asked, known) + 1) // 2
    return min(majority_of_asked, half_of_all)


def _objection(reports: Mapping[str, ElectorReport]) -> str:
    primary_epoch = max((report.epoch for report in reports.values() if not report.names_other_primary), default=0)
    for address, report in reports.items():
        # A sentinel names an earlier primary if it has missed the last failover, or is still completing it.
        if report.is_failing_over:
            is_completing = report.names_other_primary and report.epoch == primary_epoch
            if not is_completing:
                return f"{address} reports a failover"
        elif report.names_other_primary and report.epoch >= primary_epoch:
            return f"{address} reports another primary"
    return ""
