"""cache.record_reads: values that were read are evicted last."""

from tests.lua.cache.eviction.evictable_calls import listed, put_evictable
from tests.lua.runner import Runner


def test_a_read_moves_a_value_to_the_end_and_adds_no_member(run: Runner) -> None:
    for age, key in enumerate("ab"):
        put_evictable(run, key)
        run.redis.zadd(run.key("evictable", ""), {f"cache:{key}": age})
    run.put("plain")
    assert run.call("cache.record_reads", "a", more_keys=["plain"]).code == "ok"
    assert listed(run) == [b"cache:b", b"cache:a"]
