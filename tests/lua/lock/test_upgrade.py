"""lock.upgrade: a reader becomes the writer, before all others, once the other readers are gone."""

from typing import Any

import pytest

from tests.lua.runner import (
    GENERATION,
    HANDED,
    QUARANTINE_MS,
    SESSION,
    SESSION_MS,
    WAKE_CHANNEL,
    Ending,
    Reply,
    Runner,
    detail,
    in_redis,
    published_on,
    waiter_of,
)

WAIT_MS = 60_000


def wait_for_upgrade(run: Runner, owner: str, token: int, **args: Any) -> Reply:
    """Wait for the other readers."""
    reply = run.upgrade(owner, token, wait_ms=WAIT_MS, **args)
    assert reply.code == "lock_held", reply
    return reply


def test_the_only_reader_becomes_the_writer_with_a_higher_token(run: Runner) -> None:
    token = run.granted("a", "shared", ttl_ms=20_000)
    code, (new, ttl_ms) = run.upgrade("a", token)
    assert (code, ttl_ms) == ("ok", 20_000)
    assert new > token
    held = run.held("a")
    assert (held.mode, held.token) == ("exclusive", new)
    assert 10_000 < held.expires_in_ms <= in_redis(20_000)
    assert run.acquire("b", "shared").code == "lock_held"
    assert run.release("a", new).code == "ok"
    assert run.kinds() == set()


def test_earlier_tokens_of_a_hold_stay_valid_after_an_upgrade(run: Runner) -> None:
    """The response was lost, or only another part of the program received it."""
    first = run.granted("a", "shared")
    second = run.upgrade("a", first).fields[0]
    assert run.upgrade("a", first).fields[0] == second
    assert run.downgrade("a", first).code == "ok"
    third = run.upgrade("a", first).fields[0]
    assert third > second
    for known in (first, second, third):
        assert run.renew_all("a", ["res"], known).fields[0] == third
    for unknown in (first - 1, third + 1):
        assert run.renew("a", unknown).code == "lock_lost"
        assert run.release("a", unknown).code == "token_stale"
    assert run.release_all("a", ["res"], second)[1] == [Ending("ok", long_token=b"%d" % third)]
    run.granted("a", "shared")
    assert run.renew("a", third).code == "lock_lost", "that hold has ended"


def test_an_earlier_token_is_invalid_after_its_hold_expires(run: Runner) -> None:
    """Even with so many expired readers that some are still stored when the owner acquires again."""
    first = run.granted("a", "shared", ttl_ms=2_000)
    run.downgrade("a", run.upgrade("a", first).fields[0])
    run.granted("stays", "shared", ttl_ms=60_000)
    for number in range(101):
        run.granted(f"gone{number}", "shared", ttl_ms=1_000)
    run.pass_time(3_000)
    token = run.granted("a", "shared")
    assert run.renew("a", first).code == "lock_lost"
    assert run.renew("a", token).code == "ok"


def test_a_waiting_upgrade_goes_first_in_the_queue_and_blocks_new_readers(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.granted("b", "shared")
    run.waiting("w")
    wait_for_upgrade(run, "a", token)
    assert run.line() == ["a", "w"]
    assert run.acquire("c", "shared").code == "lock_held"
    assert set(run.holders()) == {"a", "b"}, "its shared hold stays"
    with published_on(run, HANDED) as notifications:
        run.release("b")
        run.hand_over()
    assert notifications == [f"{waiter_of('upgradea')} ".encode()], "the waiter is notified once"
    code, (new, *_) = run.upgrade("a", token, wait_ms=WAIT_MS)
    assert (code, run.line()) == ("ok", ["w"])
    assert run.holders() == {"a": new}
    run.release("a")
    assert list(run.holders()) == ["w"]


def test_the_queue_position_of_an_upgrade_lasts_as_long_as_its_wait(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.granted("b", "shared")
    wait_for_upgrade(run, "a", token)
    for kind in ("waiters", "waiter_info"):
        assert WAIT_MS < run.redis.pttl(run.key(kind, "res")) <= WAIT_MS + SESSION_MS


def test_a_second_upgrade_is_refused_at_once(run: Runner) -> None:
    first, second = run.granted("a", "shared"), run.granted("b", "shared")
    wait_for_upgrade(run, "a", first)
    before = run.snapshot()
    for wait_ms in (0, WAIT_MS):
        assert run.upgrade("b", second, wait_ms=wait_ms) == ("lock_deadlock", [b"a"])
    assert run.snapshot() == before
    run.withdraw("a", waiter=waiter_of("upgradea"))
    wait_for_upgrade(run, "b", second)


def test_an_upgrade_from_a_dead_node_blocks_nobody(run: Runner) -> None:
    first, second = run.granted("a", "shared"), run.granted("b", "shared")
    wait_for_upgrade(run, "a", first, session="dead", session_ms=1)
    run.pass_time(2)
    wait_for_upgrade(run, "b", second)
    assert run.line() == ["b", "a"]
    run.release("a")
    assert run.upgrade("b", second, wait_ms=WAIT_MS).code == "ok"


def test_an_unclaimed_upgrade_passes_the_lock_to_the_next_waiter(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.granted("b", "shared")
    wait_for_upgrade(run, "a", token)
    run.waiting("r", "shared")
    run.release("b")
    assert run.line() == ["a", "r"]
    run.pass_time(2_001)
    run.hand_over()
    assert set(run.holders()) == {"a", "r"}


def test_a_waiting_upgrade_is_notified_when_its_own_lease_expires(run: Runner) -> None:
    token = run.granted("a", "shared", ttl_ms=5_000)
    for other in ("b", "c"):
        run.granted(other, "shared", ttl_ms=60_000)
    wait_for_upgrade(run, "a", token)
    assert 0 < run.hand_over().fields[0] <= in_redis(5_000)
    run.pass_lease(5_000)
    with published_on(run, HANDED) as notifications:
        run.hand_over()
    assert notifications == [f"{waiter_of('upgradea')} ".encode()]
    assert run.upgrade("a", token, wait_ms=WAIT_MS).code == "lock_not_held"


@pytest.mark.parametrize(("own_ms", "other_ms"), [(60_000, 20_000), (20_000, 60_000)])
def test_the_next_check_is_due_when_the_upgrade_may_become_possible(run: Runner, own_ms: int, other_ms: int) -> None:
    token = run.granted("a", "shared", ttl_ms=own_ms)
    run.granted("b", "shared", ttl_ms=other_ms)
    run.granted("c", "shared", ttl_ms=1_000)
    wait_for_upgrade(run, "a", token)
    assert 10_000 < run.hand_over().fields[0] <= in_redis(20_000)


def test_session_renewal_reports_a_handover_whose_notification_was_lost(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.granted("b", "shared")
    wait_for_upgrade(run, "a", token)
    run.hand_over()
    assert run.renew_session(SESSION).fields[2:] == []
    run.release("b")
    assert run.renew_session(SESSION).fields[2:] == [waiter_of("upgradea").encode(), b""]
    run.upgrade("a", token, wait_ms=WAIT_MS)
    assert run.renew_session(SESSION).fields[2:] == []


@pytest.mark.parametrize("mode", ["exclusive", "semaphore"])
def test_only_a_shared_hold_is_upgraded(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, detail=detail(limit=1) if mode == "semaphore" else "")
    before = run.snapshot()
    assert run.upgrade("a", token) == ("lock_mode_mismatch", [mode.encode()])
    assert run.snapshot() == before


def test_a_non_holder_and_a_stale_token_are_refused(run: Runner) -> None:
    token = run.granted("a", "shared")
    before = run.snapshot()
    assert run.upgrade("b", token).code == "lock_not_held"
    assert run.upgrade("a", token - 1).code == "token_stale"
    assert run.upgrade("a", token, resource="free").code == "lock_not_held"
    assert run.snapshot() == before


@pytest.mark.parametrize("is_repeat", [False, True])
def test_nothing_is_upgraded_in_quarantine(run: Runner, is_repeat: bool) -> None:
    token = run.granted("a", "shared")
    if is_repeat:
        run.upgrade("a", token, request_id="r1")
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    assert run.upgrade("a", token, request_id="r1").code == "lock_quarantine"
    assert run.upgrade("a", token, resource="lost").code == "lock_quarantine", "its lease may run"


def test_upgrade_keeps_the_hold_count_metadata_and_max_hold(run: Runner) -> None:
    token = run.granted("a", "shared", detail=detail(reentrant=True, max_hold_ms=40_000, metadata='"m"'))
    run.acquire("a", "shared", detail=detail(reentrant=True))
    reply = run.upgrade("a", token, ttl_ms=90_000)
    assert 35_000 < reply.fields[1] <= 40_000
    assert reply.fields[3] == 2
    held = run.held("a")
    assert (held.holds, held.metadata) == (2, '"m"')
    run.release("a")
    assert run.held("a").mode == "exclusive"


def test_a_retry_returns_its_grant_only_while_the_hold_is_active(run: Runner) -> None:
    token = run.granted("a", "shared")
    first = run.upgrade("a", token, request_id="r1")
    run.pass_time(20_000)
    new, left_ms, *_ = run.upgrade("a", token, request_id="r1").fields
    assert (new, 9_000 < left_ms <= 10_500) == (first.fields[0], True), "with the remaining lease"
    run.release("a")
    assert run.upgrade("a", token, request_id="r1") == ("lock_released", [str(first.fields[0]).encode()])


def test_a_different_request_with_the_same_id_cannot_take_the_queue_position(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.granted("b", "shared")
    wait_for_upgrade(run, "a", token, request_id="r1")
    assert run.upgrade("a", token, request_id="r1", fingerprint="other").code == "request_id_reused"


def test_nodes_are_notified_of_an_earlier_expiry_than_announced_in_quarantine(run: Runner) -> None:
    token = run.granted("a", "shared")
    run.lose_everything(60_000)
    run.waiting("w")
    run.restore("a", token, "shared", 5_000)
    run.shorten_quarantine(0)
    with published_on(run, WAKE_CHANNEL) as messages:
        run.upgrade("a", token)
    assert messages == [run.key("hold", "res")]


def test_the_largest_token_is_exact(run: Runner) -> None:
    largest = 2**53 - 1
    token = run.granted("a", "shared")
    run.redis.set(run.key("tokens"), largest)
    assert run.upgrade("a", token).fields[0] == largest
    assert run.holders() == {"a": largest}
