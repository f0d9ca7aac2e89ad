"""cache.get_across: it sends fresh entries, or none at all if the caller must read each partition."""

import pytest

from tests.lua.runner import Runner


def read(run: Runner, *keys: str, bytes_max: int = 10_000) -> list[bytes]:
    return run.call("cache.get_across", keys[0], more_keys=keys[1:], bytes_max=bytes_max).fields


def test_entries_are_those_of_cache_get(run: Runner) -> None:
    run.put("plain")
    run.call("cache.put_with_options", "evictable", value=b"1", ttl_ms=60_000, stale_ms=0, evictable=1)
    run.put_with_options("fresh", ttl_ms=60_000, stale_ms=60_000)
    run.put_with_options("stale", ttl_ms=1_000, stale_ms=60_000)
    run.put_with_options("absent", b"", ttl_ms=60_000)
    run.call("cache.get_or_lease", "leased", fill_ms=60_000, stale_ms=0, nonce="n", early=0)
    run.pass_time(2_000)
    keys = ["plain", "evictable", "fresh", "stale", "absent", "leased", "missing"]
    assert read(run, *keys) == run.read(*keys).fields[1::2]
    assert [bool(entry) for entry in read(run, *keys)] == [True, True, True, False, True, False, False]


@pytest.mark.parametrize("count", [8, 9, 17])
def test_entries_are_in_the_order_of_the_keys(run: Runner, count: int) -> None:
    keys = [str(number) for number in range(count)]
    for key in keys:
        run.put(key, key.encode())
    assert [entry.partition(b" ")[2].decode() for entry in read(run, *keys)] == keys


def test_no_entry_is_sent_if_they_are_too_large_together(run: Runner) -> None:
    run.put("a")
    run.put("b")
    size_bytes = sum(map(len, read(run, "a", "b")))
    assert len(read(run, "a", "b", bytes_max=size_bytes)) == 2
    assert read(run, "a", "b", bytes_max=size_bytes - 1) == []
