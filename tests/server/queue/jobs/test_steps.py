"""Steps, sleeps and signals of durable jobs, through the operations and the real scripts."""

from typing import Any
from unittest.mock import ANY

import pytest

from simpul_server.limits import JOURNAL_BYTES_MAX, JOURNAL_ERRORS_MAX, SIGNALS_MAX, STEP_BYTES_MAX, STEPS_MAX
from tests.harness.in_process.direct_jobs import HOUR_MS, deliver, find, signal, start
from tests.harness.in_process.direct_node import DirectNode


async def test_first_result_of_a_step_stays_and_a_stale_receipt_stores_nothing(direct_node: DirectNode) -> None:
    first = await start(direct_node)
    await direct_node.ask("/queue/step", **first, name="a b", result={"n": "x \1 y"})
    await direct_node.ask("/queue/nack", **first, error="boom")
    second = await deliver(direct_node)
    assert (await direct_node.refusal("/queue/step", **first, name="a", result=2)).code == "receipt_superseded"
    assert (await direct_node.ask("/queue/step", **second, name="a b", result=3))["result"] == {"n": "x \1 y"}
    journal = await direct_node.ask("/queue/steps", **second)
    assert [step["name"] for step in journal["steps"]] == ["a b"]
    assert [(failed["attempt"], failed["error"]) for failed in journal["errors"]] == [(1, "boom")]
    await direct_node.ask("/queue/ack", **second)
    empty = {"steps": [], "signals": [], "errors": [], "concurrent_waits": False, "now_ms": ANY}
    assert await direct_node.ask("/queue/steps", **await start(direct_node)) == empty


async def test_signal_wakes_a_waiting_job_which_kept_its_key_and_its_attempts(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_deliveries=1)
    delivery = await start(direct_node, key="k")
    await direct_node.ask("/queue/publish", topic="t", id="next", data=0, key="k")
    assert (await direct_node.ask("/queue/suspend", **delivery, name="go", kind="wait"))["suspended"]
    assert await signal(direct_node, "other") == "stored"
    assert (await direct_node.ask("/queue/consume", topic="t"))["message"] is None
    assert [await signal(direct_node, data=7), await signal(direct_node, data=8)] == ["stored", "duplicate"]
    resumed = await direct_node.ask("/queue/consume", topic="t")
    assert (resumed["id"], resumed["attempt"]) == ("j", 1)
    outcome = await direct_node.ask("/queue/suspend", topic="t", receipt=resumed["receipt"], name="go", kind="wait")
    assert (outcome["suspended"], outcome["step"]["state"], outcome["data"]) == (False, "received", 7)


async def test_early_signal_ends_the_wait_at_once_and_a_timeout_is_final(direct_node: DirectNode) -> None:
    delivery = await start(direct_node, keep_finished_ms=HOUR_MS)
    await signal(direct_node, "early", data=1)
    assert (await direct_node.ask("/queue/suspend", **delivery, name="early", kind="wait", duration_ms=0))["data"] == 1
    for _ in range(2):
        outcome = await direct_node.ask("/queue/suspend", **delivery, name="go", kind="wait", duration_ms=0)
        assert (outcome["suspended"], outcome["step"]["state"], await signal(direct_node)) == (
            False,
            "timed_out",
            "late",
        )
    await direct_node.ask("/queue/ack", **delivery)
    assert await signal(direct_node, "after") == "ended"


async def test_sleep_keeps_its_first_end_when_the_job_is_kicked(direct_node: DirectNode) -> None:
    sleep = {"name": "nap", "kind": "sleep"}
    first = await direct_node.ask("/queue/suspend", **await start(direct_node), **sleep, duration_ms=HOUR_MS)
    await direct_node.ask("/queue/kick", topic="t")
    assert await direct_node.ask("/queue/suspend", **await deliver(direct_node), **sleep, duration_ms=0) == first
    assert (await find(direct_node))["until_ms"] == first["step"]["until_ms"]


@pytest.mark.parametrize("is_in_flight", [True, False])
async def test_cancel_ends_a_job_that_waits_or_is_about_to(direct_node: DirectNode, is_in_flight: bool) -> None:
    delivery = await start(direct_node, keep_finished_ms=HOUR_MS)
    requests = [("/queue/suspend", delivery | {"name": "go", "kind": "wait"}), ("/queue/cancel", {"id": "j"})]
    for path, body in requests[::-1] if is_in_flight else requests:
        await direct_node.ask(path, **{"topic": "t", **body})
    assert (await find(direct_node))["state"] == "cancelled"


@pytest.mark.parametrize("route", ["in place", "dead-letter topic", "export"])
async def test_journal_survives_redrive_and_import(direct_node: DirectNode, route: str) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/step", **delivery, name="é", result=[1])
    await direct_node.ask("/queue/suspend", **delivery, name="nap", kind="sleep", duration_ms=0)
    await signal(direct_node, data={"by": "ops"})
    await direct_node.ask("/queue/bury", **delivery, error="x" + "é" * 400)
    journal, topic = (await find(direct_node))["journal"], "t"
    assert [len(part) for part in journal.values()] == [2, 1, 1]
    if route == "dead-letter topic":
        await direct_node.queues.moves.send_dead(direct_node.queues.topics.get("t"), "grave")
    elif route == "export":
        topic, page = "copy", await direct_node.ask("/queue/export", topic="t")
        await direct_node.ask("/queue/import", topic=topic, messages=page["messages"])
    await direct_node.ask("/queue/redrive", topic="grave" if route == "dead-letter topic" else topic)
    assert await direct_node.ask("/queue/steps", **await deliver(direct_node, topic)) == journal | {
        "concurrent_waits": False,
        "now_ms": ANY,
    }


async def test_limits_refuse_one_more_step_signal_or_byte_and_keep_the_rest(direct_node: DirectNode) -> None:
    journal = {
        "steps": [{"name": str(n), "state": "done", "at_ms": 1, "result": n} for n in range(STEPS_MAX - 1)],
        "signals": [{"name": str(n), "at_ms": 1, "data": n} for n in range(SIGNALS_MAX - 1)],
        "errors": [{"attempt": n, "at_ms": 1, "error": "old"} for n in range(JOURNAL_ERRORS_MAX)],
    }
    message = {"id": "j", "state": "ready", "published_ms": 1, "data": 0, "journal": journal}
    await direct_node.ask("/queue/import", topic="t", messages=[message])
    delivery = await deliver(direct_node)
    await direct_node.ask("/queue/step", **delivery, name="last", result=0)
    await signal(direct_node)
    refusals = [
        await direct_node.refusal("/queue/step", **delivery, name="more", result=0),
        await direct_node.refusal("/queue/suspend", **delivery, name="more", kind="wait"),
        await direct_node.refusal("/queue/signal", topic="t", id="j", name="more"),
    ]
    assert [refusal.code for refusal in refusals] == ["journal_full"] * 3
    await direct_node.ask("/queue/bury", **delivery, error="new")
    stored = (await find(direct_node))["journal"]
    assert [len(part) for part in stored.values()] == [STEPS_MAX, SIGNALS_MAX, JOURNAL_ERRORS_MAX]
    assert (stored["errors"][0]["attempt"], stored["errors"][-1]["error"]) == (1, "new")

    await direct_node.ask("/queue/publish", topic="t", data=0)
    delivery, large = await deliver(direct_node), "x" * (STEP_BYTES_MAX - 2)
    assert (
        await direct_node.refusal("/queue/step", **delivery, name="a", result=large + "x")
    ).code == "payload_too_large"
    for number in range(JOURNAL_BYTES_MAX // STEP_BYTES_MAX - 1):
        await direct_node.ask("/queue/step", **delivery, name=str(number), result=large)
    assert (await direct_node.refusal("/queue/step", **delivery, name="a", result=large)).code == "journal_full"


def together(*steps: tuple[str, Any]) -> dict[str, Any]:
    """The fields of one request for these names and results."""
    first, *following = ({"name": name, "result": result} for name, result in steps)
    return first | {"following": following}


async def test_steps_of_one_request_keep_their_order_and_their_first_results(direct_node: DirectNode) -> None:
    delivery, names = await start(direct_node), [f"é {number}" for number in range(100, -1, -1)]
    earlier = await direct_node.ask("/queue/step", **delivery, name=names[7], result="earlier")
    stored = await direct_node.ask("/queue/step", **delivery, **together(*((name, [name]) for name in names)))
    assert await direct_node.ask("/queue/step", **delivery, **together(*((name, 0) for name in names))) == stored
    steps = [stored, *stored.pop("following")]
    assert steps.pop(7) == earlier
    assert [(step["name"], step["result"]) for step in steps] == [(name, [name]) for name in names if name != names[7]]
    assert (await direct_node.ask("/queue/steps", **delivery))["steps"] == [earlier, *steps]


@pytest.mark.parametrize(
    ("following", "code"),
    [
        ([("a", 2)], "field_invalid"),
        ([("b", 2), ("b", 3)], "field_invalid"),
        ([("b\1", 2)], "field_invalid"),
        ([("b", "x" * STEP_BYTES_MAX)], "payload_too_large"),
        ([(name, "x" * (STEP_BYTES_MAX - 2)) for name in "bcde"], "journal_full"),
    ],
)
async def test_refused_request_stores_none_of_its_steps(direct_node: DirectNode, following: Any, code: str) -> None:
    delivery = await start(direct_node)
    assert (await direct_node.refusal("/queue/step", **delivery, **together(("a", 1), *following))).code == code
    assert (await direct_node.ask("/queue/steps", **delivery))["steps"] == []


async def test_each_step_of_a_request_counts_for_the_limit_of_steps(direct_node: DirectNode) -> None:
    delivery, steps = await start(direct_node), [(str(number), 0) for number in range(STEPS_MAX + 1)]
    for first in range(0, STEPS_MAX - 100, 100):
        await direct_node.ask("/queue/step", **delivery, **together(*steps[first : first + 100]))
    assert (await direct_node.refusal("/queue/step", **delivery, **together(*steps[-101:]))).code == "journal_full"
    await direct_node.ask("/queue/step", **delivery, **together(*steps[-100:]))
