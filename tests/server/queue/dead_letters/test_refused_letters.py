"""A redrive from a dead-letter topic says which letters stay, and drops no live message to make room."""

from typing import Any

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, Scope
from tests.harness.in_process.direct_jobs import HOUR_MS, bury, deliver, drain
from tests.harness.in_process.direct_node import DirectNode


@pytest.fixture(autouse=True)
def _unhurried(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.queue.dead_letters.redrive_search._SEARCH_S", 3600)
    monkeypatch.setattr("simpul_server.queue.dead_letters.dead_letter_moves.CLAIM_MS", HOUR_MS)


async def send_to_grave(node: DirectNode, topic: str, ids: str, **options: Any) -> None:
    for job_id in ids:
        await node.ask("/queue/publish", topic=topic, id=job_id, data=job_id, **options)
        await bury(node, await deliver(node, topic))
    await node.queues.moves.send_dead(node.queues.topics.get(topic), "grave")


async def fill(node: DirectNode, topic: str, *, room: int, **queue: Any) -> None:
    await node.ask("/queue/settings", topic=topic, max_length=2 + room, overflow="drop_oldest", **queue)
    for _ in range(2):
        await node.ask("/queue/publish", topic=topic, data="live")


@pytest.mark.parametrize("fields", [{}, {"to": "t"}], ids=str)
@pytest.mark.parametrize("subscription", [None, "s"])
async def test_returning_letters_take_only_the_free_room_of_a_topic_that_drops(
    direct_node: DirectNode, fields: dict[str, str], subscription: str | None
) -> None:
    await send_to_grave(direct_node, "t", "abc")
    if subscription:
        await direct_node.ask("/queue/subscribe", topic="t", subscription=subscription)
    await fill(direct_node, "t", room=1, subscription=subscription)
    response = await direct_node.ask("/queue/redrive", topic="grave", **fields)
    assert (response["redriven"], response["refused"]) == (1, 2)
    assert response["warning"].startswith("2 dead letter(s) stay here, refused by 't': it is full.")
    assert (await direct_node.refusal("/queue/redrive", topic="grave", **fields)).code == "topic_full"
    assert await drain(direct_node, subscription=subscription) == [["live", "live", "a"]]


async def test_moves_to_other_topics_still_drop_the_oldest(direct_node: DirectNode) -> None:
    for topic in ("grave", "other"):
        await fill(direct_node, topic, room=0)
    await send_to_grave(direct_node, "t", "ab")
    response = await direct_node.ask("/queue/redrive", topic="grave", to="other")
    assert "dropped 2 message(s) from 'other'" in response.pop("warning")
    assert response == {"redriven": 2, "left": 0}
    assert await drain(direct_node, "other") == [["a", "b"]]


async def test_redrive_counts_refusals_by_topic_and_only_the_named_letters_that_are_blocked(
    direct_node: DirectNode,
) -> None:
    await direct_node.ask("/queue/settings", topic="paused", dead_letter_topic="grave")
    await send_to_grave(direct_node, "paused", "abc", key="k")
    await send_to_grave(direct_node, "t", "d")
    await direct_node.ask("/queue/pause", topic="paused", publish=True)
    found = (await direct_node.ask("/queue/search", topic="grave", text="~"))["messages"]
    ids = [letter["id"] for letter in found if letter["id"][0] in "abd"]
    response = await direct_node.ask("/queue/redrive", topic="grave", ids=ids)
    assert (response["redriven"], response["refused"], response["blocked"]) == (1, 1, 1)
    assert "refused by 'paused': publishing is paused there. 1 dead letter(s) wait behind" in response["warning"]
    assert await direct_node.ask("/queue/redrive", topic="grave", ids=["unknown"]) == {"redriven": 0, "left": 3}


async def refuse_letters_of_hr(node: DirectNode, code: str) -> None:
    queue = {"topic": "hr/t", "subscription": "hr/s"}
    await node.ask("/queue/subscribe", **queue)
    for _ in range(2):
        await node.ask("/queue/publish", topic="hr/t", data=0)
        await node.ask("/queue/bury", **queue, receipt=(await node.ask("/queue/consume", **queue))["receipt"])
    await node.queues.moves.send_dead(node.queues.topics.get("hr/t", "hr/s"), "grave")
    if code == "topic_paused":
        await node.ask("/queue/pause", topic="hr/t", publish=True)
    elif code == "topic_full":
        await fill(node, "hr/t", room=0, subscription="hr/s")
    elif code == "subscription_unknown":
        await node.ask("/queue/unsubscribe", **queue)


@pytest.mark.parametrize("code", ["topic_paused", "topic_full", "subscription_unknown", "scope_missing"])
@pytest.mark.parametrize("may_read", [True, False])
async def test_redrive_that_moves_nothing_counts_the_letters_and_names_only_readable_topics(
    direct_node: DirectNode, code: str, may_read: bool
) -> None:
    scopes = [Scope("queue:manage", "grave"), Scope("queue:read", "hr/" if may_read else "grave")]
    if code != "scope_missing":
        scopes.append(Scope("queue:publish"))

    class Operator(Caller):
        access = Access("operator", scopes)

    await refuse_letters_of_hr(direct_node, code)
    error = await direct_node.refusal("/queue/redrive", Operator(), topic="grave")
    assert (error.code, error.fields["refused"]) == (code, 2)
    assert "2 dead letter(s) stay here, refused by" in error.detail
    assert ("hr/" in str(error)) == may_read
    assert "hr/t" in error.fields.values()


async def test_refused_redrive_to_a_named_topic_says_that_more_may_be_left(direct_node: DirectNode) -> None:
    await send_to_grave(direct_node, "t", "ab")
    await direct_node.ask("/queue/pause", topic="other", publish=True)
    error = await direct_node.refusal("/queue/redrive", topic="grave", to="other")
    assert error.detail.endswith("paused there. The redrive has stopped at that refusal, so more may be left.")
