"""Clients of durable jobs. tests/chaos/checkers/steps.py checks their history.

Each client has a topic of its own and plays its publisher, its workers and the sender of its signals.
"""

import asyncio
from typing import Any

from tests.chaos.clients.queue_clients import QueueClient, QueueSession
from tests.chaos.history import Event
from tests.chaos.run_context import RunContext

KEPT_MS, VISIBILITY_MS, SLEEP_MS = 600_000, 400, 30
_DELIVERIES_MAX = 8


async def _ask(session: QueueSession, operation: str, body: dict[str, Any], *keep: str, **note: Any) -> Event:
    """The prefix hides the events from the checkers of plain messages, which know no suspension."""
    fields = {name: name for name in keep}
    return await session.ask(f"/queue/{operation}", body, keep=fields, operation=f"durable_{operation}", **note)


async def _signal(session: QueueSession, job: str) -> None:
    data = session.name()
    sent = await _ask(session, "signal", {"id": job, "name": "go", "data": data}, "outcome", job=job, sent=data)
    if sent.values.get("outcome") == "stored":
        await _ask(session, "find", {"id": job}, "state", "until_ms", "now_ms", job=job)


async def _attempt(session: QueueSession, job: str, receipt: str) -> bool:
    """Run a job from its top, and return whether it is done. Steps are sent even if they are stored, each time with
    another result."""
    rng, delivery, note = session.rng, {"receipt": receipt}, {"job": job, "delivery": receipt}
    await _ask(session, "steps", delivery, "steps", **note)
    for name, pause in (("a", {"kind": "sleep", "duration_ms": SLEEP_MS}), ("b", {"kind": "wait"})):
        await _ask(session, "step", {**delivery, "name": name, "result": session.name()}, "result", **note, of=name)
        if rng.random() < 0.2:
            if rng.random() < 0.7:
                await _ask(session, rng.choice(("nack", "bury")), delivery, **note)
                await _ask(session, "redrive", {}, job=job)
            return False
        body = {**delivery, **pause, "name": "go" if pause["kind"] == "wait" else "nap"}
        paused = await _ask(session, "suspend", body, "suspended", "data", **note, of=body["name"])
        if paused.values.get("suspended", True):
            return False
    return (await _ask(session, "ack", delivery, **note)).outcome == "ok"


async def _driver(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), f"durable-{name}")
    rng, receipts = session.rng, dict[str, str]()
    while context.running:
        job = session.name()
        await _ask(session, "publish", {"id": job, "data": 0, "keep_finished_ms": KEPT_MS}, job=job)
        for _ in range(_DELIVERIES_MAX):
            if rng.random() < 0.3:
                await _signal(session, job)
            taken = await _ask(session, "consume", {"wait_ms": 100, "visibility_ms": VISIBILITY_MS}, "id", "receipt")
            if "receipt" not in taken.values:
                await asyncio.sleep(0.02)
                continue
            running, receipt = taken.values["id"], taken.values["receipt"]
            if stale := receipts.get(running):
                late = {"receipt": stale, "name": "late", "result": 0}
                await _ask(session, "step", late, "result", job=running, of="late", replaced_by=receipt)
            receipts[running] = receipt
            if await _attempt(session, running, receipt) and running == job:
                break
        await context.pause(rng, 0.005, 0.02)
    session.client.close()


DURABLE_JOBS: tuple[QueueClient, ...] = (_driver, _driver)
