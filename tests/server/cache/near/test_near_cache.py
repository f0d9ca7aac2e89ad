"""The near cache: bounded, least recently used first out, and never keeping a value that was overwritten."""

from math import inf
from typing import NamedTuple

import pytest

from simpul_server.cache.near import near_cache
from simpul_server.cache.near.freshness import RequestStamp
from simpul_server.cache.near.near_cache import Entry, NearCache, PendingReads
from tests.harness.in_process.lasting_delegation import LastingDelegation

P = 7
"""The partition of every key here."""
HOUR_MS = 3_600_000


class Clock:
    """The machine's steady clock, moved by hand."""

    def __init__(self) -> None:
        self.now = 1_000.0

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    monkeypatch.setattr(near_cache, "steady_s", clock)
    return clock


def opened(*, entries_max: int = 100, bytes_max: int = 10_000) -> NearCache:
    """Return a subscribed near cache whose partition's counter is 1."""
    cache = NearCache(LastingDelegation(), entries_max=entries_max, bytes_max=bytes_max, bound_ms=HOUR_MS)
    cache.turn_on()
    end(cache, b"", begin(cache, b""), None)
    return cache


class Read(NamedTuple):
    pending: PendingReads
    asked: RequestStamp


def begin(cache: NearCache, key: bytes) -> Read:
    return Read(cache.begin_read(key), cache.stamp_request(P))


def end(cache: NearCache, key: bytes, read: Read, entry: Entry | None, *, counter: int = 1) -> None:
    """What simpul_server.cache.near.reading does with an answer."""
    may_keep = cache.on_reply(P, counter, read.asked)
    written = cache.end_read(key, read.pending)
    if entry is not None and may_keep and entry.version >= written:
        cache.keep(key, entry)


def read(cache: NearCache, key: bytes, version: int = 1, value: bytes = b"v", expires_at: float = inf) -> None:
    """A read that went to Redis and came back undisturbed."""
    end(cache, key, begin(cache, key), Entry(version, value, expires_at, P))


def version_of(cache: NearCache, key: bytes) -> int | None:
    """Of the copy that a reader gets, which is also what the audit expects."""
    expected = cache.servable(key)
    entry = cache.get(key, P)
    assert entry == expected
    return entry.version if entry else None


def test_copy_satisfies_min_version_only_after_that_write_was_received() -> None:
    cache = opened()
    read(cache, b"k", 1)
    assert cache.get(b"k", P, 1)
    assert cache.get(b"k", P, 2) is None
    cache.on_invalidation(b"another key", P, 2)
    assert cache.get(b"k", P, 2)


def test_a_node_serves_its_own_write_before_the_message_about_it() -> None:
    cache = opened()
    read(cache, b"k", 1)
    cache.wrote(b"k", P, 2)
    assert version_of(cache, b"k") is None
    end(cache, b"k", begin(cache, b"k"), Entry(2, b"new", inf, P), counter=2)
    assert cache.get(b"k", P, 2)


def test_value_that_was_read_is_kept_and_counted() -> None:
    cache = opened()
    assert cache.get(b"k", P) is None
    read(cache, b"k", 7, b"value")
    assert cache.get(b"k", P) == Entry(7, b"value", inf, P)
    assert (cache.hits, cache.misses, len(cache), cache.bytes) == (1, 1, 1, 6)


def test_a_failed_or_empty_read_keeps_nothing() -> None:
    cache = opened()
    end(cache, b"k", begin(cache, b"k"), None)
    assert cache.get(b"k", P) is None


# -- bounds


def test_least_recently_used_entry_is_evicted_first() -> None:
    cache = opened(entries_max=3)
    for key in (b"a", b"b", b"c"):
        read(cache, key)
    cache.get(b"a", P)
    read(cache, b"d")
    assert [version_of(cache, key) for key in (b"a", b"b", b"c", b"d")] == [1, None, 1, 1]
    assert cache.evictions == 1


def test_a_value_read_again_counts_as_used() -> None:
    cache = opened(entries_max=2)
    read(cache, b"a")
    read(cache, b"b")
    read(cache, b"a", 2)
    read(cache, b"c")
    assert version_of(cache, b"b") is None
    assert version_of(cache, b"a") == 2


def test_keys_and_values_together_stay_within_the_bytes() -> None:
    cache = opened(bytes_max=30)
    for number in range(10):
        read(cache, b"%d" % number, value=b"x" * 9)
        assert cache.bytes <= 30
    assert (len(cache), cache.bytes, cache.evictions) == (3, 30, 7)


def test_one_large_value_may_push_out_many() -> None:
    cache = opened(bytes_max=30)
    for key in (b"a", b"b", b"c"):
        read(cache, key, value=b"x" * 9)
    read(cache, b"d", value=b"x" * 25)
    assert (len(cache), cache.bytes) == (1, 26)


def test_a_value_larger_than_the_cache_is_not_kept_and_pushes_nothing_out() -> None:
    cache = opened(bytes_max=30)
    read(cache, b"a")
    read(cache, b"b", value=b"x" * 30)
    assert version_of(cache, b"a") == 1
    assert version_of(cache, b"b") is None


def test_bytes_are_freed_however_an_entry_is_removed(clock: Clock) -> None:
    cache = opened(entries_max=2)
    read(cache, b"replaced", 1, b"long value")
    read(cache, b"replaced", 2, b"")
    read(cache, b"removed")
    cache.drop_older(b"removed", 5)
    read(cache, b"ended", expires_at=clock.now + 1)
    clock.now += 2
    cache.get(b"ended", P)
    assert cache.bytes == len(b"replaced")
    cache.begin_generation()
    assert cache.bytes == 0


def test_a_value_may_fill_the_cache_alone() -> None:
    cache = opened(bytes_max=30)
    read(cache, b"k", value=b"x" * 29)
    assert version_of(cache, b"k") == 1


def test_a_cache_of_no_entries_is_off() -> None:
    cache = opened(entries_max=0)
    read(cache, b"k")
    assert cache.get(b"k", P) is None


# -- lifetime


def test_an_entry_ends_exactly_at_its_time(clock: Clock) -> None:
    cache = opened()
    read(cache, b"k", expires_at=clock.now + 10)
    clock.now += 9.999
    assert version_of(cache, b"k") == 1
    clock.now += 0.001
    assert version_of(cache, b"k") is None
    assert len(cache) == 0


def test_a_value_whose_life_was_extended_is_served_until_its_new_end(clock: Clock) -> None:
    cache = opened()
    read(cache, b"k", expires_at=clock.now + 1)
    read(cache, b"k", expires_at=clock.now + 10)
    clock.now += 9
    assert version_of(cache, b"k") == 1


def test_copies_are_served_for_the_bound_and_no_longer(clock: Clock) -> None:
    cache = NearCache(LastingDelegation(), entries_max=10, bytes_max=100, bound_ms=1_000)
    cache.turn_on()
    read(cache, b"k")
    clock.now += 0.999
    assert version_of(cache, b"k") == 1
    clock.now += 0.001
    assert version_of(cache, b"k") is None
    assert cache.held(b"k"), "Redis may confirm it"


def test_each_read_of_a_copy_counts_once(clock: Clock) -> None:
    cache = NearCache(LastingDelegation(), entries_max=10, bytes_max=100, bound_ms=1_000)
    cache.turn_on()
    read(cache, b"ended", expires_at=clock.now)
    read(cache, b"k")
    cache.get(b"none", P)
    cache.get(b"ended", P)
    cache.get(b"k", P, min_version=2)
    assert (cache.misses, cache.hits, cache.lapsed) == (3, 0, 0)
    cache.get(b"k", P)
    clock.now += 1
    cache.get(b"k", P)
    assert (cache.misses, cache.hits, cache.lapsed) == (3, 1, 1)


def test_only_partitions_whose_copies_are_read_are_in_use() -> None:
    cache = opened()
    read(cache, b"k")
    assert not cache.is_used(P)
    cache.get(b"k", P)
    assert cache.is_used(P)


# -- writes


def test_a_write_drops_an_older_value() -> None:
    cache = opened()
    read(cache, b"k", 1)
    cache.on_invalidation(b"k", P, 2)
    assert cache.get(b"k", P) is None
    assert cache.invalidations == 1


def test_invalidation_for_the_cached_version_drops_nothing() -> None:
    cache = opened()
    read(cache, b"k", 2)
    cache.drop_older(b"k", 2)
    cache.drop_older(b"k", 1)
    assert version_of(cache, b"k") == 2


def test_a_write_to_one_key_does_not_touch_another() -> None:
    cache = opened()
    read(cache, b"a")
    fill = begin(cache, b"a")
    cache.drop_older(b"b", 9)
    end(cache, b"a", fill, Entry(2, b"v", inf, P))
    assert version_of(cache, b"a") == 2


def test_a_reply_from_before_a_write_that_arrives_after_its_publication_is_not_kept() -> None:
    cache = opened()
    fill = begin(cache, b"k")
    cache.drop_older(b"k", 2)
    end(cache, b"k", fill, Entry(1, b"old", inf, P))
    assert cache.get(b"k", P) is None


def test_a_reply_from_before_a_write_that_arrives_before_its_publication_is_dropped_by_it() -> None:
    cache = opened()
    read(cache, b"k", 1, b"old")
    cache.drop_older(b"k", 2)
    assert cache.get(b"k", P) is None


def test_a_read_begun_after_a_write_is_kept_though_an_older_read_is_void() -> None:
    cache = opened()
    stale = begin(cache, b"k")
    cache.drop_older(b"k", 2)
    fresh = begin(cache, b"k")
    end(cache, b"k", fresh, Entry(2, b"new", inf, P))
    end(cache, b"k", stale, Entry(1, b"old", inf, P))
    assert version_of(cache, b"k") == 2


def test_the_end_of_a_void_read_does_not_end_the_protection_of_a_later_one() -> None:
    cache = opened()
    first = begin(cache, b"k")
    cache.drop_older(b"k", 2)
    second = begin(cache, b"k")
    end(cache, b"k", first, None)
    cache.drop_older(b"k", 3)
    end(cache, b"k", second, Entry(2, b"old", inf, P))
    assert cache.get(b"k", P) is None


def test_reply_that_includes_a_concurrently_notified_write_is_kept() -> None:
    cache = opened()
    fill = begin(cache, b"k")
    cache.drop_older(b"k", 2)
    end(cache, b"k", fill, Entry(2, b"new", inf, P))
    assert version_of(cache, b"k") == 2


def test_fresh_copy_is_served_while_invalidations_of_other_keys_are_in_flight(clock: Clock) -> None:
    cache = NearCache(LastingDelegation(), entries_max=10, bytes_max=100, bound_ms=1_000)
    cache.turn_on()
    read(cache, b"first")
    clock.now += 2
    asked = begin(cache, b"k")
    end(cache, b"k", asked, Entry(2, b"new", inf, P, read_at=clock.now), counter=2)
    assert version_of(cache, b"k") == 2
    assert version_of(cache, b"first") is None
    clock.now += 0.999
    assert version_of(cache, b"k") == 2
    clock.now += 0.001
    assert version_of(cache, b"k") is None, "the bound is over"
    end(cache, b"k", begin(cache, b"k"), Entry(2, b"new", inf, P, read_at=clock.now), counter=2)
    assert version_of(cache, b"k") == 2
    cache.on_invalidation(b"x", P, 5)
    assert version_of(cache, b"k") is None, "a loss ends it at once"


def test_a_copy_that_redis_confirms_is_used_and_good_for_the_bound_again(clock: Clock) -> None:
    cache = NearCache(LastingDelegation(), entries_max=2, bytes_max=100, bound_ms=1_000)
    cache.turn_on()
    read(cache, b"a")
    read(cache, b"b")
    clock.now += 2
    assert version_of(cache, b"a") is None
    asked = begin(cache, b"a").asked
    copy = cache.held(b"a")
    assert copy
    cache.on_reply(P, 9, asked)  # others were written, and their invalidations are pending
    cache.confirm(b"a", copy, asked)
    assert version_of(cache, b"a") == 1
    assert version_of(cache, b"b") is None, "of which nothing was said"
    read(cache, b"c")
    assert cache.held(b"b") is None, "the one used last stays"


def test_a_copy_that_redis_confirms_is_evicted_after_the_others() -> None:
    cache = opened(entries_max=2)
    read(cache, b"a")
    read(cache, b"b")
    copy = cache.held(b"a")
    assert copy
    cache.confirm(b"a", copy, begin(cache, b"a").asked)
    read(cache, b"c")
    assert cache.held(b"a")
    assert cache.held(b"b") is None


def test_a_copy_dropped_while_redis_confirmed_it_stays_dropped() -> None:
    cache = opened()
    read(cache, b"k")
    copy = cache.held(b"k")
    assert copy
    asked = begin(cache, b"k").asked
    cache.on_invalidation(b"k", P, 2)
    cache.confirm(b"k", copy, asked)
    assert cache.held(b"k") is None


def test_copy_is_dropped_when_redis_has_another_value() -> None:
    cache = opened()
    read(cache, b"k", 2)
    cache.drop_stale(b"k", 1)
    assert version_of(cache, b"k") == 2, "this one was read since"
    cache.drop_stale(b"k", 2)
    assert cache.held(b"k") is None


def test_counter_rollback_drops_all_copies_of_the_partition() -> None:
    cache = opened()
    read(cache, b"k", 1)
    cache.on_invalidation(b"another key", P, 2)
    end(cache, b"x", begin(cache, b"x"), Entry(1, b"v", inf, P), counter=1)
    assert len(cache) == 0


def test_the_first_copy_after_a_loss_is_served_at_once() -> None:
    cache = opened()
    cache.on_invalidation(b"k", P, 9)
    read(cache, b"k", 9)
    assert version_of(cache, b"k") is None, "the counter of this answer was too low"
    end(cache, b"k", begin(cache, b"k"), Entry(9, b"v", inf, P), counter=9)
    assert version_of(cache, b"k") == 9


def test_replies_that_overtake_each_other_leave_the_newer_value() -> None:
    cache = opened()
    one, two = begin(cache, b"k"), begin(cache, b"k")
    end(cache, b"k", two, Entry(2, b"new", inf, P))
    end(cache, b"k", one, Entry(1, b"old", inf, P))
    assert version_of(cache, b"k") == 2


def test_a_write_voids_all_pending_reads_of_its_key() -> None:
    cache = opened()
    fills = [begin(cache, b"k") for _ in range(3)]
    end(cache, b"k", fills[0], Entry(1, b"old", inf, P))
    cache.drop_older(b"k", 2)
    for fill in fills[1:]:
        end(cache, b"k", fill, Entry(1, b"old", inf, P))
    assert cache.get(b"k", P) is None


def test_reads_leave_no_trace_when_they_end() -> None:
    cache = opened()
    fills = [begin(cache, b"k") for _ in range(3)]
    cache.drop_older(b"k", 2)
    fills += [begin(cache, b"k")]
    for fill in fills:
        end(cache, b"k", fill, None)
    fresh = begin(cache, b"k")
    assert fresh.pending not in [read.pending for read in fills]
    assert fresh.pending.readers == 1


# -- the subscription


def test_without_a_subscription_nothing_is_served() -> None:
    cache = opened()
    read(cache, b"k")
    cache.turn_off()
    assert cache.get(b"k", P) is None
    read(cache, b"k")
    assert cache.get(b"k", P) is None


def test_value_read_before_the_subscription_is_served_after_revalidation() -> None:
    cache = NearCache(LastingDelegation(), entries_max=10, bytes_max=100, bound_ms=HOUR_MS)
    read(cache, b"old", 1)
    read(cache, b"latest", 2)
    cache.turn_on()
    assert (version_of(cache, b"old"), version_of(cache, b"latest")) == (None, None)
    cache.compared(P, 3, cache.stamp_request(P), {b"latest": 2})
    assert (version_of(cache, b"old"), version_of(cache, b"latest")) == (None, 2)


def test_revalidation_against_older_data_drops_even_matching_copies() -> None:
    cache = opened()
    read(cache, b"k")
    cache.on_invalidation(b"another key", P, 2)
    cache.compared(P, 1, cache.stamp_request(P), cache.copies(P, 10))
    assert len(cache) == 0


def test_the_time_until_the_message_about_an_own_write_comes_is_measured_once(clock: Clock) -> None:
    cache = opened()
    cache.wrote(b"k", P, near_cache.LAG_SAMPLE_EVERY)
    cache.on_invalidation(b"another key", P, near_cache.LAG_SAMPLE_EVERY - 1)
    clock.now += 0.25
    cache.on_invalidation(b"k", P, near_cache.LAG_SAMPLE_EVERY)
    clock.now += 0.25
    cache.on_invalidation(b"another key", P, near_cache.LAG_SAMPLE_EVERY + 1)
    assert (sum(cache.lag.counts), cache.lag.sum_s) == (1, 0.25)


def test_the_time_until_a_message_comes_is_not_measured_across_a_gap() -> None:
    cache = opened()
    cache.turn_off()
    cache.wrote(b"k", P, near_cache.LAG_SAMPLE_EVERY)
    cache.turn_on()
    cache.on_invalidation(b"k", P, near_cache.LAG_SAMPLE_EVERY + 1)
    assert not any(cache.lag.counts)


@pytest.mark.parametrize("gap", ["down and up", "up again", "another generation"])
def test_read_begun_before_a_subscription_gap_is_not_kept_after_it(gap: str) -> None:
    cache = opened()
    fill = begin(cache, b"k")
    if gap == "another generation":
        cache.begin_generation()
    else:
        if gap == "down and up":
            cache.turn_off()
        cache.turn_on()
    end(cache, b"k", fill, Entry(1, b"old", inf, P))
    assert cache.get(b"k", P) is None


def test_a_read_of_an_earlier_generation_is_not_kept_and_keeps_no_later_one_out() -> None:
    cache = opened()
    cache.turn_off()
    earlier = begin(cache, b"k")
    cache.begin_generation()
    end(cache, b"k", earlier, Entry(1, b"old", inf, P))
    assert cache.held(b"k") is None
    cache.turn_on()
    read(cache, b"k")
    earlier = begin(cache, b"k")
    cache.begin_generation()
    cache.on_invalidation(b"another key", P, 1 << 36)
    end(cache, b"k", begin(cache, b"k"), Entry(1 << 36, b"new", inf, P), counter=1 << 36)
    end(cache, b"k", earlier, None)
    assert version_of(cache, b"k") == 1 << 36
    assert cache.freshness.gaps == 0, "its versions begin elsewhere, and nothing was lost"


def test_read_begun_while_unsubscribed_is_not_kept() -> None:
    cache = opened()
    cache.turn_off()
    fill = begin(cache, b"k")
    cache.turn_on()
    end(cache, b"k", fill, Entry(1, b"old", inf, P))
    assert cache.get(b"k", P) is None
