"""queue.next_schedules: the schedules of all topics of a partition, the next one first."""

from tests.lua.runner import Runner


def _next(run: Runner, limit: int = 100) -> list[tuple[bytes, bytes]]:
    fields = run.call("queue.next_schedules", "", limit=limit).fields
    return list(zip(fields[::3], fields[1::3], strict=True))


def test_those_of_all_topics_are_told_in_the_order_of_their_next_message(run: Runner) -> None:
    assert _next(run) == []
    run.schedule(3_000, "late")
    run.schedule("", "paused")
    run.schedule(1_000, "soon", topic="another")
    run.due_schedules()  # leaves a mark of its own in the timetable
    told = [(b"another\0soon", b"1000"), (b"topic\0late", b"3000"), (b"topic\0paused", b"")]
    assert _next(run) == told
    assert _next(run, 2) == told[:2]
    assert _next(run, 1) == told[:1]
