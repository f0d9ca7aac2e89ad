"""cache.increment: every addition counts once, and an integer stays one."""

import pytest

from tests.lua.runner import CHANNEL, Reply, Runner, heard


def increment(run: Runner, by: int = 1, ttl_ms: int = 0, request_id: str = "") -> Reply:
    """The key is also the name of its tag."""
    return run.call("cache.increment", "a", request_id=request_id, by=by, ttl_ms=ttl_ms, name="a")


def test_it_begins_at_nought_and_every_addition_counts(run: Runner) -> None:
    assert [increment(run, by).fields[1] for by in (1, 5, -8)] == [b"1", b"6", b"-2"]
    version, value = run.get("a") or (0, b"")
    assert (value, version) == (b"-2", run.counter())


def test_a_value_that_must_exist_is_not_made(run: Runner) -> None:
    run.granted_fill("a")
    before = run.snapshot()
    assert run.call("cache.increment", "a", by=1, name="a", must_exist=1) == ("key_absent", [])
    assert run.snapshot() == before
    run.put("a", b"0")
    assert run.call("cache.increment", "a", by=1, name="a", must_exist=1).fields[1] == b"1"


def test_a_repeat_adds_nothing(run: Runner) -> None:
    first = increment(run, request_id="r1")
    increment(run)
    assert increment(run, request_id="r1") == first
    assert increment(run).fields[1] == b"3"


def test_only_a_new_value_gets_a_lifetime(run: Runner) -> None:
    increment(run, ttl_ms=10_000)
    increment(run, ttl_ms=60_000)
    assert 5_000 < run.redis.pttl(run.key("entry", "a")) <= 10_000


def test_a_value_that_is_kept_beyond_its_life_keeps_both_times(run: Runner) -> None:
    run.put_with_options("a", b"41", 10_000, stale_ms=5_000)
    assert increment(run).fields[1] == b"42"
    run.pass_time(10_001)
    assert run.get("a") is None
    assert increment(run).fields[1] == b"1", "what has ended does not count"


@pytest.mark.parametrize("value", [b'"1"', b"1.0", b"null", b"[1]", b"9007199254740991"])
def test_what_is_no_integer_or_would_be_none_is_left_alone(run: Runner, value: bytes) -> None:
    run.put("a", value)
    before = run.snapshot()
    assert increment(run, request_id="r1") == ("value_not_integer", [])
    assert run.snapshot() == before


def test_an_integer_that_lua_cannot_represent_is_left_alone(run: Runner) -> None:
    run.put("a", b"9007199254740993")
    assert increment(run, -2) == ("value_not_integer", [])


def test_near_caches_hear_of_it_and_a_tag_finds_it(run: Runner) -> None:
    with heard(run, CHANNEL) as messages:
        version = increment(run).fields[0]
    assert messages == [b"%d %s" % (version, run.key("entry", "a"))]
    assert run.call("cache.begin_tag_removal", "a", max=9).fields == [1, b"a"]
