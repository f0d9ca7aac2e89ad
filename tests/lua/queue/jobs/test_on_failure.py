"""queue.on_failure and the release of cleanups. tests/server/queue/jobs/test_cleanups.py has their order."""

import pytest

from simpul_server.limits import CLEANUPS_MAX
from tests.lua.runner import Message, Runner, delivery_named, out_of_memory


def hold(run: Runner, receipt: str, name: str) -> None:
    cleanup = {"name": name, "cleanup_id": name, "message": '0\2\2{"cleanup-name":"c"}\2null'}
    assert run.call("queue.on_failure", "topic", **cleanup, **delivery_named(receipt)).code == "ok"


@pytest.mark.parametrize("ending", ["bury", "cancel", "timeout", "expiry in flight", "expiry while ready"])
def test_cleanups_are_stored_and_released_above_maxmemory(run: Runner, ending: str) -> None:
    run.configure(max_deliveries=1 if ending == "timeout" else 5)
    run.publish(Message("job", ttl_ms=50_000 if "expiry" in ending else 0))
    (job,) = run.consume(1, 60_000)
    with out_of_memory(run):
        for name in "ab":
            hold(run, job.receipt, name)
        if ending in ("bury", "cancel", "expiry while ready"):
            run.nack(job.receipt, reason="broken" if ending == "bury" else "")
        if ending == "cancel":
            run.call("queue.cancel", "topic", id="job")
    run.pass_time(60_002)
    with out_of_memory(run):
        for name in "ba":
            (cleanup,) = run.consume(10)
            assert cleanup.id == name
            run.ack(cleanup.receipt)


def test_one_call_releases_a_bounded_number_of_cleanups(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish(*"abcdefg")
    for job in run.consume(7, 60_000):
        for number in range(CLEANUPS_MAX):
            hold(run, job.receipt, f"{job.id}{number}")
    run.pass_time(60_002)
    run.process_due()
    assert 0 < run.redis.zcard(run.key("dead", "topic")) < 7
    run.process_due()
    assert len(run.consume(1_000)) == 7
