"""queue.seen_tasks: the tasks of the ids that dedup_ms remembers."""

from tests.lua.runner import Message, Runner

DEDUP_MS = 60_000


def tasks_of(run: Runner, *ids: str) -> list[bytes]:
    return list(run.call("queue.seen_tasks", "topic", ids="\0".join(ids)).fields)


def test_task_is_remembered_only_for_a_job_and_only_as_long_as_its_id(run: Runner) -> None:
    run.configure(dedup_ms=DEDUP_MS)
    run.publish(Message("job", data=b'{"task":"ship"}'), Message("j", data=b"1"))
    assert tasks_of(run, "job", "j", "unknown") == [b"ship", b"", b""]
    run.pass_time(DEDUP_MS + 1)
    assert tasks_of(run, "job") == [b""]
