"""A redrive keeps the order of an ordering key, and skips a letter that a later message has overtaken."""

from typing import Any

import pytest

from tests.harness.in_process.direct_jobs import (
    assert_nothing_is_left,
    bury,
    deliver,
    drain,
    export,
    find,
    hold,
    send_dead,
    start,
)
from tests.harness.in_process.direct_node import DirectNode


async def publish(node: DirectNode, *ids: str) -> None:
    for message_id in ids:
        await node.ask("/queue/publish", topic="t", id=message_id, data=message_id, key="k")


async def kill(node: DirectNode, *ids: str) -> None:
    for message_id in ids:
        await publish(node, message_id)
        await bury(node, await deliver(node))


async def redrive(node: DirectNode, topic: str = "t", **request: Any) -> dict[str, str]:
    """The reasons of the skipped letters, by their original ids."""
    response = await node.ask("/queue/redrive", topic=topic, **request)
    return {job["id"].partition("~")[0]: job["reason"] for job in response.get("skipped_jobs", ())}


async def delivered(node: DirectNode, topic: str = "t") -> list[Any]:
    return [data for (data,) in await drain(node, topic)]


@pytest.mark.parametrize("topic", ["t", "grave"])
@pytest.mark.parametrize("is_done", [True, False])
async def test_overtaken_letter_needs_force(direct_node: DirectNode, topic: str, is_done: bool) -> None:
    if topic == "grave":
        await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    await kill(direct_node, "old")
    if topic == "grave":
        await send_dead(direct_node)
    await publish(direct_node, "new", "newest")
    if is_done:
        await drain(direct_node)
    assert await redrive(direct_node, topic) == {"old": "overtaken"}
    assert await redrive(direct_node, topic, force=True) == {}
    assert await delivered(direct_node) == (["old"] if is_done else ["new", "old", "newest"])
    assert_nothing_is_left(direct_node)


async def test_find_predicts_the_skip(direct_node: DirectNode) -> None:
    await kill(direct_node, "j")
    assert "redrive_skip" not in await find(direct_node)
    await publish(direct_node, "new")
    assert (await find(direct_node))["redrive_skip"]["reason"] == "overtaken"


async def test_letters_return_in_order_and_ahead_of_waiting_messages(direct_node: DirectNode) -> None:
    await kill(direct_node, "a", "b", "c", "d")
    assert await redrive(direct_node, ids=["c", "a"]) == {}
    await publish(direct_node, "new")
    assert await redrive(direct_node, ids=["d"]) == await redrive(direct_node, ids=["b"]) == {}
    assert await delivered(direct_node) == ["a", "b", "c", "d", "new"]
    assert_nothing_is_left(direct_node)


async def test_letter_that_dies_again_keeps_its_position(direct_node: DirectNode) -> None:
    await kill(direct_node, "z", "a")
    await redrive(direct_node, ids=["z"])
    await bury(direct_node, await deliver(direct_node))
    assert await redrive(direct_node) == {}
    assert await delivered(direct_node) == ["z", "a"]


@pytest.mark.parametrize("settings", [{"key_concurrency": 3}, {"key_hold": "while_running", "key_concurrency": 3}])
async def test_letters_return_in_order_from_a_dead_letter_topic_that_has_another(
    direct_node: DirectNode, settings: dict[str, Any]
) -> None:
    await direct_node.ask("/queue/settings", topic="grave", **settings)
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    await kill(direct_node, "a", "b", "c")
    await send_dead(direct_node)
    await redrive(direct_node, "grave", max=1)
    await bury(direct_node, await deliver(direct_node))
    await send_dead(direct_node)
    assert await redrive(direct_node, "grave") == {}
    assert await delivered(direct_node) == ["a", "b", "c"]


async def test_redriven_letter_overtakes_only_earlier_letters(direct_node: DirectNode) -> None:
    await kill(direct_node, "a", "b", "c")
    await redrive(direct_node, ids=["b"])
    assert await redrive(direct_node, ids=["a"]) == {"a": "overtaken"}
    await drain(direct_node)
    assert await redrive(direct_node) == {"a": "overtaken"}
    assert await delivered(direct_node) == ["c"]


async def test_later_message_that_is_cancelled_overtakes_nothing(direct_node: DirectNode) -> None:
    await kill(direct_node, "old")
    await publish(direct_node, "new")
    await direct_node.ask("/queue/cancel", topic="t", id="new")
    assert await redrive(direct_node) == {}


@pytest.mark.parametrize("has_cleaned_up", [True, False])
async def test_own_cleanups_do_not_overtake_a_job(direct_node: DirectNode, has_cleaned_up: bool) -> None:
    delivery = await start(direct_node, key="k")
    await hold(direct_node, delivery, "ab", key="k")
    await bury(direct_node, delivery)
    if has_cleaned_up:
        await drain(direct_node)
    else:
        await publish(direct_node, "new")
    assert await redrive(direct_node, restart=True) == {}
    assert await delivered(direct_node) == ([0] if has_cleaned_up else ["b", "a", 0, "new"])


@pytest.mark.parametrize("settings", [{"key_concurrency": 2}, {"key_hold": "while_running"}])
async def test_key_that_promises_no_order_skips_nothing(direct_node: DirectNode, settings: dict[str, Any]) -> None:
    await direct_node.ask("/queue/settings", topic="t", **settings)
    await kill(direct_node, "old")
    await publish(direct_node, "new")
    await drain(direct_node)
    assert await redrive(direct_node) == {}


async def test_import_keeps_positions_and_a_letter_without_one_says_why_it_is_skipped(direct_node: DirectNode) -> None:
    await kill(direct_node, "a")
    await publish(direct_node, "new")
    await drain(direct_node)
    await kill(direct_node, "b", "c")
    messages = await export(direct_node)
    del messages[-1]["key_position"]  # as in an export of 0.19.0
    await direct_node.ask("/queue/import", topic="copy", messages=messages)
    assert await redrive(direct_node, "copy") == {"a": "overtaken", "c": "order_unknown"}
    assert await delivered(direct_node, "copy") == ["b"]


@pytest.mark.parametrize("removal", ["purge", "cancel", "move", "purge while waiting"])
async def test_positions_are_deleted_with_their_letters(direct_node: DirectNode, removal: str) -> None:
    await kill(direct_node, "a", "b")
    if removal == "cancel":
        for message_id in "ab":
            await direct_node.ask("/queue/cancel", topic="t", id=message_id)
    elif removal == "move":
        await redrive(direct_node, to="other")
    else:
        if removal == "purge while waiting":
            await redrive(direct_node)
        await direct_node.ask("/queue/purge", topic="t", ids=["b", "a"])
    assert_nothing_is_left(direct_node)
