"""The journals, signals and batches in the fixtures from 0.5.0 on. See contents.py."""

from collections.abc import Callable
from typing import Any

from tests.harness.support import HttpNode

HOUR_MS = 3_600_000
STEPS = 40
"""Together they are longer than one page of layout 6."""
_JOURNALS = ("running", "sleeping", "dead", "done")
"""Jobs with a long journal, by the state in which they are stored."""


def _deliver(ask: Callable[..., Any], topic: str) -> dict[str, str]:
    return {"topic": topic, "receipt": ask("/queue/consume", topic=topic, visibility_ms=HOUR_MS)["receipt"]}


def fill(ask: Callable[..., Any]) -> None:
    for state in _JOURNALS:
        job = {"topic": f"journal {state}", "id": "j"}
        ask("/queue/publish", **job, data=1, keep_finished_ms=HOUR_MS)
        delivery = _deliver(ask, job["topic"])
        for number in range(STEPS):
            ask("/queue/step", **delivery, name=f"step {number}", result={"n": number})
        ask("/queue/suspend", **delivery, name="too late", kind="wait", duration_ms=0)
        ask("/queue/signal", **job, name="early", data="ä")
        ask("/queue/nack", **delivery, error="no stock", delay_ms=0)
        delivery = _deliver(ask, job["topic"])
        if state == "running":
            ask("/queue/steps", "running job", **delivery)
        elif state == "sleeping":
            ask("/queue/suspend", "sleep", **delivery, name="nap", kind="sleep", duration_ms=HOUR_MS)
        else:
            ask("/queue/bury" if state == "dead" else "/queue/ack", **delivery)
        ask("/queue/find", job["topic"], **job)

    members = [{"data": "failed"}, {"data": "member"}]
    ask("/queue/batch", "repeat closed batch", topic="closed", messages=members, then={"data": "then"}, request_id="b")
    ask("/queue/bury", **_deliver(ask, "closed"))
    ask("/queue/batch", "open batch", topic="open", messages=members[1:])


def check(node: HttpNode, answers: dict[str, Any]) -> None:
    if "running job" not in answers:
        return
    for state in _JOURNALS:
        stored = answers[f"journal {state}"]
        assert node.ok("/queue/find", **stored["body"])["journal"] == stored["answer"]["journal"]
    node.ok("/queue/redrive", topic="journal dead")
    node.ok("/queue/kick", topic="journal sleeping")
    _continue_job(node, answers, _deliver(node.ok, "journal dead"))
    sleeping = _deliver(node.ok, "journal sleeping")
    _continue_job(node, answers, sleeping)
    assert node.ok("/queue/suspend", **answers["sleep"]["body"] | sleeping) == answers["sleep"]["answer"]
    _continue_job(node, answers, answers["running job"]["body"])

    batch = answers["open batch"]["answer"]["batch"]
    assert node.ok("/queue/batch", topic="open", batch=batch, then={"data": "then"})["total"] == 1
    for topic, counts in (("closed", ("2", "1")), ("open", ("1", "0"))):
        (member,) = node.ok("/queue/consume", topic=topic, max=9)["messages"]
        node.ok("/queue/ack", topic=topic, receipt=member["receipt"])
        headers = node.ok("/queue/consume", topic=topic)["message"]["headers"]
        assert (headers["batch-total"], headers["batch-failed"]) == counts


def _continue_job(node: HttpNode, answers: dict[str, Any], delivery: dict[str, str]) -> None:
    """New steps are added to the stored ones, none of which is replaced."""
    stored = answers[delivery["topic"]]["answer"]["journal"]
    node.ok("/queue/step", **delivery, name="new", result=1)
    for number in (0, STEPS - 1):
        assert node.ok("/queue/step", **delivery, name=f"step {number}", result=None)["result"] == {"n": number}
    assert node.ok("/queue/suspend", **delivery, name="early", kind="wait")["data"] == "ä"
    assert node.ok("/queue/signal", topic=delivery["topic"], id="j", name="too late")["outcome"] == "late"
    journal = node.ok("/queue/steps", **delivery)
    assert [step["name"] for step in journal["steps"][-2:]] == ["new", "early"]
    assert not journal.pop("concurrent_waits", False)
    journal.pop("now_ms", None)  # the time of the response, which earlier releases leave out
    assert journal | {"steps": journal["steps"][:-2]} == {
        field: value for field, value in stored.items() if field != "concurrent_waits"
    }
