"""Clients for a run's worst-case fault: one holds a lock during the fault, and a rival tries to take it.

The lease is the longest of the run. The fault hits the node that last granted or renewed it. If that node or the rest
of the cluster forgets the lease, the rival gets the lock too early.
"""

import asyncio
from functools import partial
from typing import Literal

from simpul_server.decisions.node.delegation import GRANT_GRACE_S
from tests.chaos.clients.lock_clients import GRANT_FIELDS, Holder, LockSession, force_release
from tests.chaos.run_context import RunContext
from tests.chaos.workload import ClientFunction

Scenario = Literal[
    "acquired at the fault",
    "acquired before the fault",
    "released and reacquired",
    "renewed through another node",
    "renewed after the fault",
    "released by force",
]
"""How the holder gets its lock.

acquired at the fault: The holder acquires at the time of the fault.
acquired before the fault: The holder acquires at a random earlier time.
released and reacquired: The holder releases and acquires again, so the node is about to announce shorter leases.
renewed through another node: The holder acquires through one node and renews through the victim.
renewed after the fault: The holder does the same, and the renewal is longer than the first lease. After the fault it
    also renews through the first node, which knows only the shorter lease.
released by force: An operator releases the lock during the fault, and the holder is not notified.
"""
RESOURCE = "survivor"
FINAL_WAIT_S = 2
"""The timeout of the rival's final acquire. A quarantine that covers only the usual leases has ended by then."""
LOWERED_WITHIN_S = 0.3
"""A node announces shorter leases within this time, once its last long lease and GRANT_GRACE_S have ended."""
LEAD_S: dict[Scenario, float] = {"released and reacquired": GRANT_GRACE_S}
"""The extra time that a scenario needs before its fault."""
RETRY_FOR_S = 4
"""How long a holder keeps asking for a lock that was released by force. This is longer than a quarantine."""


async def _holder(context: RunContext, name: str, *, scenario: Scenario, node: int, fault_at_s: float) -> None:
    session = LockSession(context, name)
    rng, fault_at_ms = session.rng, context.recorder.now_ms() + 1_000 * fault_at_s
    session.answers_lost = 0.0
    is_renewed, first = scenario.startswith("renewed"), (node + 1) % len(context.nodes)
    session.pinned_node = first if is_renewed else node
    latest_s = fault_at_s - LEAD_S.get(scenario, 0.0)
    await context.rest(latest_s * (0 if is_renewed else 1 if scenario == "acquired at the fault" else rng.random()))
    first_ms = context.job_ms
    if scenario == "renewed after the fault":
        first_ms //= 2
        await context.rest(fault_at_s - first_ms / 2_000)
    holder = await _acquire(session, first_ms)
    if holder and scenario == "released and reacquired":
        await holder.release()
        await session.sleep(GRANT_GRACE_S, GRANT_GRACE_S + LOWERED_WITHIN_S)
        await _acquire(session, context.job_ms)
    elif holder and is_renewed:
        session.pinned_node = node
        await context.rest((fault_at_ms - context.recorder.now_ms()) / 1_000 - rng.uniform(0, 0.05))
        await (holder.renew() if first_ms == context.job_ms else holder.renew(ttl_ms=context.job_ms))
        if scenario == "renewed after the fault":
            session.pinned_node = first
            await context.rest((fault_at_ms - context.recorder.now_ms()) / 1_000 + 0.1)
            await holder.renew(ttl_ms=100)
    session.client.close()


async def _forced_out(context: RunContext, name: str, *, fault_at_s: float) -> None:
    """Keep renewing a grant that the operator ends. If the grant's reply was lost, keep repeating the acquire."""
    session = LockSession(context, name)
    loop, gets_reply = asyncio.get_running_loop(), session.rng.random() < 0.5
    fault_at = loop.time() + fault_at_s
    await context.rest(fault_at_s * session.rng.random())
    body = {"resource": RESOURCE, "mode": "exclusive", "ttl_ms": context.job_ms, "timeout": 0.5, "owner": name}
    body["request_id"] = f"{name}-first"
    grant = await session.client.ask(0, "/lock/acquire", RESOURCE, body, GRANT_FIELDS, loses_answer=not gets_reply)
    await asyncio.sleep(fault_at - loop.time() + 0.1)
    session.answers_lost = 0.0
    while loop.time() < fault_at + RETRY_FOR_S:
        if grant.outcome == "ok":
            await Holder(session, grant).renew()
        else:
            grant = await session.send("/lock/acquire", RESOURCE, body, asked_ms=grant.asked_ms)
        await session.sleep(0.1, 0.2)
    session.client.close()


async def _rival(context: RunContext, name: str, *, fault_at_s: float) -> None:
    session = LockSession(context, name)
    await context.rest(fault_at_s + 0.1)
    while context.running:
        if holder := await _acquire(session, lease_ms=100):
            await holder.release()
        await session.sleep(0.1, 0.2)
    session.answers_lost = 0.0
    if holder := await _acquire(session, lease_ms=100, wait_s=FINAL_WAIT_S):
        await holder.release()
    session.client.close()


async def _operator(context: RunContext, name: str, *, fault_at_s: float) -> None:
    """Force-release the lock, then acquire it and force-release it again."""
    session = LockSession(context, name)
    await context.rest(fault_at_s + session.rng.uniform(0, 0.1))
    await force_release(session, RESOURCE)
    if await _acquire(session, lease_ms=1_000):
        await force_release(session, RESOURCE)
    session.client.close()


async def _acquire(session: LockSession, lease_ms: int, wait_s: float = 0.5) -> Holder | None:
    body = {"resource": RESOURCE, "mode": "exclusive", "ttl_ms": lease_ms, "timeout": wait_s}
    grant = await session.send("/lock/acquire", RESOURCE, body)
    return Holder(session, grant) if grant.outcome == "ok" else None


def worst_case_clients(scenario: Scenario, victim: str, fault_at_s: float) -> tuple[ClientFunction, ...]:
    """Return the two clients of a scenario. `victim` is the node that the fault hits."""
    if scenario == "released by force":
        return partial(_forced_out, fault_at_s=fault_at_s), partial(_operator, fault_at_s=fault_at_s)
    holder = partial(_holder, scenario=scenario, node=int(victim[1:]) - 1, fault_at_s=fault_at_s)
    return holder, partial(_rival, fault_at_s=fault_at_s)
