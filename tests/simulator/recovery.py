"""Checks after the last fault: every node must serve again, and finished requests must leak nothing."""

import asyncio
from collections.abc import Iterator
from itertools import count
from typing import Any

from tests.chaos.history import Event
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node
from tests.chaos.world import SETTINGS
from tests.simulator.clients.status_probes import PROBE_REQUESTS, STATUS_PAGES, healthy_pages
from tests.simulator.cluster import Cluster
from tests.simulator.node import PORT

RECOVERY_S_MAX = 8.0
"""The time allowed for recovery after the last fault. The slowest case is a node that was silent when Redis lost its
data. The cluster then waits one second each for the delegation, the lease and an election."""
CLEANUP_S = 6.0
"""The time allowed after the last request for leases to expire and for delayed withdrawals to finish."""
ANNOUNCED_MS = int(SETTINGS["SIMPUL_LEASE_COVER_MS"])
DEADLOCK = "deadlock"
"""The operation of an event that records a planted deadlock. Its outcome is ok if one of the two waits was ended."""
DEADLOCK_S_MAX = 0.5
"""The time in which a deadlock must be ended. Nodes report a wait after 50 ms."""
_PAUSE_S = 0.2
_FIRST_LOOK_S = 0.01
"""The time before the first look for leaks. The wait doubles until no leak is left or CLEANUP_S is over."""
_TTL_MS = 200

_CALLS: tuple[tuple[str, dict[str, Any]], ...] = (
    ("/lock/acquire", {"resource": "alive", "owner": "alive", "ttl_ms": _TTL_MS, "timeout": 1}),
    ("/queue/publish", {"topic": "alive", "data": 1}),
    ("/cache/put", {"key": "alive", "value": 1}),
    ("/cache/get", {"key": "alive", "consistency": "strong"}),
)
_HELD = ("lock:", "readers:", "reader_holds:")
"""The prefixes of keys that exist only while a lock is held."""
_WAITING = ("waiters:", "waiter_info:", "takers:")
"""The prefixes of keys that exist only while a client waits."""
_PAYLOADS = "shared:"
"""The prefix of keys that exist only while a subscription has messages. Every run drains its subscriptions."""


async def probe_recovery(context: RunContext) -> None:
    """Send each kind of request to each node until it succeeds. `every_node_recovers` checks how long that took."""
    began_ms = context.recorder.now_ms()
    client, _ = context.client("alive")
    for node in range(len(context.nodes)):
        # Locks are skipped in runs with long leases, because a quarantine may then outlast the run.
        for path, body in _CALLS[context.job_ms > ANNOUNCED_MS :]:
            event = await _until_done(client, node, path, body)
            context.recorder.instant("alive", "serves", f"n{node + 1} {path}", event.outcome, since_ms=began_ms)
        await _until_healthy(client, node, began_ms, has_locks=context.job_ms <= ANNOUNCED_MS)
    client.close()
    if context.job_ms <= ANNOUNCED_MS:
        await _plant_deadlocks(context)


async def _plant_deadlocks(context: RunContext) -> None:
    """Let two owners wait for each other's lock until a deadlock is ended. `deadlocks_are_ended` checks that one was.

    Nodes may serve while they still elect a leader, so there are further attempts, each with new owners and locks.
    """
    recorder = context.recorder
    ends_ms = recorder.now_ms() + 1_000 * RECOVERY_S_MAX
    (one, rng), (other, _) = context.client("deadlocked"), context.client("deadlocked too")
    clients, nodes = (one, other), (random_node(rng), random_node(rng))

    async def ask(side: int, operation: str, lock: int, **more: Any) -> Event:
        body = {"resource": f"cycle-{number}-{lock}", "owner": f"cycle-{number}-{side}", **more}
        return await clients[side].exchange(nodes[side], f"/lock/{operation}", "cycle", body)

    async def cross(side: int) -> str:
        waited = await ask(side, "acquire", 1 - side, ttl_ms=_TTL_MS, timeout=DEADLOCK_S_MAX)
        await ask(side, "release", side)
        return waited.code

    number = 0
    while recorder.now_ms() < ends_ms:
        number += 1
        held = await asyncio.gather(*(ask(side, "acquire", side, ttl_ms=ANNOUNCED_MS, timeout=0) for side in (0, 1)))
        if all(event.outcome == "ok" for event in held):
            is_ended = "lock_deadlock" in await asyncio.gather(cross(0), cross(1))
            recorder.instant("deadlocked", DEADLOCK, "cycle", "ok" if is_ended else "refused")
            if is_ended:
                break
        await asyncio.sleep(_PAUSE_S)
    one.close()
    other.close()


async def _until_healthy(client: Client, node: int, since_ms: float, *, has_locks: bool) -> None:
    """Wait until the node's status pages report that it serves again, and record the outcome."""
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
        # Each attempt uses a new resource, because an earlier attempt may have been granted without a reply.
        own = {**body, "resource": f"alive-{node}-{number}"} if "resource" in body else body
        event = await client.exchange(node, path, "alive", own)
        if event.outcome == "ok" or event.completed_ms > ends_ms:
            return event
        await asyncio.sleep(_PAUSE_S)
    raise AssertionError


async def find_leaks(cluster: Cluster, *, lossless: bool, lease_ms: int) -> list[str]:
    """Return what is still leaked after waiting up to CLEANUP_S. `lease_ms` is the run's longest lease."""
    waited_s = 0.0
    while True:
        pause_s = min(max(waited_s, _FIRST_LOOK_S), CLEANUP_S - waited_s)
        await asyncio.sleep(pause_s)
        waited_s += pause_s
        if not (found := _leaks(cluster, lossless, lease_ms)) or waited_s >= CLEANUP_S:
            return found


def _leaks(cluster: Cluster, lossless: bool, lease_ms: int) -> list[str]:
    """Describe the leaks in the nodes and in Redis.

    Keys left by a dead node or brought back by a data loss are allowed if they have an expiry.
    """
    found = []
    for node in cluster.nodes:
        context = node.context
        counted = {
            "requests": context.traffic.in_flight,
            "connections": context.traffic.connections - cluster.network.half_open(node.machine, PORT),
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
        elif kind.startswith(_PAYLOADS):
            may_stay = False
        else:
            continue
        if not (may_stay and valkey.expires(name)):
            yield name


def _kind(key: str) -> str:
    """Return `kind:name` from `simpul:cluster:{pNN}:kind:name`."""
    return key.partition("}:")[2]
