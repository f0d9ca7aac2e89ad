"""The records of what a job has sent outside of steps, and what else does not count towards a journal's size."""

from typing import Any

import pytest

from simpul_server.error_registry import FieldInvalid, JournalFull
from simpul_server.limits import CHILDREN_MAX, JOURNAL_BYTES_MAX, SENT_RECORDS_BYTES_MAX, STEP_BYTES_MAX
from tests.harness.in_process.direct_jobs import Delivery, bury, deliver, export, find, sleep, start
from tests.harness.in_process.direct_node import DirectNode


async def record(node: DirectNode, delivery: Delivery, name: str, replies: Any) -> None:
    await node.ask("/queue/step", **delivery, name=name, result=replies, sent=True)


async def recorded(node: DirectNode, delivery: Delivery) -> list[Any]:
    return [entry["replies"] for entry in (await node.ask("/queue/steps", **delivery)).get("sent", ())]


async def fill(node: DirectNode, delivery: Delivery, left_bytes: int) -> None:
    """Stores steps until only about this many bytes of the journal are free."""
    for number in range(4):
        size = STEP_BYTES_MAX - 100 - (left_bytes if number == 0 else 0)
        await node.ask("/queue/step", **delivery, name=f"large {number}", result="x" * size)


@pytest.mark.parametrize("size", [1, 600])
async def test_sent_record_is_no_step_and_is_stored_once(direct_node: DirectNode, size: int) -> None:
    delivery = await start(direct_node)
    for name in ("a", "b", "a"):
        await record(direct_node, delivery, name, name * size)
    assert (await direct_node.ask("/queue/step", **delivery, name="a", result=1))["result"] == 1
    assert await recorded(direct_node, delivery) == ["a" * size, "b" * size]
    assert [step["name"] for step in (await find(direct_node))["journal"]["steps"]] == ["a"]


async def test_sent_record_with_further_steps_is_refused(direct_node: DirectNode) -> None:
    delivery, following = await start(direct_node), [{"name": "b", "result": 1}]
    with pytest.raises(FieldInvalid, match="following"):
        await direct_node.ask("/queue/step", **delivery, name="a", result=1, sent=True, following=following)


async def test_records_beyond_their_limit_become_one_null(direct_node: DirectNode) -> None:
    delivery, large = await start(direct_node), "x" * (SENT_RECORDS_BYTES_MAX // 2)
    for name, replies in (("a", large), ("b", large), ("c", large), ("d", None), ("e", "small")):
        await record(direct_node, delivery, name, replies)
    assert await recorded(direct_node, delivery) == [large, None, "small"]


async def test_records_and_digests_take_no_room_from_steps(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/steps", **delivery, scoped=True)
    await record(direct_node, delivery, "before", "x" * 200_000)
    await fill(direct_node, delivery, left_bytes=1_000)
    await record(direct_node, delivery, "after", "x" * 200_000)
    digest = "=" + "abcdef" * CHILDREN_MAX
    await direct_node.ask("/queue/children", **delivery, name="c", children_topic="c", count=0, digest=digest)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    for each in (delivery, await deliver(direct_node, "copy")):
        await direct_node.ask("/queue/step", **each, name="fits", result="x" * 500)
        with pytest.raises(JournalFull, match=str(JOURNAL_BYTES_MAX)):
            await direct_node.ask("/queue/step", **each, name="too large", result="x" * 1_000)


@pytest.mark.parametrize("topic", ["t", "copy"])
async def test_rerun_forgets_what_was_sent_after_its_step(direct_node: DirectNode, topic: str) -> None:
    delivery = await start(direct_node)
    for name in ("quote", "price", "ship"):
        await record(direct_node, delivery, name, f"before {name}")
        await direct_node.ask("/queue/step", **delivery, name=name, result=1)
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    await direct_node.ask("/queue/rerun", topic=topic, ids=["j"], step="price")
    assert await recorded(direct_node, await deliver(direct_node, topic)) == ["before quote", "before price"]


async def test_delivery_says_whether_the_job_has_a_journal(direct_node: DirectNode) -> None:
    async def consume(topic: str = "t") -> Any:
        request = {"topic": topic, "request_id": f"consume-{next(numbers)}"}
        delivered = await direct_node.ask("/queue/consume", **request)
        assert await direct_node.ask("/queue/consume", **request) == delivered
        assert (delivered["attempt"], delivered["message"]["data"]) == (1, 0)
        return {"topic": topic, "receipt": delivered["receipt"]}, delivered.get("has_journal", False)

    numbers = iter(range(10))
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0, keep_finished_ms=1_000)
    delivery, is_new_with_journal = await consume()
    await sleep(direct_node, delivery)
    await direct_node.ask("/queue/kick", topic="t", ids=["j"])
    delivery, after_sleep = await consume()
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/redrive", topic="t")
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    _, after_import = await consume("copy")
    delivery, after_redrive = await consume()
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/redrive", topic="t", restart=True)
    _, after_restart = await consume()
    assert (is_new_with_journal, after_restart) == (False, False)
    assert (after_sleep, after_import, after_redrive) == (True, True, True)
