"""Rows of test_faults.py: the rules for steps, fills and size limits that each client implements by itself."""

from tests.typescript.stage import Stage

STEP_BYTES_MAX = 256 * 1024
VALUE_BYTES_MAX = 1024 * 1024


def a_retried_step_stores_the_type_and_the_text_of_any_error(stage: Stage) -> None:
    expected = {
        "named rejection": ("CardDeclined", "no funds", 1),
        "named retry": ("BankBusy", "later", 2),
        "long": ("BankError", "é" * 2000, 2),
        "empty": ("BankError", "", 2),
        "unprintable": ("Unprintable", "(its text cannot be made)", 2),
    }
    stage.worker()
    for kind, outcome in expected.items():
        stage.publish(kind, "failing step", kind)
        assert stage.end_of(kind) == ("dead", 1)
        (step,) = stage.job(kind)["journal"]["steps"]
        assert (step["failure"]["type"], step["failure"]["error"], step["failed_attempts"]) == outcome


def any_error_of_a_job_is_reported(stage: Stage) -> None:
    stage.other.ok("/queue/settings", topic=stage.name, max_deliveries=2, backoff_ms=1)
    stage.worker()
    attempts = {"long": 2, "empty": 2, "surrogate": 2, "named retry": 2, "long rejection": 1, "unprintable": 2}
    for kind, count in attempts.items():
        stage.publish(kind, "raise", kind)
        assert stage.end_of(kind) == ("dead", count)


def a_result_that_cannot_be_stored_ends_its_job_without_a_retry(stage: Stage) -> None:
    stage.worker()
    for how, limit in (("sized step", STEP_BYTES_MAX), ("sized result", VALUE_BYTES_MAX)):
        for size, state in ((limit, "done"), (limit + 1, "dead"), (5 * VALUE_BYTES_MAX, "dead"), (None, "dead")):
            stage.publish(f"{how} {size}", how, size)
            assert stage.end_of(f"{how} {size}") == (state, 1), (how, size)


def an_invalid_or_repeated_step_name_fails_before_the_step_runs(stage: Stage) -> None:
    stage.other.ok("/queue/settings", topic=stage.name, max_deliveries=1)
    worker = stage.worker()
    for number, name in enumerate(("first", "", "a\nb", "é" * 257)):
        stage.publish(f"j{number}", "named steps", ["first", name])
        assert stage.end_of(f"j{number}") == ("dead", 1)
    stage.publish("longest", "named steps", ["é" * 256])
    assert stage.end_of("longest") == ("done", 1)
    assert [worker.expect("step ran") for _ in range(5)] == ["first"] * 4 + ["é" * 256]


def a_value_that_cannot_be_stored_leaves_no_fill_lease(stage: Stage) -> None:
    client = stage.start()
    too_many_tags = [f"tag {number}" for number in range(1000)]
    for number, (length, tags) in enumerate(((VALUE_BYTES_MAX, []), (VALUE_BYTES_MAX, ["tag"]), (1, too_many_tags))):
        key = f"{stage.name}-{number}"
        assert client.do("cached", key, length, tags) == length
        read = stage.other.ok("/cache/get", key=key, consistency="strong", fill_ms=1000, wait_ms=0)
        assert not read["found"]
        assert "filling_ms" not in read, number


SCENARIOS = (
    a_retried_step_stores_the_type_and_the_text_of_any_error,
    any_error_of_a_job_is_reported,
    a_result_that_cannot_be_stored_ends_its_job_without_a_retry,
    an_invalid_or_repeated_step_name_fails_before_the_step_runs,
    a_value_that_cannot_be_stored_leaves_no_fill_lease,
)
