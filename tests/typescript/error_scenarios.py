"""Rows of test_faults.py: the same situation gives the same class of error with the same fields, in each client."""

from unittest.mock import ANY

from tests.harness.network.scripted_server import response
from tests.typescript.programs import Program
from tests.typescript.stage import LONG_MS, UNSAFE_MS, Stage

_TYPESCRIPT_CLASSES = ("JobFailed", "StepFailed")
"""Its other errors are a SimpulError with their code."""


def expect_error(stage: Stage, client: Program, code: str, retry: str = "no", **fields: object) -> None:
    name = code.title().replace("_", "")
    if stage.language == "node" and name not in _TYPESCRIPT_CLASSES:
        name = "SimpulError"
    raised = client.expect("raised")
    assert raised == {"class": name, "code": code, "retry": retry, **fields}, raised


def errors_of_locks(stage: Stage) -> None:
    client, hold = stage.start(), {"resource": stage.name, "owner": "driver"}
    stage.other.ok("/lock/acquire", resource=stage.name, owner="another", ttl_ms=LONG_MS)
    client.do("acquire", stage.name, LONG_MS)
    expect_error(stage, client, "lock_held", "later", resource=stage.name)
    stage.other.ok("/lock/release", resource=stage.name, owner="another")

    token = client.do("acquire", stage.name, LONG_MS)
    client.do("release", stage.name)
    client.do("check", stage.name)
    expect_error(stage, client, "lock_lost", token=token, **hold)

    token = client.do("acquire", stage.name, LONG_MS)
    stage.other.ok("/lock/force-release", resource=stage.name, reason="it hangs")
    client.do("release", stage.name)
    expect_error(stage, client, "lock_lost", token=token, reason="it hangs", **hold)

    token = client.do("acquire", stage.name, LONG_MS)
    stage.ways.is_cut = True
    client.do("advance", UNSAFE_MS + LONG_MS // 10)
    for order in ("check", "release"):
        client.do(order, stage.name)
        expect_error(stage, client, "lock_lost", token=token, **hold)


def errors_of_results(stage: Stage) -> None:
    client = stage.start()
    stage.publish("j", "return")
    client.do("result", stage.name, "unknown")
    expect_error(stage, client, "message_unknown", topic=stage.name, id="unknown")
    client.do("result now", stage.name, "j")
    expect_error(stage, client, "job_pending", "later", state="ready")
    client.do("cancel", stage.name, "j")
    client.do("result", stage.name, "j")
    expect_error(stage, client, "job_cancelled")
    stage.publish("late", "return", ttl_ms=1)
    client.do("result", stage.name, "late")
    expect_error(stage, client, "job_failed", topic=stage.name, id="late", reason="expired")


def errors_in_a_job_end_it_at_once_only_if_they_are_stored(stage: Stage) -> None:
    stage.other.ok("/queue/settings", topic=stage.name, max_deliveries=2)
    worker = stage.worker()
    stage.publish("step", "step")
    expect_error(stage, worker, "step_failed", step="charge", error="never", attempts=1)
    stage.publish("parent", "children", ["reject"])
    expect_error(stage, worker, "job_failed", topic=stage.name, id=ANY, reason="never")
    stage.publish("rejected", "reject")
    stage.end_of("rejected")
    stage.publish("waiter", "result", "rejected")
    if stage.language == "node":  # its jobs may rely on JobFailed meaning a stored failure
        assert worker.expect("raised") == {
            "class": "SimpulError",
            "code": "job_failed",
            "retry": "no",
            "reason": "never",
        }
    else:
        expect_error(stage, worker, "job_failed", topic=stage.name, id="rejected", reason="never")
    assert [stage.end_of(job) for job in ("step", "parent", "waiter")] == [("dead", 1), ("dead", 1), ("dead", 2)]


def errors_of_requests(stage: Stage) -> None:
    client = stage.start()
    client.do("increment", "k" * 1000)
    expect_error(stage, client, "field_invalid", field="key", reason=ANY)
    client.do("configure", stage.name, {"max_length": 1})
    for job in ("fits", "does not fit"):
        client.do("enqueue", stage.name, job, [], {})
    expect_error(stage, client, "topic_full", "later", topic=stage.name)

    stage.ways.is_cut = True
    client.do("timeout", 100)
    client.do("increment", stage.name)
    expect_error(stage, client, "no_answer", "same-id")
    stage.ways.close()
    client = stage.start()
    client.do("timeout", 100)
    client.do("increment", stage.name)
    expect_error(stage, client, "no_answer", "later")


def a_refusal_after_a_lost_response_says_that_the_write_may_have_run(stage: Stage) -> None:
    client = stage.start()
    # A Retry-After beyond the client's timeout makes the refusal final at once.
    stage.ways.refusal = response(b'{"code":"store_busy","retry":"later"}', "Retry-After: 3600", status="503 Busy")
    orders = {"/cache/increment": ("increment", stage.name), "/queue/publish": ("burst", stage.name, 3)}
    for path, order in orders.items():
        client.do(*order)
        expect_error(stage, client, "store_busy", "later")
        stage.ways.drop_response_to.add(path)
        client.do(*order)
        expect_error(stage, client, "store_busy", "same-id")
    assert stage.other.ok("/cache/increment", key=stage.name)["value"] == 2
    assert stage.topic()["ready"] == 3


SCENARIOS = (
    a_refusal_after_a_lost_response_says_that_the_write_may_have_run,
    errors_of_locks,
    errors_of_results,
    errors_in_a_job_end_it_at_once_only_if_they_are_stored,
    errors_of_requests,
)
