"""A lock that is held while the worst fault of a run strikes, and somebody who wants it.

Its lease is the longest of the run, and the fault hits the node through which it was granted or renewed last. So if
that node, or the cluster without it, forgets the lease, the lock is granted again while it runs.
"""

import asyncio
from functools import partial
from typing import Literal

from tests.chaos.lock_clients import GRANT_FIELDS, Holder, LockSession, force_release
from tests.chaos.run_context import RunContext
from tests.chaos.workload import ClientFunction

Scenario = Literal["just then", "before", "twice", "renewed elsewhere", "renewed again", "ended by force"]
"""How the lock was taken.

`twice`: it was released once, so the node is about to announce shorter leases. `renewed again`: afterwards, through the
node that knows less of it. `ended by force`: while the fault lasts, and its holder does not know."""
RESOURCE = "survivor"
FINAL_WAIT_S = 3
"""How long the rival waits once more when the run ends."""
LOWERED_WITHIN_S = 0.3
"""So soon after the end of its last long lease a node announces shorter ones."""
RETRY_FOR_S = 4
"""How long a holder goes on asking for what was ended by force: longer than a quarantine."""


async def _holder(context: RunContext, name: str, *, scenario: Scenario, node: int, fault_at_s: float) -> None:
    session = LockSession(context, name)
    rng, fault_at_ms = session.rng, context.recorder.now_ms() + 1_000 * fault_at_s
    session.answers_lost = 0.0
    is_renewed, first = scenario.startswith("renewed"), (node + 1) % len(context.nodes)
    session.pinned_node = first if is_renewed else node
    await context.rest(fault_at_s * (0 if is_renewed else 1 if scenario == "just then" else rng.random()))
    holder = await _acquire(session, context.job_ms)
    if holder and scenario == "twice":
        await holder.release()
        await session.pause(0, LOWERED_WITHIN_S)
        await _acquire(session, context.job_ms)
    elif holder and is_renewed:
        session.pinned_node = node
        await context.rest((fault_at_ms - context.recorder.now_ms()) / 1_000 - rng.uniform(0, 0.05))
        await holder.renew()
        if scenario == "renewed again":
            session.pinned_node = first
            await context.rest((fault_at_ms - context.recorder.now_ms()) / 1_000 + 0.1)
            await holder.renew(ttl_ms=100)
    session.client.close()


async def _forced_out(context: RunContext, name: str, *, fault_at_s: float) -> None:
    """Heard of its grant and renews it, or did not and repeats its request."""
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
        await session.pause(0.1, 0.2)
    session.client.close()


async def _rival(context: RunContext, name: str, *, fault_at_s: float) -> None:
    session = LockSession(context, name)
    await context.rest(fault_at_s + 0.1)
    while context.running:
        if holder := await _acquire(session, lease_ms=100):
            await holder.release()
        await session.pause(0.1, 0.2)
    session.answers_lost = 0.0
    if holder := await _acquire(session, lease_ms=100, wait_s=FINAL_WAIT_S):
        await holder.release()
    session.client.close()


async def _operator(context: RunContext, name: str, *, fault_at_s: float) -> None:
    """Ends the hold, and one of its own after it."""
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
    """`victim` is the node that is hit then."""
    if scenario == "ended by force":
        return partial(_forced_out, fault_at_s=fault_at_s), partial(_operator, fault_at_s=fault_at_s)
    holder = partial(_holder, scenario=scenario, node=int(victim[1:]) - 1, fault_at_s=fault_at_s)
    return holder, partial(_rival, fault_at_s=fault_at_s)
