"""Clients of topics between which messages move, as tests/chaos/checkers/payloads.py judges them.

Each topic numbers its messages from 1, so the same ids are everywhere. Two topics, and two subscriptions of a third,
have one dead-letter topic, from which letters are sent home. Those of a fourth are redriven into a topic that remembers
ids.
"""

import asyncio
from functools import partial
from typing import Any

from tests.chaos.checkers.payloads import BILLS, GRAVES, LETTERS, ORDERS, RETURNS
from tests.chaos.queue_clients import READERS, QueueClient, QueueSession, drain_all, published
from tests.chaos.run_context import RunContext

MAX_DELIVERIES = 2


async def prepare(context: RunContext) -> None:
    """Settings get lost with the data of Redis: from then on dead letters stay where they died."""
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
    """Publishes and works, and gives up much of it."""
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
    """Publishes to the topic with subscriptions, and works for both."""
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
    """Has mended what letters died of, and sends them back to where they came from."""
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
    """First the topics in which messages die, then the one to which they go. A redrive there sends some back."""
    readers = [(LETTERS, reader) for reader in READERS] if context.lossless else []
    where_they_die = [(ORDERS, ""), (BILLS, ""), (RETURNS, ""), *readers]
    if published(context, where_they_die):
        for queues in (where_they_die, [(GRAVES, "")], where_they_die):
            await drain_all(context, queues)
