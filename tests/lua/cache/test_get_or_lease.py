"""cache.get_or_lease: one fill lease at a time, and late fills are refused."""

from tests.lua.runner import Runner


def state(run: Runner, fill_ms: int = 5_000, stale_ms: int = 0, early: int = 0) -> tuple[bytes, bytes]:
    """The state and the usable value in the reply."""
    _, status, _, entry, _ = run.get_or_lease("a", fill_ms, stale_ms, early=early).fields
    return status, entry.partition(b" ")[2]


def test_on_a_miss_the_first_caller_gets_the_fill_lease_and_others_get_its_remaining_time(run: Runner) -> None:
    token = run.granted_fill("a", fill_ms=5_000)
    _, status, left_ms, entry, none = run.get_or_lease("a", nonce="b2").fields
    assert (status, entry, none) == (b"filling", b"", b"")
    assert 0 < left_ms <= 5_000
    assert run.put_with_options("a", b"made", fill_token=token).code == "ok"
    assert state(run) == (b"fresh", b"made")


def test_a_fill_lease_does_not_count_as_a_value(run: Runner) -> None:
    run.granted_fill("a")
    assert run.get("a") is None
    assert run.read("a").fields[1:] == [b"", -1]
    assert run.invalidate("a").fields == [0]
    run.granted_fill("a")
    assert run.put("a", if_version=0).code == "ok"


def test_a_stale_value_is_returned_only_to_callers_that_accept_stale_values(run: Runner) -> None:
    version = run.put_with_options("a", b"v", 1_000, stale_ms=5_000).fields[0]
    assert run.get("a") == (version, b"v")
    run.pass_time(1_000)
    # Marks hold a time of Redis, which the test cannot move.
    entry = run.redis.get(run.key("entry", "a"))
    head, _, value = entry.partition(b" ")
    _, _, marks = head.partition(b"~")
    ended = b"%d~%d.%s %s" % (version, int(marks.partition(b".")[0]) - 1_001, marks.partition(b".")[2], value)
    run.redis.set(run.key("entry", "a"), ended, keepttl=True)
    assert run.get("a") is None
    assert run.read("a").fields[1:] == [b"", -1]
    assert run.read("a", known=[version]).fields[1:] == [b"", -1], "a caller with a copy must drop it"
    assert state(run, fill_ms=0) == (b"none", b"")
    assert state(run, fill_ms=0, stale_ms=60_000) == (b"none", b"v")
    assert state(run, stale_ms=60_000) == (b"granted", b"v")
    assert state(run, stale_ms=60_000) == (b"filling", b"v")
    assert run.compare(a=version).fields[1] == 1, "it is still the latest version"


def test_the_reported_ttl_excludes_the_stale_period(run: Runner) -> None:
    run.put_with_options("a", ttl_ms=60_000, stale_ms=600_000)
    ttls_ms = [
        run.get_or_lease("a").fields[2],
        run.get_or_lease("a", early=1).fields[2],
        run.read("a").fields[2],
    ]
    assert all(50_000 < left_ms <= 60_000 for left_ms in ttls_ms), ttls_ms


def test_a_value_without_a_stale_period_reports_the_ttl_of_its_key(run: Runner) -> None:
    run.put("a", ttl_ms=60_000)
    run.put("b")
    assert 50_000 < run.get_or_lease("a").fields[2] <= 60_000
    assert run.get_or_lease("b").fields[2] == -1


def test_only_one_caller_gets_the_lease_for_an_early_refresh(run: Runner) -> None:
    run.put("a", b"v", ttl_ms=60_000)
    assert state(run, early=0) == (b"fresh", b"v")
    assert state(run, early=1) == (b"granted", b"v")
    assert state(run, early=1) == (b"fresh", b"v"), "another caller is refreshing it"
    assert 50_000 < run.read("a").fields[2] <= 60_000
    assert 50_000 < run.redis.pttl(run.key("entry", "a")) <= 60_000
    version = run.read("a").fields[1].partition(b"~")[0]
    assert run.read("a", known=[version.decode()]).fields[1] == b"="


def test_an_early_refresh_lease_outlives_the_old_value(run: Runner) -> None:
    run.put("a", b"old", 1_000)
    early = run.granted_fill("a", early=1, fill_ms=5_000)
    run.pass_time(2_000)
    assert run.get("a") is None
    assert run.get_or_lease("a").fields[1] == b"filling"
    assert run.put_with_options("a", b"new", fill_token=early).code == "ok"
