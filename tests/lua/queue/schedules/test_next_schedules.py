"""queue.next_schedules: the schedules of all topics of a partition, the next one first."""

from tests.lua.runner import Runner


def _next(run: Runner, limit: int = 100) -> list[tuple[bytes, bytes]]:
    fields = run.call("queue.next_schedules", "", limit=limit).fields
    return list(zip(fields[::3], fields[1::3], strict=True))


def test_schedules_of_all_topics_are_listed_in_order_of_their_next_tick(run: Runner) -> None:
    assert _next(run) == []
    run.schedule(3_000, "late")
    run.schedule("", "paused")
    run.schedule(1_000, "soon", topic="another")
    run.due_schedules()  # adds its own marker to the schedule index
    expected = [(b"another\0soon", b"1000"), (b"topic\0late", b"3000"), (b"topic\0paused", b"")]
    assert _next(run) == expected
    assert _next(run, 2) == expected[:2]
    assert _next(run, 1) == expected[:1]
