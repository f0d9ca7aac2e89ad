"""With `describe_duplicates`, a publish says whether a taken id belongs to the same call, and that job's state."""

from typing import Any

import msgspec
import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, Scope
from simpul_server.limits import PAYLOAD_BYTES_MAX, PEEK_MAX
from tests.harness.in_process.direct_jobs import HOUR_MS, bury, deliver, drain, send_dead
from tests.harness.in_process.direct_node import DirectNode

INVOICE = {"task": "invoice", "args": [1], "kwargs": {"copies": 2, "mail": None}}
SHIP = {**INVOICE, "task": "ship"}


async def enqueue(node: DirectNode, data: Any = INVOICE, **more: Any) -> Any:
    return await node.ask("/queue/publish", topic="t", id="j", data=data, describe_duplicates=True, **more)


@pytest.mark.parametrize(
    ("data", "same_task", "same_call"),
    [
        (msgspec.Raw(b'{"kwargs": {"mail": null, "copies": 2}, "args": [1], "task": "\\u0069nvoice"}'), True, True),
        ({**INVOICE, "args": [2]}, True, False),
        ({**INVOICE, "args": [True]}, True, False),
        ({**INVOICE, "kwargs": {}}, True, False),
        (SHIP, False, False),
        ("no call", False, False),
    ],
)
async def test_duplicate_is_compared_by_task_and_arguments(
    direct_node: DirectNode, data: Any, same_task: bool, same_call: bool
) -> None:
    assert await enqueue(direct_node, notes=[1], headers={"trace": "1"}) == {"ok": True, "id": "j"}

    existing = (await enqueue(direct_node, data))["existing"]
    expected = {"id": "j", "state": "unfinished", "task": "invoice", "same_task": same_task, "same_call": same_call}
    assert existing == expected


@pytest.mark.parametrize(
    ("first", "second", "same_call"),
    [
        ({"task": "a"}, {"task": "a", "args": [], "kwargs": None}, True),
        ({"task": "a", "args": [2**70]}, {"task": "a", "args": [2**70 + 1]}, False),
        ({"task": 1, "order": 7}, {"task": 1, "order": 8}, False),
        ([1], [1], True),
    ],
)
async def test_same_call_ignores_only_omitted_arguments(
    direct_node: DirectNode, first: Any, second: Any, same_call: bool
) -> None:
    await enqueue(direct_node, first)
    assert (await enqueue(direct_node, second))["existing"]["same_call"] is same_call


@pytest.mark.parametrize(
    ("events", "state"),
    [
        ((), "unfinished"),
        (("ack",), "done"),
        (("bury",), "dead"),
        (("bury", "move"), "dead"),
        (("bury", "redrive"), "unfinished"),
        (("cancel",), "cancelled"),
        (("cancel", "nack"), "cancelled"),
    ],
)
async def test_duplicate_reports_the_state_of_the_existing_job(
    direct_node: DirectNode, events: tuple[str, ...], state: str
) -> None:
    await enqueue(direct_node, keep_finished_ms=HOUR_MS)
    delivery = await deliver(direct_node)
    requests = {"cancel": {"topic": "t", "id": "j"}, "redrive": {"topic": "t"}}
    for event in events:
        if event == "move":
            await send_dead(direct_node)
        else:
            await direct_node.ask(f"/queue/{event}", **requests.get(event, delivery))

    assert (await enqueue(direct_node))["existing"]["state"] == state


@pytest.mark.parametrize("path", ["/queue/publish", "/queue/batch"])
async def test_batch_describes_each_duplicate_and_stores_the_others(direct_node: DirectNode, path: str) -> None:
    large = {**INVOICE, "args": ["x" * (PAYLOAD_BYTES_MAX - 100)]}  # a page of the script has only a few of these
    ids = [f"j{number}" for number in range(PEEK_MAX + 20)]
    for job_id in ids[:6]:
        await direct_node.ask("/queue/publish", topic="t", id=job_id, data=large)
    await direct_node.ask("/queue/publish", topic="t", messages=[{"id": job_id, "data": SHIP} for job_id in ids[6:]])

    messages = [{"id": job_id, "data": SHIP} for job_id in ["new", *ids]]
    response = await direct_node.ask(path, topic="t", messages=messages, describe_duplicates=True)

    assert [existing["id"] for existing in response["existing"]] == response["duplicates"] == ids
    assert [existing["task"] for existing in response["existing"]] == ["invoice"] * 6 + ["ship"] * (len(ids) - 6)
    assert (await direct_node.ask("/queue/find", topic="t", id="new"))["state"] == "ready"


async def test_duplicate_is_found_in_the_subscription_that_still_has_it(direct_node: DirectNode) -> None:
    for name in "ab":
        await direct_node.ask("/queue/subscribe", topic="t", subscription=name)
    await enqueue(direct_node)
    await drain(direct_node, subscription="a")
    await bury(direct_node, {**await deliver(direct_node, subscription="b"), "subscription": "b"})

    existing = (await enqueue(direct_node, SHIP))["existing"]
    assert (existing["state"], existing["task"]) == ("dead", "invoice")


@pytest.mark.parametrize("is_batch", [False, True])
async def test_duplicate_is_stored_once_if_the_existing_job_ends_before_it_is_read(
    direct_node: DirectNode, is_batch: bool
) -> None:
    await enqueue(direct_node)
    delivery = await deliver(direct_node)

    async def finish() -> None:
        await direct_node.ask("/queue/ack", **delivery)

    direct_node.scripts.before["queue.peek"] = finish
    message = {"id": "j", "data": SHIP}
    fields = {"messages": [message]} if is_batch else message
    request = {"topic": "t", "describe_duplicates": True, "request_id": "r", **fields}
    response = await direct_node.ask("/queue/publish", **request)

    assert response == ({"ok": True, "ids": ["j"], "duplicates": []} if is_batch else {"ok": True, "id": "j"})
    assert await drain(direct_node) == [[SHIP]]
    assert await direct_node.ask("/queue/publish", **request) == response
    assert await drain(direct_node) == []


async def test_id_that_only_dedup_ms_remembers_stays_a_duplicate(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", dedup_ms=HOUR_MS)
    await enqueue(direct_node)
    await drain(direct_node)

    assert (await enqueue(direct_node))["existing"]["state"] == "gone"
    assert await drain(direct_node) == []


async def test_id_that_only_dedup_ms_remembers_is_compared_by_task(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", dedup_ms=HOUR_MS)
    await enqueue(direct_node)
    await direct_node.ask("/queue/publish", topic="t", id="j2", data=SHIP)
    await drain(direct_node)

    expected = {"id": "j", "state": "gone", "task": "invoice", "same_task": False, "same_call": False}
    assert (await enqueue(direct_node, SHIP))["existing"] == expected
    assert (await enqueue(direct_node, {**INVOICE, "args": [2]}))["existing"]["same_task"]
    batch = {"topic": "t", "messages": [{"id": "j", "data": SHIP}, {"id": "j2", "data": SHIP}], "dry_run": True}
    assert (await direct_node.ask("/queue/batch", **batch))["existing"] == [expected]


async def test_id_without_a_remembered_task_is_a_repeat_beside_one_that_has_a_task(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", dedup_ms=HOUR_MS)
    await direct_node.ask("/queue/publish", topic="t", messages=[{"id": "j", "data": 1}, {"id": "j2", "data": SHIP}])
    await drain(direct_node)

    assert (await enqueue(direct_node))["existing"]["same_task"]


async def test_only_a_described_duplicate_costs_a_second_call(direct_node: DirectNode) -> None:
    await enqueue(direct_node)
    response = await direct_node.ask("/queue/publish", topic="t", id="j", data=SHIP)

    assert response == {"ok": True, "id": "j", "duplicate": True}
    assert direct_node.scripts.calls == ["queue.publish", "queue.publish"]


class PublishingKey(Caller):
    access = Access("shop", [Scope("queue:publish", "t")])


@pytest.mark.parametrize("path", ["/queue/publish", "/queue/batch"])
async def test_key_that_may_only_publish_does_not_learn_the_existing_task(direct_node: DirectNode, path: str) -> None:
    await enqueue(direct_node)
    fields = {"topic": "t", "messages": [{"id": "j", "data": SHIP}], "describe_duplicates": True}
    (existing,) = (await direct_node.ask(path, PublishingKey(), **fields))["existing"]
    assert (existing["task"], existing["same_task"]) == (None, False)


async def test_duplicate_names_the_publisher_of_the_existing_job(direct_node: DirectNode) -> None:
    await enqueue(direct_node, headers={"published-by": "checkout"})
    assert (await enqueue(direct_node))["existing"]["published_by"] == "checkout"
