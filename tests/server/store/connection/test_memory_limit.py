"""How full a Redis may be before publishes and puts are refused, and when they are taken again."""

import pytest

from simpul_server.error_registry import StoreNearlyFull
from simpul_server.store.connection.memory_limit import MemoryLimit


def info(used: int, maxmemory: int = 1_000, uncounted: int = 0) -> bytes:
    return b"used_memory:%d\r\nmem_not_counted_for_evict:%d\r\nmaxmemory:%d\r\n" % (used, uncounted, maxmemory)


def is_refused(limit: MemoryLimit) -> bool:
    return limit.refusal is not None


def test_puts_are_refused_from_the_limit_on_and_taken_again_five_points_below() -> None:
    limit = MemoryLimit(85, lambda: None)
    seen = []
    for used in (849, 850, 849, 801, 799, 849):
        limit.update(info(used))
        seen.append(is_refused(limit))
    assert seen == [False, True, True, True, False, False]


def test_what_redis_keeps_for_replicas_does_not_count_and_without_maxmemory_there_is_no_limit() -> None:
    limit = MemoryLimit(85, lambda: None)
    limit.update(info(1_100, uncounted=300))
    assert not is_refused(limit)
    limit.update(info(900))
    assert is_refused(limit)
    limit.update(info(900, maxmemory=0))
    assert not is_refused(limit)


def test_a_fast_publisher_is_looked_at_sooner_and_refused_even_before_redis_answers() -> None:
    looks: list[None] = []
    limit = MemoryLimit(85, lambda: looks.append(None))
    limit.update(info(800))
    limit.take(10)
    assert not looks
    limit.take(1)
    limit.take(40)
    assert len(looks) == 1, "one question at a time"
    with pytest.raises(StoreNearlyFull):
        limit.take(1)


@pytest.mark.parametrize(
    ("percent_max", "used", "excess_bytes", "has_room"),
    [(85, 750, 0, True), (85, 760, 30, True), (85, 791, 61, False), (85, 900, 170, False), (10, 51, 21, False)],
)
def test_evictable_values_give_way_before_publishes_are_refused(
    percent_max: int, used: int, excess_bytes: int, has_room: bool
) -> None:
    limit = MemoryLimit(percent_max, lambda: None)
    limit.update(b"used_memory:%d\r\nmaxmemory:1000\r\n" % used)
    assert (limit.excess_bytes, limit.has_room_for_evictable(10)) == (excess_bytes, has_room)
    limit.update(b"used_memory:%d\r\nmaxmemory:0\r\n" % used)
    assert (limit.excess_bytes, limit.has_room_for_evictable(10), limit.points_above) == (0, True, None)


def test_evictable_writes_in_flight_count_although_a_poll_does_not_show_them() -> None:
    polls: list[None] = []
    limit, info = MemoryLimit(85, lambda: polls.append(None)), b"used_memory:730\r\nmaxmemory:1000\r\n"
    limit.update(info)
    limit.begin_evictable(40)
    limit.update(info)
    assert not limit.has_room_for_evictable(1), "the rest of the room is for the other nodes"
    limit.end_evictable(40)
    assert (limit.has_room_for_evictable(1), limit.refusal, len(polls)) == (False, None, 1)
    limit.update(info)
    assert limit.has_room_for_evictable(70)
