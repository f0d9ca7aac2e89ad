"""cache.get_copies_across: it reads what a near cache keeps of keys in several partitions."""

import pytest

from tests.lua.runner import Runner


def test_copies_have_the_counter_entry_and_lifetime_of_cache_get(run: Runner) -> None:
    run.put("plain")
    run.put_with_options("fresh", ttl_ms=60_000, stale_ms=60_000)
    run.put_with_options("stale", ttl_ms=1_000, stale_ms=60_000)
    run.put_with_options("absent", b"", ttl_ms=60_000)
    run.call("cache.get_or_lease", "leased", fill_ms=60_000, stale_ms=0, nonce="n", early=0)
    run.pass_time(2_000)
    version, _ = run.get("plain") or (0, b"")
    cases = [
        (key, known) for key in ("plain", "fresh", "stale", "absent", "leased", "missing") for known in ("", version)
    ]
    for key, known in cases:
        items = [{"known": known}]
        *found, left_ms = run.call("cache.get_copies_across", key, items=items, bytes_max=10_000).fields
        *expected, expected_ms = run.call("cache.get", key, items=items).fields
        assert (found, left_ms) == (expected, pytest.approx(expected_ms, rel=0.5))
