"""The check after the last request: finished requests must leave nothing behind, neither in a node nor in Redis."""

import asyncio
from collections.abc import Iterator

from tests.chaos.history import History, Violation, conflict
from tests.simulator.cluster import Cluster
from tests.simulator.system.node import PORT

RULE = "leak"
CLEANUP_S = 6.0
"""The time allowed after the last request for leases to expire and for delayed withdrawals to finish."""
_FIRST_LOOK_S = 0.01
"""The time before the first check for leaks. The wait doubles until no leak is left or CLEANUP_S is over."""
_HELD = ("lock", "readers", "reader_holds")
"""The kinds of keys that exist only while a lock is held."""
_WAITING = ("waiters", "waiter_info", "takers")
"""The kinds of keys that exist only while a client waits."""
_PAYLOADS = "shared"
"""The kind of keys that exist only while a subscription has messages. Every run drains its subscriptions."""


async def find_leaks(cluster: Cluster, history: History, *, lossless: bool, lease_ms: int) -> list[Violation]:
    """Return what is still leaked after waiting up to CLEANUP_S. `lease_ms` is the run's longest lease."""
    waited_s = 0.0
    while True:
        pause_s = min(max(waited_s, _FIRST_LOOK_S), CLEANUP_S - waited_s)
        await asyncio.sleep(pause_s)
        waited_s += pause_s
        in_nodes, keys = [*_leaks_in_nodes(cluster)], [*_leaked_keys(cluster, lossless, lease_ms)]
        if not (in_nodes or keys) or waited_s >= CLEANUP_S:
            return [*(_describe(cluster, key, history) for key in keys), *in_nodes]


def _leaks_in_nodes(cluster: Cluster) -> Iterator[Violation]:
    for node in cluster.nodes:
        context = node.context
        counted = {
            "requests": context.traffic.in_flight,
            "connections": context.traffic.connections - cluster.network.half_open(node.machine, PORT),
            "waits for locks": context.waiting.parked,
            "waits for messages": context.waiting_consumers.parked,
            "waits for values": context.caches.filler.parked,
        }
        yield from (conflict(RULE, f"{node.name} still has {count} {what}") for what, count in counted.items() if count)


def _leaked_keys(cluster: Cluster, lossless: bool, lease_ms: int) -> Iterator[bytes]:
    """Keys left by a dead node or brought back by a data loss are allowed if they have an expiry."""
    valkey = cluster.redis.valkey
    has_ended_nodes = any(node.machine.has_ended_processes for node in cluster.nodes)
    for key in valkey.names():
        kind, _ = _kind_and_name(key)
        if kind in _HELD:
            may_stay = lease_ms > 1_000 * CLEANUP_S or has_ended_nodes or not lossless
        elif kind in _WAITING:
            may_stay = not lossless or not _nodes_with_places(cluster, key)
        elif kind == _PAYLOADS:
            may_stay = False
        else:
            continue
        if not (may_stay and valkey.expires(key)):
            yield key


def _nodes_with_places(cluster: Cluster, key: bytes) -> list[str]:
    """Return the nodes whose running process has a place in this wait queue."""
    places = cluster.redis.valkey.members(key)
    sessions = {one.name: (one.context.waiting.session, one.context.waiting_consumers.session) for one in cluster.nodes}
    return [name for name, own in sessions.items() if any(place.startswith(own) for place in places)]


def _describe(cluster: Cluster, key: bytes, history: History) -> Violation:
    """Return a violation with the key's contents, and with each client's last request about its lock or topic."""
    valkey, (kind, name) = cluster.redis.valkey, _kind_and_name(key)
    contents = b"; ".join(valkey.members(key)).decode(errors="replace")
    says = f"Redis still has the key {kind} of {name}, {'with' if valkey.expires(key) else 'without'} an expiry"
    if kind in _WAITING:
        says += f", and places of {', '.join(_nodes_with_places(cluster, key)) or 'no running node'}"
    last = {event.client: event for event in history if event.target == name}
    return conflict(RULE, f"{says}: {contents}", *last.values())


def _kind_and_name(key: bytes) -> tuple[str, str]:
    """Split `simpul:cluster:{pNN}:kind:name`. A subscription is named `topic/subscription`, as in a history."""
    kind, _, name = key.decode().partition("}:")[2].partition(":")
    return kind, name.replace("\x01", "/")
