"""cache.begin_tag_removal: which keys have a tag, and which values may no longer be stored with it."""

from tests.lua.runner import Runner, out_of_memory


def test_keys_are_listed_in_the_order_they_were_tagged(run: Runner) -> None:
    for key in "bca":
        run.put_with_options(key, tags=("t", "u"))
    run.put_with_options("d", tags=("u",))
    assert run.keys_with_tag("t") == [b"3", b"b", b"c", b"a"]
    assert run.keys_with_tag("t", 2) == [b"3", b"b", b"c"]
    assert run.keys_with_tag("none") == [b"0"]


def test_a_tag_lives_as_long_as_its_longest_lived_key(run: Runner) -> None:
    run.put_with_options("a", ttl_ms=5_000, tags=("t",))
    run.put_with_options("b", ttl_ms=9_000, stale_ms=1_000, tags=("t",))
    run.put_with_options("c", ttl_ms=1_000, tags=("t",))
    assert 9_000 < run.redis.pttl(run.key("tag", "t")) <= 10_000
    run.put_with_options("d", tags=("t",))
    run.put_with_options("e", ttl_ms=1_000, tags=("t",))
    assert run.redis.pttl(run.key("tag", "t")) == -1


def test_a_tag_removal_is_remembered_as_long_as_the_longest_fill_lease(run: Runner) -> None:
    run.keys_with_tag("t")
    assert 59_000 < run.redis.pttl(run.key("tag", "t")) <= 60_000
    token = run.granted_fill("a", fill_ms=60_000)
    granted_ms, _, rest = token.partition("-")
    longer_ago = f"{int(granted_ms) - 61_000}-{rest}"
    entry = run.redis.get(run.key("entry", "a"))
    run.redis.set(run.key("entry", "a"), entry.replace(token.encode(), longer_ago.encode()))
    assert run.put_with_options("a", tags=("t",), fill_token=longer_ago) == ("fill_superseded", [])


def test_the_order_of_removal_and_lease_does_not_depend_on_the_clock(run: Runner) -> None:
    run.keys_with_tag("t")
    fill = run.granted_fill("a")
    assert run.put_with_options("a", tags=("t",), fill_token=fill).code == "ok"


def test_a_fresh_value_stays_when_its_early_refresh_is_refused(run: Runner) -> None:
    version = run.put_with_options("a", b"fresh", 60_000).fields[0]
    early = run.granted_fill("a", early=1)
    run.keys_with_tag("t")
    assert run.put_with_options("a", b"next", tags=("t",), fill_token=early) == ("fill_superseded", [])
    assert run.get("a") == (version, b"fresh")
    assert run.get_or_lease("a", early=1).fields[1] == b"granted", "the refused caller no longer holds the fill lease"


def test_a_tag_can_be_removed_when_redis_has_no_memory_left(run: Runner) -> None:
    run.put_with_options("a", tags=("t",))
    with out_of_memory(run):
        assert run.keys_with_tag("t") == [b"1", b"a"]
