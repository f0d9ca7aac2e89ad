"""cache.increment_combined: it adds as cache.increment would, in order, or skips a call."""

from dataclasses import replace

import pytest

from simpul_server.limits import INTEGER_MAX, SCRIPT_READ_BYTES_MAX
from tests.lua.runner import CHANNEL, Runner, published_on

SKIPPED = b""


def sums(run: Runner, *calls: tuple[str, int | str, int], request_id: str = "") -> list[bytes]:
    return run.increment_combined(*calls, request_id=request_id).fields[1::2]


def test_increments_of_one_key_get_their_sums_in_order_and_notify_near_caches(run: Runner) -> None:
    run.put("b", b"10")
    with published_on(run, CHANNEL) as messages:
        fields = run.increment_combined(("a", 1, 0), ("b", -3, 0), ("a", 5, 0)).fields
    assert fields[1::2] == [b"1", b"7", b"6"]
    assert (run.get("a"), run.get("b")) == ((fields[4], b"6"), (fields[2], b"7"))
    assert messages == [b"%d %s" % (fields[at], run.key("entry", key)) for at, key in ((4, "a"), (2, "b"))]


def test_only_the_increment_that_creates_a_value_sets_its_lifetime(run: Runner) -> None:
    run.put("old", b"1", 10_000)
    sums(run, ("a", 1, 10_000), ("a", 1, 0), ("b", 1, 0), ("b", 1, 10_000), ("old", 1, 0), ("old", 1, 60_000))
    assert [5_000 < run.redis.pttl(run.key("entry", key)) <= 10_000 for key in ("a", "old")] == [True, True]
    assert run.redis.pttl(run.key("entry", "b")) == -1


def test_increments_keep_the_tags_and_the_stale_period_of_a_value(run: Runner) -> None:
    run.call("cache.increment", "a", by=1, name="a")
    run.put_with_options("b", b"41", 10_000, stale_ms=5_000)
    assert sums(run, ("a", 1, 0), ("a", 1, 0), ("b", 1, 0), ("b", 1, 0)) == [b"2", b"3", b"42", b"43"]
    assert run.redis.get(run.key("entry", "a")).endswith(b" \na\n3")
    run.pass_time(10_001)
    assert sums(run, ("b", 1, 0), ("b", 1, 0)) == [b"1", b"2"], "a stale value counts as absent"
    assert run.redis.pttl(run.key("entry", "b")) == -1


def test_increment_sets_the_lifetime_if_the_value_becomes_stale_within_its_group(run: Runner) -> None:
    script = run.scripts["cache.increment_combined"]
    # The clock of these tests stands still during a script. This one gains a minute at each reading.
    ticking = """
        local readings = 0
        local function tick(now)
          readings = readings + 1
          return { now[1] + 60 * readings, 0 }
        end
    """
    header, _, body = script.source.replace('redis.call("TIME")', 'tick(redis.call("TIME"))').partition("\n")
    source = f"{header}\n{ticking}{body}"
    sha = run.redis.script_load(source)
    run.scripts = {**run.scripts, script.name: replace(script, source=source, sha=sha)}
    run.put_with_options("a", b"41", 90_000, stale_ms=60_000)
    assert sums(run, ("a", 1, 0), ("a", 1, 0), ("a", 1, 10_000)) == [b"42", b"1", b"2"]
    assert run.redis.pttl(run.key("entry", "a")) == -1


@pytest.mark.parametrize("stored", [b'7 "1"', b"7 1.0", b"7 %d" % INTEGER_MAX, b"damaged"])
def test_failing_increment_is_skipped_and_stops_no_other(run: Runner, stored: bytes) -> None:
    run.redis.set(run.key("entry", "bad"), stored)
    assert sums(run, ("a", 1, 0), ("bad", 1, 0), ("a", 1, 0)) == [b"1", SKIPPED, b"2"]
    assert run.redis.get(run.key("entry", "bad")) == stored


def test_overflow_within_a_group_skips_only_that_increment(run: Runner) -> None:
    assert sums(run, ("a", INTEGER_MAX, 0), ("a", 1, 0), ("a", -1, 0))[1:] == [SKIPPED, b"%d" % (INTEGER_MAX - 1)]


def test_late_duplicate_also_skips_what_the_first_attempt_skipped(run: Runner) -> None:
    run.put("a", b'"text"')
    assert sums(run, ("a", 1, 0), ("b", "", 0), request_id="r") == [SKIPPED, SKIPPED]
    run.put("a", b"1")
    assert sums(run, ("a", 1, 0), ("b", 1, 0), request_id="r") == [SKIPPED, SKIPPED]
    assert run.get("b") is None


def test_increments_after_large_values_are_skipped_unread(run: Runner) -> None:
    run.put("large", b'"%b"' % (b"x" * SCRIPT_READ_BYTES_MAX))
    assert sums(run, ("a", 1, 0), ("large", 1, 0), ("b", 1, 0), ("a", 1, 0)) == [b"1", SKIPPED, SKIPPED, b"2"]
