"""lock.inspect: lists holders and waiters, and changes nothing."""

import pytest

from tests.lua.runner import Runner, in_redis

FREE = [b"", 0, 0, 0, [], 0]
"""Mode, limit, holder count, waiter count, waiters, and how long a holder that Redis lost may remain."""


def test_a_free_lock_has_no_mode_and_no_holders(run: Runner) -> None:
    assert run.call("lock.inspect", "res") == ("ok", FREE)


def test_a_writer_is_shown_with_token_and_time_left(run: Runner) -> None:
    token = run.granted("a", ttl_ms=20_000)
    *state, owner, shown, left_ms, about = run.call("lock.inspect", "res").fields
    assert (state, owner, int(shown), about) == ([b"exclusive", 0, 1, 0, [], 0], b"a", token, b"")
    assert 20_000 < left_ms <= in_redis(20_000), "the expiry in Redis, which is later than the holder's own deadline"


def test_readers_are_listed_latest_expiry_first(run: Runner) -> None:
    for number in (2, 3, 1):
        run.granted(f"o{number}", "shared", ttl_ms=number * 10_000)
    fields = run.call("lock.inspect", "res").fields
    assert fields[:3] == [b"shared", 0, 3]
    assert fields[6::4] == [b"o3", b"o2", b"o1"]


@pytest.mark.parametrize("linger", [False, True])
@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_holders_whose_lease_ended_are_not_shown(run: Runner, mode: str, linger: bool) -> None:
    run.granted("a", mode, ttl_ms=1_000)
    run.pass_lease(1_000, linger=linger)
    assert run.call("lock.inspect", "res") == ("ok", FREE)


def test_a_hundred_readers_are_shown_and_all_are_counted(run: Runner) -> None:
    for number in range(103):
        run.granted(f"o{number}", "shared")
    fields = run.call("lock.inspect", "res").fields
    assert (fields[2], len(fields[6:])) == (103, 400)


def test_no_more_holders_are_named_than_asked_for(run: Runner) -> None:
    """The list of locks names one of each, and may have a hundred locks."""
    tokens = [run.granted(f"o{number}", "shared", ttl_ms=number * 10_000) for number in (1, 2, 3)]
    fields = run.call("lock.inspect", "res", bytes_max=1).fields
    assert (fields[:3], fields[6:8]) == ([b"shared", 0, 3], [b"o3", str(tokens[-1]).encode()])
    assert len(fields) == 10


def test_inspect_reports_how_long_a_holder_lost_by_redis_may_remain(run: Runner) -> None:
    run.granted("a", ttl_ms=60_000)
    run.lose_everything(60_000)
    *nobody, forgotten_ms = run.call("lock.inspect", "res").fields
    assert nobody == FREE[:-1]
    assert 50_000 < forgotten_ms <= 60_000
    run.pass_time(60_000)
    assert run.call("lock.inspect", "res") == ("ok", FREE)


def test_inspect_reports_how_long_each_request_has_waited(run: Runner) -> None:
    run.granted("a", ttl_ms=60_000)
    run.waiting("b")
    run.advance_clock(51)
    run.waiting("c")
    waiters = run.call("lock.inspect", "res").fields[4]
    assert waiters[::3] == [b"b", b"c"]
    assert waiters[2] >= waiters[5] + 50
