"""queue.schedule: stores a schedule and its next tick."""

from tests.lua.runner import Runner, now_ms


def test_an_update_keeps_the_next_tick_unless_the_times_change(run: Runner) -> None:
    tick = now_ms(run) + 3_600_000
    run.schedule(tick)
    assert run.schedule(tick + 60_000, spec="another").fields == [b"%d" % tick]
    assert run.schedule(tick + 60_000, times="T2").fields == [b"%d" % (tick + 60_000)]


def test_a_tick_that_is_due_outlasts_every_edit(run: Runner) -> None:
    tick = now_ms(run) - 5
    run.schedule(tick)
    for edit in ({"spec": "another"}, {"times": "T2"}, {"times": "T3"}):
        assert run.schedule(tick + 60_000, **edit).fields == [b"%d" % tick]
    assert run.schedule(tick - 60_000, times="T4").fields == [b"%d" % (tick - 60_000)], "it catches up from earlier"


def test_storing_a_schedule_after_the_clock_was_set_back_resets_its_next_tick(run: Runner) -> None:
    now = now_ms(run)
    run.schedule(now + 3_600_000)
    assert run.schedule(now - 5).fields == [b"%d" % (now + 3_600_000)], "that tick may just have been published"
    assert run.schedule(now + 30_000).fields == [b"%d" % (now + 30_000)]


def test_a_paused_schedule_is_never_due_and_resumes_at_the_given_tick(run: Runner) -> None:
    tick = now_ms(run) - 5
    run.schedule(tick)
    assert run.schedule("").fields == [b""]
    assert [row[1] for row in run.schedules()] == [b""]
    assert run.due_schedules().fields[0] == -1
    assert run.publish_scheduled(tick, tick + 1, "one") == ("ok", [0])
    assert run.schedule(tick + 60_000).fields == [b"%d" % (tick + 60_000)]


def test_the_number_of_schedules_per_topic_is_limited(run: Runner) -> None:
    for name in ("a", "b"):
        run.schedule(5, name, limit=2)
        run.schedule(5, name, topic="topic2", limit=2)
    before = run.snapshot()
    assert run.schedule(5, "c", limit=2) == ("schedules_full", [])
    assert run.snapshot() == before
    assert run.schedule(5, "b", limit=2).code == "ok", "an existing schedule may be updated"
