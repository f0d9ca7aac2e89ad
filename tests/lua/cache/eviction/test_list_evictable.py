"""cache.list_evictable: a page of the eviction index."""

from tests.lua.cache.eviction.evictable_calls import listed, put_evictable
from tests.lua.runner import Runner


def test_only_evictable_values_are_listed_page_by_page(run: Runner) -> None:
    run.put("plain", ttl_ms=60_000)
    for key in "abc":
        put_evictable(run, key)
    assert listed(run) == [b"cache:a", b"cache:b", b"cache:c"]
    assert listed(run, offset=1, max=1) == [b"cache:b"]


def test_the_listed_size_is_about_that_of_the_value(run: Runner) -> None:
    put_evictable(run, "a", b"1" * 100_000)
    assert 100_000 < run.call("cache.list_evictable", "", max=1).fields[2] < 102_000
