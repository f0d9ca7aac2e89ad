"""Clients that coalesce and debounce jobs. tests/chaos/checkers/coalescing.py checks their history.

Their operations have names of their own, because the other checkers expect one payload for each id.
"""

import asyncio
from dataclasses import replace

from tests.chaos.clients.queue_clients import DRAIN_IDLE_S, KEYS, MANY_DELIVERIES, RETRY_S, QueueClient, QueueSession
from tests.chaos.history import Event, select
from tests.chaos.run_context import RunContext

TOPIC = "coalesced"
TIMINGS: tuple[dict[str, int], ...] = {}, {}, {"delay_ms": 40}, {"delay_ms": 40, "max_delay_ms": 120}


async def _requester(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), TOPIC)
    while context.running:
        # Set again each time, because Redis may have lost it. A dead letter would count as a lost job.
        settings = await session.ask("/queue/settings", {"max_deliveries": MANY_DELIVERIES}, operation="prepare")
        for _ in range(4 if settings.outcome == "ok" else 0):
            request = {"key": session.rng.choice(KEYS[:2]), "data": session.name()}
            body = {**request, "coalesce": True, **session.rng.choice(TIMINGS)}
            keep = {"id": "id", "coalesced": "coalesced"}
            session.client.recorder.add(
                await session.send("/queue/publish", body, keep, operation="coalesce", **request)
            )
            await context.pause(session.rng, 0.005, 0.03)
        await context.pause(session.rng, 0.01, RETRY_S)
    session.client.close()


async def _run_one(session: QueueSession) -> Event:
    """Consume a job, if there is one, and ack or nack it. Returns the event of the consume."""
    keep = {name: name for name in ("id", "receipt", "message")}
    event = await session.send("/queue/consume", {"wait_ms": 300, "visibility_ms": 300}, keep, operation="begin")
    data = event.values.pop("message", {}).get("data")
    event = session.client.recorder.add(replace(event, values={**event.values, "data": data}))
    await asyncio.sleep(session.rng.uniform(0.01, 0.06))
    if "receipt" in event.values:
        path = session.rng.choices(("/queue/ack", "/queue/nack"), (9, 1))[0]
        body = {"receipt": event.values["receipt"]} | ({"delay_ms": 20} if path == "/queue/nack" else {})
        await session.ask(path, body, operation="finish")
    return event


async def _worker(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), TOPIC)
    while context.running:
        await _run_one(session)
    session.client.close()


COALESCING: tuple[QueueClient, ...] = (_requester, _requester, _worker, _worker)


async def drain(context: RunContext) -> None:
    """Run jobs until none has come for DRAIN_IDLE_S."""
    if not select(context.recorder.history, "coalesce"):
        return
    session, loop = QueueSession(*context.client("drain-coalesced"), TOPIC), asyncio.get_running_loop()
    idle_at = loop.time() + DRAIN_IDLE_S
    while loop.time() < idle_at:
        if "id" in (last := await _run_one(session)).values:
            idle_at = loop.time() + DRAIN_IDLE_S
    session.client.recorder.add(replace(last, operation="drained"))
    session.client.close()
