"""queue.due_schedules: lists due schedules. The partition owner is notified of earlier ticks."""

from tests.lua.runner import Runner, now_ms, published_on

WAKE = "simpul:test:wake"


def test_a_due_tick_is_returned_with_its_schedule_definition(run: Runner) -> None:
    now = now_ms(run)
    assert run.due_schedules().fields[0] == -1
    run.schedule(now + 60_000)
    code, (left_ms, at, *due) = run.due_schedules()
    assert (code, due) == ("ok", [])
    assert 30_000 < left_ms <= 60_000
    assert int(at) >= now
    run.schedule(now - 5, "other")
    assert run.due_schedules().fields[2:] == [b"topic\0other", b"%d" % (now - 5), b"T\nS"]


def test_the_partition_owner_is_notified_only_of_an_earlier_tick(run: Runner) -> None:
    run.due_schedules()
    now = now_ms(run)
    with published_on(run, WAKE) as messages:
        run.schedule(now + 60_000)
    assert messages == [b"@" + run.key("timetable")]
    run.due_schedules()
    with published_on(run, WAKE) as messages:
        run.schedule(now + 70_000, "later")
        run.schedule("", "paused")
    assert messages == []
    with published_on(run, WAKE) as messages:
        run.schedule(now + 50_000, "sooner")
    assert len(messages) == 1


def test_passed_over_skips_the_first_due_schedules(run: Runner) -> None:
    now = now_ms(run)
    for number in range(18):
        run.schedule(now - 100 + number, f"s{number}")
    assert run.due_schedules().fields[2::3] == [b"topic\0s%d" % number for number in range(16)]
    assert run.due_schedules(passed_over=16).fields[2::3] == [b"topic\0s16", b"topic\0s17"]
