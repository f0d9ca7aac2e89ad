"""The spans of jobs and steps are the same in threads, async code, child processes and Node."""

import json

import pytest
from simpul import JobFailed

from tests.harness.support import DEADLINE_S
from tests.typescript.telemetry.programs import WORKERS, Programs, Record

pytestmark = pytest.mark.slow

PYTHON = ("threads", "asyncio", "processes")
ENDINGS = [
    # how the job ends, its outcome, error.type, and the workers in which it can end like that
    ("returns", "finished", None, WORKERS),
    ("raises", "failed", "Declined", WORKERS),
    ("rejects", "failed", "Reject", WORKERS),
    ("retries", "failed", "Retry", WORKERS),
    ("nacks", "failed", "nack", WORKERS),
    ("buries", "failed", "bury", WORKERS),
    ("exits", "failed", "SystemExit", PYTHON),
    ("dies", "failed", "ChildProcessError", ["processes"]),
    ("forks", "finished", None, ["processes"]),
    ("hangs", "failed", "TimeLimitExceeded", WORKERS),
    ("postpones", "postponed", None, WORKERS),
    ("nacks uncounted", "postponed", None, WORKERS),
    ("sleeps", "suspended", None, WORKERS),
    ("is cancelled", "cancelled", None, WORKERS),
    ("is stopped", "postponed", None, WORKERS),
    ("is stopped with a command", "postponed", None, ["processes"]),
]
TASK, OUTCOME, STEP = (f"messaging.simpul.{name}" for name in ("task", "outcome", "step"))
TRACEPARENT = "00-{trace:032x}-{span:016x}-01"


def ending_of(span: Record) -> tuple[str, str | None, str]:
    return span[OUTCOME], span.get("error.type"), span["status"]


def expected_ending(outcome: str, error_type: str | None = None) -> tuple[str, str | None, str]:
    return outcome, error_type, "ERROR" if outcome == "failed" else "UNSET"


@pytest.mark.parametrize("kind", WORKERS)
def test_each_ending_of_a_job_has_one_span_with_its_outcome(programs: Programs, kind: str) -> None:
    worker = programs.worker(kind, "jobs")
    expected = {how: expected_ending(*ending) for how, *ending, kinds in ENDINGS if kind in kinds}
    jobs = {}
    for how in expected:
        job = jobs[how] = (
            programs.enqueue("hangs", suffix="-limited") if how == "hangs" else programs.enqueue("ends", how)
        )
        if how.startswith("is "):
            programs.spans_of(job, "step", event="start")
        if how == "is cancelled":
            job.cancel()
        if not how.startswith("is stopped"):
            programs.spans_of(job, "process")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0

    spans = {how: programs.spans_of(job, "process") for how, job in jobs.items()}
    assert {how: list(map(ending_of, found)) for how, found in spans.items()} == {
        how: [ending] for how, ending in expected.items()
    }
    for how in ("raises", "rejects", "retries", "nacks", "buries"):
        assert "no money" in spans[how][0]["description"]
    for how in ("sleeps", "is cancelled"):
        assert list(map(ending_of, programs.spans_of(jobs[how], "step"))) == [expected[how]]
    started = [span for span in programs.records("start") if span["name"].startswith(("process ", "step "))]
    assert {span[TASK] for span in started} == {"ends", "hangs"}, "a sampler sees the task"
    if kind != "processes":  # a killed process loses its open spans
        assert [len(programs.records("end", id=span["id"])) for span in started] == [1] * len(started)
        assert ending_of(programs.spans_of(jobs["is stopped"], "step")[0]) == expected["is stopped"]


def test_worker_that_exits_at_the_stop_timeout_exports_its_batch_of_spans(programs: Programs) -> None:
    worker = programs.worker("threads", "jobs", EXPORT="batch")
    job = programs.enqueue("ends", "is stopped")
    programs.spans_of(job, "step", event="start")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0
    assert [ending_of(span) for span in programs.records("end", kind="CONSUMER")] == [expected_ending("postponed")]


@pytest.mark.parametrize("kind", ["threads", "asyncio", "node"])
def test_spans_of_steps_children_and_bulk_calls(programs: Programs, kind: str) -> None:
    """One worker serves all parts, because its start takes most of the time."""
    programs.worker(kind, "jobs")
    check_steps_have_a_span_for_each_call_and_none_on_replay(programs)
    check_bulk_call_is_linked_to_a_hundred_publishes(programs)
    assert programs.enqueue("upsets_tracing").result(DEADLINE_S) == "done"
    check_children_and_cleanups_at_the_limit_of_headers(programs)


def check_steps_have_a_span_for_each_call_and_none_on_replay(programs: Programs) -> None:
    headers = {"traceparent": TRACEPARENT.format(trace=1, span=2), "baggage": "tenant=caf%C3%A9"}
    job = programs.enqueue("has_steps", headers=headers)
    job.result(DEADLINE_S)
    programs.wait_for("end", kind="CONSUMER", **{TASK: "has_steps", OUTCOME: "finished"})
    first, *_, last = runs = programs.spans_of(job, "process")
    assert {name: first[name] for name in first if name.startswith("messaging.")} == {
        "messaging.system": "simpul",
        "messaging.operation.name": "process",
        "messaging.operation.type": "process",
        "messaging.destination.name": programs.topic,
        "messaging.message.id": job.id,
        "messaging.simpul.attempt": 1,
        TASK: "has_steps",
        OUTCOME: "suspended",
    }
    assert [(run["parent"], run["links"]) for run in runs] == [(None, [f"{2:016x}"])] * len(runs)

    steps = programs.spans_of(job, "step")
    assert [(step[STEP], step["kind"], step[TASK], step["parent"], ending_of(step)) for step in steps] == [
        ("flaky", "INTERNAL", "has_steps", first["id"], expected_ending("failed", "Declined")),
        ("flaky", "INTERNAL", "has_steps", first["id"], expected_ending("finished")),
        ("last", "INTERNAL", "has_steps", last["id"], expected_ending("finished")),
    ]
    assert [query["parent"] for query in programs.records("end", name="query")] == [step["id"] for step in steps[:2]]

    of_cleanup, of_child = programs.records("end", kind="PRODUCER")
    assert (of_cleanup["parent"], of_child["parent"]) == (first["id"], first["id"])
    assert (of_child[TASK], of_child["messaging.operation.type"]) == ("reads_baggage", "send")
    (child,) = programs.wait_for("end", kind="CONSUMER", links=[of_child["id"]])
    assert child["trace"] != first["trace"]


def check_bulk_call_is_linked_to_a_hundred_publishes(programs: Programs) -> None:
    topic = programs.bulk_topic
    for number in range(1, 151):
        topic.publish({"task": "tidy up"}, headers={"traceparent": TRACEPARENT.format(trace=1, span=number)})
    (span,) = programs.wait_for("end", name=f"process {topic.name}")
    assert span["links"] == [f"{number:016x}" for number in range(1, 101)]
    assert (span["messaging.batch.message_count"], span["messaging.destination.subscription.name"]) == (150, "audit")
    assert ending_of(span) == expected_ending("failed", "bury")
    assert TASK not in span


def check_children_and_cleanups_at_the_limit_of_headers(programs: Programs) -> None:
    baggage = "tenant=acme"
    both = {"traceparent": TRACEPARENT.format(trace=1, span=2), "baggage": baggage}

    def traced_headers_with_room_for(role: str, headers: dict[str, str], spare_bytes: int) -> set[str]:
        job_id = f'{role} "é" {len(headers)} {spare_bytes}'
        of_node = {"parent-topic": programs.topic, "parent-id": job_id} if role == "child" else {"cleanup-name": "it"}
        used = json.dumps({"padding": "", **of_node, **headers}, separators=(",", ":"), ensure_ascii=False).encode()
        job = programs.enqueue("publishes", role, 4096 - len(used) - spare_bytes, id=job_id, headers=both)
        with pytest.raises(JobFailed, match="to start the cleanup"):
            job.result(DEADLINE_S)
        return set(programs.wait_for("note", of=job_id)[0]["headers"]) & set(both)

    only_context = {"traceparent": both["traceparent"]}
    assert traced_headers_with_room_for("child", both, 0) == {"traceparent", "baggage"}
    assert traced_headers_with_room_for("child", both, -1) == {"traceparent"}
    assert traced_headers_with_room_for("child", {}, 0) == set()
    assert traced_headers_with_room_for("cleanup", both, 0) == {"traceparent"}
    assert traced_headers_with_room_for("cleanup", only_context, 0) == {"traceparent"}
    assert traced_headers_with_room_for("cleanup", only_context, -1) == set()
