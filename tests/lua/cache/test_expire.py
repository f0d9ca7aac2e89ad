"""cache.expire: sets any TTL, as a write that near caches are notified of."""

from tests.lua.runner import Reply, Runner


def expire(run: Runner, ttl_ms: int) -> Reply:
    """The key is also the name of its tag."""
    return run.call("cache.expire", "a", ttl_ms=ttl_ms, name="a")


def test_expire_shortens_extends_or_removes_the_ttl(run: Runner) -> None:
    (before,) = run.put_with_options("a", b"v", 60_000, stale_ms=5_000).fields
    for ttl_ms, left_ms in ((10_000, range(5_000, 10_001)), (0, [-1]), (90_000, range(80_000, 90_001))):
        (version,) = expire(run, ttl_ms).fields
        assert version > before
        assert run.get("a") == (version, b"v")
        assert run.redis.pttl(run.key("entry", "a")) in left_ms
        before = version


def test_there_is_nothing_to_expire_without_a_fresh_value(run: Runner) -> None:
    assert expire(run, 0) == ("key_absent", [])
    run.granted_fill("a")
    assert expire(run, 0) == ("key_absent", []), "only a fill lease exists"
    run.put_with_options("a", b"v", 1_000, stale_ms=60_000)
    run.pass_time(1_001)
    assert expire(run, 0) == ("key_absent", []), "the value is stale"


def test_expire_extends_the_tags_of_the_value(run: Runner) -> None:
    run.put_with_options("a", b"v", 10_000, tags=["a"])
    expire(run, 0)
    run.pass_time(50_000)
    assert run.call("cache.begin_tag_removal", "a", max=9).fields == [1, b"a"]
