"""queue.step stores a result only under a valid receipt."""

from tests.lua.queue.steps.test_steps import deliver
from tests.lua.runner import Runner


def test_timed_out_delivery_stores_no_step(run: Runner) -> None:
    run.publish("j")
    delivery = deliver(run)
    run.pass_time(1_002)
    before = run.snapshot()
    assert run.call("queue.step", "topic", name="s", result="1", **delivery).code == "receipt_expired"
    assert run.snapshot() == before
