"""cache.invalidate: removes values and notifies every near cache."""

from tests.lua.runner import CHANNEL, COUNTER_BITS, GENERATION, Runner, published_on

FLOOR = GENERATION << COUNTER_BITS


def test_an_invalidation_is_published_even_for_a_missing_key(run: Runner) -> None:
    run.put("a")
    with published_on(run, CHANNEL) as messages:
        run.invalidate("a", "none")
    assert messages == [b"%d %s" % (FLOOR + 2, run.key("entry", "a")), b"%d %s" % (FLOOR + 3, run.key("entry", "none"))]


def test_a_removal_is_published_above_the_version_it_removed(run: Runner) -> None:
    version = run.put("a").fields[0]
    with published_on(run, CHANNEL) as messages:
        run.invalidate("a")
    assert int(messages[0].partition(b" ")[0]) > version


def test_a_thousand_keys_are_invalidated_in_one_call(run: Runner) -> None:
    run.redis.mset({run.key("entry", f"k{number}"): b"1 x" for number in range(1_000)})
    assert run.invalidate(*(f"k{number}" for number in range(1_000))).fields == [1_000]
    assert run.kinds() == set()


def test_a_retry_does_not_remove_a_value_stored_since(run: Runner) -> None:
    run.put("a")
    assert run.invalidate("a", request_id="r1").fields == [1]
    run.put("a", b"2")
    with published_on(run, CHANNEL) as messages:
        assert run.invalidate("a", request_id="r1").fields == [1]
    assert messages == []
    assert run.get("a") == (FLOOR + 3, b"2")


def test_if_version_removes_only_the_matching_version(run: Runner) -> None:
    first = run.put("a").fields[0]
    second = run.put("a", b"2").fields[0]
    with published_on(run, CHANNEL) as messages:
        assert run.invalidate("a", if_version=first) == ("version_mismatch", [b"%d" % second])
        assert run.invalidate("none", if_version=first) == ("version_mismatch", [b"0"])
    assert (messages, run.get("a")) == ([], (second, b"2"))
    assert run.invalidate("a", if_version=second) == ("ok", [1])
    assert run.get("a") is None


def test_releasing_a_fill_lease_leaves_no_keys(run: Runner) -> None:
    token = run.granted_fill("a")
    with published_on(run, CHANNEL) as messages:
        assert run.invalidate("a", fill_token=token) == ("ok", [0])
    assert messages == [b"%d %s" % (FLOOR + 1, run.key("entry", "a"))], "readers wait for it"
    assert run.kinds() == set()
    assert run.granted_fill("a", nonce="b2") != token


def test_only_the_latest_fill_lease_can_be_released(run: Runner) -> None:
    token = run.granted_fill("a")
    run.invalidate("a")
    later = run.granted_fill("a", nonce="b2")
    assert run.invalidate("a", fill_token=token) == ("fill_superseded", [])
    version = run.put_with_options("a", b"new", fill_token=later).fields[0]
    for late in (token, later):
        assert run.invalidate("a", fill_token=late) == ("fill_superseded", [])
    assert run.get("a") == (version, b"new")


def test_releasing_an_early_refresh_lease_keeps_the_value(run: Runner) -> None:
    version = run.put_with_options("a", b"old", 10_000, stale_ms=60_000).fields[0]
    token = run.granted_fill("a", early=1)
    with published_on(run, CHANNEL) as messages:
        assert run.invalidate("a", fill_token=token) == ("ok", [0])
    assert len(messages) == 1
    assert run.get("a") == (version, b"old")
    run.pass_time(10_001)
    assert run.granted_fill("a", stale_ms=60_000, nonce="b2") != token
    assert run.put_with_options("a", b"late", fill_token=token).code == "fill_superseded"
