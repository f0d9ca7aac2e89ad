"""Optional attributes of a hold: metadata and a maximum hold time."""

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
def test_metadata_survives_a_wait_and_a_renewal(run: Runner, mode: str) -> None:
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
def test_the_next_holder_does_not_inherit_metadata(run: Runner, mode: str) -> None:
    run.granted("a", mode, detail=asked(mode, metadata=METADATA))
    run.release("a")
    assert run.kinds() == set()
    run.granted("a")
    assert run.held("a").metadata == ""


def test_each_reader_has_its_own_metadata(run: Runner) -> None:
    for number in range(5):
        run.granted(f"r{number}", "shared", detail=detail(metadata=str(number)) if number % 2 else "")
    assert [run.held(f"r{number}").metadata for number in range(5)] == ["", "1", "", "3", ""]


def test_an_exclusive_hold_with_metadata_expires_without_leaving_keys(run: Runner) -> None:
    run.granted("a", detail=detail(metadata="1"), ttl_ms=1_000)
    run.pass_lease(1_000)
    assert run.kinds() == set()
    run.granted("b")


# -- maximum hold time


@each_mode
def test_a_renewal_is_capped_at_max_hold(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000))
    assert run.renew("a", token, 45_000).fields[0] == 45_000
    run.pass_time(30_000)
    reply = run.renew("a", token, 45_000)
    assert reply.code == "ok"
    assert 15_000 < reply.fields[0] <= 20_000
    assert reply.fields[-1] == reply.fields[0], "the remaining max hold"
    assert run.lease_left_ms("a") <= 20_000
    run.pass_lease(20_000)
    assert run.renew("a", token, 45_000).code == "lock_lost"
    assert run.acquire("b").code == "ok"


@each_mode
def test_a_retry_returns_the_remaining_max_hold(run: Runner, mode: str) -> None:
    run.granted("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000), request_id="r1")
    run.pass_time(10_000)
    reply = run.acquire("a", mode, ttl_ms=30_000, detail=asked(mode, max_hold_ms=50_000), request_id="r1")
    assert 39_000 < reply.fields[6] <= 40_000


@each_mode
def test_inspect_shows_the_remaining_max_hold(run: Runner, mode: str) -> None:
    run.granted("a", mode, detail=asked(mode, max_hold_ms=50_000))
    run.pass_time(10_000)
    assert 35_000 < run.held("a").hold_left_ms <= 40_000


@each_mode
def test_a_waiters_max_hold_starts_when_it_claims_the_lock(run: Runner, mode: str) -> None:
    run.granted("x")
    run.waiting("a", mode, detail=asked(mode, max_hold_ms=40_000))
    run.claims_at_once = False
    run.pass_time(9_000)
    run.release("x")
    run.pass_time(900)
    run.claim_locks()
    assert 39_000 < run.held("a").hold_left_ms <= 40_000


@each_mode
def test_reentry_does_not_restart_max_hold(run: Runner, mode: str) -> None:
    again = asked(mode, reentrant=True, max_hold_ms=50_000)
    run.granted("a", mode, ttl_ms=30_000, detail=again)
    run.pass_time(25_000)
    reply = run.acquire("a", mode, ttl_ms=60_000, detail=again)
    assert 20_000 < reply.fields[1] <= 25_000
    assert run.lease_left_ms("a") <= 25_000
    assert reply.fields[6] == reply.fields[1]


@each_mode
def test_max_hold_survives_a_data_loss(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, detail=asked(mode))
    run.lose_everything()
    permits, limit = (1, 3) if mode == "semaphore" else (0, 0)
    assert run.restore("a", token, mode, 10_000, permits=permits, limit=limit, hold_left_ms=15_000).code == "ok"
    run.pass_time(QUARANTINE_MS // 10)
    assert run.held("a").hold_left_ms <= 9_000


def test_release_returns_no_hold_count_for_a_non_reentrant_lock(run: Runner) -> None:
    run.granted("a", detail=detail(metadata="m"))
    assert run.release("a") == ("ok", [])
