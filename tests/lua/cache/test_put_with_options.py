"""cache.put_with_options: a put with tags, a stale period or a fill token."""

from tests.lua.runner import CHANNEL, COUNTER_BITS, GENERATION, Runner, published_on

FLOOR = GENERATION << COUNTER_BITS


def test_without_options_it_stores_the_same_as_a_plain_put(run: Runner) -> None:
    run.put_with_options("a", b"v", 60_000)
    assert run.redis.get(run.key("entry", "a")) == b"%d v" % (FLOOR + 1)


def test_the_write_is_published_to_near_caches(run: Runner) -> None:
    with published_on(run, CHANNEL) as messages:
        version = run.put_with_options("a", stale_ms=5, ttl_ms=5_000).fields[0]
    assert messages == [b"%d %s" % (version, run.key("entry", "a"))]


def test_the_fill_duration_is_stored_with_the_value(run: Runner) -> None:
    token = run.granted_fill("a")
    granted_ms, _, rest = token.partition("-")
    earlier = f"{int(granted_ms) - 250}-{rest}"
    entry = run.redis.get(run.key("entry", "a"))
    run.redis.set(run.key("entry", "a"), entry.replace(token.encode(), earlier.encode()))
    run.put_with_options("a", b"v", 60_000, fill_token=earlier)
    delta_ms = int(run.read("a").fields[1].split(b".")[1])
    assert 250 <= delta_ms < 15_000


def test_a_negative_entry_is_cached_until_its_ttl_expires(run: Runner) -> None:
    version = run.put_with_options("a", b"", 5_000).fields[0]
    assert run.get("a") is None
    entry, left_ms = run.read("a").fields[1:]
    assert entry.endswith(b".%d " % version)
    assert 0 < left_ms <= 5_000
    assert run.get_or_lease("a").fields[1] == b"fresh", "no fill lease is granted"
    assert run.compare(a=version).fields[1] == 1
    assert run.read("a", known=[version]).fields[1] == b"="
    assert run.put("a", if_version=0).code == "ok", "it does not exist"
    run.put_with_options("a", b"", 5_000)
    run.pass_time(5_001)
    assert run.get_or_lease("a").fields[1] == b"granted"


def test_a_version_mismatch_changes_nothing(run: Runner) -> None:
    version = run.put("a").fields[0]
    before = run.snapshot()
    assert run.put_with_options("a", if_version=version + 1, tags=("t",)) == ("version_mismatch", [b"%d" % version])
    assert run.snapshot() == before


def test_a_value_without_marks_is_served_compared_and_replaced(run: Runner) -> None:
    run.redis.set(run.key("entry", "a"), b"%d old" % (FLOOR + 1))
    run.redis.set(run.key("versions"), FLOOR + 1)
    assert run.get("a") == (FLOOR + 1, b"old")
    assert run.read("a").fields == [b"%d" % (FLOOR + 1), b"%d old" % (FLOOR + 1), -1]
    assert run.compare(a=FLOOR + 1).fields[1] == 1
    assert run.get_or_lease("a").fields[1] == b"fresh"
    assert run.put_with_options("a", b"new", if_version=FLOOR + 1, tags=("t",)).code == "ok"


def put_keeping_ttl(run: Runner, ttl_ms: int = 0) -> str:
    return run.put_with_options("a", b"new", ttl_ms, keep_ttl=1).code


def test_keep_ttl_keeps_the_lifetime_and_the_stale_period(run: Runner) -> None:
    run.put_with_options("a", b"old", 60_000, stale_ms=600_000)
    marks = run.redis.get(run.key("entry", "a")).partition(b"~")[2]
    assert put_keeping_ttl(run, 5) == "ok"
    assert run.redis.get(run.key("entry", "a")).partition(b"~")[2] == marks.replace(b"old", b"new")
    assert 600_000 < run.redis.pttl(run.key("entry", "a")) <= 660_000


def test_keep_ttl_keeps_a_value_permanent_and_ends_its_lease_and_evictability(run: Runner) -> None:
    run.redis.set(run.key("entry", "a"), b"%d~0.7.1-1-a.9.0.e old" % FLOOR)
    assert put_keeping_ttl(run, 5) == "ok"
    assert run.redis.get(run.key("entry", "a")) == b"%d new" % (FLOOR + 1)
    assert run.redis.pttl(run.key("entry", "a")) == -1


def test_keep_ttl_counts_a_stale_value_as_missing(run: Runner) -> None:
    run.redis.set(run.key("entry", "a"), b"%d~1.0..0.0 old" % FLOOR, px=600_000)
    before = run.snapshot()
    assert (put_keeping_ttl(run), run.snapshot()) == ("key_absent", before)
    assert put_keeping_ttl(run, 60_000) == "ok"
    assert run.get("a") == (FLOOR + 1, b"new")
    assert 0 < run.redis.pttl(run.key("entry", "a")) <= 60_000


def test_only_a_guarded_absence_yields_to_a_refresh(run: Runner) -> None:
    run.granted_fill("a")
    assert run.put_with_options("a", b"", 1_000, if_version=0, guarded=1).code == "ok"
    for value, if_version in ((b"", ""), (b"", 0), (b"v", 0)):
        run.call("cache.get_or_lease", "a", fill_ms=60_000, stale_ms=0, nonce="a1", early=1, refresh=1)
        assert run.put_with_options("a", b"", 1_000, if_version=0, guarded=1).code == "fill_superseded"
        assert run.put_with_options("a", value, 1_000, if_version).code == "ok"


def test_guarded_value_without_a_token_replaces_only_an_unguarded_absence(run: Runner) -> None:
    run.granted_fill("leased")
    run.put_with_options("guarded", b"", 600_000, if_version=0, guarded=1)
    run.put_with_options("plain", b"", 600_000, if_version=0)
    keys = ("missing", "leased", "guarded", "plain")
    codes = [run.put_with_options(key, b"v", if_version=0, guarded=1).code for key in keys]
    assert codes == ["fill_superseded"] * 3 + ["ok"]
