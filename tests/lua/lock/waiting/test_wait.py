"""lock.wait: who stands where in a line, that a request has one place in it, and who may take several locks."""

import pytest

from tests.lua.runner import (
    HANDED,
    QUARANTINE_MS,
    SESSION,
    SESSION_MS,
    WAKE_CHANNEL,
    Runner,
    heard,
    in_redis,
    now_ms,
    waiter_of,
)

MODES = ("exclusive", "shared")
ELSEWHERE = "e15e"


def test_the_reply_says_the_position_and_how_long_the_hold_lasts(run: Runner) -> None:
    run.granted("a", ttl_ms=20_000)
    run.waiting("b")
    code, (position, left_ms) = run.wait("c")
    assert (code, position) == ("lock_held", 2)
    assert 10_000 < left_ms <= in_redis(20_000)


def test_who_is_refused_for_the_line_alone_is_told_of_no_holder(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    run.waiting("w")
    run.pass_lease(1_000)
    assert run.acquire("late") == ("lock_held", [b"", 0, 1])


def test_a_place_taken_up_elsewhere_is_told_there(run: Runner) -> None:
    run.granted("a")
    run.waiting("b", request_id="r1")
    run.waiting("b", request_id="r1", session=ELSEWHERE)
    assert run.withdraw("b") == 0, "the first node has no say in it any more"
    with heard(run, HANDED) as here, heard(run, HANDED.replace(SESSION, ELSEWHERE)) as there:
        run.release("a")
    assert (len(here), len(there)) == (0, 1)


def test_the_10001st_waiter_is_refused_and_one_that_waits_is_not(run: Runner) -> None:
    run.granted("a")
    run.waiting("first")
    place = run.place("first")
    line = {f"{number:06x}": place + number + 1 for number in range(9_999)}
    run.redis.zadd(run.key("waiters", "res"), line)
    before = run.snapshot()
    assert run.wait("late") == ("lock_waiters_full", [])
    assert run.snapshot() == before
    assert run.waiting("first") == 1


def test_a_line_is_kept_for_its_most_patient(run: Runner) -> None:
    run.granted("a")
    run.waiting("b", wait_ms=60_000)
    run.waiting("c", wait_ms=5_000)
    for kind in ("waiters", "waiter_info"):
        assert 60_000 < run.redis.pttl(run.key(kind, "res")) <= 60_000 + SESSION_MS


@pytest.mark.parametrize("mode", MODES)
def test_in_quarantine_all_stand_in_line_and_nothing_is_granted(run: Runner, mode: str) -> None:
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


def test_a_session_lives_for_its_time_from_the_last_word_of_its_node(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    ends_at = run.redis.zscore(run.key("sessions"), SESSION)
    assert SESSION_MS - 5_000 < ends_at - now_ms(run) <= SESSION_MS


def test_owner_names_with_spaces_stand_in_line_whole(run: Runner) -> None:
    run.granted("a")
    names = ["b c", "x1 2 0 b", " ", "exclusive 5  x"]
    for owner in names:
        run.waiting(owner)
    assert run.line() == names


@pytest.mark.parametrize("mode", MODES)
def test_the_lease_begins_when_the_waiter_comes(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode, ttl_ms=20_000)
    run.comes_at_once = False
    run.release("a")
    run.pass_time(1_500)
    run.come()
    assert 19_000 < run.lease_left_ms("b") <= 20_000
    assert run.renew("b", run.holders()["b"]).fields[0] == 20_000, "its length is known"
    assert run.kinds() - {"readers", "reader_holds"} == {"lock", "sessions"}


@pytest.mark.parametrize("mode", MODES)
def test_a_retry_gets_the_grant_and_after_its_end_hears_of_that(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode, request_id="r1", ttl_ms=20_000)
    run.release("a")
    token = run.holders()["b"]
    run.pass_time(5_000)
    for ask in (run.wait, run.acquire):
        code, (again, left_ms) = ask("b", mode, request_id="r1", ttl_ms=20_000, caller="07e4")
        assert (code, again, 14_000 < left_ms <= 15_200) == ("ok", token, True), "a repeat prolongs nothing"
    run.release("b")
    assert run.wait("b", mode, request_id="r1") == ("lock_released", [str(token).encode()])


# -- several at once: first in all lines, or none


def told(owner: str) -> bytes:
    return f"{waiter_of(owner)} ".encode()


def places(run: Runner, names: str) -> list[list[str]]:
    return [run.line(name) for name in names]


def positions(run: Runner, owner: str, names: str, **args: object) -> list[int]:
    reply = run.wait_all(owner, names, **args)  # type: ignore[arg-type]
    assert reply.code == "lock_held", reply
    return reply.fields[::2]


def test_it_stands_in_all_lines_and_is_told_each_place_and_when_each_is_free(run: Runner) -> None:
    run.granted("a", resource="x", ttl_ms=5_000)
    run.granted("b", resource="y", ttl_ms=50_000)
    run.waiting("s", resource="y")
    code, (at_x, left_x, at_y, left_y, at_z, left_z) = run.wait_all("m", "xyz")
    assert (code, at_x, at_y, at_z, left_z) == ("lock_held", 1, 2, 1, 0)
    assert 0 < left_x <= in_redis(5_000) < left_y <= in_redis(50_000)
    assert places(run, "xyz") == [["m"], ["s", "m"], ["m"]]
    assert run.holders("z") == {}, "all or none"


def test_its_turn_is_told_not_given_and_it_takes_all_when_it_asks(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.comes_at_once = False
    with heard(run, HANDED) as messages:
        run.release("a", resource="x")
    assert messages == [told("m")]
    assert (run.holders("x"), run.holders("y")) == ({}, {})
    assert run.wait_all("m", "xy").code == "ok"
    assert list(run.holders("x")) == list(run.holders("y")) == ["m"]
    assert places(run, "xy") == [[], []]


def test_its_turn_in_one_line_is_told_once_and_in_the_last_again(run: Runner) -> None:
    run.granted("a", resource="x")
    run.granted("b", resource="y")
    run.wait_all("m", "xy")
    with heard(run, HANDED) as messages:
        run.release("a", resource="x")
        for _ in range(3):
            run.hand_over("x")
        assert positions(run, "m", "xy") == [1, 1]
        for _ in range(3):
            run.hand_over("x")
    assert messages == [told("m")]
    with heard(run, HANDED) as messages:
        run.release("b", resource="y")
    assert messages == [told("m")]
    assert run.wait_all("m", "xy").code == "ok"


def test_who_stands_behind_a_free_lock_looks_again_when_the_one_before_may_be_gone(run: Runner) -> None:
    run.granted("b", resource="y", ttl_ms=100_000)
    run.wait_all("m", "xy")
    left_ms = run.wait("s", resource="x").fields[1]
    assert SESSION_MS - 5_000 < left_ms <= SESSION_MS
    run.pass_time(SESSION_MS)
    run.renew_session("07e4")
    run.waiting("s", resource="y", session="07e4")
    assert run.wait("s", resource="x", session="07e4").code == "ok", "the dead one is passed over"


def test_a_turn_that_nobody_uses_passes_on(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.waiting("s", resource="x")
    run.comes_at_once = False
    run.release("a", resource="x")
    left_ms, waiters = run.hand_over("x").fields
    assert (1_000 < left_ms <= 2_000, waiters) == (True, 2)
    run.pass_time(2_001)
    run.renew_session()
    run.hand_over("x")
    assert run.wait("s", resource="x").code == "ok"
    assert set(run.holders("x")) == {"s"}
    assert places(run, "xy") == [[], ["m"]]


def test_places_are_taken_up_elsewhere_and_told_there(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    assert positions(run, "m", "xy", session=ELSEWHERE) == [1, 1]
    with heard(run, HANDED) as here, heard(run, HANDED.replace(SESSION, ELSEWHERE)) as there:
        run.release("a", resource="x")
    assert (here, there) == ([], [told("m")])


def test_a_lost_word_is_named_to_the_node_that_attends_until_it_asks(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    run.comes_at_once = False
    run.release("a", resource="x")
    for _ in range(2):
        assert run.renew_session().fields[2:] == [waiter_of("m").encode(), b""]
    run.wait_all("m", "xy")
    assert run.renew_session().fields[2:] == []


def test_a_place_is_not_taken_up_by_another_request(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xy")
    before = run.snapshot()
    assert run.wait_all("m", "xy", fingerprint="0a").code == "request_id_reused"
    assert run.snapshot() == before


def test_a_full_line_refuses_it_in_all_and_not_one_that_waits(run: Runner) -> None:
    run.granted("a", resource="y")
    run.wait_all("first", "xy")
    behind = run.place("first", "y") + 1
    run.redis.zadd(run.key("waiters", "y"), {f"{number:06x}": behind + number for number in range(9_999)})
    before = run.snapshot()
    assert run.wait_all("late", "xy") == ("lock_waiters_full", [2])
    assert run.snapshot() == before
    assert positions(run, "first", "xy") == [1, 1]


def test_a_reader_of_several_waits_for_the_end_of_its_own_hold(run: Runner) -> None:
    run.granted("m", "shared", resource="y", ttl_ms=5_000)
    run.granted("b", "shared", resource="y", ttl_ms=50_000)
    _, (_, left_x, _, left_y) = run.wait_all("m", "xy", "shared")
    assert (left_x, 0 < left_y <= in_redis(5_000)) == (0, True)
    run.pass_lease(5_000)
    assert run.wait_all("m", "xy", "shared").code == "ok"


def test_who_waits_is_told_when_a_short_lease_takes_the_place_of_a_long_wait(run: Runner) -> None:
    run.granted("b", resource="y", ttl_ms=100_000)
    run.wait_all("m", "xy", ttl_ms=1_000)
    run.waiting("s", resource="x")
    with heard(run, WAKE_CHANNEL) as messages:
        run.release("b", resource="y")
    assert messages == [run.key("hold", "x")]


def test_in_quarantine_it_stands_in_all_lines_and_is_granted_nothing(run: Runner) -> None:
    run.lose_everything(QUARANTINE_MS)
    code, (at_x, left_x, at_y, left_y) = run.wait_all("m", "xy")
    assert (code, at_x, at_y) == ("lock_held", 1, 1)
    assert QUARANTINE_MS - 10_000 < left_x == left_y <= QUARANTINE_MS
    run.pass_time(QUARANTINE_MS)
    run.renew_session()
    run.hand_over("x")
    assert run.wait_all("m", "xy").code == "ok"
