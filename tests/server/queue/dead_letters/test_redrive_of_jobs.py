"""What a redrive does with the journal of a durable job, on each route by which a dead letter comes back."""

from typing import Any
from unittest.mock import ANY

import pytest

from simpul_server.limits import QUEUE_MOVE_MAX
from simpul_server.runtime.clock import wall_s
from tests.harness.in_process.direct_jobs import (
    HOUR_MS,
    assert_nothing_is_left,
    bury,
    deliver,
    drain,
    find,
    hold,
    send_dead,
    signal,
    start,
)
from tests.harness.in_process.direct_node import DirectNode

ROUTES = ["in place", "to itself", "by id", "by group", "to another topic", "from a dead-letter topic"]


@pytest.fixture(autouse=True)
def _unhurried(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.queue.dead_letters.redrive_search._SEARCH_S", 3600)
    monkeypatch.setattr("simpul_server.queue.dead_letters.dead_letter_moves.CLAIM_MS", HOUR_MS)


async def request_for(node: DirectNode, route: str) -> dict[str, Any]:
    if route == "from a dead-letter topic":
        while (await node.ask("/queue/dead-groups", topic="t"))["groups"]:
            await send_dead(node)
        return {"topic": "grave"}
    if route == "by group":
        return {"topic": "t", "group": (await node.ask("/queue/dead-groups", topic="t"))["groups"][0]["group"]}
    fields: dict[str, Any] = {"to itself": {"to": "t"}, "by id": {"ids": ["j"]}, "to another topic": {"to": "other"}}
    return {"topic": "t", **fields.get(route, {})}


@pytest.mark.parametrize("route", ROUTES)
async def test_job_whose_cleanup_was_released_is_skipped_until_it_is_restarted(
    direct_node: DirectNode, route: str
) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "a")
    await direct_node.ask("/queue/step", **delivery, name="a", result="x" * 1000)
    await signal(direct_node)
    await bury(direct_node, delivery)
    request = await request_for(direct_node, route)
    response = await direct_node.ask("/queue/redrive", **request)
    assert [job["reason"] for job in response.pop("skipped_jobs")] == ["cleanup_released"]
    assert response == {"redriven": 0, "left": 1, "skipped": 1}
    assert await drain(direct_node) == [["a"]]
    assert await direct_node.ask("/queue/redrive", **request, restart=True) == {"redriven": 1, "left": 0}
    delivery = await deliver(direct_node, request.get("to", "t"))
    empty = {"steps": [], "signals": [], "errors": [], "concurrent_waits": False, "now_ms": ANY}
    assert await direct_node.ask("/queue/steps", **delivery) == empty
    await hold(direct_node, delivery, "a")
    await bury(direct_node, delivery)
    assert await drain(direct_node, delivery["topic"]) == [["a"]]


@pytest.mark.parametrize("went_on", [False, True])
@pytest.mark.parametrize("route", ["in place", "to another topic", "from a dead-letter topic"])
async def test_redrive_forgets_a_stored_failure_unless_a_step_followed_it(
    direct_node: DirectNode, route: str, went_on: bool
) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/step", **delivery, name="charge", result="x" * 1000)
    await direct_node.ask("/queue/fail-step", **delivery, name="ship", attempt=1, type="OSError", error="down")
    if went_on:
        await direct_node.ask("/queue/step", **delivery, name="refund", result=1)
    await bury(direct_node, delivery)
    request = await request_for(direct_node, route)
    response = await direct_node.ask("/queue/redrive", **request)
    if went_on:
        assert (response["redriven"], response["skipped_jobs"][0]["reason"]) == (0, "continued_after_failure")
        return
    delivery = await deliver(direct_node, request.get("to", "t"))
    await direct_node.ask("/queue/step", **delivery, name="ship", result=1)
    steps = (await direct_node.ask("/queue/steps", **delivery))["steps"]
    assert [(step["name"], step["state"]) for step in steps] == [("charge", "done"), ("ship", "done")]


@pytest.mark.parametrize("route", ["in place", "from a dead-letter topic"])
async def test_restarted_job_waits_for_its_released_cleanups(direct_node: DirectNode, route: str) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "ab")
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/redrive", **await request_for(direct_node, route), restart=True)
    assert (await find(direct_node))["state"] == "waiting"
    assert await drain(direct_node) == [["b"], ["a"], [0]]
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize(
    "route", ["in place", "by group", *(pytest.param(route, marks=pytest.mark.slow) for route in ROUTES[-2:])]
)
async def test_skipped_jobs_do_not_hide_the_dead_letters_behind_them(direct_node: DirectNode, route: str) -> None:
    count, died_ms = 5 if route == "by group" else QUEUE_MOVE_MAX + 5, int(wall_s() * 1000) - HOUR_MS
    cleanup = {"name": "a", "id": "c", "at_ms": 1, "released": True}
    undone = {"journal": {"steps": [], "signals": [], "errors": [], "cleanups": [cleanup]}}
    letters = [
        {"id": f"m{number}", "state": "dead", "published_ms": 1, "until_ms": died_ms + number, "data": number}
        | (undone if number < count else {})
        for number in range(count + 3)
    ]
    for first in range(0, len(letters), 100):
        await direct_node.ask("/queue/import", topic="t", messages=letters[first : first + 100])
    request = await request_for(direct_node, route)
    for _ in range(2):  # the second is a retry
        response = await direct_node.ask("/queue/redrive", **request, max=2, request_id="r")
        assert (response["redriven"], response["skipped"], response["left"]) == (2, count, count + 1)
    assert len(response["skipped_jobs"]) == min(count, 100)
    assert await drain(direct_node, request.get("to", "t")) == [[count, count + 1]]
