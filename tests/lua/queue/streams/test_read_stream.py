"""queue.read_stream. What readers see is in tests/server/queue/jobs/test_streams.py."""

from tests.lua.queue.streams.stream_calls import begin_job, emit
from tests.lua.runner import Runner


def test_page_has_at_most_100_entries_from_the_given_one(run: Runner) -> None:
    delivery = begin_job(run)
    for number in range(1, 103):
        emit(run, delivery, number, str(number))
    _, _, _, is_full, *values = run.call("queue.read_stream", "topic", id="j").fields
    assert (is_full, len(values[4::5])) == (1, 100)
    _, _, _, is_full, *values = run.call("queue.read_stream", "topic", id="j", first=values[-5]).fields
    assert (is_full, values[4::5]) == (0, [b"100", b"101", b"102"])
