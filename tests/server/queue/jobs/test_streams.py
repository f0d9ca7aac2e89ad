"""The stream of a job: /queue/emit and /queue/read-stream."""

import asyncio
from typing import Any

import pytest

from simpul_server.limits import STREAM_BYTES_MAX, STREAM_VALUE_BYTES_MAX
from simpul_server.queue.streams.entries import read_entries, stream_key
from simpul_server.store.connection.memory_limit import MemoryLimit
from tests.harness.clients.stream_text import GAP, Item, begin, items_in, value
from tests.harness.in_process.direct_jobs import HOUR_MS, Delivery, bury, deliver, export, send_dead, signal, start
from tests.harness.in_process.direct_node import DirectNode


@pytest.fixture
async def delivery(direct_node: DirectNode) -> Delivery:
    return await start(direct_node, keep_finished_ms=60_000)


async def emit(node: DirectNode, delivery: Delivery, number: int, *items: Item, **fields: Any) -> Any:
    sent = [{"kind": kind, "step": step, "value": emitted} for kind, step, emitted in items]
    return await node.ask("/queue/emit", **delivery, number=number, items=sent, **fields)


async def read(node: DirectNode, **fields: Any) -> Any:
    return await node.ask("/queue/read-stream", **{"topic": "t", "id": "j", **fields})


async def read_all(node: DirectNode, after: str | None = None, **fields: Any) -> list[Item]:
    items = []
    while (page := await read(node, after=after, **fields))["items"]:
        items += items_in(page)
        after = page["items"][-1]["id"]
    return items


def key_of(node: DirectNode, job_id: bytes = b"j", subscription: str | None = None) -> bytes:
    return stream_key(node.queues.topics.get("t", subscription), job_id)


async def retry(node: DirectNode, delivery: Delivery) -> Delivery:
    await node.ask("/queue/nack", **delivery, delay_ms=0)
    return await deliver(node)


async def test_reader_continues_after_any_item_and_sees_the_end(direct_node: DirectNode, delivery: Delivery) -> None:
    sent = [begin("a"), value("a", "x"), value("a", {"n": [1]}), value(None, None), GAP, value("b", "ü\0")]
    await emit(direct_node, delivery, 1, *sent[:3])
    await emit(direct_node, delivery, 2, *sent[3:])
    page = await read(direct_node)
    assert (items_in(page), page["end"]) == (sent, None)
    await direct_node.ask("/queue/ack", **delivery)
    for position, item in enumerate(page["items"], 1):
        rest = await read(direct_node, after=item["id"])
        assert (items_in(rest), rest["end"]) == (sent[position:], "done")


async def test_repeated_number_is_stored_once_and_a_skipped_one_is_a_gap(
    direct_node: DirectNode, delivery: Delivery
) -> None:
    for number in (1, 1, 2, 1, 4, 3):
        await emit(direct_node, delivery, number, value(None, number))
    await emit(direct_node, await retry(direct_node, delivery), 2, value(None, "later"))
    expected = [value(None, 1), value(None, 2), GAP, value(None, 4), GAP, value(None, "later")]
    assert await read_all(direct_node) == expected


async def test_replaced_worker_cannot_emit(direct_node: DirectNode, delivery: Delivery) -> None:
    await emit(direct_node, await retry(direct_node, delivery), 1, value(None, "new"))
    refusal = await direct_node.refusal("/queue/emit", **delivery, number=2, items=[{"value": "old"}])
    assert refusal.code == "receipt_superseded"
    assert await read_all(direct_node) == [value(None, "new")]


async def test_trimmed_stream_begins_with_a_gap(direct_node: DirectNode, delivery: Delivery) -> None:
    await emit(direct_node, delivery, 1, value(None, "first"))
    cursor = (await read(direct_node))["items"][-1]["id"]
    for number in range(2, 150):
        await emit(direct_node, delivery, number, value(None, f"{number:10000}"))
    for after in (None, cursor):
        gap, *kept = await read_all(direct_node, after)
        assert gap == GAP
        assert [int(item[2]) for item in kept] == list(range(150 - len(kept), 150))
        assert len(kept) * 10_000 == pytest.approx(STREAM_BYTES_MAX, abs=20_000)


@pytest.mark.parametrize("after", ["7-7.1", "0-1.0", "undefined", "9" * 30 + "-1.1", "1-1.1\n"])
async def test_unknown_cursor_gets_a_gap_and_all_items(direct_node: DirectNode, delivery: Delivery, after: str) -> None:
    assert await read_all(direct_node, after) == [GAP]
    await emit(direct_node, delivery, 1, value(None, 1))
    assert await read_all(direct_node, after) == [GAP, value(None, 1)]


async def test_expired_stream_shows_one_gap_and_continues(direct_node: DirectNode, delivery: Delivery) -> None:
    await emit(direct_node, delivery, 1, value(None, 1))
    before = (await read(direct_node))["items"][-1]["id"]
    direct_node.link.ask("DEL", key_of(direct_node))
    assert await read_all(direct_node) == await read_all(direct_node, before) == [GAP]
    at_gap = (await read(direct_node))["items"][-1]["id"]
    await emit(direct_node, await retry(direct_node, delivery), 1, value(None, 2))
    assert await read_all(direct_node) == await read_all(direct_node, before) == [GAP, value(None, 2)]
    assert await read_all(direct_node, at_gap) == [value(None, 2)]


@pytest.mark.parametrize(("ending", "is_cut_off"), [("ack", True), ("bury", False)])
async def test_job_that_is_done_without_its_last_batch_ends_with_a_gap(
    direct_node: DirectNode, delivery: Delivery, ending: str, is_cut_off: bool
) -> None:
    await emit(direct_node, delivery, 1, value(None, 1), more=True)
    await direct_node.ask(f"/queue/{ending}", **delivery)
    assert await read_all(direct_node) == [value(None, 1)] + [GAP] * is_cut_off


async def test_reader_passes_more_than_a_page_of_empty_batches(direct_node: DirectNode, delivery: Delivery) -> None:
    for number in range(1, 220):
        await emit(direct_node, delivery, number)
    await emit(direct_node, delivery, 220, value(None, 1))
    assert await read_all(direct_node) == [value(None, 1)]


async def test_page_has_a_bounded_number_of_items(direct_node: DirectNode, delivery: Delivery) -> None:
    for number in (1, 2, 3):
        await emit(direct_node, delivery, number, *[value(None, number)] * 1000)
    await direct_node.ask("/queue/ack", **delivery)
    page = await read(direct_node)
    assert (len(page["items"]), page["more"], page["end"]) == (2000, True, None)
    assert len(await read_all(direct_node)) == 3000


@pytest.mark.parametrize(
    ("batch_sizes", "width"),
    [
        pytest.param([1000] * 20, 5, id="bursts"),
        pytest.param([1, 1, 1, 1000, 1000] * 10, 5, id="bursts between single values"),
        pytest.param([300] * 60, 40, id="lines of a log"),
    ],
)
async def test_late_read_takes_from_redis_at_most_three_times_the_stream(
    direct_node: DirectNode, delivery: Delivery, monkeypatch: pytest.MonkeyPatch, batch_sizes: list[int], width: int
) -> None:
    sent: list[Item] = []
    for number, size in enumerate(batch_sizes, 1):
        sent += [value(None, f"{len(sent) + position:{width}}") for position in range(size)]
        await emit(direct_node, delivery, number, *sent[-size:])
    fetched: list[bytes] = []

    async def read_and_record(*arguments: Any) -> Any:
        reply = await read_entries(*arguments)
        fetched.extend(entry.batch for entry in reply.entries)
        return reply

    monkeypatch.setattr("simpul_server.queue.streams.read_stream.read_entries", read_and_record)
    assert await read_all(direct_node) == sent
    assert sum(map(len, fetched)) <= 3 * sum(map(len, set(fetched)))


async def test_full_stream_of_large_values_is_one_page(direct_node: DirectNode, delivery: Delivery) -> None:
    sent = [value(None, f"{number:16000}") for number in range(60)]
    for number, item in enumerate(sent, 1):
        await emit(direct_node, delivery, number, item)
    await direct_node.ask("/queue/ack", **delivery)
    page = await read(direct_node)
    assert (items_in(page), page["end"]) == (sent, "done")


@pytest.mark.parametrize(
    ("path", "fields"), [("step", {"result": 1}), ("fail-step", {"attempt": 1, "type": "E", "error": ""})]
)
async def test_step_can_store_a_gap_for_items_that_were_not_sent(
    direct_node: DirectNode, delivery: Delivery, path: str, fields: dict[str, Any]
) -> None:
    for _ in range(2):
        await direct_node.ask(f"/queue/{path}", **delivery, name="a", stream_gap=True, **fields)
    await emit(direct_node, delivery, 1, value("a", "late"))
    assert await read_all(direct_node) == [GAP, value("a", "late")]


async def test_nearly_full_redis_stores_one_gap_in_place_of_items(direct_node: DirectNode, delivery: Delivery) -> None:
    await emit(direct_node, delivery, 1, value(None, 1))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(direct_node.link, "memory", limit := MemoryLimit(85, lambda: None))
        limit.update(b"used_memory:900000000\r\nmaxmemory:1000000000\r\n")
        for number in (2, 3):
            assert await emit(direct_node, delivery, number, value(None, 2)) == {"dropped": True, "reason": "memory"}
    await emit(direct_node, delivery, 4, value(None, 4))
    assert await read_all(direct_node) == [value(None, 1), GAP, value(None, 4)]


@pytest.mark.parametrize(("keep_ms", "expected_ms"), [(1000, HOUR_MS), (5 * HOUR_MS, 5 * HOUR_MS)])
@pytest.mark.parametrize("setting", ["message", "topic", "child"])
async def test_stream_expires_after_keep_but_at_least_an_hour(
    direct_node: DirectNode, setting: str, keep_ms: int, expected_ms: int
) -> None:
    if setting != "message":
        await direct_node.ask("/queue/settings", topic="t", keep_finished_ms=keep_ms)
    delivery = await start(direct_node, **({"keep_finished_ms": keep_ms} if setting == "message" else {}))
    if setting == "child":
        await direct_node.ask(
            "/queue/children", **delivery, name="c", count=1, children_topic="t", messages=[{"data": 1}]
        )
        delivery = await deliver(direct_node)
    await emit(direct_node, delivery, 1, value(None, 1))
    job_id = delivery["receipt"].split(".", 3)[-1].encode()
    assert direct_node.link.ask("PTTL", key_of(direct_node, job_id)) == pytest.approx(expected_ms, rel=0.1)


async def test_child_without_keep_has_a_stream_while_its_parent_holds_it(
    direct_node: DirectNode, delivery: Delivery
) -> None:
    await direct_node.ask("/queue/children", **delivery, name="c", count=1, children_topic="t", messages=[{"data": 1}])
    child = await deliver(direct_node)
    await emit(direct_node, child, 1, value(None, 1))
    assert await read_all(direct_node, id=child["receipt"].split(".", 3)[-1]) == [value(None, 1)]


async def test_job_without_keep_has_no_stream(direct_node: DirectNode) -> None:
    assert (await direct_node.refusal("/queue/read-stream", topic="t", id="j")).code == "message_unknown"
    delivery = await start(direct_node)
    assert (await direct_node.refusal("/queue/emit", **delivery, number=1, items=[])).code == "message_not_kept"
    assert (await direct_node.refusal("/queue/read-stream", topic="t", id="j")).code == "message_not_kept"
    assert not direct_node.link.ask("EXISTS", key_of(direct_node))


@pytest.mark.parametrize(
    ("items", "code"),
    [
        ([{"value": "x" * STREAM_VALUE_BYTES_MAX}], "payload_too_large"),
        ([{"value": "x" * 16_000}] * 5, "payload_too_large"),
        ([{"step": "a\0", "value": 1}], "field_invalid"),
    ],
)
async def test_invalid_items_are_refused(direct_node: DirectNode, delivery: Delivery, items: Any, code: str) -> None:
    assert (await direct_node.refusal("/queue/emit", **delivery, number=1, items=items)).code == code
    assert await read_all(direct_node) == []


async def test_waiting_reader_is_woken_by_an_item(direct_node: DirectNode, delivery: Delivery) -> None:
    notices = direct_node.queues.waiting_consumers.job_notices
    direct_node.subscriber.subscribe(notices.channel, notices.on_message)

    async def emit_and_notify() -> None:
        await emit(direct_node, delivery, 1, value(None, 1))
        direct_node.subscriber.deliver()

    direct_node.scripts.after["queue.read_stream"] = emit_and_notify
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("simpul_server.queue.jobs.job_notices.POLL_INTERVAL_S", 3600)
        page = await asyncio.wait_for(read(direct_node, wait_ms=60_000), 40)
    assert items_in(page) == [value(None, 1)]


async def test_journal_names_stale_steps_only_after_a_failed_attempt(
    direct_node: DirectNode, delivery: Delivery
) -> None:
    assert "has_stream" not in await direct_node.ask("/queue/steps", **delivery)
    await emit(direct_node, delivery, 1, value("done", 1), value("failed", 1), begin("failed"), value("open", 1))
    await direct_node.ask("/queue/step", **delivery, name="done", result=1)
    await direct_node.ask("/queue/suspend", **delivery, name="go", kind="wait")
    await signal(direct_node)
    delivery = await deliver(direct_node)
    direct_node.scripts.calls.clear()
    assert (await direct_node.ask("/queue/steps", **delivery))["has_stream"] is True
    assert direct_node.scripts.calls == ["queue.steps"]
    assert (await direct_node.ask("/queue/steps", **await retry(direct_node, delivery)))["stale_steps"] == ["open"]


@pytest.mark.parametrize(
    ("removal", "fields"),
    [("purge", {"ids": ["j"]}), ("purge", {"state": "dead"}), ("delete", {}), ("unsubscribe", {})],
)
async def test_removal_of_a_job_frees_its_stream(direct_node: DirectNode, removal: str, fields: Any) -> None:
    queue = {"topic": "t", "subscription": "s"} if removal == "unsubscribe" else {"topic": "t"}
    if removal == "unsubscribe":
        await direct_node.ask("/queue/subscribe", **queue)
    await direct_node.ask("/queue/publish", topic="t", id="j", data=0, keep_finished_ms=60_000)
    delivery = {**queue, **await deliver(direct_node, **queue)}
    await emit(direct_node, delivery, 1, value(None, 1))
    await bury(direct_node, delivery)
    key = key_of(direct_node, subscription=queue.get("subscription"))
    assert direct_node.link.ask("EXISTS", key)
    await direct_node.ask(f"/queue/{removal}", **queue, **fields)
    assert not direct_node.link.ask("EXISTS", key)


async def test_job_that_returns_from_a_dead_letter_topic_keeps_its_stream(
    direct_node: DirectNode, delivery: Delivery
) -> None:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    await emit(direct_node, delivery, 1, value("a", 1))
    await direct_node.ask("/queue/step", **delivery, name="a", result=1)
    await bury(direct_node, delivery)
    await send_dead(direct_node)
    assert (await read(direct_node))["end"] == "dead"
    await direct_node.ask("/queue/redrive", topic="grave")
    await emit(direct_node, await deliver(direct_node), 1, value("b", 2))
    assert await read_all(direct_node) == [value("a", 1), value("b", 2)]


async def test_new_job_with_the_same_id_has_its_own_stream(direct_node: DirectNode, delivery: Delivery) -> None:
    await emit(direct_node, delivery, 1, value(None, "old"))

    async def publish_again() -> None:
        again = await start(direct_node, keep_finished_ms=60_000)
        assert await read_all(direct_node) == []
        await emit(direct_node, again, 1, value(None, "new"))

    direct_node.scripts.before["queue.drop_streams"] = publish_again
    await direct_node.ask("/queue/delete", topic="t", force=True)
    assert await read_all(direct_node) == [value(None, "new")]


async def test_cursor_beyond_the_items_of_its_entry_is_unknown(direct_node: DirectNode, delivery: Delivery) -> None:
    for number in (1, 2):
        await emit(direct_node, delivery, number, value(None, number))
    after = (await read(direct_node))["items"][-1]["id"] + "9"
    assert await read_all(direct_node, after) == [GAP, value(None, 1), value(None, 2)]


@pytest.mark.parametrize("progress", ["none", "step", "done"])
async def test_imported_job_that_has_run_begins_with_a_gap(
    direct_node: DirectNode, delivery: Delivery, progress: str
) -> None:
    await emit(direct_node, delivery, 1, value("a", 1))
    if progress == "step":
        await direct_node.ask("/queue/step", **delivery, name="a", result=1)
    elif progress == "done":
        await direct_node.ask("/queue/ack", **delivery)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    gaps = [] if progress == "none" else [GAP]  # without a step, the next run emits everything again
    assert await read_all(direct_node, topic="copy") == gaps
    if progress != "done":
        resumed = await deliver(direct_node, "copy")
        assert "has_stream" not in await direct_node.ask("/queue/steps", **resumed)
        await emit(direct_node, resumed, 1, value("b", 2))
        assert await read_all(direct_node, topic="copy") == [*gaps, value("b", 2)]


async def test_job_that_returns_from_a_dead_letter_topic_after_its_keep_begins_with_a_gap(
    direct_node: DirectNode, delivery: Delivery
) -> None:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave", keep_finished_ms=60_000)
    await emit(direct_node, delivery, 1, value("a", 1))
    await direct_node.ask("/queue/step", **delivery, name="a", result=1)
    for is_kept in (False, True):
        await bury(direct_node, delivery)
        await send_dead(direct_node)
        if not is_kept:
            await direct_node.ask("/queue/purge", topic="t", state="finished")
        await direct_node.ask("/queue/redrive", topic="grave")
        assert await read_all(direct_node) == [GAP]
        delivery = await deliver(direct_node)
