"""After the last fault: everything serves again, and nothing is left of requests that have ended."""

import asyncio
from collections.abc import Iterator
from itertools import count
from typing import Any

from tests.chaos.history import Event
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext
from tests.chaos.world import SETTINGS
from tests.simulator.clients.status_probes import PROBE_REQUESTS, STATUS_PAGES, healthy_pages
from tests.simulator.cluster import Cluster

RECOVERY_S_MAX = 8.0
"""After the last fault. The longest wait is for the leases of a node that was silent when Redis lost its data: one
second of delegation, one of lease and one for an election in these runs."""
CLEANUP_S = 6.0
"""After the last request: leases have ended, and what could not be withdrawn at once has been."""
ANNOUNCED_MS = int(SETTINGS["SIMPUL_LEASE_COVER_MS"])
_PAUSE_S = 0.2
_POLL_S = 0.25
_TTL_MS = 200

_CALLS: tuple[tuple[str, dict[str, Any]], ...] = (
    ("/lock/acquire", {"resource": "alive", "owner": "alive", "ttl_ms": _TTL_MS, "timeout": 1}),
    ("/queue/publish", {"topic": "alive", "data": 1}),
    ("/cache/put", {"key": "alive", "value": 1}),
    ("/cache/get", {"key": "alive", "consistency": "strong"}),
)
_HELD = ("lock:", "readers:", "reader_holds:")
"""Beginnings of the names of keys that are there only while somebody holds a lock."""
_WAITING = ("waiters:", "waiter_info:", "takers:")
"""The same of those that wait."""


async def probe_recovery(context: RunContext) -> None:
    """Ask every node for everything until it is done. The judge looks at how long that took."""
    began_ms = context.recorder.now_ms()
    client, _ = context.client("alive")
    for node in range(len(context.nodes)):
        # The leases of a silent node may have been longer than those of this run by what is announced at a time.
        for path, body in _CALLS[context.job_ms > ANNOUNCED_MS :]:
            event = await _until_done(client, node, path, body)
            context.recorder.instant("alive", "serves", f"n{node + 1} {path}", event.outcome, since_ms=began_ms)
        await _until_healthy(client, node, began_ms, has_locks=context.job_ms <= ANNOUNCED_MS)
    client.close()


async def _until_healthy(client: Client, node: int, since_ms: float, *, has_locks: bool) -> None:
    """Until the node says itself that it serves again."""
    ends_ms = client.recorder.now_ms() + 2_000 * RECOVERY_S_MAX
    left = {kind for kind in PROBE_REQUESTS if has_locks or kind != "locks"}
    while client.recorder.now_ms() < ends_ms:
        healthy = await healthy_pages(client, node)
        left = {kind for kind in left if len(healthy[kind]) < STATUS_PAGES}
        if not left:
            break
        await asyncio.sleep(_PAUSE_S)
    client.recorder.instant("alive", "serves", f"n{node + 1} says so", "refused" if left else "ok", since_ms=since_ms)


async def _until_done(client: Client, node: int, path: str, body: dict[str, Any]) -> Event:
    ends_ms = client.recorder.now_ms() + 2_000 * RECOVERY_S_MAX
    for number in count():
        # A name of its own, for an answer may have been lost.
        own = {**body, "resource": f"alive-{node}-{number}"} if "resource" in body else body
        event = await client.exchange(node, path, "alive", own)
        if event.outcome == "ok" or event.completed_ms > ends_ms:
            return event
        await asyncio.sleep(_PAUSE_S)
    raise AssertionError


async def find_leaks(cluster: Cluster, *, lossless: bool, lease_ms: int) -> list[str]:
    """What is still there though nobody has asked for anything since CLEANUP_S. `lease_ms`: the longest lease."""
    for _ in range(int(CLEANUP_S / _POLL_S)):
        if not _leaks(cluster, lossless, lease_ms):
            break
        await asyncio.sleep(_POLL_S)
    return _leaks(cluster, lossless, lease_ms)


def _leaks(cluster: Cluster, lossless: bool, lease_ms: int) -> list[str]:
    """Places of a node that ended, and what a loss of data brought back, stay in Redis until they expire."""
    found = []
    for node in cluster.nodes:
        context = node.context
        counted = {
            "requests": context.traffic.in_flight,
            "connections": context.traffic.connections,
            "waits for locks": context.waiting.parked,
            "waits for messages": context.waiting_consumers.parked,
            "waits for values": context.caches.filler.parked,
        }
        found += [f"{node.name} still has {number} {what}" for what, number in counted.items() if number]
    return found + [f"Redis still has {name.decode()}" for name in _leaked_keys(cluster, lossless, lease_ms)]


def _leaked_keys(cluster: Cluster, lossless: bool, lease_ms: int) -> Iterator[bytes]:
    valkey = cluster.redis.valkey
    has_ended_nodes = any(node.machine.has_ended_processes for node in cluster.nodes)
    contexts = [node.context for node in cluster.nodes]
    live_sessions = [session for one in contexts for session in (one.waiting.session, one.waiting_consumers.session)]
    for name in valkey.names():
        kind = _kind(name.decode())
        if kind.startswith(_HELD):
            may_stay = lease_ms > 1_000 * CLEANUP_S or has_ended_nodes or not lossless
        elif kind.startswith(_WAITING):
            places = valkey.members(name)
            may_stay = not lossless or not any(place.startswith(one) for place in places for one in live_sessions)
        else:
            continue
        if not (may_stay and valkey.expires(name)):
            yield name


def _kind(key: str) -> str:
    """Of `simpul:cluster:{pNN}:kind:name`."""
    return key.partition("}:")[2]
