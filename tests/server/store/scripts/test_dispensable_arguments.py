"""Requests while the active scripts, as those of an earlier release, lack an argument."""

from typing import Any

import pytest

from tests.harness.in_process.direct_node import DirectNode


async def deliver(node: DirectNode) -> dict[str, str]:
    await node.ask("/queue/publish", topic="t", data=1)
    message = await node.ask("/queue/consume", topic="t")
    return {"topic": "t", "receipt": message["receipt"]}


@pytest.mark.parametrize(
    ("path", "script", "body"),
    [
        ("/queue/step", "queue.step", {"result": 1, "run_ms": 7}),
        ("/queue/fail-step", "queue.fail_step", {"attempt": 1, "type": "OSError", "error": "down", "run_ms": 7}),
    ],
)
async def test_step_is_stored_without_the_details_that_the_script_lacks(
    direct_node: DirectNode, path: str, script: str, body: dict[str, Any]
) -> None:
    delivery = await deliver(direct_node)
    step = await direct_node.ask(path, **delivery, **body, name="new", nested=True)
    assert (step["nested"], step["run_ms"]) == (True, 7)
    direct_node.hide_arguments(script, "nested", "run_ms")
    step = await direct_node.ask(path, **delivery, **body, name="old", nested=True)
    assert (step["name"], step.get("nested"), step.get("run_ms")) == ("old", None, None)


async def test_other_missing_argument_of_the_same_script_is_refused(direct_node: DirectNode) -> None:
    delivery = await deliver(direct_node)
    direct_node.hide_arguments("queue.step", "nested", "following")
    following = [{"name": "second", "result": 2}]
    error = await direct_node.refusal("/queue/step", **delivery, name="first", result=1, following=following)
    assert error.code == "field_unknown"
