"""Clients of jobs, rates and batches. tests/chaos/checkers/jobs.py and rates.py check their history."""

import asyncio
from collections.abc import AsyncIterator, Coroutine
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

from tests.chaos.checkers.jobs import RECOVERY_MS, SOON_MS
from tests.chaos.checkers.messages import BATCHED, LIMITED, TASKS
from tests.chaos.clients.queue_clients import KEYS, RETRY_S, QueueClient, QueueSession, drain_all, published
from tests.chaos.history import Event
from tests.chaos.run_context import RunContext, random_node

KEPT_MS = 600_000
WAIT_MS = int(3 * SOON_MS)
"""How long a find or a heartbeat waits. One that misses its notice is answered too late."""
LONG_S = 1.5 * SOON_MS / 1000
"""How long a long job runs unless its worker is notified of a cancel."""
VISIBILITY_MS, EXTENDS_EVERY_S = 600, 0.2
RATES = {"rate": 5, "key_rate": 2, "per_ms": 300}
_FOUND = {name: name for name in ("state", "result", "progress")}


async def _send(session: QueueSession, operation: str, body: dict[str, Any], *keep: str, **note: Any) -> Event:
    """Send a request until its outcome is known, and record it with these fields of the answer."""
    event = await session.send(f"/queue/{operation}", body, {name: name for name in keep}, **note)
    return session.client.recorder.add(event)


async def _answer(session: QueueSession, operation: str, taken: Event, **body: Any) -> Event:
    """Send a request about a delivery."""
    request = {"receipt": taken.values["receipt"], **body}
    return await _send(session, operation, request, "state", "cancelling", id=taken.values["id"], **body)


@asynccontextmanager
async def _meanwhile(work: Coroutine[Any, Any, Any]) -> AsyncIterator[asyncio.Task[Any]]:
    """Run `work` until the block ends."""
    async with asyncio.TaskGroup() as group:
        task = group.create_task(work)
        yield task
        task.cancel()


# -- results, progress and cancel


async def _submitter(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), TASKS)
    while context.running:
        await _submit(context, session, session.rng.choice(("short", "short", "unwanted", "long")))
        await context.pause(session.rng, 0.005, 0.02)
    session.client.close()


async def _submit(context: RunContext, session: QueueSession, kind: str) -> None:
    """Publish a job and another behind it, wait for the first one, and ask for both. Only a short job is not
    cancelled."""
    rng, ids = session.rng, (session.name(), session.name())
    both = {"key": rng.choice(KEYS), "keep_finished_ms": rng.choice((300, KEPT_MS, KEPT_MS))}
    await session.publish([{"id": ids[0], "data": kind, **both}, {"id": ids[1], "data": "short", **both}])
    waiter = QueueSession(*context.client(f"{ids[0]}-waiter"), TASKS)
    wait = waiter.ask("/queue/find", {"id": ids[0], "wait_ms": WAIT_MS}, keep=_FOUND)
    async with _meanwhile(wait) as waiting, _meanwhile(context.over.wait()) as over:
        if kind != "short":
            await asyncio.sleep(rng.uniform(0.05, 0.1) if kind == "long" else rng.uniform(0, 0.03))
            await _send(session, "cancel", {"id": ids[0]}, "state")
        await asyncio.wait((waiting, over), return_when=asyncio.FIRST_COMPLETED)
    waiter.client.close()
    await context.rest(rng.uniform(0, 0.1))
    for one in ids:
        await session.ask("/queue/find", {"id": one}, keep=_FOUND)


async def _worker(context: RunContext, name: str) -> None:
    session, cancelling = QueueSession(*context.client(name), TASKS), set[str]()
    async with _meanwhile(_heartbeats(context, name, cancelling)):
        while context.running:
            for taken in await session.take(wait_ms=300, visibility_ms=VISIBILITY_MS):
                await _run(session, taken, cancelling)
    session.client.close()


async def _heartbeats(context: RunContext, consumer: str, cancelling: set[str]) -> None:
    """Keep one heartbeat open, and add the ids that it names to `cancelling`."""
    (client, rng), known = context.client(f"{consumer}-heart"), list[dict[str, str]]()
    try:
        while True:
            body = {"consumer": consumer, "topics": [TASKS], "wait_ms": WAIT_MS, "known": known}
            event = await client.exchange(random_node(rng), "/queue/heartbeat", TASKS, body, {"cancelling": "ids"})
            if event.outcome != "ok":
                await asyncio.sleep(RETRY_S)
                continue
            known = event.values["ids"]
            cancelling.update(ids := [one["id"] for one in known])
            client.recorder.add(replace(event, values={"consumer": consumer, "ids": ids}))
    finally:
        client.close()


async def _run(session: QueueSession, taken: Event, cancelling: set[str]) -> None:
    """Work and report progress until the job is done or a heartbeat names it. To stop takes a while, too."""
    rng, loop, receipt = session.rng, asyncio.get_running_loop(), taken.values["receipt"]
    ends_at, extends_at = loop.time() + (LONG_S if taken.values["data"] == "long" else rng.uniform(0, 0.04)), 0.0
    while loop.time() < ends_at and taken.values["id"] not in cancelling:
        if loop.time() >= extends_at:
            extends_at = loop.time() + EXTENDS_EVERY_S
            await _answer(session, "extend", taken, visibility_ms=VISIBILITY_MS, progress=session.name())
        await asyncio.sleep(0.02)
    if taken.values["id"] in cancelling:
        await _answer(session, "extend", taken, visibility_ms=VISIBILITY_MS)
        await asyncio.sleep(rng.uniform(0, 0.1))
        operation = rng.choice(("nack", "nack", "bury", "undeliver", "ack", ""))
    else:
        operation = rng.choices(("ack", "nack", "bury", ""), (16, 2, 1, 1))[0]
    if operation == "undeliver":
        given_back = {"id": taken.values["id"], "receipt": receipt, "operation": "nack"}
        await session.ask("/queue/undeliver", {"receipts": [receipt]}, **given_back)
    elif operation:
        await _answer(session, operation, taken, **({"result": f"of {receipt}"} if operation == "ack" else {}))


# -- rates and times of delivery


async def _limited_publisher(context: RunContext, name: str) -> None:
    """Publish more than the rates permit. They are set again and again, because Redis may have lost them."""
    session = QueueSession(*context.client(name), LIMITED)
    rng = session.rng
    while context.running:
        await session.ask("/queue/settings", RATES, **RATES)
        for _ in range(3):
            messages: list[dict[str, Any]] = [{}, *({"key": rng.choice(KEYS[:2])} for _ in range(rng.randint(1, 3)))]
            if shown := await session.client.look(random_node(rng), f"/workers?topic={LIMITED}"):
                rng.choice(messages)["deliver_at_ms"] = shown["now_ms"] + rng.randint(-200, 400)
            await session.publish(messages)
            await context.pause(rng, 0.03, 0.08)
    session.client.close()


async def _limited_consumer(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), LIMITED)
    while context.running:
        await session.settle_all(await session.take(max=session.rng.choice((1, 4)), wait_ms=300), wait_ms=300)
    session.client.close()


# -- batches


async def _batcher(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), BATCHED)
    while context.running:
        members = await _publish_batch(context, session)
        if session.rng.random() < 0.5:
            await _send(session, "cancel", {"id": session.rng.choice(members)}, "state")
        await context.pause(session.rng, 0.02, 0.06)
    session.client.close()


async def _publish_batch(context: RunContext, session: QueueSession) -> list[str]:
    """Publish a batch in one request or several, and return the ids of its members. If a request fails, it stays open.

    Each member is recorded as a publish. So is the last message, with the value `members`.
    """
    rng, add, members, batch = session.rng, session.client.recorder.add, list[str](), None
    for left in reversed(range(rng.randint(1, 3))):
        kinds: tuple[dict[str, Any], ...] = {}, {}, {"keep_finished_ms": KEPT_MS}, {"key": KEYS[0]}, {"ttl_ms": 50}
        messages = [{"id": session.name(), "data": 1, **rng.choice(kinds)} for _ in range(rng.randint(1, 2))]
        members += [message["id"] for message in messages]
        then = None if left else {"id": session.name(), "data": "then", "keep_finished_ms": rng.choice((0, KEPT_MS))}
        body = {"batch": batch, "messages": messages, "then": then}
        event = await session.send("/queue/batch", body, {"batch": "name"})
        # An unanswered attempt may have taken effect.
        outcome = "unknown" if event.outcome == "refused" and "asked_ms" in event.values else event.outcome
        for one in [*messages, {**then, "members": members}] if then else messages:
            add(replace(event, operation="publish", invoked_ms=event.asked_ms, outcome=outcome, values=one))
        if outcome != "ok":
            break
        batch = event.values["name"]
        await context.pause(rng, 0, 0.01)
    return members


async def _batch_worker(context: RunContext, name: str) -> None:
    """End members in every way. Some dead letters are redriven, and so end twice."""
    session = QueueSession(*context.client(name), BATCHED)
    while context.running:
        for taken in await session.take(max=2, wait_ms=300):
            await asyncio.sleep(session.rng.uniform(0, 0.03))
            if taken.values["data"] == "then" or session.rng.random() < 0.8:
                await session.settle(taken)
                continue
            await _answer(session, "bury", taken)
            if session.rng.random() < 0.5:
                await session.ask("/queue/redrive", {"force": True}, keep={"redriven": "redriven"})
    session.client.close()


RESULTS_AND_CANCEL: tuple[QueueClient, ...] = (_submitter, _submitter, _worker, _worker)
RATE_LIMITS: tuple[QueueClient, ...] = (_limited_publisher, _limited_consumer, _limited_consumer)
BATCHES: tuple[QueueClient, ...] = (_batcher, _batch_worker, _batch_worker)


async def drain(context: RunContext) -> None:
    """Consume what is left. Then wait for a job and cancel another, now that no fault excuses a late notice."""
    used = published(context, [(topic, "") for topic in (TASKS, LIMITED, BATCHED)])
    await drain_all(context, used)
    if (TASKS, "") not in used:
        return
    await asyncio.sleep(RECOVERY_MS / 1000)
    calm = replace(context, over=asyncio.Event())
    session = QueueSession(*calm.client("last-submitter"), TASKS)
    async with asyncio.TaskGroup() as group:
        group.create_task(_worker(calm, "last-worker"))
        for kind in ("short", "long"):
            await _submit(calm, session, kind)
        calm.over.set()
    session.client.close()
    await drain_all(context, [(TASKS, "")], name="last")
