"""A wait for one of several signals, through the operations and the real scripts."""

from typing import Any

import pytest

from tests.harness.direct_jobs import deliver, find, signal, start
from tests.harness.direct_node import DirectNode

WAIT: dict[str, Any] = {"name": "decision", "kind": "wait", "signals": ["yes", "no", "yes"]}


async def outcome(node: DirectNode, delivery: dict[str, Any], **changes: Any) -> tuple[Any, ...]:
    response = await node.ask("/queue/suspend", **delivery, **WAIT | changes)
    return response["step"]["state"], response["step"].get("signal"), response.get("data")


@pytest.mark.parametrize("is_early", [True, False])
@pytest.mark.parametrize("padding", [0, 2_000])
async def test_first_signal_wins_in_every_attempt(node: DirectNode, is_early: bool, padding: int) -> None:
    """The padding moves the wait to a full page of the journal."""
    delivery = await start(node)
    if not is_early:
        assert await outcome(node, delivery) == ("waiting", None, None)
        for other in ("decision", "n", "nobody"):
            assert await signal(node, other, data="x" * padding) == "stored"
        assert (await find(node))["state"] == "delayed"
    assert [await signal(node, name, data=name) for name in ("no", "yes")] == ["stored", "stored"]
    delivery = delivery if is_early else await deliver(node)
    for signals in (["yes", "no"], ["yes"]):
        assert await outcome(node, delivery, signals=signals) == ("received", "no", "no")
    (step,) = (await node.ask("/queue/steps", **delivery))["steps"]
    assert (step["signals"], step["signal"]) == (["yes", "no"], "no")
    assert (await node.ask("/queue/suspend", **delivery, name="yes", kind="wait"))["data"] == "yes"


async def test_timeout_is_final_and_a_later_wait_gets_the_signal(node: DirectNode) -> None:
    delivery = await start(node)
    assert await outcome(node, delivery, duration_ms=0) == ("timed_out", None, None)
    assert await signal(node, "yes", data=1) == "stored"
    assert await outcome(node, delivery) == ("timed_out", None, None)
    assert await outcome(node, delivery, name="again") == ("received", "yes", 1)


async def test_signal_is_not_late_while_another_wait_is_open_for_it(node: DirectNode) -> None:
    delivery, plain = await start(node), {"name": "yes", "kind": "wait"}
    await node.ask("/queue/suspend", **delivery, **plain, duration_ms=0)
    await outcome(node, delivery)
    assert await signal(node, "yes", data=1) == "stored"
    delivery = await deliver(node)
    assert (await node.ask("/queue/suspend", **delivery, **plain))["step"]["state"] == "timed_out"
    assert await outcome(node, delivery) == ("received", "yes", 1)


async def test_imported_job_keeps_its_winner_and_is_woken_by_its_open_wait(node: DirectNode) -> None:
    delivery = await start(node)
    for name in ("no", "yes"):
        await signal(node, name, data=name)
    await outcome(node, delivery)
    await outcome(node, delivery, name="next", signals=["a", "b"])
    messages = (await node.ask("/queue/export", topic="t"))["messages"]
    await node.ask("/queue/delete", topic="t")
    await node.ask("/queue/import", topic="t", messages=messages)
    await signal(node, "b", data=2)
    delivery = await deliver(node)
    assert await outcome(node, delivery) == ("received", "no", "no")
    assert await outcome(node, delivery, name="next") == ("received", "b", 2)

    messages[0]["journal"]["steps"][0]["signal"] = "yes"
    refusal = await node.refusal("/queue/import", topic="other", messages=messages)
    assert refusal.fields["field"] == "messages[0].journal.steps[0].signal"


@pytest.mark.parametrize(
    ("changes", "field"), [({"kind": "sleep", "duration_ms": 1}, "signals"), ({"signals": ["a", "b\2c"]}, "signals[1]")]
)
async def test_invalid_signals_are_refused(node: DirectNode, changes: dict[str, Any], field: str) -> None:
    assert (await node.refusal("/queue/suspend", **await start(node), **WAIT | changes)).fields["field"] == field
