"""lock.history: the events of one lock."""

from tests.lua.runner import Runner


def test_history_lists_only_the_events_of_that_lock_newest_first(run: Runner) -> None:
    assert run.call("lock.history", "res", before="", most=10).fields == [b"", b""]
    run.record()
    first = run.granted("a")
    run.granted("x", resource="other")
    run.release("a")
    second = run.granted("b")
    cursor, found = run.history()
    assert [(entry.event, entry.token) for entry in found] == [
        ("granted", second),
        ("released", first),
        ("granted", first),
    ]
    assert cursor == ""
    cursor, found = run.history(most=2)
    assert [entry.event for entry in found] == ["granted", "released"]
    assert [entry.event for entry in run.history(before=cursor)[1]] == ["granted"]
    since = run.call("lock.history", "res", before="", most=10).fields[1]
    assert since.decode() == run.events()[0].id


def test_history_scans_at_most_256_entries_per_call(run: Runner) -> None:
    run.record()
    run.granted("a")
    for _ in range(200):
        run.granted("b", resource="other")
        run.release("b", resource="other")
    cursor, found = run.history()
    assert found == []
    cursor, found = run.history(before=cursor)
    assert [entry.event for entry in found] == ["granted"]
    assert cursor == ""
