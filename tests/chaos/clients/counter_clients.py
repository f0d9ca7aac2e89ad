"""Clients that add to a counter and replace a value conditionally, for tests/chaos/checkers/counters.py."""

from dataclasses import replace
from itertools import count
from random import Random
from typing import Any

from tests.chaos.history import Event
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node

COUNTER, SWAPPED = "counter", "swapped"
SENDS_MAX = 3


async def _send(context: RunContext, client: Client, rng: Random, path: str, body: dict[str, Any]) -> Event:
    """Send a request until its outcome is known, and return one event for all sendings. Some answers are discarded."""
    sent: list[Event] = []
    while len(sent) < SENDS_MAX and (not sent or sent[-1].outcome == "unknown"):
        is_lost = rng.random() < context.answers_lost
        node = random_node(rng)
        sent.append(await client.exchange(node, path, body["key"], body, {"value": "value"}, loses_answer=is_lost))
    # A refusal of a repeat says nothing about the earlier sendings.
    outcome = "unknown" if len(sent) > 1 and sent[-1].outcome == "refused" else sent[-1].outcome
    return replace(sent[-1], invoked_ms=sent[0].invoked_ms, outcome=outcome)


async def _incrementing(context: RunContext, name: str) -> None:
    client, rng = context.client(name)
    numbers = count()
    while context.running:
        body = {"key": COUNTER, "request_id": f"{name}-{next(numbers)}"}
        context.recorder.add(await _send(context, client, rng, "/cache/increment", body))
        await context.pause(rng, 0.01, 0.05)
    client.close()


async def _swapping(context: RunContext, name: str) -> None:
    """Read the value, perhaps from a near cache, and replace it if nobody else has meanwhile."""
    client, rng = context.client(name)
    numbers = count()
    while context.running:
        read = await client.exchange(random_node(rng), "/cache/get", SWAPPED, {"key": SWAPPED}, {"version": "version"})
        await context.pause(rng, 0.01, 0.05)
        if read.outcome == "ok":
            version, value = read.values.get("version", 0), f"{name}-{next(numbers)}"
            body = {"key": SWAPPED, "value": value, "if_version": version, "request_id": value}
            put = await _send(context, client, rng, "/cache/put", body)
            context.recorder.add(replace(put, operation="swap", values={"if_version": version}))
    client.close()


COUNTER_CLIENTS = _incrementing, _incrementing, _swapping, _swapping
