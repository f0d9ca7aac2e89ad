"""queue.search: the bounds of one call."""

from tests.lua.runner import Message, Runner


def test_large_records_are_split_over_calls_and_each_is_read(run: Runner) -> None:
    run.publish(*(Message(f"m{number}", bytes(100_000)) for number in range(60)))
    pages, cursor = list[list[bytes]](), b"0"
    while not pages or cursor != b"0":
        cursor, _, total, *fields = run.call("queue.search", "topic", cursor=cursor).fields
        pages.append(fields[::5])
    assert len(pages) > 1
    assert len(set().union(*pages)) == total == 60
