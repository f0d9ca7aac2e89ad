"""lock.wait: queue positions, one position per request, and waiting for several locks."""

import pytest

from tests.lua.runner import (
    HANDED,
    QUARANTINE_MS,
    SESSION,
    SESSION_MS,
    WAKE_CHANNEL,
    Runner,
    in_redis,
    now_ms,
    published_on,
    waiter_of,
)

MODES = ("exclusive", "shared")
ELSEWHERE = "e15e"


def test_the_reply_has_the_queue_position_and_the_remaining_lease(run: Runner) -> None:
    run.granted("a", ttl_ms=20_000)
    run.waiting("b")
    code, (position, left_ms) = run.wait("c")
    assert (code, position) == ("lock_held", 2)
    assert 10_000 < left_ms <= in_redis(20_000)


def test_a_refusal_caused_only_by_waiters_lists_no_holder(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    run.waiting("w")
    run.pass_lease(1_000)
    assert run.acquire("late") == ("lock_held", [b"", 0, 1])


def test_a_wait_resumed_on_another_node_is_notified_there(run: Runner) -> None:
    run.granted("a")
    run.waiting("b", request_id="r1")
    run.waiting("b", request_id="r1", session=ELSEWHERE)
    assert run.withdraw("b") == 0, "the first node no longer owns the wait"
    with published_on(run, HANDED) as here, published_on(run, HANDED.replace(SESSION, ELSEWHERE)) as there:
        run.release("a")
    assert (len(here), len(there)) == (0, 1)


def test_the_10001st_waiter_is_refused_but_a_queued_one_can_retry(run: Runner) -> None:
    run.granted("a")
    run.waiting("first")
    place = run.place("first")
    line = {f"{number:06x}": place + number + 1 for number in range(9_999)}
    run.redis.zadd(run.key("waiters", "res"), line)
    before = run.snapshot()
    assert run.wait("late") == ("lock_waiters_full", [])
    assert run.snapshot() == before
    assert run.waiting("first") == 1


def test_the_wait_queue_expires_with_the_longest_wait(run: Runner) -> None:
    run.granted("a")
    run.waiting("b", wait_ms=60_000)
    run.waiting("c", wait_ms=5_000)
    for kind in ("waiters", "waiter_info"):
        assert 60_000 < run.redis.pttl(run.key(kind, "res")) <= 60_000 + SESSION_MS


@pytest.mark.parametrize("mode", MODES)
def test_in_quarantine_requests_are_queued_and_nothing_is_granted(run: Runner, mode: str) -> None:
    run.lose_everything(QUARANTINE_MS)
    code, (position, left_ms) = run.wait("a", mode)
    assert (code, position) == ("lock_held", 1)
    assert QUARANTINE_MS - 10_000 < left_ms <= QUARANTINE_MS
    assert run.waiting("b", mode) == 2
    assert run.holders() == {}
    run.release("nobody")
    run.withdraw("b")
    run.hand_over()
    assert run.holders() == {}
    run.pass_time(QUARANTINE_MS)
    run.renew_session()
    run.hand_over()
    assert list(run.holders()) == ["a"]


def test_waiting_sets_the_expiry_of_the_nodes_session(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    ends_at = run.redis.zscore(run.key("sessions"), SESSION)
    assert SESSION_MS - 5_000 < ends_at - now_ms(run) <= SESSION_MS


def test_owner_names_with_spaces_are_queued_intact(run: Runner) -> None:
    run.granted("a")
    names = ["b c", "x1 2 0 b", " ", "exclusive 5  x"]
    for owner in names:
        run.waiting(owner)
    assert run.line() == names


@pytest.mark.parametrize("mode", MODES)
def test_the_lease_starts_when_the_waiter_claims_the_lock(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode, ttl_ms=20_000)
    run.claims_at_once = False
    run.release("a")
    run.pass_time(1_500)
    run.claim_locks()
    assert 19_000 < run.lease_left_ms("b") <= 20_000
    assert run.renew("b", run.holders()["b"]).fields[0] == 20_000, "its length is known"
    assert run.kinds() - {"readers", "reader_holds"} == {"lock", "sessions"}


@pytest.mark.parametrize("mode", MODES)
def test_a_retry_returns_the_grant_and_after_release_returns_lock_released(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode, request_id="r1", ttl_ms=20_000)
    run.release("a")
    token = run.holders()["b"]
    run.pass_time(5_000)
    for ask in (run.wait, run.acquire):
        code, (again, left_ms) = ask("b", mode, request_id="r1", ttl_ms=20_000, caller="07e4")
        assert (code, again, 14_000 < left_ms <= 15_200) == ("ok", token, True), "a retry does not extend the lease"
    run.release("b")
    assert run.wait("b", mode, request_id="r1") == ("lock_released", [str(token).encode()])


# -- several at once: first in all queues, or none


def notification(owner: str) -> bytes:
    return f"{waiter_of(owner)} ".encode()


def places(run: Runner, names: str) -> list[list[str]]:
    return [run.line(name) for name in names]


def positions(run: Runner, owner: str, names: str, **args: object) -> list[int]:
    reply = run.wait_all(owner, names, **args)  # type: ignore[arg-type]
    assert reply.code == "lock_held", reply
    return reply.fields[::2]


def test_multi_lock_wait_joins_every_queue_and_returns_each_position_and_expiry(run: Runner) -> None:
    run.granted("a", resource="x", ttl_ms=5_000)
    run.granted("b", resource="y", ttl_ms=50_000)
    run.waiting("s", resource="y")
    code, (at_x, left_x, at_y, left_y, at_z, left_z) = run.wait_all("m", "xyz")
    assert (code, at_x, at_y, at_z, left_z) == ("lock_held", 1, 2, 1, 0)
    assert 0 < left_x <= in_redis(5_000) < left_y <= in_redis(50_000)
    assert places(run, "xyz") == [["m"], ["s", "m"], ["m"]]
    assert run.holders("z") == {}, "all or none"


def test_a_multi_lock_waiter_is_notified_and_claims_all_locks_in_its_next_call(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.claims_at_once = False
    with published_on(run, HANDED) as messages:
        run.release("a", resource="x")
    assert messages == [notification("m")]
    assert (run.holders("x"), run.holders("y")) == ({}, {})
    assert run.wait_all("m", "xy").code == "ok"
    assert list(run.holders("x")) == list(run.holders("y")) == ["m"]
    assert places(run, "xy") == [[], []]


def test_a_multi_lock_waiter_is_notified_once_for_each_lock_that_becomes_free(run: Runner) -> None:
    run.granted("a", resource="x")
    run.granted("b", resource="y")
    run.wait_all("m", "xy")
    with published_on(run, HANDED) as messages:
        run.release("a", resource="x")
        for _ in range(3):
            run.hand_over("x")
        assert positions(run, "m", "xy") == [1, 1]
        for _ in range(3):
            run.hand_over("x")
    assert messages == [notification("m")]
    with published_on(run, HANDED) as messages:
        run.release("b", resource="y")
    assert messages == [notification("m")]
    assert run.wait_all("m", "xy").code == "ok"


def test_a_waiter_for_a_free_lock_rechecks_when_the_session_ahead_may_have_expired(run: Runner) -> None:
    run.granted("b", resource="y", ttl_ms=100_000)
    run.wait_all("m", "xy")
    left_ms = run.wait("s", resource="x").fields[1]
    assert SESSION_MS - 5_000 < left_ms <= SESSION_MS
    run.pass_time(SESSION_MS)
    run.renew_session("07e4")
    run.waiting("s", resource="y", session="07e4")
    assert run.wait("s", resource="x", session="07e4").code == "ok", "the dead waiter is skipped"


def test_an_unclaimed_multi_lock_handover_passes_to_the_next_waiter(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.waiting("s", resource="x")
    run.claims_at_once = False
    run.release("a", resource="x")
    left_ms, waiters = run.hand_over("x").fields
    assert (1_000 < left_ms <= 2_000, waiters) == (True, 2)
    run.pass_time(2_001)
    run.renew_session()
    run.hand_over("x")
    assert run.wait("s", resource="x").code == "ok"
    assert set(run.holders("x")) == {"s"}
    assert places(run, "xy") == [[], ["m"]]


def test_a_multi_lock_wait_resumed_on_another_node_is_notified_there(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    assert positions(run, "m", "xy", session=ELSEWHERE) == [1, 1]
    with published_on(run, HANDED) as here, published_on(run, HANDED.replace(SESSION, ELSEWHERE)) as there:
        run.release("a", resource="x")
    assert (here, there) == ([], [notification("m")])


def test_session_renewal_repeats_a_lost_notification_until_the_waiter_claims(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.claims_at_once = False
    run.release("a", resource="x")
    for _ in range(2):
        assert run.renew_session().fields[2:] == [waiter_of("m").encode(), b""]
    run.wait_all("m", "xy")
    assert run.renew_session().fields[2:] == []


def test_a_different_request_with_the_same_id_cannot_take_the_queue_position(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    before = run.snapshot()
    assert run.wait_all("m", "xy", fingerprint="0a").code == "request_id_reused"
    assert run.snapshot() == before


def test_one_full_queue_refuses_a_new_multi_lock_wait_but_not_a_queued_one(run: Runner) -> None:
    run.granted("a", resource="y")
    run.wait_all("first", "xy")
    behind = run.place("first", "y") + 1
    run.redis.zadd(run.key("waiters", "y"), {f"{number:06x}": behind + number for number in range(9_999)})
    before = run.snapshot()
    assert run.wait_all("late", "xy") == ("lock_waiters_full", [2])
    assert run.snapshot() == before
    assert positions(run, "first", "xy") == [1, 1]


def test_a_shared_multi_lock_waiter_waits_for_its_own_hold_to_end(run: Runner) -> None:
    run.granted("m", "shared", resource="y", ttl_ms=5_000)
    run.granted("b", "shared", resource="y", ttl_ms=50_000)
    _, (_, left_x, _, left_y) = run.wait_all("m", "xy", "shared")
    assert (left_x, 0 < left_y <= in_redis(5_000)) == (0, True)
    run.pass_lease(5_000)
    assert run.wait_all("m", "xy", "shared").code == "ok"


def test_waiters_are_notified_when_a_long_wait_ahead_becomes_a_short_lease(run: Runner) -> None:
    run.granted("b", resource="y", ttl_ms=100_000)
    run.wait_all("m", "xy", ttl_ms=1_000)
    run.waiting("s", resource="x")
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("b", resource="y")
    assert messages == [run.key("hold", "x")]


def test_multi_lock_wait_in_quarantine_joins_every_queue_and_is_granted_nothing(run: Runner) -> None:
    run.lose_everything(QUARANTINE_MS)
    code, (at_x, left_x, at_y, left_y) = run.wait_all("m", "xy")
    assert (code, at_x, at_y) == ("lock_held", 1, 1)
    assert QUARANTINE_MS - 10_000 < left_x == left_y <= QUARANTINE_MS
    run.pass_time(QUARANTINE_MS)
    run.renew_session()
    run.hand_over("x")
    assert run.wait_all("m", "xy").code == "ok"
