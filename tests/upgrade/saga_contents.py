"""The retried steps, children and cleanups in the fixtures from 0.7.0 on. See contents.py."""

from collections.abc import Callable
from typing import Any

from tests.harness.support import HttpNode, wait_until

HOUR_MS = 3_600_000
_TOPICS = ("saga waiting", "saga parent", "saga abandoned", "saga retrying", "saga undone")
"""Each has the job `j`, with a step and two cleanups."""


def _deliver(ask: Callable[..., Any], topic: str) -> dict[str, str]:
    return {"topic": topic, "receipt": ask("/queue/consume", topic=topic, visibility_ms=HOUR_MS)["receipt"]}


def _children_of(topic: str) -> dict[str, Any]:
    messages = [{"data": number} for number in range(3)]
    return {"name": "parts", "children_topic": f"{topic} children", "count": len(messages), "messages": messages}


def fill(ask: Callable[..., Any]) -> None:
    waiting, parent, abandoned, retrying, undone = (_begin(ask, topic) for topic in _TOPICS)
    ask("/queue/suspend", **waiting, name="decision", kind="wait", signals=["approved", "declined"])

    for delivery in (parent, abandoned):
        progress = ask("/queue/children", **delivery, **_children_of(delivery["topic"]))
        ask("/queue/suspend", **delivery, name="parts", kind="children", duration_ms=progress["check_in_ms"])
    ask("/queue/ack", **_deliver(ask, "saga parent children"), result="first")
    ask("/queue/consume", "running child", topic="saga parent children", visibility_ms=HOUR_MS)

    failure = {"name": "ship", "attempt": 1, "type": "OSError", "error": "down"}
    ask("/queue/fail-step", **retrying, **failure, retry_in_ms=HOUR_MS)
    ask("/queue/suspend", **retrying, name="ship", kind="retry")
    ask("/queue/fail-step", **undone, **failure)
    ask("/queue/bury", **undone)
    for topic in _TOPICS:
        ask("/queue/find", topic, topic=topic, id="j")


def _begin(ask: Callable[..., Any], topic: str) -> dict[str, str]:
    ask("/queue/publish", topic=topic, id="j", data=1, keep_finished_ms=HOUR_MS)
    delivery = _deliver(ask, topic)
    ask("/queue/step", **delivery, name="charge", result={"n": "ä"})
    for name in ("refund", "restock"):
        ask("/queue/on-failure", **delivery, name=name, message={"data": name})
    return delivery


def check(node: HttpNode, answers: dict[str, Any]) -> None:
    if "running child" not in answers:
        return
    for topic in _TOPICS:
        assert node.ok("/queue/find", topic=topic, id="j")["journal"] == answers[topic]["answer"]["journal"]

    node.ok("/queue/signal", topic="saga waiting", id="j", name="declined")
    waiting = _resume(node, "saga waiting")
    decision = node.ok("/queue/suspend", **waiting, name="decision", kind="wait", signals=["approved", "declined"])
    assert decision["step"]["signal"] == "declined"
    node.ok("/queue/bury", **waiting)
    _run_cleanups(node, "saga waiting")

    receipt = answers["running child"]["answer"]["receipt"]
    node.ok("/queue/ack", topic="saga parent children", receipt=receipt, result="second")
    node.ok("/queue/ack", **_deliver(node.ok, "saga parent children"), result="third")
    parent = _resume(node, "saga parent")
    parts = node.ok("/queue/children", **parent, **_children_of("saga parent"))["step"]
    assert parts["result"] == ["first", "second", "third"]
    node.ok("/queue/ack", **parent)
    assert node.ok("/queue/consume", topic="saga parent", max=9)["messages"] == []

    node.ok("/queue/cancel", topic="saga abandoned", id="j")
    wait_until(lambda: not node.ok("/queue/peek", topic="saga abandoned children")["messages"], "cancelled children")
    _run_cleanups(node, "saga abandoned")

    node.ok("/queue/kick", topic="saga retrying")
    assert node.ok("/queue/step", **_resume(node, "saga retrying"), name="ship", result=2)["result"] == 2

    _run_cleanups(node, "saga undone")
    assert node.ok("/queue/redrive", topic="saga undone")["redriven"] == 0


def _next_delivery(node: HttpNode, topic: str) -> Any:
    def consume() -> Any:
        return node.ok("/queue/consume", topic=topic, max=9, visibility_ms=HOUR_MS)["messages"]

    (delivery,) = wait_until(consume, f"a delivery of {topic}")
    return delivery


def _resume(node: HttpNode, topic: str) -> dict[str, str]:
    delivery = {"topic": topic, "receipt": _next_delivery(node, topic)["receipt"]}
    assert node.ok("/queue/step", **delivery, name="charge", result=None)["result"] == {"n": "ä"}
    return delivery


def _run_cleanups(node: HttpNode, topic: str) -> None:
    """They are delivered one at a time, the last one first."""
    for name in ("restock", "refund"):
        cleanup = _next_delivery(node, topic)
        assert cleanup["message"]["data"] == name
        node.ok("/queue/ack", topic=topic, receipt=cleanup["receipt"])
