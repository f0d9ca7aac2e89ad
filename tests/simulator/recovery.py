"""Probes after the last fault: every node must serve again, and deadlocks must be ended."""

import asyncio
from itertools import count
from typing import Any

from tests.chaos.history import Event, History, Outcome, select
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node
from tests.chaos.world import SETTINGS
from tests.simulator.clients.status_probes import PROBE_REQUESTS, STATUS_PAGES, healthy_pages
from tests.simulator.system.node import RESTART

RECOVERY_S_MAX = 8.0
"""The time allowed for recovery after the last fault. The slowest case is a node that was silent when Redis lost its
data. The cluster then waits one second each for the delegation, the lease and an election."""
ANNOUNCED_MS = int(SETTINGS["SIMPUL_LEASE_COVER_MS"])
QUARANTINE = "quarantine"
"""The operation of an event that records a quarantine whose end the probes do not wait for. It has `left_ms`, and the
run's longest lease as `lease_ms`."""
DEADLOCK = "deadlock"
"""The operation of an event that records a planted deadlock. Its outcome is ok if one of the two waits was ended."""
DEADLOCK_S_MAX = 0.5
"""The time in which a deadlock must be ended. Nodes report a wait after 50 ms."""
_PAUSE_S = 0.2
_TTL_MS = 200

_CALLS: tuple[tuple[str, dict[str, Any]], ...] = (
    ("/lock/acquire", {"owner": "alive", "ttl_ms": _TTL_MS}),
    ("/queue/publish", {"topic": "alive", "data": 1}),
    ("/cache/put", {"key": "alive", "value": 1}),
    ("/cache/get", {"key": "alive", "consistency": "strong"}),
)


async def probe_recovery(context: RunContext) -> None:
    """Send each kind of request to each node until it succeeds. `every_node_recovers` checks how long that took."""
    began_ms = context.recorder.now_ms()
    client, _ = context.client("alive")
    has_locks = not may_quarantine_last(context.recorder.history, context.job_ms)
    for node in range(len(context.nodes)):
        for path, body in _CALLS:
            served = await _until_served(client, node, path, body, accepts_quarantine=not has_locks)
            if served and served.code == "lock_quarantine":
                times = {"left_ms": served.values["left_ms"], "lease_ms": context.job_ms}
                context.recorder.instant("alive", QUARANTINE, served.node, "ok", **times)
            outcome: Outcome = "ok" if served else "refused"
            context.recorder.instant("alive", "serves", f"n{node + 1} {path}", outcome, since_ms=began_ms)
        await _until_healthy(client, node, began_ms, has_locks=has_locks)
    client.close()
    if has_locks:
        await _plant_deadlocks(context)


def may_quarantine_last(history: History, lease_ms: int) -> bool:
    """Return whether a quarantine may outlast the run. `lease_ms` is the run's longest lease.

    It may with long leases, and if a new node was killed before its first announcement. See
    docs/failures.md#what-a-silent-node-costs.
    """
    ended = [event.values for event in select(history, RESTART)]
    return lease_ms > ANNOUNCED_MS or any(one["was_killed"] and not one["had_announced"] for one in ended)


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


async def _until_served(
    client: Client, node: int, path: str, body: dict[str, Any], *, accepts_quarantine: bool
) -> Event | None:
    ends_ms = client.recorder.now_ms() + 2_000 * RECOVERY_S_MAX
    for number in count():
        # Each attempt uses a new resource, because an earlier attempt may have been granted without a reply.
        lock = {"resource": f"alive-{node}-{number}", "timeout": 0 if accepts_quarantine else 1}
        event = await client.exchange(node, path, "alive", body | lock if path == "/lock/acquire" else body)
        if event.outcome == "ok" or (accepts_quarantine and event.code == "lock_quarantine"):
            return event
        if event.completed_ms > ends_ms:
            break
        await asyncio.sleep(_PAUSE_S)
    return None
