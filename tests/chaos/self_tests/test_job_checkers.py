"""Each rule of jobs flags a history that breaks it, and accepts the nearest one that does not."""

from dataclasses import replace

import pytest

from tests.chaos.checkers import violations
from tests.chaos.checkers.messages import TASKS
from tests.chaos.history import NEMESIS, Event


def did(operation, at_ms, took_ms=1, **values):
    return Event("worker", operation, TASKS, at_ms, at_ms + took_ms, "ok", values={"id": "a", **values})


def receipt(at_ms, name="a"):
    return f"1.1.{100 * at_ms}.{name}"


def got(at_ms, name="a", **values):
    delivery = {"receipt": receipt(at_ms, name), "attempt": 1, "visibility_ms": 5_000, **values}
    return did("consume", at_ms, id=name, **delivery)


def then(at_ms, failed):
    return got(at_ms, "z", headers={"batch-total": "1", "batch-failed": str(failed)})


PUBLISHED = did("publish", 0, keep_finished_ms=60_000)
ACKED = did("ack", 20, receipt=receipt(10), result="r")
DONE = [PUBLISHED, got(10), ACKED]
CANCELLING = [PUBLISHED, got(10, key="k"), did("cancel", 15, state="cancelling")]
NOTIFIED = [*CANCELLING, did("heartbeat", 0, 16, consumer="worker", ids=["a"])]
REPORTED = [*DONE, *(did("extend", at, receipt=receipt(10), visibility_ms=50, progress=at) for at in (12, 15))]
BATCH = [*DONE, did("publish", 2, id="z", members=["a"]), did("ack", 50, id="z", receipt=receipt(30, "z"))]
RATES = Event("worker", "settings", TASKS, 0, 1, "ok", values={"rate": 2, "key_rate": 1, "per_ms": 100})
LIMITED = [RATES, got(10, key="k", visibility_ms=1)]
FOUND = {"state": "done", "result": "r"}

CASES = {
    "end not found": (DONE, did("find", 30, state="done"), did("find", 30, **FOUND)),
    "progress lost": (REPORTED, did("find", 18, progress=12), did("find", 18, progress=15)),
    "end reported late": (DONE, did("find", 5, 1_100, **FOUND), did("find", 5, 900, **FOUND)),
    "delivered after cancel": ([PUBLISHED, did("cancel", 5, state="cancelled")], got(10), got(5)),
    "cancel reported late": (CANCELLING, replace(NOTIFIED[-1], completed_ms=1_100), NOTIFIED[-1]),
    "cancel not reported": (
        NOTIFIED,
        did("extend", 20, receipt=receipt(10), visibility_ms=50),
        did("extend", 20, receipt=receipt(10), visibility_ms=50, cancelling=True),
    ),
    "key freed early": (NOTIFIED, got(4_000, "b", key="k"), got(5_100, "b", key="k")),
    "batch ends early": (BATCH, then(15, 0), then(30, 0)),
    "batch miscounted": (BATCH, then(30, 1), then(30, 0)),
    "batch ends twice": ([*BATCH, then(30, 0)], then(40, 0), did("find", 40, **FOUND)),
    "job never ends": ([PUBLISHED], got(10), ACKED),
    "rate exceeded": ([*LIMITED, got(20, "b")], got(109, "c"), got(110, "c")),
    "key_rate exceeded": (LIMITED, got(109, "b", key="k"), got(110, "b", key="k")),
}


@pytest.mark.parametrize("rule", CASES)
def test_a_broken_rule_is_found_unless_redis_lost_data(rule):
    history, bad, good = CASES[rule]
    assert {found.rule for found in violations([*history, bad])} == {rule}
    assert not violations([*history, good])
    assert not violations([*history, bad, Event("", NEMESIS, "flush", 0, 25, "ok", values={"loses": True})])


def test_a_delivery_before_its_time_is_found():
    for at_ms, rules in (11, ["delivered before its time"]), (10, []):
        history = [did("publish", 0, deliver_at_ms=at_ms), got(10), ACKED]
        assert [found.rule for found in violations(history)] == rules
