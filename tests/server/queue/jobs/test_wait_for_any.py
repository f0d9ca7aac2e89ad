"""A wait for one of several signals, through the operations and the real scripts."""

from typing import Any

import pytest

from tests.harness.in_process.direct_jobs import deliver, find, signal, start
from tests.harness.in_process.direct_node import DirectNode

WAIT: dict[str, Any] = {"name": "decision", "kind": "wait", "signals": ["yes", "no", "yes"]}


async def outcome(node: DirectNode, delivery: dict[str, Any], **changes: Any) -> tuple[Any, ...]:
    response = await node.ask("/queue/suspend", **delivery, **WAIT | changes)
    return response["step"]["state"], response["step"].get("signal"), response.get("data")


@pytest.mark.parametrize("is_early", [True, False])
@pytest.mark.parametrize("padding", [0, 2_000])
async def test_first_signal_wins_in_every_attempt(direct_node: DirectNode, is_early: bool, padding: int) -> None:
    """The padding moves the wait to a full page of the journal."""
    delivery = await start(direct_node)
    if not is_early:
        assert await outcome(direct_node, delivery) == ("waiting", None, None)
        for other in ("decision", "n", "nobody"):
            assert await signal(direct_node, other, data="x" * padding) == "stored"
        assert (await find(direct_node))["state"] == "delayed"
    assert [await signal(direct_node, name, data=name) for name in ("no", "yes")] == ["stored", "stored"]
    delivery = delivery if is_early else await deliver(direct_node)
    for signals in (["yes", "no"], ["yes"]):
        assert await outcome(direct_node, delivery, signals=signals) == ("received", "no", "no")
    (step,) = (await direct_node.ask("/queue/steps", **delivery))["steps"]
    assert (step["signals"], step["signal"]) == (["yes", "no"], "no")
    assert (await direct_node.ask("/queue/suspend", **delivery, name="yes", kind="wait"))["data"] == "yes"


async def test_timeout_is_final_and_a_later_wait_gets_the_signal(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    assert await outcome(direct_node, delivery, duration_ms=0) == ("timed_out", None, None)
    assert await signal(direct_node, "yes", data=1) == "stored"
    assert await outcome(direct_node, delivery) == ("timed_out", None, None)
    assert await outcome(direct_node, delivery, name="again") == ("received", "yes", 1)


async def test_signal_is_not_late_while_another_wait_is_open_for_it(direct_node: DirectNode) -> None:
    delivery, plain = await start(direct_node), {"name": "yes", "kind": "wait"}
    await direct_node.ask("/queue/suspend", **delivery, **plain, duration_ms=0)
    await outcome(direct_node, delivery)
    assert await signal(direct_node, "yes", data=1) == "stored"
    delivery = await deliver(direct_node)
    assert (await direct_node.ask("/queue/suspend", **delivery, **plain))["step"]["state"] == "timed_out"
    assert await outcome(direct_node, delivery) == ("received", "yes", 1)


async def test_imported_job_keeps_its_winner_and_is_woken_by_its_open_wait(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    for name in ("no", "yes"):
        await signal(direct_node, name, data=name)
    await outcome(direct_node, delivery)
    await outcome(direct_node, delivery, name="next", signals=["a", "b"])
    messages = (await direct_node.ask("/queue/export", topic="t"))["messages"]
    await direct_node.ask("/queue/delete", topic="t")
    await direct_node.ask("/queue/import", topic="t", messages=messages)
    await signal(direct_node, "b", data=2)
    delivery = await deliver(direct_node)
    assert await outcome(direct_node, delivery) == ("received", "no", "no")
    assert await outcome(direct_node, delivery, name="next") == ("received", "b", 2)

    messages[0]["journal"]["steps"][0]["signal"] = "yes"
    refusal = await direct_node.refusal("/queue/import", topic="other", messages=messages)
    assert refusal.fields["field"] == "messages[0].journal.steps[0].signal"


@pytest.mark.parametrize(
    ("changes", "field"), [({"kind": "sleep", "duration_ms": 1}, "signals"), ({"signals": ["a", "b\2c"]}, "signals[1]")]
)
async def test_invalid_signals_are_refused(direct_node: DirectNode, changes: dict[str, Any], field: str) -> None:
    assert (await direct_node.refusal("/queue/suspend", **await start(direct_node), **WAIT | changes)).fields[
        "field"
    ] == field
