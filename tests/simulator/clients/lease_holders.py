"""Clients that contend for one lock and usually hold it until the lease expires, as cron jobs and leaders do.

The next holder starts as early as it can. Any error in a lease's length therefore shows up as two holders.
"""

from tests.chaos.clients.lock_clients import GRANT_FIELDS, Holder, LockSession
from tests.chaos.run_context import RunContext, random_node

RESOURCE = "kept"
LEASES_MS = 100, 300, 1_000
LIMITED_SHARE = 0.2
"""The share of holds with `max_hold_ms`. It is so short that it cuts most renewals."""
FINAL_WAIT_S = 1.1 * max(LEASES_MS) / 1_000
"""The timeout of each client's final acquire. It is long enough for every earlier lease to expire."""


async def _lease_holder(context: RunContext, name: str) -> None:
    session = LockSession(context, name)
    while context.running:
        lease_ms = session.rng.choice(LEASES_MS)
        body = {
            "resource": RESOURCE,
            "mode": "exclusive",
            "ttl_ms": lease_ms,
            "timeout": session.rng.choice((0.3, 2, 2)),
        }
        if session.rng.random() < LIMITED_SHARE:
            body["max_hold_ms"] = lease_ms * 5 // 4
        grant = await session.send("/lock/acquire", RESOURCE, body)
        if grant.outcome == "ok" and context.over.is_set():
            await Holder(session, grant).release()  # a lease that begins after the last fault is not worth the wait
        elif grant.outcome == "ok" and session.rng.random() < 0.3:
            await session.sleep(0, 0.1)
            await Holder(session, grant).release()
        elif grant.outcome == "ok":
            await Holder(session, grant).keep(lease_ms)
        else:
            await context.pause(session.rng, 0.01, 0.05)
    body = {"resource": RESOURCE, "mode": "exclusive", "owner": name, "ttl_ms": 300, "timeout": FINAL_WAIT_S}
    grant = await session.client.ask(random_node(session.rng), "/lock/acquire", RESOURCE, body, GRANT_FIELDS)
    if grant.outcome == "ok":
        await Holder(session, grant).release()
    session.client.close()


LEASE_HOLDERS = (_lease_holder,) * 2
