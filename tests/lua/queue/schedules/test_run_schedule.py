"""queue.run_schedule: a message is published as by a tick."""

from tests.lua.queue.schedules.schedule_calls import run_schedule
from tests.lua.runner import Runner


def test_a_retry_returns_the_stored_outcome_even_if_the_schedule_is_gone(run: Runner) -> None:
    assert run_schedule(run, "r1") == run_schedule(run, "r1", data="") == ("ok", [b"ran"])
    assert run_schedule(run, "r2", data="").code == "schedule_unknown"
    assert run.peek_ids("ready") == ["ran"]


def test_a_paused_topic_refuses_a_manual_run(run: Runner) -> None:
    run.configure(paused_in=True)
    assert run_schedule(run, "").code == "topic_paused"
