"""Clients of topics that exchange dead letters. tests/chaos/checkers/payloads.py checks their history.

Each topic numbers its messages from 1, so ids collide between topics. Two topics and two subscriptions of a third share
one dead-letter topic, from which letters are redriven to their origin. The dead letters of a fourth topic are redriven
into a topic that deduplicates ids.
"""

import asyncio
from functools import partial
from typing import Any

from tests.chaos.checkers.payloads import BILLS, GRAVES, LETTERS, ORDERS, RETURNS
from tests.chaos.clients.queue_clients import READERS, QueueClient, QueueSession, drain_all, published
from tests.chaos.run_context import RunContext

MAX_DELIVERIES = 2


async def prepare(context: RunContext) -> None:
    """Configure the topics. A data loss deletes these settings, and dead letters then stay in their own topic."""
    shared = {"dead_letter_topic": GRAVES, "max_deliveries": MAX_DELIVERIES}
    wanted: list[tuple[str, str, dict[str, Any]]]
    wanted = [(ORDERS, "", {**shared, "dedup_ms": 60_000}), (BILLS, "", shared), (RETURNS, "", {"max_deliveries": 2})]
    if context.lossless:
        wanted += [(LETTERS, reader, shared) for reader in READERS]
    for topic, subscription, settings in wanted:
        session = QueueSession(*context.client("settings"), topic, subscription)
        if subscription:
            await session.ask("/queue/subscribe", {})
        await session.ask("/queue/settings", settings)
        session.client.close()


async def _publisher_and_worker(context: RunContext, name: str, *, topic: str) -> None:
    """Publish to a topic and consume from it. Half of the deliveries are nacked or buried."""
    session = QueueSession(*context.client(name), topic)
    number = 0
    while context.running:
        number += 1
        await session.publish([{"id": str(number), "data": f"{topic}-{number}"}])
        await _work(session)
        if topic == RETURNS and session.rng.random() < 0.3:
            await session.ask("/queue/redrive", {"to": ORDERS}, keep={"redriven": "redriven"})
        await context.pause(session.rng, 0.02, 0.06)
    session.client.close()


async def _fan_out_worker(context: RunContext, name: str) -> None:
    """Publish to the topic with subscriptions, and consume from both subscriptions."""
    session = QueueSession(*context.client(name), LETTERS)
    readers = [QueueSession(session.client, session.rng, LETTERS, reader) for reader in READERS]
    number = 0
    while context.running and context.lossless:
        number += 1
        await session.publish([{"id": str(number), "data": f"{LETTERS}-{number}"}])
        for reader in readers:
            await _work(reader)
        await context.pause(session.rng, 0.02, 0.06)
    session.client.close()


async def _redriver(context: RunContext, name: str) -> None:
    """Redrive dead letters to the topics that they came from."""
    session = QueueSession(*context.client(name), GRAVES)
    while context.running:
        await asyncio.sleep(session.rng.uniform(0.1, 0.5))
        await session.ask("/queue/redrive", {"max": session.rng.choice((1, 10))}, keep={"redriven": "redriven"})
    session.client.close()


async def _work(session: QueueSession) -> None:
    for taken in await session.take(max=2):
        note = {"id": taken.values["id"], "data": taken.values["data"]}
        operation = session.rng.choice(("ack", "ack", "nack", "bury"))
        await session.ask(f"/queue/{operation}", {"receipt": taken.values["receipt"]}, **note)


DEAD_LETTER_CLIENTS: tuple[QueueClient, ...] = (
    *(partial(_publisher_and_worker, topic=one) for one in (ORDERS, BILLS, RETURNS)),
    _fan_out_worker,
    _redriver,
)


async def drain(context: RunContext) -> None:
    """Drain the source topics, then the dead-letter topic, then the source topics again for redriven letters."""
    readers = [(LETTERS, reader) for reader in READERS] if context.lossless else []
    where_they_die = [(ORDERS, ""), (BILLS, ""), (RETURNS, ""), *readers]
    if published(context, where_they_die):
        for queues in (where_they_die, [(GRAVES, "")], where_they_die):
            await drain_all(context, queues)
