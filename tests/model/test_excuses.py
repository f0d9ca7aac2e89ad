"""Where a model allows several results, it still flags a violation that is planted beside them."""

from typing import TypeVar

import pytest

from tests.harness.support import OWN_FLAVOUR, RedisServer
from tests.model.atomic_machine import DELIVERIES_MAX, AtomicMachine
from tests.model.cache_machine import CacheMachine
from tests.model.lock_machine import LockMachine
from tests.model.world import MOMENT_MS, is_left

Machine = TypeVar("Machine", AtomicMachine, CacheMachine, LockMachine)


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
