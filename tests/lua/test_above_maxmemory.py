"""Above `maxmemory`, holders keep their locks, short leases are granted, and queues can be emptied."""

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from tests.lua.runner import Message, Runner, detail, out_of_memory
from tests.lua.test_every_script import call, prepare

PASSING = [
    *("lock.acquire", "lock.wait", "lock.release", "lock.renew", "lock.upgrade", "lock.downgrade", "lock.withdraw"),
    *("lock.hand_over", "lock.renew_session", "lock.force_release", "lock.end_deadlocked_wait", "lock.end_quarantine"),
    *("lock.raise_token_counter", "queue.consume", "queue.consume_each", "queue.ack", "queue.ack_each"),
    *("queue.ack_consume", "queue.nack", "queue.extend", "queue.undeliver", "queue.cancel", "queue.purge"),
    *("queue.withdraw", "queue.renew_session", "queue.due_topics", "queue.process_due", "queue.unsubscribe"),
    *("queue.expire_subscription", "queue.steps", "queue.suspend", "queue.step", "queue.signal", "queue.admit"),
    "queue.drop_journals",
]
HOLDS = {
    "plain": ("exclusive", ""),
    "with metadata": ("exclusive", detail(metadata="m")),
    "re-entrant": ("exclusive", detail(reentrant=True)),
    "shared": ("shared", ""),
    "semaphore": ("semaphore", detail(limit=2)),
}


@pytest.mark.parametrize("name", PASSING)
def test_script_passes_above_maxmemory(run: Runner, name: str) -> None:
    prepare(run, name)
    with out_of_memory(run):
        assert call(run, name).code == "ok"


@pytest.mark.parametrize("kind", HOLDS)
def test_every_kind_of_hold_is_granted_renewed_and_released_above_maxmemory(run: Runner, kind: str) -> None:
    mode, options = HOLDS[kind]
    with out_of_memory(run):
        for owner in "a" if mode == "exclusive" else "ab":
            token = run.granted(owner, mode, detail=options, ttl_ms=LEASE_MS_SHORT, request_id=f"acquire-{owner}")
        assert run.granted(owner, mode, detail=options, request_id=f"acquire-{owner}") == token
        assert run.renew(owner, token, 1_000, request_id="shorter").code == "ok"
        assert run.renew(owner, token, 2 * LEASE_MS_SHORT, request_id="longer").code == "ok"
        if kind == "re-entrant":
            run.granted(owner, mode, detail=options)
        assert run.release(owner, token, request_id="release").code == "ok"


def test_waiter_gets_the_lock_after_a_lease_ends_above_maxmemory(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    with out_of_memory(run):
        assert run.waiting("b") == 1
    run.pass_lease(1_000)
    with out_of_memory(run):
        run.hand_over()
        assert list(run.holders()) == ["b"]


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_long_lease_is_refused_above_maxmemory(run: Runner, mode: str) -> None:
    before = run.snapshot()
    with out_of_memory(run), pytest.raises(AssertionError, match="maxmemory"):
        run.acquire("a", mode, ttl_ms=LEASE_MS_SHORT + 1)
    assert run.snapshot() == before


def test_consumer_waits_and_gets_due_messages_above_maxmemory(run: Runner) -> None:
    run.configure(max_deliveries=3)
    run.publish(Message("late", delay_ms=1_000), Message("later", delay_ms=60_000))
    with out_of_memory(run):
        assert run.park() == []
        assert run.ack_consume("unknown", request_id="r1").code == "ok"
        assert run.purge("dead", request_id="r2").code == "ok"
    run.pass_time(1_002)
    with out_of_memory(run):
        assert [delivery.id for delivery in run.park()] == ["late"]
