"""queue.unschedule: deletes a schedule."""

from tests.lua.runner import Runner, now_ms


def test_a_deleted_schedule_publishes_nothing(run: Runner) -> None:
    tick = now_ms(run) - 5
    run.schedule(tick)
    assert run.unschedule().fields == [1]
    assert run.publish_scheduled(tick, tick + 1, "one") == ("ok", [0])
    assert run.unschedule().fields == [0]
    assert run.kinds() == set()
