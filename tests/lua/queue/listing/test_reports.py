"""queue.reports: what each node reported last about topics."""

from tests.lua.runner import Runner


def test_reports_come_in_the_order_of_the_keys(run: Runner) -> None:
    run.call("queue.save_report", "n1", report="one", keep_ms=1_000)
    run.call("queue.save_report", "n3", report="three", keep_ms=1_000)
    assert run.call("queue.reports", "n1", more_keys=("n2", "n3")).fields == [b"one", b"", b"three"]
