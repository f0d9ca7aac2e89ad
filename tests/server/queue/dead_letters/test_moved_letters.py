"""Redrives and purges of letters in a dead-letter topic, where those of one ordering key wait for each other."""

import math

import pytest

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.queue.dead_letters import redrive_search
from tests.harness.in_process.direct_jobs import HOUR_MS, bury, deliver, drain, find, send_dead, start
from tests.harness.in_process.direct_node import DirectNode


@pytest.fixture(autouse=True)
def _no_time_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(redrive_search, "_SEARCH_S", math.inf)


async def move_letters(node: DirectNode, count: int) -> list[str]:
    """Returns their ids in the dead-letter topic, in order."""
    await node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    for number in range(count):
        await node.ask("/queue/publish", topic="t", data=number, key="k")
        await bury(node, await deliver(node))
        await send_dead(node)
    pages = [await node.ask("/queue/peek", topic="grave", state=state) for state in ("ready", "waiting")]
    return [letter["id"] for page in pages for letter in page["messages"]]


@pytest.mark.parametrize("by_id", [False, True])
async def test_redrive_returns_all_letters_of_a_key_in_order(direct_node: DirectNode, by_id: bool) -> None:
    ids = await move_letters(direct_node, 20)
    request = {"topic": "grave", "ids": ids[::-1] if by_id else None, "request_id": "r"}
    assert await direct_node.ask("/queue/redrive", **request) == {"redriven": 20, "left": 0}
    assert await drain(direct_node) == [[number] for number in range(20)]
    await move_letters(direct_node, 1)
    assert (await direct_node.ask("/queue/redrive", **request))["redriven"] == 20
    assert await drain(direct_node) == [], "a retry moves no further letter"


async def test_redrive_that_stops_early_counts_waiting_letters(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    ids = await move_letters(direct_node, 6)
    await direct_node.ask("/queue/publish", topic="grave", data="no letter", key="k")
    assert await direct_node.ask("/queue/redrive", topic="grave", max=2) == {"redriven": 2, "left": 4}
    blocked = await direct_node.ask("/queue/redrive", topic="grave", ids=ids[-1:])
    assert (blocked["redriven"], blocked["left"], "ordering key" in blocked["warning"]) == (0, 4, True)
    monkeypatch.setattr(redrive_search, "_SEARCH_S", -1)
    assert await direct_node.ask("/queue/redrive", topic="grave") == {"redriven": 1, "left": 3, "more": True}


async def test_redrive_leaves_a_letter_that_dies_again_during_the_request(direct_node: DirectNode) -> None:
    async def die_again() -> None:
        began_ms = (await direct_node.ask("/queue/peek", topic="t"))["now_ms"]
        while (await direct_node.ask("/queue/peek", topic="t"))["now_ms"] == began_ms:
            pass
        await bury(direct_node, await deliver(direct_node))
        await send_dead(direct_node)

    await move_letters(direct_node, 3)
    direct_node.scripts.after["queue.end_claim"] = die_again
    assert await direct_node.ask("/queue/redrive", topic="grave") == {"redriven": 3, "left": 1}


async def test_purge_of_dead_ids_takes_moved_letters_in_both_topics(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    ids = await move_letters(direct_node, 2)
    await bury(direct_node, await start(direct_node, keep_finished_ms=HOUR_MS))
    assert (await direct_node.ask("/queue/purge", topic="t", state="dead", ids=[]))["purged"] == 0
    await send_dead(direct_node)
    await direct_node.ask("/queue/publish", topic="grave", id="plain", data="plain")
    assert (await direct_node.ask("/queue/dead-groups", topic="grave"))["elsewhere"]["source_topics"] == ["t"]
    moved_ids = (await find(direct_node))["elsewhere"]["moved_ids"]
    purged = await direct_node.ask("/queue/purge", topic="t", state="dead", ids=["j"])
    assert (purged["purged"], purged["elsewhere"]["moved_ids"]) == (1, moved_ids)
    await direct_node.ask("/queue/purge", topic="grave", state="dead", ids=[moved_ids["j"], "plain", *ids[::-1]])
    assert await drain(direct_node, "grave") == [["plain"]]


async def test_purge_succeeds_if_its_hint_cannot_be_read(direct_node: DirectNode) -> None:
    def fail() -> None:
        raise OutcomeUnknown(reason="Redis is busy")

    await bury(direct_node, await start(direct_node))
    direct_node.scripts.before |= {"queue.inspect": fail, "queue.peek": fail}
    assert await direct_node.ask("/queue/purge", topic="t", state="dead") == {"purged": 1, "more": False}


async def test_find_of_an_unknown_job_names_the_dead_letter_topic_without_a_second_call(
    direct_node: DirectNode,
) -> None:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    direct_node.scripts.before["queue.inspect"] = lambda: pytest.fail("pollers would pay for this call")
    error = await direct_node.refusal("/queue/find", topic="t", id="j")
    assert error.fields["elsewhere"]["dead_letter_topic"] == "grave"
