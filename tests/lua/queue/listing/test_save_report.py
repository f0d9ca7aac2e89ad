"""queue.save_report: a report counts until the next one, or for a time."""

from tests.lua.runner import Runner


def test_the_latest_report_replaces_the_previous_one_and_expires(run: Runner) -> None:
    run.call("queue.save_report", "n1", report="first", keep_ms=1_000)
    run.call("queue.save_report", "n1", report="second", keep_ms=1_000)
    assert run.call("queue.reports", "n1").fields == [b"second"]
    run.pass_time(1_001)
    assert run.call("queue.reports", "n1").fields == [b""]
