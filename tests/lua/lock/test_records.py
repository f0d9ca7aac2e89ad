"""What a hold may have beside mode and lease: metadata and a longest time."""

from typing import Any

import pytest

from tests.lua.runner import QUARANTINE_MS, Runner, detail

MODES = ("exclusive", "shared", "semaphore")
each_mode = pytest.mark.parametrize("mode", MODES)
METADATA = '{"host": "h1",  "pid": [1, 2.50, "\\u00fc ü"], "0": ""}'


def asked(mode: str, **more: Any) -> str:
    return detail(limit=3 if mode == "semaphore" else 0, **more)


# -- metadata


@each_mode
def test_metadata_is_shown_byte_for_byte(run: Runner, mode: str) -> None:
    run.granted("a", mode, detail=asked(mode, metadata=METADATA))
    assert run.held("a").metadata == METADATA
    refused = run.acquire_all("b", ["res"])
    assert refused.fields[-1].endswith(b" " + METADATA.encode())


@each_mode
def test_metadata_stays_over_renewals_and_a_wait(run: Runner, mode: str) -> None:
    run.granted("x")
    run.waiting("a b", mode, detail=asked(mode, metadata=METADATA))
    run.release("x")
    assert list(run.holders()) == ["a b"]
    token = run.holders()["a b"]
    assert run.held("a b").metadata == METADATA
    run.renew("a b", token, 90_000)
    assert run.held("a b").metadata == METADATA
    assert 80_000 < run.lease_left_ms("a b") <= 90_000


@each_mode
def test_the_next_holder_has_none_of_it(run: Runner, mode: str) -> None:
    run.granted("a", mode, detail=asked(mode, metadata=METADATA))
    run.release("a")
    assert run.kinds() == set()
    run.granted("a")
    assert run.held("a").metadata == ""


def test_many_of_the_holders_have_some(run: Runner) -> None:
    for number in range(5):
        run.granted(f"r{number}", "shared", detail=detail(metadata=str(number)) if number % 2 else "")
    assert [run.held(f"r{number}").metadata for number in range(5)] == ["", "1", "", "3", ""]


def test_an_exclusive_hold_with_more_ends_by_itself(run: Runner) -> None:
    run.granted("a", detail=detail(metadata="1"), ttl_ms=1_000)
    run.pass_lease(1_000)
    assert run.kinds() == set()
    run.granted("b")


# -- the longest time


@each_mode
def test_no_renewal_reaches_past_the_longest_time(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000))
    assert run.renew("a", token, 45_000).fields[0] == 45_000
    run.pass_time(30_000)
    reply = run.renew("a", token, 45_000)
    assert reply.code == "ok"
    assert 15_000 < reply.fields[0] <= 20_000
    assert reply.fields[-1] == reply.fields[0], "what is left of it"
    assert run.lease_left_ms("a") <= 20_000
    run.pass_lease(20_000)
    assert run.renew("a", token, 45_000).code == "lock_lost"
    assert run.acquire("b").code == "ok"


@each_mode
def test_a_repeat_is_told_what_is_left_of_the_longest_time(run: Runner, mode: str) -> None:
    run.granted("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000), request_id="r1")
    run.pass_time(10_000)
    reply = run.acquire("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000), request_id="r1")
    assert 39_000 < reply.fields[6] <= 40_000


@each_mode
def test_the_time_left_is_shown(run: Runner, mode: str) -> None:
    run.granted("a", mode, detail=asked(mode, max_hold_ms=50_000))
    run.pass_time(10_000)
    assert 35_000 < run.held("a").hold_left_ms <= 40_000


@each_mode
def test_the_longest_time_of_one_that_waited_begins_when_it_comes(run: Runner, mode: str) -> None:
    run.granted("x")
    run.waiting("a", mode, detail=asked(mode, max_hold_ms=40_000))
    run.comes_at_once = False
    run.pass_time(9_000)
    run.release("x")
    run.pass_time(900)
    run.come()
    assert 39_000 < run.held("a").hold_left_ms <= 40_000


@each_mode
def test_entering_again_begins_no_new_time(run: Runner, mode: str) -> None:
    again = asked(mode, reentrant=True, max_hold_ms=50_000)
    run.granted("a", mode, ttl_ms=30_000, detail=again)
    run.pass_time(25_000)
    reply = run.acquire("a", mode, ttl_ms=60_000, detail=again)
    assert 20_000 < reply.fields[1] <= 25_000
    assert run.lease_left_ms("a") <= 25_000
    assert reply.fields[6] == reply.fields[1]


@each_mode
def test_the_longest_time_outlives_a_loss(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, detail=asked(mode))
    run.lose_everything()
    permits, limit = (1, 3) if mode == "semaphore" else (0, 0)
    assert run.restore("a", token, mode, 10_000, permits=permits, limit=limit, hold_left_ms=15_000).code == "ok"
    run.pass_time(QUARANTINE_MS // 10)
    assert run.held("a").hold_left_ms <= 9_000


def test_a_release_says_how_often_a_lock_is_still_held_only_if_it_can_be_entered_again(run: Runner) -> None:
    run.granted("a", detail=detail(metadata="m"))
    assert run.release("a") == ("ok", [])
