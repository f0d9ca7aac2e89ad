"""cache.evict: it checks each candidate again before it removes it."""

from tests.lua.cache.eviction.evictable_calls import listed, put_evictable
from tests.lua.runner import CHANNEL, Runner

FAR_FUTURE_MS = 10**13


def evict(run: Runner, key: str, used_until_ms: int) -> list[int]:
    script, known = run.scripts["cache.evict"], run.keys_of(key, "")
    keys = [known["entry" if declared.repeats else declared.name] for declared in script.keys]
    given = {"fence": run.fence, "channel": CHANNEL, "used_until_ms": used_until_ms, "tag_count": 0}
    return run.evalsha(script, keys, [given[declared.name] for declared in script.args])[1:]


def test_a_value_is_evicted_only_if_it_was_not_used_since_the_given_time(run: Runner) -> None:
    put_evictable(run, "a")
    assert (evict(run, "a", 1), bool(run.get("a"))) == ([0, 0, 0], True)
    assert (evict(run, "a", FAR_FUTURE_MS), run.get("a"), listed(run)) == ([1, 1, 0], None, [])
    assert evict(run, "a", FAR_FUTURE_MS) == [0, 1, 0], "a node that comes second learns that the key is gone"


def test_a_value_that_a_plain_put_has_replaced_stays(run: Runner) -> None:
    put_evictable(run, "a")
    version = run.put("a", b"2", ttl_ms=60_000).fields[0]
    assert (evict(run, "a", FAR_FUTURE_MS), run.get("a"), listed(run)) == ([0, 1, 0], (version, b"2"), [])
