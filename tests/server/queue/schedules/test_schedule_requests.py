"""Schedules as clients make and see them."""

from typing import Any

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, Scope
from simpul_server.limits import SCHEDULES_MAX, TICKS_SHOWN
from simpul_server.queue.schedules import schedule
from tests.harness.in_process.direct_node import DirectNode

MINUTE_MS = 60_000
FAR_MS = 4_102_444_800_000
"""The year 2100."""


class MayReadShop(Caller):
    access = Access("key", [Scope("queue:read", "shop")])


async def make(node: DirectNode, name: str, topic: str = "t", **more: Any) -> Any:
    asked = {"every_ms": MINUTE_MS, **more}
    return await node.ask("/queue/schedule", topic=topic, name=name, data=1, **asked)


async def test_schedule_response_lists_its_next_ticks(direct_node: DirectNode) -> None:
    response = await make(direct_node, "s", starts_at_ms=FAR_MS)
    assert response["next_ms"] == [FAR_MS + number * MINUTE_MS for number in range(TICKS_SHOWN)]
    response = await make(direct_node, "s", starts_at_ms=FAR_MS, ends_at_ms=FAR_MS)
    assert response["next_ms"] == [FAR_MS]
    assert (await make(direct_node, "s", paused=True))["next_ms"] == []
    assert len((await make(direct_node, "s", every_ms=None, cron="0 3 * * *"))["next_ms"]) == TICKS_SHOWN


async def test_a_schedule_that_is_over_is_refused(direct_node: DirectNode) -> None:
    refused = await direct_node.refusal("/queue/schedule", name="s", data=1, every_ms=MINUTE_MS, ends_at_ms=5)
    assert refused.fields == {"field": "ends_at_ms", "reason": "is over before the first tick"}


async def test_number_of_schedules_is_limited(direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(schedule, "SCHEDULES_MAX", 1)
    await make(direct_node, "a")
    refused = await direct_node.refusal("/queue/schedule", topic="t", name="b", data=1, every_ms=MINUTE_MS)
    assert (refused.code, refused.fields) == ("schedules_full", {"topic": "t", "limit": SCHEDULES_MAX})


async def test_the_schedules_of_a_topic_are_listed_as_they_were_made(direct_node: DirectNode) -> None:
    await make(direct_node, "a", starts_at_ms=FAR_MS, headers={"x": "y"}, priority=2)
    await make(direct_node, "b", paused=True)
    first = await direct_node.ask("/schedules", topic="t", limit=1)
    assert (first["schedules"], first["next"]) == (
        [
            {
                "name": "a",
                "next_ms": FAR_MS,
                "missed": "once",
                "data": 1,
                "every_ms": MINUTE_MS,
                "starts_at_ms": FAR_MS,
                "priority": 2,
                "headers": {"x": "y"},
            }
        ],
        "a",
    )
    second = await direct_node.ask("/schedules", topic="t", after=first["next"])
    assert [(one["name"], one["next_ms"], "headers" in one) for one in second["schedules"]] == [("b", None, False)]
    assert second["next"] is None
    assert await direct_node.ask("/queue/unschedule", topic="t", name="a") == {"unscheduled": True}
    assert await direct_node.ask("/queue/unschedule", topic="t", name="a") == {"unscheduled": False}


async def test_the_next_schedules_of_all_topics_come_in_their_order(direct_node: DirectNode) -> None:
    for name, topic, more in (
        ("paused", "shop-a", {"paused": True}),
        ("second", "shop-b", {"starts_at_ms": FAR_MS + 2}),
        ("first", "shop-c", {"starts_at_ms": FAR_MS}),
        ("hidden", "other", {"starts_at_ms": FAR_MS + 1}),
    ):
        await make(direct_node, name, topic, **more)

    async def names(caller: Caller, limit: int) -> tuple[list[str], bool]:
        response = await direct_node.ask("/schedules/next", caller, limit=limit)
        return [one["schedule"]["name"] for one in response["schedules"]], response["more"]

    assert await names(Caller(), 5) == (["first", "hidden", "second", "paused"], False)
    assert await names(MayReadShop(), 4) == (["first", "second", "paused"], False)
    assert await names(MayReadShop(), 3) == (["first", "second", "paused"], False)
    assert await names(MayReadShop(), 2) == (["first", "second"], True)


async def test_a_schedule_of_a_newer_release_is_left_out(direct_node: DirectNode) -> None:
    await make(direct_node, "a")
    partition = direct_node.keys.partition_of(b"t")
    await direct_node.link.execute("HSET", partition.schedules, b"t\0a", b'{"phase":"full moon"}\n{}')
    assert await direct_node.ask("/schedules/next") == {"schedules": [], "more": False}
