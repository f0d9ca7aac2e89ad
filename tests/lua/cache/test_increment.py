"""cache.increment: each increment is applied once, and the value stays an integer."""

import pytest

from tests.lua.runner import CHANNEL, Reply, Runner, published_on


def increment(run: Runner, by: int = 1, ttl_ms: int = 0, request_id: str = "") -> Reply:
    """The key is also the name of its tag."""
    return run.call("cache.increment", "a", request_id=request_id, by=by, ttl_ms=ttl_ms, name="a")


def test_increment_starts_at_zero_and_applies_every_delta(run: Runner) -> None:
    assert [increment(run, by).fields[1] for by in (1, 5, -8)] == [b"1", b"6", b"-2"]
    version, value = run.get("a") or (0, b"")
    assert (value, version) == (b"-2", run.counter())


def test_must_exist_does_not_create_a_missing_value(run: Runner) -> None:
    run.granted_fill("a")
    before = run.snapshot()
    assert run.call("cache.increment", "a", by=1, name="a", must_exist=1) == ("key_absent", [])
    assert run.snapshot() == before
    run.put("a", b"0")
    assert run.call("cache.increment", "a", by=1, name="a", must_exist=1).fields[1] == b"1"


def test_a_retry_does_not_increment_again(run: Runner) -> None:
    first = increment(run, request_id="r1")
    increment(run)
    assert increment(run, request_id="r1") == first
    assert increment(run).fields[1] == b"3"


def test_only_a_new_value_gets_the_ttl(run: Runner) -> None:
    increment(run, ttl_ms=10_000)
    increment(run, ttl_ms=60_000)
    assert 5_000 < run.redis.pttl(run.key("entry", "a")) <= 10_000


def test_increment_keeps_the_ttl_and_the_stale_period(run: Runner) -> None:
    run.put_with_options("a", b"41", 10_000, stale_ms=5_000)
    assert increment(run).fields[1] == b"42"
    run.pass_time(10_001)
    assert run.get("a") is None
    assert increment(run).fields[1] == b"1", "a stale value counts as absent"


@pytest.mark.parametrize("value", [b'"1"', b"1.0", b"null", b"[1]", b"9007199254740991"])
def test_a_non_integer_value_or_an_overflow_is_refused_without_changes(run: Runner, value: bytes) -> None:
    run.put("a", value)
    before = run.snapshot()
    assert increment(run, request_id="r1") == ("value_not_integer", [])
    assert run.snapshot() == before


def test_an_integer_that_lua_cannot_represent_is_left_alone(run: Runner) -> None:
    run.put("a", b"9007199254740993")
    assert increment(run, -2) == ("value_not_integer", [])


def test_increment_notifies_near_caches_and_tags_the_value(run: Runner) -> None:
    with published_on(run, CHANNEL) as messages:
        version = increment(run).fields[0]
    assert messages == [b"%d %s" % (version, run.key("entry", "a"))]
    assert run.call("cache.begin_tag_removal", "a", max=9).fields == [1, b"a"]


@pytest.mark.parametrize("value", [b"1 2", b"12a", b"-", b"1e3", b"--1", b'"1 2"'])
def test_value_that_only_begins_or_ends_like_an_integer_is_refused(run: Runner, value: bytes) -> None:
    run.put("a", value)
    assert run.call("cache.increment", "a", by=1) == ("value_not_integer", [])


@pytest.mark.parametrize("total", [0, 2**31 - 1, 2**31, -(2**31) - 1, 10**14 + 1, 2**53 - 1])
def test_sum_is_stored_with_all_its_digits(run: Runner, total: int) -> None:
    run.put("a", b"%d" % (total - 1))
    assert run.call("cache.increment", "a", by=1).fields[1] == b"%d" % total


def test_increment_without_tags_keeps_a_lifetime_but_not_that_of_a_stale_value_or_a_lease(run: Runner) -> None:
    run.put("fresh", b"1", 60_000)
    run.put_with_options("stale", b"1", 1_000, stale_ms=60_000)
    run.granted_fill("leased", fill_ms=60_000)
    run.pass_time(2_000)
    keys = ("fresh", "stale", "leased")
    assert [run.call("cache.increment", key, by=1).fields[1] for key in keys] == [b"2", b"1", b"1"]
    fresh_ms, *others_ms = (run.redis.pttl(run.key("entry", key)) for key in keys)
    assert (0 < fresh_ms <= 58_000, others_ms) == (True, [-1, -1])
