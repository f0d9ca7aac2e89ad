"""Whether the sentinels could agree on a failover, and whether a node reaches all of them. It does no I/O."""

from collections.abc import Collection, Mapping
from math import inf
from typing import NamedTuple

from simpul_server.store.durability.removal_rule import SentinelContact
from simpul_server.store.topology.sentinel_roster import Views
from simpul_server.store.topology.sentinel_view import SentinelView

OMISSION_ACTION = (
    "List each sentinel in REDIS_URL, or allow +sentinel|myid and +sentinel|sentinels and let the sentinels announce "
    "addresses that the nodes can reach. If sentinels were removed, run `SENTINEL RESET <name>` on the others, "
    "30 s apart, and only while the primary and all replicas work: docs/operate/runbook.md#remove-a-sentinel."
)
_OMISSION_EFFECT = "A network partition can lose acknowledged writes, and a lost host can stop writes."


class SentinelHealth(NamedTuple):
    available: int
    """Sentinels that this node has never reached count as available, unless REDIS_URL lists them."""
    needed: int
    unreachable: list[str]
    omission: str
    """A warning about sentinels that are neither listed nor learned; empty if there are none."""


def health_of(views: Views, contacts: Mapping[str, SentinelContact]) -> SentinelHealth:
    responses = [view for view in views.values() if view]
    responding = {view.id or address for address, view in views.items() if view}
    named_by_peers = {peer.id for view in responses for peer in view.peers or ()}
    unreachable = {
        contact.id: address
        for address, contact in contacts.items()
        if contact.id not in responding and (contact.is_listed or contact.id in named_by_peers)
    }
    known = max((view.sentinels for view in responses), default=len(unreachable))
    # A failover needs both the configured quorum and a majority.
    needed = max(known // 2 + 1, min((view.quorum for view in responses), default=0))
    available = max(len(responding), known - len(unreachable))
    omission = _omission_warning(responses, contacts, known)
    return SentinelHealth(available, needed, list(unreachable.values()), omission)


def _omission_warning(responses: Collection[SentinelView], contacts: Mapping[str, SentinelContact], known: int) -> str:
    ids = {contact.id for contact in contacts.values()}
    if all(view.peers is None for view in responses):
        if known <= len(ids):
            return ""
        cause = "they refuse SENTINEL MYID or SENTINEL SENTINELS"
        return f"REDIS_URL names {len(ids)} of {known} sentinels, and {cause}. {_OMISSION_EFFECT}"
    peers = [peer for view in responses for peer in view.peers or ()]
    omitted = {
        peer.id: peer.address
        for peer in peers
        if peer.last_contact_s > -inf and peer.id not in ids and peer.address not in contacts
    }
    # A listed sentinel that has never given its id may be one of these under another name.
    addresses_used_as_ids = contacts.keys() & ids
    unidentified = addresses_used_as_ids - {peer.address for peer in peers}
    if len(omitted) <= len(unidentified):
        return ""
    addresses = ", ".join(sorted(omitted.values()))
    return f"REDIS_URL omits the sentinels at {addresses}, and Simpul cannot query them there. {_OMISSION_EFFECT}"
