"""Where a model allows several results, it still flags a violation that is planted beside them."""

from typing import TypeVar

import pytest

from tests.harness.support import OWN_FLAVOUR, RedisServer
from tests.lua.runner import waiter_of
from tests.model.atomic_machine import DELIVERIES_MAX, AtomicMachine
from tests.model.cache_machine import CacheMachine
from tests.model.lock_machine import LockMachine, Loss
from tests.model.several_machine import SeveralMachine
from tests.model.topic_machine import TopicMachine
from tests.model.world import MOMENT_MS, is_left

Machine = TypeVar("Machine", AtomicMachine, CacheMachine, LockMachine, SeveralMachine)


def started(machine: Machine, servers: dict[str, RedisServer]) -> Machine:
    machine.server = servers[OWN_FLAVOUR]
    machine.begin()
    return machine


@pytest.fixture
def last_delivery(servers: dict[str, RedisServer]) -> AtomicMachine:
    """The message m0 has timed out and has one delivery left. m1 and m2 are new."""
    machine = started(AtomicMachine(), servers)
    machine.publish_alone("in", [0])
    for _ in range(DELIVERIES_MAX - 1):
        machine.consume("in", 1, 1)
        machine.pass_time(1)
    machine.publish_alone("in", [1, 2])
    return machine


def test_last_delivery_excuses_a_short_batch_only_while_it_is_ready(last_delivery: AtomicMachine) -> None:
    last_delivery.consume("in", 3, 1)
    assert len(last_delivery.run.consume(1, MOMENT_MS, topic="in")) == 1
    with pytest.raises(AssertionError):
        last_delivery.consume("in", 3, 1)


def test_last_delivery_in_a_batch_is_flagged(last_delivery: AtomicMachine) -> None:
    last_delivery.run.configure(topic="in", max_deliveries=1_000)  # so the scripts do not deliver it alone
    with pytest.raises(AssertionError, match="alone"):
        last_delivery.consume("in", 3, 1)


def test_dead_letter_may_be_counted_late_but_not_early(last_delivery: AtomicMachine) -> None:
    last_delivery.consume("in", 1, 1)
    last_delivery.pass_time(1)
    assert last_delivery.run.counted("in")["dead"] == 0
    last_delivery.everything_is_as_the_groups_left_it()
    last_delivery.run.configure(topic="in", max_deliveries=1)
    (delivery,) = last_delivery.run.consume(1, MOMENT_MS, topic="in")
    last_delivery.run.nack(delivery.receipt, topic="in")
    assert last_delivery.run.counted("in")["dead"] == 2
    with pytest.raises(AssertionError):
        last_delivery.everything_is_as_the_groups_left_it()


def test_quarantine_excuses_a_lost_lease_only_while_it_lasts(servers: dict[str, RedisServer]) -> None:
    machine = started(LockMachine(), servers)
    machine.acquire("r1", "a", "exclusive", 2, "")
    machine.holds.clear()
    machine.quarantine_ends = 1
    machine.a_lease_that_runs_is_known_to_redis_or_waited_for()
    machine.pass_moments(1, linger=False)
    with pytest.raises(AssertionError):
        machine.a_lease_that_runs_is_known_to_redis_or_waited_for()


@pytest.mark.parametrize("planted_moments", [1, 4], ids=["too short", "too long"])
def test_quarantine_may_be_shorter_only_by_part_of_a_moment(
    servers: dict[str, RedisServer], planted_moments: int
) -> None:
    machine = started(LockMachine(), servers)
    machine.redis_forgets(Loss.EVERYTHING, longer=2)
    machine.run.pass_time(1_000)
    machine.acquire("r1", "a", "exclusive", 1, "")
    machine.run.lose_everything(quarantine_ms=planted_moments * MOMENT_MS)
    assert machine.run.acquire("a", resource="r1").code == "lock_quarantine"
    with pytest.raises(AssertionError):
        machine.acquire("r1", "a", "exclusive", 1, "")


def test_released_hold_may_be_renewed_but_not_an_expired_or_unknown_one(servers: dict[str, RedisServer]) -> None:
    machine = started(LockMachine(), servers)
    machine.acquire("r1", "a", "exclusive", 2, "")
    machine.a_replica_falls_behind()
    machine.release("r1", "a", 0, "")
    machine.redis_forgets(Loss.SINCE_THE_COPY, longer=0)
    machine.renew("r1", "a", 0, 4, "")
    assert [hold.ends for hold in machine.holds] == [4]
    assert not machine.leases

    machine.acquire("r2", "a", "exclusive", 2, "")
    machine.leases[machine.last_token].ends = machine.now
    with pytest.raises(AssertionError, match="an expired lease was renewed"):
        machine.renew("r2", "a", 0, 4, "")
    machine.leases.clear()
    with pytest.raises(AssertionError):
        machine.renew("r2", "a", 0, 4, "")


@pytest.fixture
def two_waiters(servers: dict[str, RedisServer]) -> SeveralMachine:
    """In the session a1, w2 waits for the lock a of w1, and r3 waits for the lock b of w3."""
    machine = started(SeveralMachine(), servers)
    for holder, waiter in (("w1", "w2"), ("w3", "r3")):
        machine.acquire(holder, 4)
        machine.wait(waiter, "a1", 1)
    return machine


def drop_notice(machine: SeveralMachine, owner: str) -> None:
    notices = machine.run.key("granted")
    ((field, _),) = machine.run.redis.hscan_iter(notices, match=f"{waiter_of(owner)} *")
    machine.run.redis.hdel(notices, field)


def test_outdated_notification_does_not_hide_a_missing_one(two_waiters: SeveralMachine) -> None:
    two_waiters.release("w1")
    two_waiters.pass_time(1, linger=True)
    two_waiters.release("w3")
    two_waiters.renew_session("a1")
    drop_notice(two_waiters, "r3")
    with pytest.raises(AssertionError, match="a lost notification"):
        two_waiters.renew_session("a1")


def test_notice_of_an_ended_wait_may_be_missing_but_not_unfounded(two_waiters: SeveralMachine) -> None:
    two_waiters.end_deadlocked_wait("a", "w2", "w1", is_stale=False)
    drop_notice(two_waiters, "w2")
    two_waiters.renew_session("a1")
    two_waiters.end_deadlocked_wait("b", "r3", "w3", is_stale=False)
    two_waiters.ended.remove("r3")
    with pytest.raises(AssertionError):
        two_waiters.renew_session("a1")


def test_due_work_may_be_scheduled_early_but_only_slightly_late(
    servers: dict[str, RedisServer], monkeypatch: pytest.MonkeyPatch
) -> None:
    machine = TopicMachine()
    machine.server = servers[OWN_FLAVOUR]
    delay = 2
    machine.begin([("m", delay, 0, 0, "")], {})
    schedule, topic = machine.run.key("due"), machine.run.key("ready", "topic")
    monkeypatch.setattr("tests.model.topic_machine.now_ms", lambda _: 0)

    def check_schedule(late_ms: int) -> None:
        machine.run.redis.zadd(schedule, {topic: delay * MOMENT_MS + late_ms})
        machine.all_due_work_is_scheduled()

    check_schedule(late_ms=-MOMENT_MS)
    check_schedule(late_ms=MOMENT_MS // 10)
    with pytest.raises(AssertionError):
        check_schedule(late_ms=MOMENT_MS // 10 + 1)
    machine.run.redis.zrem(schedule, topic)
    with pytest.raises(AssertionError, match="not scheduled"):
        machine.all_due_work_is_scheduled()


@pytest.mark.parametrize("planted", [[b"a:1"], [b"a:1", b"a:2", b"ab"]], ids=["omitted key", "other prefix"])
def test_expired_key_under_a_prefix_does_not_hide_a_wrong_listing(
    servers: dict[str, RedisServer], monkeypatch: pytest.MonkeyPatch, planted: list[bytes]
) -> None:
    machine = started(CacheMachine(), servers)
    machine.begin_names()
    machine.end_names()
    machine.put("a:1", b"1", 1, "", "")
    machine.put("a:2", b"2", None, "", "")
    machine.pass_time(1)
    assert machine.run.keys_with_prefix("a:") == [b"a:1", b"a:2"]
    machine.remove_prefix("a:", before=True)  # keeps a:2, so the count of removed keys reveals nothing
    monkeypatch.setattr(machine.run, "keys_with_prefix", lambda _: planted)
    with pytest.raises(AssertionError):
        machine.remove_prefix("a:", before=True)


def test_tag_may_list_an_overwritten_key_but_not_omit_a_tagged_one(servers: dict[str, RedisServer]) -> None:
    machine = started(CacheMachine(), servers)
    machine.store("ab", b"1", ttl=3, stale=0, tags={"t"}, condition="", filler="")
    machine.put("ab", b"2", None, "", "")
    assert b"ab" in machine.run.keys_with_tag("t")
    machine.remove_tagged("t")
    machine.tagged["t"]["ab"] = machine.last_version
    with pytest.raises(AssertionError):
        machine.remove_tagged("t")


def test_duration_of_calls_excuses_only_a_slightly_shorter_lease() -> None:
    assert is_left(2 * MOMENT_MS - 1_000, 2)
    assert not is_left(2 * MOMENT_MS + 1, 2)
    assert not is_left(2 * MOMENT_MS - MOMENT_MS // 2, 2)
