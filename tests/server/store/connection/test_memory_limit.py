"""How full a Redis may be before publishes and puts are refused, and when they are taken again."""

import asyncio

import pytest

from simpul_server.api.memory_classes import Level
from simpul_server.error_registry import StoreNearlyFull
from simpul_server.store.connection import memory_limit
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


def test_fast_publisher_triggers_an_early_poll_and_is_refused_before_its_reply() -> None:
    polls: list[None] = []
    limit = MemoryLimit(85, lambda: polls.append(None))
    limit.update(info(800))
    limit.take(10)
    assert not polls
    limit.take(1)
    limit.take(40)
    assert len(polls) == 1, "one poll at a time"
    with pytest.raises(StoreNearlyFull):
        limit.take(1)


def with_evictor(used: int, percent_max: int = 85) -> MemoryLimit:
    limit = MemoryLimit(percent_max, lambda: None)
    limit.on_update = lambda: None
    limit.update(info(used))
    return limit


@pytest.mark.parametrize(
    ("used", "cache", "excess_bytes", "has_room"),
    [
        pytest.param(740, 700, 0, True, id="below the threshold"),
        pytest.param(760, 700, 30, True, id="a large cache is evicted"),
        pytest.param(791, 700, 61, False, id="a large cache outruns eviction"),
        pytest.param(770, 1, 0, True, id="a tiny cache stays"),
        pytest.param(830, 40, 0, True, id="a tiny cache stays near the limit"),
        pytest.param(830, 80, 50, True, id="a cache shrinks to a few points"),
        pytest.param(851, 1, 21, False, id="a tiny cache goes before new work is refused"),
    ],
)
def test_evictable_values_give_way_before_new_work(used: int, cache: int, excess_bytes: int, has_room: bool) -> None:
    limit = with_evictor(used)
    limit.eviction.update_cache_size(cache)
    assert (limit.eviction.excess_bytes, limit.eviction.has_room(10), limit.refusal) == (excess_bytes, has_room, None)
    assert limit.eviction.is_exhausted == (used - cache > 750)
    limit.update(info(used, maxmemory=0))
    assert (limit.eviction.excess_bytes, limit.eviction.has_room(10), limit.points_above) == (0, True, None)


def test_eviction_begins_at_half_of_a_very_low_limit() -> None:
    assert [with_evictor(used, percent_max=10).eviction.excess_bytes for used in (49, 51)] == [0, 21]


@pytest.mark.parametrize("has_made_room", [True, False])
async def test_new_work_at_the_limit_waits_for_the_outcome_of_eviction(has_made_room: bool) -> None:
    limit = with_evictor(900)
    write = asyncio.create_task(limit.take_at_limit(1, Level.LIMIT))
    for used in (880, 860):
        await asyncio.sleep(0)
        limit.update(info(used))
        assert (write.done(), limit.level) == (False, Level.NORMAL)
    if has_made_room:
        limit.update(info(849))
        await write
    else:
        limit.give_up_eviction()
        with pytest.raises(StoreNearlyFull):
            await write


async def test_new_work_is_refused_when_eviction_takes_too_long(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory_limit, "EVICTION_WAIT_S", 0)
    with pytest.raises(StoreNearlyFull):
        await with_evictor(860).take_at_limit(1, Level.LIMIT)


def test_level_follows_the_memory_use_once_eviction_has_given_up() -> None:
    limit, seen = with_evictor(850), []
    limit.give_up_eviction()
    for used in (899, 900, 950, 1_000, 949, 800, 799, 999):
        limit.update(info(used))
        seen.append(limit.level.name)
    assert seen == ["LIMIT", "SHORT", "CRITICAL", "FULL", "SHORT", "LIMIT", "NORMAL", "NORMAL"]


def test_evictable_writes_in_flight_count_although_a_poll_does_not_show_them() -> None:
    polls: list[None] = []
    limit, info = MemoryLimit(85, lambda: polls.append(None)), b"used_memory:730\r\nmaxmemory:1000\r\n"
    limit.update(info)
    limit.eviction.begin_write(40)
    limit.update(info)
    assert not limit.eviction.has_room(1), "the rest of the room is for the other nodes"
    limit.eviction.end_write(40)
    assert (limit.eviction.has_room(1), limit.refusal, len(polls)) == (False, None, 1)
    limit.update(info)
    assert limit.eviction.has_room(70)


def test_writes_of_steps_may_add_one_point_above_maxmemory_and_then_what_is_freed() -> None:
    limit = MemoryLimit(85, lambda: None)
    limit.update(info(1_100))
    assert [limit.credit.draw(3), limit.credit.draw(3)] == [True, False]
    limit.update(info(1_105))
    limit.update(info(1_300))
    assert limit.credit.draw(3), "what others have added does not count"
    limit.update(info(1_312))
    assert not limit.credit.draw(3)
    limit.update(info(1_300))
    assert limit.credit.draw(3)
