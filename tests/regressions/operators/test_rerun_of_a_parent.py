"""A rerun undoes the old children of its own job only, and nobody waits for them."""

import uuid

import pytest

from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def take(node: NodeProcess, topic: str) -> dict[str, str]:
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]}


def start_family(node: NodeProcess) -> tuple[str, str]:
    """Returns the topics of the job `j` and of the child that it waits for."""
    parents, children = uuid.uuid4().hex, uuid.uuid4().hex
    node.ok("/queue/publish", topic=parents, id="j", data=1)
    delivery = take(node, parents)
    node.ok("/queue/children", **delivery, name="s", children_topic=children, count=1, messages=[{"data": 2}])
    node.ok("/queue/suspend", **delivery, name="s", kind="children", duration_ms=600_000)
    return parents, children


def rerun_and_await_checks(node: NodeProcess, topic: str) -> None:
    assert node.ok("/queue/rerun", topic=topic, ids=["j"], step="s")["jobs"][0]["reason"] is None
    wait_until(lambda: node.get(f"/queue/{topic}").json["child_check"] == "none", "no check delays a burst worker")


def test_rerun_of_an_imported_copy_leaves_the_children_to_the_original(node: NodeProcess) -> None:
    parents, children = start_family(node)
    node.ok("/queue/import", topic=f"{parents}-copy", messages=node.ok("/queue/export", topic=parents)["messages"])
    rerun_and_await_checks(node, f"{parents}-copy")
    assert node.get(f"/queue/{children}").json["ready"] == 1


def test_checks_after_a_rerun_end_while_an_old_child_still_runs(node: NodeProcess) -> None:
    parents, children = start_family(node)
    take(node, children)
    rerun_and_await_checks(node, parents)
    assert node.get(f"/queue/{children}").json["inflight"] == 1
