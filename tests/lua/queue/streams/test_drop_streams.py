"""queue.drop_streams."""

from tests.lua.queue.streams.stream_calls import begin_job, emit
from tests.lua.runner import Runner


def test_stream_is_deleted_only_once_its_job_is_gone(run: Runner) -> None:
    emit(run, begin_job(run), 1)
    key = run.key("job_stream", "topic")
    run.call("queue.drop_streams", "topic", items=[{"id": "j"}])
    assert run.redis.exists(key)
    assert run.call("queue.purge", "topic", state="topic", is_forced=1).fields == [1, 0, [], [b"j"]]
    run.call("queue.drop_streams", "topic", items=[{"id": "j"}])
    assert not run.redis.exists(key)
