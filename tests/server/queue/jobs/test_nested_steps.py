"""The mark of steps that run inside another one."""

from tests.harness.in_process.direct_jobs import find, signal, start
from tests.harness.in_process.direct_node import DirectNode


async def test_every_kind_of_step_keeps_its_mark_through_an_export(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    nested = {**delivery, "nested": True}
    await direct_node.ask("/queue/step", **delivery, name="outer", result=1)
    await direct_node.ask("/queue/fail-step", **nested, name="failed", attempt=1, type="E", error="")
    await direct_node.ask("/queue/fail-step", **nested, name="retried", attempt=1, type="E", error="", retry_in_ms=0)
    await direct_node.ask("/queue/step", **nested, name="done", result=1, following=[{"name": "retried", "result": 2}])
    await direct_node.ask("/queue/children", **nested, name="children", children_topic="c", count=0)
    await direct_node.ask("/queue/suspend", **nested, name="go", kind="wait")
    await signal(direct_node)
    journal = (await find(direct_node))["journal"]
    assert [step.get("nested") for step in journal["steps"]] == [None] + [True] * 5
    exported = await direct_node.ask("/queue/export", topic="t")
    await direct_node.ask("/queue/import", topic="copy", messages=exported["messages"])
    assert (await find(direct_node, "copy"))["journal"] == journal
