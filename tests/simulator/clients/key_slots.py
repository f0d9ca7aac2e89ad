"""Clients of a topic with key_hold = while_running and one ordering key, and the check of their history.

Their operations have names of their own, because the other checkers expect the messages of a key in order.
"""

from typing import Any

from tests.chaos.checkers.excuses import before_first
from tests.chaos.clients.queue_clients import RETRY_S, VISIBILITY_MS, QueueClient, QueueSession
from tests.chaos.history import Event, History, Violation, conflict, losses, select
from tests.chaos.run_context import RunContext, random_node

TOPIC, SLOTS_MAX = "key-slots", 3
_COUNTS = "slots_counts"
_ENDS_OF_A_RUN: tuple[tuple[str, dict[str, Any]], ...] = (
    ("ack", {}),
    ("ack", {}),
    ("bury", {}),
    ("nack", {"delay_ms": 0}),
    ("nack", {"delay_ms": 150}),
    ("suspend", {"name": "nap", "kind": "sleep", "duration_ms": 100}),
    ("suspend", {"name": "go", "kind": "wait"}),
)


async def _ask(session: QueueSession, operation: str, *keep: str, **body: Any) -> Event:
    fields = {name: name for name in keep}
    return await session.ask(f"/queue/{operation}", body, keep=fields, operation=f"slots_{operation}")


async def _operator(context: RunContext, name: str) -> None:
    """Change the limit, publish, and wake or end earlier jobs."""
    session = QueueSession(*context.client(name), TOPIC)
    rng, jobs = session.rng, list[str]()
    while context.running:
        settings = await _ask(session, "settings", key_hold="while_running", key_concurrency=rng.randint(1, SLOTS_MAX))
        if settings.outcome == "ok":
            jobs += [session.name() for _ in range(3)]
            messages = [{"id": job, "data": 0, "key": "k", "ttl_ms": rng.choice((500, 60_000))} for job in jobs[-3:]]
            await _ask(session, "publish", messages=messages)
            await _ask(session, "signal", id=rng.choice(jobs), name="go")
            await _ask(session, "cancel", id=rng.choice(jobs))
            await _ask(session, rng.choice(("kick", "redrive")), max=1)
        await context.pause(rng, 0.02, RETRY_S)
    session.client.close()


async def _record_counts(session: QueueSession) -> None:
    recorder = session.client.recorder
    invoked_ms = recorder.now_ms()
    state = await session.client.look(random_node(session.rng), f"/queue/{TOPIC}")
    if state:
        counts = {name: state[name] for name in ("ready", "inflight", "waiting")}
        recorder.add(Event(session.client.name, _COUNTS, TOPIC, invoked_ms, recorder.now_ms(), "ok", values=counts))


async def _worker(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), TOPIC)
    while context.running:
        taken = await _ask(session, "consume", "messages", max=10, wait_ms=100, visibility_ms=VISIBILITY_MS)
        await _record_counts(session)
        for delivery in taken.values.get("messages", ()):
            operation, body = session.rng.choice(_ENDS_OF_A_RUN)
            await _ask(session, operation, receipt=delivery["receipt"], **body)
        await context.pause(session.rng, 0.005, 0.03)
    session.client.close()


KEY_SLOTS: tuple[QueueClient, ...] = (_operator, _worker, _worker)


def only_running_jobs_hold_key_slots(history: History) -> list[Violation]:
    """Check that no more jobs run than the highest limit, and that jobs wait only behind one that is ready or runs.

    The second rule ends at the first data loss, which may lose the setting.
    """
    found, blocked = [], []
    for event in select(history, _COUNTS):
        counts = event.values
        if counts["inflight"] > SLOTS_MAX:
            found.append(conflict("too many of a key", f"{counts['inflight']} jobs of one key run at once", event))
        if counts["waiting"] and not (counts["ready"] or counts["inflight"]):
            blocked.append(conflict("key slot not freed", f"{counts['waiting']} jobs wait, and none runs", event))
    return found + before_first(losses(history), blocked)
