"""Cleanups of durable jobs, through the operations and the real scripts."""

from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from simpul_server.limits import CLEANUPS_MAX, JOURNAL_BYTES_MAX, STEP_BYTES_MAX
from tests.harness.in_process.direct_jobs import (
    HOUR_MS,
    Delivery,
    assert_nothing_is_left,
    bury,
    deliver,
    drain,
    export,
    find,
    hold,
    send_dead,
    sleep,
    start,
)
from tests.harness.in_process.direct_node import DirectNode


def make_due(node: DirectNode, kind: str) -> None:
    """Lets the job's time in a sorted set pass. The next consume does the due work."""
    topic = node.queues.topics.get("t")
    assert node.link.ask("ZADD", getattr(topic.partition, kind) + b"t", "XX", "CH", 1, "j") == 1
    node.link.ask("ZADD", topic.partition.due, 1, topic.ready)


async def nack(node: DirectNode, delivery: Delivery) -> None:
    await node.ask("/queue/nack", **delivery)


async def undeliver(node: DirectNode, delivery: Delivery) -> None:
    await node.ask("/queue/undeliver", topic="t", receipts=[delivery["receipt"]])


async def ack(node: DirectNode, delivery: Delivery) -> None:
    await node.ask("/queue/ack", **delivery)


async def cancel(node: DirectNode, _: Delivery) -> None:
    await node.ask("/queue/cancel", topic="t", id="j")


async def time_out(node: DirectNode, _: Delivery) -> None:
    make_due(node, "inflight")


async def expire(node: DirectNode, _: Delivery) -> None:
    make_due(node, "expiring")


async def outlive_retention(node: DirectNode, _: Delivery) -> None:
    make_due(node, "dead")


async def move(node: DirectNode, _: Delivery) -> None:
    await send_dead(node)


async def purge(node: DirectNode, _: Delivery) -> None:
    await node.ask("/queue/purge", topic="t", ids=["j"])


async def delete(node: DirectNode, _: Delivery) -> None:
    await node.ask("/queue/delete", topic="t", force=True)


Events = tuple[Callable[[DirectNode, Delivery], Awaitable[None]], ...]


def _named(value: Any) -> str | None:
    return "-".join(event.__name__ for event in value) if isinstance(value, tuple) else None


@pytest.mark.parametrize(
    ("events", "cause"),
    [
        *((events, "dead") for events in ((nack,), (time_out,))),
        *(((bury, then), "dead") for then in (move, cancel, purge, outlive_retention)),
        *(((cancel, then), "cancelled") for then in (nack, bury, sleep, undeliver, time_out)),
        *(((first, cancel), "cancelled") for first in (sleep, undeliver)),
        # The retention ends a job that has begun as a dead letter.
        *(((first, expire), "dead") for first in (sleep, undeliver)),
    ],
    ids=_named,
)
async def test_failure_releases_cleanups_once_in_reverse_order_before_the_next_job_of_the_key(
    direct_node: DirectNode, events: Events, cause: str
) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_deliveries=1, max_length=2, retention_ms=HOUR_MS)
    delivery = await start(direct_node, key="k")
    await direct_node.ask("/queue/publish", topic="t", data="next", key="k")
    await direct_node.ask("/queue/pause", topic="t", publish=True)
    await hold(direct_node, delivery, "ab", key="other")
    await direct_node.ask("/queue/step", **delivery, name="a", result="x" * 1000)  # fills a page
    (last,) = await hold(
        direct_node, delivery, "c", keep_finished_ms=HOUR_MS, headers={"cleanup-of": "copied", "h": "1"}
    )
    for event in events:
        await event(direct_node, delivery)
    assert await drain(direct_node) == [["c"], ["b"], ["a"], ["next"]]
    (kept,) = (message for message in await export(direct_node) if message["id"] == last)
    assert kept["headers"] == {"h": "1", "cleanup-of": "j", "cleanup-name": "c", "cleanup-cause": cause}
    assert "expires_ms" not in kept
    await direct_node.ask("/queue/purge", topic="t", ids=["j", last])
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize("events", [(ack,), (cancel, ack), (sleep, purge), (delete,), (bury, delete)], ids=_named)
async def test_success_purge_and_delete_leave_no_cleanup(direct_node: DirectNode, events: Events) -> None:
    delivery = await start(direct_node, key="k")
    await hold(direct_node, delivery)
    for event in events:
        await event(direct_node, delivery)
    assert_nothing_is_left(direct_node)


async def test_held_cleanup_is_stored_once_and_shown_only_in_the_journal(direct_node: DirectNode) -> None:
    first = await start(direct_node, keep_finished_ms=HOUR_MS)
    stored = await direct_node.ask(
        "/queue/on-failure", **first, name="a", message={"data": "\2", "priority": 3, "key": "k"}
    )
    assert stored["message"] == {"data": "\2", "priority": 3, "key": "k", "headers": {"cleanup-name": "a"}}
    await nack(direct_node, first)
    second = await deliver(direct_node)
    stale = await direct_node.refusal("/queue/on-failure", **first, name="b", message={"data": 1})
    assert stale.code == "receipt_superseded"
    assert await hold(direct_node, second, "a") == [stored["id"]]
    assert (await direct_node.ask("/queue/steps", **second))["cleanups"] == [stored]
    assert [message["id"] for message in await export(direct_node)] == ["j"]
    await bury(direct_node, second)
    released = (await direct_node.ask("/queue/find", topic="t", id=stored["id"]))["message"]
    assert (released["priority"], released["key"], released["data"]) == (3, "k", stored.pop("message")["data"])
    assert (await find(direct_node))["journal"]["cleanups"] == [stored | {"released": True}]


async def test_cleanups_are_limited_in_number_size_and_options(direct_node: DirectNode) -> None:
    delivery, large = await start(direct_node), "x" * (STEP_BYTES_MAX - 2)

    async def refusal(**message: Any) -> Any:
        return (
            await direct_node.refusal("/queue/on-failure", **delivery, name="more", message={"data": 1} | message)
        ).fields

    assert (await refusal(ttl_ms=HOUR_MS))["field"] == "message.ttl_ms"
    assert (await refusal(key="\2"))["field"] == "message.key"
    assert (await refusal(data=large + "x"))["field"] == "message.data"
    await hold(direct_node, delivery, data=large)
    assert (await refusal(data=large))["limit"] == JOURNAL_BYTES_MAX
    await ack(direct_node, delivery)
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "".join(chr(0x100 + number) for number in range(CLEANUPS_MAX)))
    assert (await refusal())["unit"] == "cleanups"


@pytest.mark.parametrize("key", [None, "k"])
async def test_cleanups_run_one_at_a_time_whatever_ends_them(direct_node: DirectNode, key: str | None) -> None:
    await direct_node.ask("/queue/settings", topic="t", key_concurrency=3)
    delivery = await start(direct_node, key=key)
    _, _, waiting, _, active, _ = await hold(direct_node, delivery, "abcdef")
    await bury(direct_node, delivery)
    await purge(direct_node, delivery)
    assert (await direct_node.ask("/queue/find", topic="t", id=active))["ahead"] == 1
    await direct_node.ask("/queue/cancel", topic="t", id=waiting)
    await bury(direct_node, await deliver(direct_node))
    await direct_node.ask("/queue/purge", topic="t", ids=[active])
    await direct_node.ask("/queue/redrive", topic="t")
    assert await drain(direct_node) == [["d"], ["b"], ["a"], ["f"]]
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize("priority", [0, 9])
async def test_drop_oldest_releases_cleanups_and_never_drops_one(direct_node: DirectNode, priority: int) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_length=1, overflow="drop_oldest")
    delivery = await start(direct_node, keep_finished_ms=HOUR_MS)
    await hold(direct_node, delivery, "a", priority=priority)
    await nack(direct_node, delivery)
    for number in range(4):
        await direct_node.ask("/queue/publish", topic="t", data=number, priority=priority)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    assert await drain(direct_node) == await drain(direct_node, "copy") == [["a", 3]]
    assert (await find(direct_node))["state"] == "expired"
    await purge(direct_node, delivery)
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize("is_delayed", [False, True])
async def test_new_job_waits_for_the_cleanups_of_an_earlier_one_with_its_id(
    direct_node: DirectNode, is_delayed: bool
) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "ab")
    await bury(direct_node, delivery)
    await purge(direct_node, delivery)
    await direct_node.ask("/queue/publish", topic="t", id="j", data="again", delay_ms=HOUR_MS * is_delayed)
    if is_delayed:
        make_due(direct_node, "delayed")
    assert await drain(direct_node) == [["b"], ["a"], ["again"]]
    assert_nothing_is_left(direct_node)


async def test_cleanups_go_only_to_the_subscription_of_their_job(direct_node: DirectNode) -> None:
    for subscription in "xy":
        await direct_node.ask("/queue/subscribe", topic="t", subscription=subscription)
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0)
    delivery = await deliver(direct_node, subscription="x") | {"subscription": "x"}
    await hold(direct_node, delivery, "ab")
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/redrive", topic="t", subscription="x", restart=True)
    assert await drain(direct_node, subscription="x") == [["b"], ["a"], [0]]
    assert await drain(direct_node, subscription="y") == [[0]]
    assert direct_node.link.ask("EXISTS", direct_node.queues.topics.get("t").partition.shared + b"t") == 0


async def test_dead_cleanup_returns_from_a_dead_letter_topic_as_a_cleanup(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="t", id='a/"ä\\', data=0)
    delivery = await deliver(direct_node)
    await hold(direct_node, delivery)
    await bury(direct_node, delivery)
    await bury(direct_node, await deliver(direct_node))
    await send_dead(direct_node)
    assert (await direct_node.ask("/queue/redrive", topic="grave"))["redriven"] == 1
    assert await drain(direct_node) == [["b"], ["a"], ["c"]]


@pytest.mark.parametrize("key", [None, "k"])
@pytest.mark.parametrize("events", [(sleep,), (cancel,), (bury,)], ids=_named)
async def test_held_and_released_cleanups_survive_an_export(
    direct_node: DirectNode, events: Events, key: str | None
) -> None:
    delivery = await start(direct_node, key=key)
    await hold(direct_node, delivery)
    for event in events:
        await event(direct_node, delivery)
    if key:
        await direct_node.ask("/queue/publish", topic="t", data="next", key=key)
    for _ in range(2):
        await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    await direct_node.ask("/queue/cancel", topic="copy", id="j")
    assert await drain(direct_node, "copy") == [["c"], ["b"], ["a"]] + [["next"]] * bool(key)


@pytest.mark.parametrize("pages", [1, 2, 3])
@pytest.mark.parametrize("state", ["inflight", "ready"])
async def test_job_that_fails_during_an_export_is_imported_as_failed_with_all_cleanups(
    direct_node: DirectNode, state: str, pages: int
) -> None:
    delivery = await start(direct_node, key="k", keep_finished_ms=HOUR_MS)
    await hold(direct_node, delivery)
    await direct_node.ask("/queue/publish", topic="t", data="next", key="k")
    await direct_node.ask("/queue/publish", topic="t", id="other", data=0, priority=5)
    if state == "ready":
        await undeliver(direct_node, delivery)
    read: list[dict[str, Any]] = []
    for _ in range(pages):
        read.append(await direct_node.ask("/queue/export", topic="t", cursor=read[-1]["cursor"] if read else ""))
    await (cancel if state == "ready" else bury)(direct_node, delivery)
    messages = await export(direct_node, *read)
    for _ in range(2):
        assert (await direct_node.ask("/queue/import", topic="copy", messages=messages))["taken"] == []
    await direct_node.ask("/queue/cancel", topic="copy", id="other")
    assert await drain(direct_node, "copy") == [["c"], ["b"], ["a"], ["next"]]
    assert (await direct_node.ask("/queue/find", topic="copy", id="j"))["state"] == (await find(direct_node))["state"]


@pytest.mark.parametrize("cleanup", [{}, {"priority": 7}, {"key": "busy"}], ids=str)
@pytest.mark.parametrize("priority", [0, 3])
async def test_export_has_the_cleanup_of_a_job_that_is_cancelled_between_two_pages(
    direct_node: DirectNode, priority: int, cleanup: dict[str, Any]
) -> None:
    delivery = await start(direct_node, priority=priority)
    (cleanup_id,) = await hold(direct_node, delivery, "a", **cleanup)
    await direct_node.ask("/queue/publish", topic="t", data="holder", key="busy", priority=5)
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 0, "priority": 5}] * 100)
    await undeliver(direct_node, delivery)
    first = await direct_node.ask("/queue/export", topic="t")
    await cancel(direct_node, delivery)
    ids = [message["id"] for message in await export(direct_node, first)]
    assert ("j" in ids, cleanup_id in ids, len(set(ids))) == (False, True, 102)


async def test_export_does_not_repeat_a_cleanup_that_was_released_before_it(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    cleanup_ids = await hold(direct_node, delivery, priority=7)
    await bury(direct_node, delivery)
    released_by_ms = (await find(direct_node))["now_ms"]
    while (await find(direct_node))["now_ms"] <= released_by_ms:
        pass  # an export that begins in the same millisecond may repeat them
    assert sorted(message["id"] for message in await export(direct_node)) == sorted(["j", *cleanup_ids])


async def test_job_that_expired_before_its_import_releases_its_cleanups(direct_node: DirectNode) -> None:
    await hold(direct_node, await start(direct_node), "ab")
    (job,) = await export(direct_node)
    await direct_node.ask("/queue/import", topic="copy", messages=[job | {"expires_ms": 1}])
    assert await drain(direct_node, "copy") == [["b"], ["a"]]


async def test_done_job_releases_no_cleanup_after_an_import(direct_node: DirectNode) -> None:
    delivery = await start(direct_node, keep_finished_ms=HOUR_MS)
    await hold(direct_node, delivery)
    await ack(direct_node, delivery)
    messages = await export(direct_node)
    await delete(direct_node, delivery)
    await direct_node.ask("/queue/import", topic="t", messages=messages)
    await cancel(direct_node, delivery)
    await purge(direct_node, delivery)
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize(
    ("edit", "field"), [({"released": True}, "[0].message"), ({"name": "b"}, ""), ({"id": "\2"}, "[0].id")]
)
async def test_import_refuses_a_damaged_cleanup(direct_node: DirectNode, edit: dict[str, Any], field: str) -> None:
    await hold(direct_node, await start(direct_node), "ab")
    messages = await export(direct_node)
    messages[0]["journal"]["cleanups"][0] |= edit
    refusal = await direct_node.refusal("/queue/import", topic="copy", messages=messages)
    assert refusal.fields["field"] == "messages[0].journal.cleanups" + field
