"""lock.downgrade: a writer becomes a reader, and the readers queued behind it are admitted."""

import pytest

from tests.lua.runner import GENERATION, QUARANTINE_MS, Runner, detail, in_redis


def test_the_writer_becomes_a_reader_with_its_token_and_lease(run: Runner) -> None:
    token = run.granted("a", ttl_ms=20_000)
    code, (same, ttl_ms) = run.downgrade("a", token)
    assert (code, same) == ("ok", token)
    assert 10_000 < ttl_ms <= 20_000
    held = run.held("a")
    assert (held.mode, held.token) == ("shared", token)
    assert 10_000 < held.expires_in_ms <= in_redis(20_000)
    run.granted("b", "shared")
    assert run.acquire("w").code == "lock_held"
    assert run.renew("a", token) == ("ok", [20_000, b"shared"])


def test_downgrade_admits_the_queued_readers_up_to_the_first_writer(run: Runner) -> None:
    token = run.granted("a")
    for owner, mode in (("r1", "shared"), ("r2", "shared"), ("w", "exclusive"), ("r3", "shared")):
        run.waiting(owner, mode)
    run.downgrade("a", token)
    assert set(run.holders()) == {"a", "r1", "r2"}
    assert run.line() == ["w", "r3"]


@pytest.mark.parametrize("mode", ["shared", "semaphore"])
def test_only_an_exclusive_hold_is_downgraded(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, detail=detail(limit=1) if mode == "semaphore" else "")
    before = run.snapshot()
    assert run.downgrade("a", token) == ("lock_mode_mismatch", [mode.encode()])
    assert run.snapshot() == before


def test_a_non_holder_and_a_stale_token_are_refused(run: Runner) -> None:
    token = run.granted("a")
    before = run.snapshot()
    assert run.downgrade("b", token).code == "lock_not_held"
    assert run.downgrade("a", token - 1).code == "token_stale"
    assert run.downgrade("a", token, resource="free").code == "lock_not_held"
    assert run.snapshot() == before


def test_downgrade_is_refused_in_quarantine_even_if_redis_has_the_hold(run: Runner) -> None:
    token = run.granted("a")
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    assert run.downgrade("a", token).code == "lock_quarantine"
    assert run.held("a").mode == "exclusive"


def test_no_waiter_is_admitted_without_the_token_counter(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("r", "shared")
    run.redis.delete(run.key("tokens"))
    assert run.downgrade("a", token).code == "ok"
    assert list(run.holders()) == ["a"]


def test_downgrade_keeps_the_hold_count_metadata_and_max_hold(run: Runner) -> None:
    token = run.granted("a", detail=detail(reentrant=True, max_hold_ms=40_000, metadata='"m"'))
    run.acquire("a", detail=detail(reentrant=True))
    *_, holds, _, _, hold_left_ms = run.downgrade("a", token).fields
    assert holds == 2
    assert 35_000 < hold_left_ms <= 40_000
    held = run.held("a")
    assert (held.mode, held.holds, held.metadata) == ("shared", 2, '"m"')


def test_repeated_upgrades_and_downgrades_give_increasing_tokens(run: Runner) -> None:
    token = run.granted("a", "shared")
    tokens = [token]
    for _ in range(3):
        tokens.append(run.upgrade("a", tokens[-1]).fields[0])
        assert run.downgrade("a", tokens[-1]).code == "ok"
    assert tokens == sorted(set(tokens))
    assert run.release("a").code == "ok"
    assert run.kinds() == set()


def test_a_retry_returns_the_remaining_lease_and_is_refused_after_release(run: Runner) -> None:
    token = run.granted("a")
    run.downgrade("a", token, request_id="r1")
    run.pass_time(20_000)
    _, left_ms = run.downgrade("a", token, request_id="r1").fields
    assert 9_000 < left_ms <= 10_500, "the remaining lease"
    run.release("a")
    assert run.downgrade("a", token, request_id="r1").code == "lock_not_held"
