"""Notes stay with their payload or result on every way through a topic, and count towards its size."""

from typing import Any

import msgspec
import pytest

from simpul_server.limits import JOURNAL_BYTES_MAX, PAYLOAD_BYTES_MAX, SCHEDULE_DATA_BYTES_MAX, STEP_BYTES_MAX
from tests.harness.in_process.direct_jobs import HOUR_MS, Delivery, bury, deliver, export, find, send_dead, start
from tests.harness.in_process.direct_node import DirectNode

NOTES = {"zones": {"0": "Europe/Rome"}, "text": "\0\1\2\3"}
"""The control characters are the separators of stored formats."""
NOTED = {"data": {"at": "09:00"}, "notes": NOTES}


def value_of(message: dict[str, Any]) -> dict[str, Any]:
    return {field: message[field] for field in NOTED if field in message}


async def consume_values(node: DirectNode, topic: str = "t", **queue: Any) -> list[dict[str, Any]]:
    deliveries = await node.ask("/queue/consume", topic=topic, max=10, **queue)
    return [value_of(delivery["message"]) for delivery in deliveries["messages"]]


async def run_children(node: DirectNode, parent: Delivery, count: int) -> Any:
    children = {"name": "s", "children_topic": "c", "count": count, "messages": [NOTED] * count}
    return (await node.ask("/queue/children", **parent, **children))["step"]


@pytest.mark.parametrize("options", [{}, {"key": "k", "headers": {"a": "b"}}, {"key": "k", "coalesce": True}])
async def test_notes_of_a_published_message_are_delivered_and_shown(direct_node: DirectNode, options: Any) -> None:
    await direct_node.ask("/queue/publish", topic="t", **NOTED, **options)

    (peeked,) = (await direct_node.ask("/queue/peek", topic="t", describe=True))["messages"]
    assert value_of(peeked["message"]) == NOTED
    assert await consume_values(direct_node) == [NOTED]


@pytest.mark.parametrize("path", ["/queue/publish", "/queue/batch"])
async def test_each_message_of_a_batch_has_its_own_notes_and_null_is_none(direct_node: DirectNode, path: str) -> None:
    await direct_node.ask(path, topic="t", messages=[{"data": 1}, NOTED, {"data": 3, "notes": None}])
    assert await consume_values(direct_node) == [{"data": 1}, NOTED, {"data": 3}]


async def test_final_message_of_a_batch_keeps_its_notes(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/batch", topic="t", then=NOTED)
    assert await consume_values(direct_node) == [NOTED]


async def test_coalescing_replaces_the_notes_with_the_payload(direct_node: DirectNode) -> None:
    for message in (NOTED, {"data": 2}):
        await direct_node.ask("/queue/publish", topic="t", key="k", coalesce=True, **message)
    assert await consume_values(direct_node) == [{"data": 2}]


async def test_every_subscription_gets_the_notes(direct_node: DirectNode) -> None:
    for name in "ab":
        await direct_node.ask("/queue/subscribe", topic="t", subscription=name)
    await direct_node.ask("/queue/publish", topic="t", **NOTED)
    assert [await consume_values(direct_node, subscription=name) for name in "ab"] == [[NOTED], [NOTED]]


async def test_schedule_lists_and_publishes_its_notes_and_coalesces_by_task(direct_node: DirectNode) -> None:
    noted = {"data": {"task": "report"}, "notes": NOTES}
    await direct_node.ask("/queue/publish", topic="t", data={"task": "report"}, key="k", coalesce=True)
    await direct_node.ask("/queue/schedule", topic="t", name="s", every_ms=HOUR_MS, key="k", coalesce=True, **noted)
    await direct_node.ask("/queue/run-schedule", topic="t", name="s")

    (listed,) = (await direct_node.ask("/schedules", topic="t"))["schedules"]
    assert value_of(listed) == noted
    assert await consume_values(direct_node) == [noted]


async def test_released_cleanup_has_its_notes(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    held = await direct_node.ask("/queue/on-failure", **delivery, name="refund", message=NOTED)
    await bury(direct_node, delivery)

    assert value_of(held["message"]) == NOTED
    assert await consume_values(direct_node) == [NOTED]


async def test_notes_of_steps_are_part_of_their_entries(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/fail-step", **delivery, name="retried", attempt=1, type="E", error="", retry_in_ms=0)
    following = [{"name": "plain", "result": 2}, {"name": "retried", "result": 3, "notes": [3]}]
    stored = await direct_node.ask("/queue/step", **delivery, name="a", result=None, notes=NOTES, following=following)

    steps = (await direct_node.ask("/queue/steps", **delivery))["steps"]
    assert [(step["result"], step.get("notes")) for step in steps] == [(None, NOTES), (2, None), (3, [3])]
    assert stored["notes"] == NOTES
    polled = await direct_node.ask("/queue/find", topic="t", id="j", step_results=False)
    assert not any("notes" in step for step in polled["journal"]["steps"])


@pytest.mark.parametrize(
    ("sent", "found"),
    [
        ({"result": 1, "result_notes": NOTES}, (1, NOTES)),
        ({"result_notes": NOTES}, (None, NOTES)),
        ({"result": 1, "result_notes": None}, (1, None)),
    ],
)
async def test_find_returns_the_notes_of_a_result(direct_node: DirectNode, sent: Any, found: Any) -> None:
    await direct_node.ask("/queue/ack", **await start(direct_node, keep_finished_ms=HOUR_MS), **sent)
    job = await find(direct_node)
    assert (job["result"], job.get("result_notes")) == found


async def test_children_get_their_notes_and_the_step_lists_those_of_their_results(direct_node: DirectNode) -> None:
    parent = await start(direct_node)
    await run_children(direct_node, parent, 3)
    children = (await direct_node.ask("/queue/consume", topic="c", max=3))["messages"]
    receipts = [child["receipt"] for child in children]
    await direct_node.ask(
        "/queue/ack", topic="c", receipts=receipts, results=[1, None, None], results_notes=[NOTES, None, [3]]
    )

    step = await run_children(direct_node, parent, 3)
    assert [value_of(child["message"]) for child in children] == [NOTED] * 3
    assert (step["result"], step["notes"]) == ([1, None, None], [NOTES, None, [3]])


async def test_redriven_parent_keeps_the_notes_of_its_finished_children(direct_node: DirectNode) -> None:
    parent = await start(direct_node)
    await run_children(direct_node, parent, 2)
    await direct_node.ask("/queue/ack", **await deliver(direct_node, "c"), result=1, result_notes=NOTES)
    await bury(direct_node, await deliver(direct_node, "c"))
    await run_children(direct_node, parent, 2)
    await bury(direct_node, parent)

    for topic in "ct":
        await direct_node.ask("/queue/redrive", topic=topic)
    await direct_node.ask("/queue/ack", **await deliver(direct_node, "c"), result=2)

    step = await run_children(direct_node, await deliver(direct_node), 2)
    assert (step["result"], step["notes"]) == ([1, 2], [NOTES, None])


async def test_notes_survive_a_dead_letter_topic_and_the_redrive_from_it(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    delivery = await start(direct_node, notes=NOTES)
    await direct_node.ask("/queue/step", **delivery, name="a", result=1, notes=[1])
    await bury(direct_node, delivery)
    await send_dead(direct_node)
    await direct_node.ask("/queue/redrive", topic="grave")

    job = await find(direct_node)
    assert (job["state"], job["message"].get("notes"), job["journal"]["steps"][0]["notes"]) == ("ready", NOTES, [1])


async def test_export_and_import_keep_all_notes(direct_node: DirectNode) -> None:
    delivery = await start(direct_node, notes=["data"])
    await direct_node.ask("/queue/on-failure", **delivery, name="refund", message={"data": 1, "notes": ["cleanup"]})
    await direct_node.ask("/queue/fail-step", **delivery, name="b", attempt=1, type="E", error="", retry_in_ms=0)
    for name in "ab":
        await direct_node.ask("/queue/step", **delivery, name=name, result=1, notes=[name])
    await run_children(direct_node, delivery, 1)
    await direct_node.ask("/queue/ack", **await deliver(direct_node, "c"), result=1, result_notes="child")
    await run_children(direct_node, delivery, 1)
    await direct_node.ask("/queue/publish", topic="t", id="done", data=0, keep_finished_ms=HOUR_MS)
    await direct_node.ask("/queue/ack", **await deliver(direct_node), result=1, result_notes=["result"])

    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))

    job = await find(direct_node, "copy")
    assert job["message"]["notes"] == ["data"]
    assert [step["notes"] for step in job["journal"]["steps"]] == [["a"], ["b"], ["child"]]
    assert job["journal"]["cleanups"][0]["message"]["notes"] == ["cleanup"]
    assert (await direct_node.ask("/queue/find", topic="copy", id="done"))["result_notes"] == ["result"]


@pytest.mark.parametrize(
    "step",
    [
        {"state": "slept", "notes": 1},
        {"state": "done", "result": [1], "notes": [1, 2], "children": True},
        {"state": "done", "result": [1], "notes": {}, "children": True},
    ],
)
async def test_import_refuses_notes_that_fit_no_result(direct_node: DirectNode, step: dict[str, Any]) -> None:
    if "children" in step:
        step |= {"children": {"topic": "c", "stem": "child-" + "0" * 20, "count": 1, "published": 1, "digest": ""}}
    journal = {"steps": [{"name": "s", "at_ms": 1, **step}], "signals": [], "errors": []}
    message = {"id": "j", "state": "ready", "published_ms": 1, "data": 0, "journal": journal}

    error = await direct_node.refusal("/queue/import", topic="t", messages=[message])
    assert (error.code, error.fields["field"]) == ("field_invalid", "messages[0].journal.steps[0].notes")


@pytest.mark.parametrize(
    ("path", "value_field", "notes_field", "limit_bytes", "others"),
    [
        ("/queue/publish", "data", "notes", PAYLOAD_BYTES_MAX, {}),
        ("/queue/schedule", "data", "notes", SCHEDULE_DATA_BYTES_MAX, {"name": "s", "every_ms": HOUR_MS}),
        ("/queue/step", "result", "notes", STEP_BYTES_MAX, {"name": "s"}),
        ("/queue/ack", "result", "result_notes", PAYLOAD_BYTES_MAX, {}),
    ],
)
async def test_value_and_notes_share_one_limit(  # noqa: PLR0917
    direct_node: DirectNode, path: str, value_field: str, notes_field: str, limit_bytes: int, others: Any
) -> None:
    target = await start(direct_node) if value_field == "result" else {"topic": "t"}
    request = {**target, **others, value_field: "x" * (limit_bytes - len('"" 1'))}

    error = await direct_node.refusal(path, **request, **{notes_field: 10})
    assert (error.code, error.fields["field"]) == ("payload_too_large", value_field)
    await direct_node.ask(path, **request, **{notes_field: 1})


async def test_notes_count_towards_the_size_of_the_journal(direct_node: DirectNode) -> None:
    step = {**await start(direct_node), "result": 0, "notes": "x" * (JOURNAL_BYTES_MAX // 5)}
    for name in "abcd":
        await direct_node.ask("/queue/step", **step, name=name)
    assert (await direct_node.refusal("/queue/step", **step, name="e")).code == "journal_full"


@pytest.mark.parametrize(
    ("path", "fields", "refused_field"),
    [
        ("/queue/publish", {"data": 1, "notes": msgspec.Raw(b"1e999")}, "notes"),
        ("/queue/publish", {"messages": [{"data": 1}], "notes": 1}, "messages"),
        ("/queue/ack", {"receipts": ["1.1.1763890000123.j"], "results_notes": [1]}, "results_notes"),
        ("/queue/ack", {"receipts": ["1.1.1763890000123.j"], "results": [1], "result_notes": 1}, "result"),
    ],
)
async def test_invalid_or_misplaced_notes_are_refused(
    direct_node: DirectNode, path: str, fields: Any, refused_field: str
) -> None:
    error = await direct_node.refusal(path, topic="t", **fields)
    assert (error.code, error.fields["field"]) == ("field_invalid", refused_field)
