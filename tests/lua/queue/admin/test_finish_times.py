"""queue.finish_times: which members of `expiring` are finished messages."""

from simpul_server.queue.records import job_of
from tests.lua.runner import Message, Runner


def test_only_finished_messages_are_read_and_the_longest_kept_comes_first(run: Runner) -> None:
    run.configure(keep_finished_ms=3_600_000)
    run.publish("cancelling", "a", "b", Message("expiring", ttl_ms=3_600_000))
    run.consume(1)
    for name in ("cancelling", "a", "b"):
        run.call("queue.cancel", "topic", id=name)
    for offset, limit, expected in ((0, 9, [b"b", b"a"]), (0, 1, [b"b"]), (1, 9, [b"a"]), (2, 9, [])):
        ids, jobs, total = run.call("queue.finish_times", "topic", offset=offset, limit=limit).fields
        assert (ids, total) == (expected, 2)
        assert [job_of(job).state for job in jobs] == ["cancelled"] * len(expected)
