"""cache.touch: extends a TTL, never shortens it, and changes nothing else."""

from tests.lua.runner import Reply, Runner


def touch(run: Runner, ttl_ms: int, request_id: str = "") -> Reply:
    """The key is also the name of its tag."""
    return run.call("cache.touch", "a", request_id=request_id, ttl_ms=ttl_ms, name="a")


def test_touch_extends_the_ttl_and_never_shortens_it(run: Runner) -> None:
    version = run.put("a", b"v", ttl_ms=10_000).fields[0]
    assert touch(run, 60_000).fields[0] == version
    assert 50_000 < run.redis.pttl(run.key("entry", "a")) <= 60_000
    assert touch(run, 1_000).fields[1] > 50_000
    assert run.get("a") == (version, b"v")


def test_a_value_without_a_ttl_does_not_get_one(run: Runner) -> None:
    run.put("a")
    assert touch(run, 1_000).fields[1] == -1
    assert run.redis.pttl(run.key("entry", "a")) == -1


def test_touch_extends_the_freshness_of_a_value_with_a_stale_period(run: Runner) -> None:
    version = run.put_with_options("a", b"v", 10_000, stale_ms=5_000).fields[0]
    assert 50_000 < touch(run, 60_000).fields[1] <= 60_000
    run.pass_time(50_000)
    assert run.get("a") == (version, b"v")
    run.pass_time(10_001)
    assert touch(run, 60_000).code == "key_absent", "the value is stale"


def test_there_is_nothing_to_touch_without_a_value(run: Runner) -> None:
    assert touch(run, 1_000) == ("key_absent", [])
    run.granted_fill("a")
    assert touch(run, 1_000) == ("key_absent", []), "only a fill lease exists"


def test_a_tag_lives_as_long_as_the_value_and_still_finds_it(run: Runner) -> None:
    run.put_with_options("a", b"v", 10_000, tags=["a"])
    touch(run, 60_000)
    run.pass_time(50_000)
    assert run.call("cache.begin_tag_removal", "a", max=9).fields == [1, b"a"]


def test_a_retry_returns_the_stored_outcome(run: Runner) -> None:
    run.put("a", ttl_ms=10_000)
    first = touch(run, 20_000, "r1")
    run.put("a", ttl_ms=5_000)
    assert touch(run, 20_000, "r1") == first
    assert run.redis.pttl(run.key("entry", "a")) <= 5_000
