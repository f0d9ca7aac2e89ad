"""Clients that acquire several locks in combined requests, and send the rest alone with the same ids."""

from dataclasses import replace
from itertools import count
from typing import Any

from tests.chaos.clients.lock_clients import GRANT_FIELDS, LockSession
from tests.chaos.history import Event, History, select
from tests.chaos.run_context import RunContext, random_node

RESOURCES = tuple(f"combined{number}" for number in range(8))
CALLS = 3
_PATH = "/lock/acquire"
_REPLIES = {"granted": "replies"}


def has_combined_locks(history: History) -> bool:
    """Whether a combined request has granted a lock."""
    return any("is_combined" in event.values for event in select(history, "acquire", outcome="ok"))


async def _acquire_combined(session: LockSession, calls: list[dict[str, Any]]) -> list[Event]:
    """Record each call as an event of its own lock, and return the last event of each."""
    loses_answer = session.rng.random() < session.answers_lost
    node, recorder = random_node(session.rng), session.context.recorder
    shared = await session.client.exchange(node, _PATH, "", {"calls": calls}, _REPLIES, loses_answer=loses_answer)
    events, undone = [], []
    for call, reply in zip(calls, shared.values.get("replies", [None] * len(calls)), strict=True):
        values = {name: value for name, value in call.items() if name not in ("resource", "request_id")}
        event = replace(shared, target=call["resource"], values=values | {"is_combined": True})
        if reply:
            event.values.update({name: reply[name] for name in GRANT_FIELDS if name in reply})
            events.append(recorder.add(event))
            continue
        if shared.outcome == "unknown":
            recorder.add(event)
        undone.append(call)
    retry = {"asked_ms": shared.invoked_ms} if shared.outcome == "unknown" else {}
    for call in undone:
        attempts = await session.exchange(_PATH, call["resource"], call, GRANT_FIELDS)
        recorded = [recorder.add(replace(attempt, values=attempt.values | retry)) for attempt in attempts]
        events.append(recorded[-1])
    return events


async def _combining_client(context: RunContext, name: str) -> None:
    session, numbers = LockSession(context, name), count()
    while context.running:
        common = {"owner": name, "mode": "exclusive", "ttl_ms": session.ttl_ms(), "timeout": 0}
        acquires = [
            {"resource": resource, "request_id": f"{name}-combined-{next(numbers)}", **common}
            for resource in session.rng.sample(RESOURCES, CALLS)
        ]
        grants = [event for event in await _acquire_combined(session, acquires) if event.outcome == "ok"]
        await session.sleep(0.01, session.rng.choice((0.05, 0.5)))
        for grant in grants:
            release = {"resource": grant.target, "token": grant.values["token"]}
            await session.send("/lock/release", grant.target, release)
    session.client.close()


COMBINED_LOCK_CLIENTS = _combining_client, _combining_client
