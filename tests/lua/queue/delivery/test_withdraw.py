"""queue.withdraw: a consumer whose client is gone. That its message is offered on: test_waiting_consumers.py."""

from tests.lua.runner import Runner


def test_withdrawing_a_consumer_that_is_not_waiting_changes_nothing(run: Runner) -> None:
    run.park(1)
    before = run.snapshot()
    assert run.withdraw_taker(2) == 0
    assert run.snapshot() == before


def test_a_withdrawn_consumer_is_no_longer_counted(run: Runner) -> None:
    run.park(1)
    run.park(2)
    assert run.withdraw_taker(1) == 1
    assert run.counted()["waiting_consumers"] == 1
