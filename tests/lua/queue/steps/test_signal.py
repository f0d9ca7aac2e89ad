"""queue.signal wakes only a job that waits for it."""

from tests.lua.queue.steps.test_steps import deliver
from tests.lua.runner import Runner


def test_signal_with_the_name_of_a_sleep_does_not_wake_the_job(run: Runner) -> None:
    run.publish("j")
    run.call("queue.suspend", "topic", name="s", state="sleeping", duration_ms=60_000, **deliver(run))
    assert run.call("queue.signal", "topic", id="j", name="s", data="1").fields == [b"stored"]
    assert run.consume(1) == []
