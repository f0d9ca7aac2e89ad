"""cache.weigh_evictable: the size of a partition's evictable keys."""

import pytest

from tests.lua.cache.eviction.evictable_calls import put_evictable
from tests.lua.runner import Runner


@pytest.mark.parametrize("values", [0, 1, 32, 100])
def test_size_is_about_that_of_the_evictable_values(run: Runner, values: int) -> None:
    run.put("plain", b"1" * 100_000)
    for number in range(values):
        put_evictable(run, f"k{number}", b"1" * 10_000)
    members, size_bytes, stream_bytes = run.call("cache.weigh_evictable", "").fields
    assert stream_bytes == 0
    assert (members, size_bytes) == (values, pytest.approx(values * 10_300, rel=0.05))


def test_one_large_value_in_a_small_index_is_not_missed(run: Runner) -> None:
    for number in range(32):
        put_evictable(run, f"k{number}", b"1" * (100_000 if number == 13 else 1))
    assert 100_000 < run.call("cache.weigh_evictable", "").fields[1] < 120_000
