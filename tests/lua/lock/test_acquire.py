"""lock.acquire: which requests are granted, and what a refusal reports."""

import pytest

from tests.lua.runner import COUNTER_BITS, GENERATION, KEEP_MS, QUARANTINE_MS, Runner, detail, in_redis, now_ms

FLOOR = GENERATION << COUNTER_BITS
MODES = ("exclusive", "shared")


def test_a_free_lock_is_granted_with_the_first_token_above_the_floor(run: Runner) -> None:
    assert run.acquire("a", ttl_ms=1_000) == ("ok", [FLOOR + 1, 1_000])


@pytest.mark.parametrize("mode", MODES)
def test_an_exclusive_hold_keeps_everybody_out(run: Runner, mode: str) -> None:
    token = run.granted("a", ttl_ms=20_000)
    code, (held_mode, count, owner, shown_token, left_ms, _) = run.acquire("b", mode)
    assert (code, held_mode, count, owner, int(shown_token)) == ("lock_held", b"exclusive", 1, b"a", token)
    assert 15_000 < left_ms <= in_redis(20_000)


def test_a_refusal_changes_nothing(run: Runner) -> None:
    run.granted("a")
    before = run.snapshot()
    run.acquire("b", request_id="r1")
    assert run.snapshot() == before


@pytest.mark.parametrize("linger", [False, True])
@pytest.mark.parametrize("later", MODES)
@pytest.mark.parametrize("earlier", MODES)
def test_an_expired_lease_is_replaced_completely(run: Runner, earlier: str, later: str, linger: bool) -> None:
    first = run.granted("a", earlier, ttl_ms=1_000)
    run.pass_lease(1_000, linger=linger)
    second = run.granted("b", later)
    assert second > first
    assert run.holders() == {"b": second}
    assert run.renew("a", first).code == "lock_lost"
    assert run.release("a").code == "lock_not_held"
    run.release("b")
    assert run.kinds() == set()


def test_an_exclusive_lease_expires_by_redis_ttl(run: Runner) -> None:
    run.granted("a", ttl_ms=5_000)
    assert 5_000 < run.redis.pttl(run.key("hold", "res")) <= in_redis(5_000), "longer than the holder's own deadline"


def test_the_keys_of_a_shared_lock_expire_with_the_longest_lease(run: Runner) -> None:
    run.granted("a", "shared", ttl_ms=9_000)
    run.granted("b", "shared", ttl_ms=5_000)
    for kind in ("hold", "readers"):
        assert 9_000 < run.redis.pttl(run.key(kind, "res")) <= in_redis(9_000)


def test_a_refusal_shows_a_hundred_holders_and_counts_all(run: Runner) -> None:
    for number in range(101):
        run.granted(f"o{number}", "shared", ttl_ms=20_000 + number * 10)
    code, (mode, count, *shown) = run.acquire("w")
    assert (code, mode, count, len(shown)) == ("lock_held", b"shared", 101, 301)
    assert shown[0] == b"o100", "the last to end comes first"
    assert b"o0" not in shown


def test_the_10001st_reader_is_refused(run: Runner) -> None:
    run.granted("a", "shared")
    _add_readers(run, 9_998, ends_in_ms=60_000)
    run.granted("last", "shared")
    assert run.acquire("b", "shared", request_id="r1") == ("lock_holders_full", [])
    assert run.redis.zcard(run.key("readers", "res")) == 10_000
    assert run.kinds() == {"lock", "readers", "reader_holds"}


def test_expired_readers_do_not_count_and_are_removed_a_hundred_at_a_time(run: Runner) -> None:
    run.granted("a", "shared", ttl_ms=60_000)
    _add_readers(run, 250, ends_in_ms=-1_000)
    for left in (150, 50, 0):
        run.granted(f"after{left}", "shared")
        gone = run.redis.zcount(run.key("readers", "res"), "-inf", now_ms(run))
        holds = [owner for owner in run.redis.hkeys(run.key("reader_holds", "res")) if owner.startswith(b"many")]
        assert (gone, len(holds)) == (left, left)


def test_a_counter_below_its_floor_grants_nothing(run: Runner) -> None:
    run.redis.set(run.key("tokens"), FLOOR - 1)
    assert run.acquire("a").code == "fence_missing"


@pytest.mark.parametrize("mode", MODES)
def test_the_largest_token_is_exact_everywhere(run: Runner, mode: str) -> None:
    largest = 2**53 - 1
    run.redis.set(run.key("tokens"), largest)
    assert run.granted("a", mode, request_id="r1") == largest
    assert run.granted("a", mode, request_id="r1") == largest, "from the stored outcome"
    assert run.holders() == {"a": largest}
    assert run.renew("a", largest).code == "ok"
    assert run.release("a", largest - 1).code == "token_stale"
    assert run.release("a", largest).code == "ok"
    assert run.acquire("a", mode, request_id="r1") == ("lock_released", [b"9007199254740991"])


@pytest.mark.parametrize("kept_again", [False, True])
@pytest.mark.parametrize("mode", MODES)
def test_a_retry_in_quarantine_is_refused_even_if_redis_has_the_hold(run: Runner, mode: str, kept_again: bool) -> None:
    """A stale replica may have missed the release and a later grant, so the hold only appears active."""
    token = run.granted("a", mode, request_id="r1", ttl_ms=90_000)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    if kept_again:
        run.restore("a", token, mode, 90_000)
    before = run.snapshot()
    for code, (left_ms,) in (run.acquire("a", mode, request_id="r1"), run.wait("a", mode, request_id="r1")):
        assert (code, 0 < left_ms <= QUARANTINE_MS) == ("lock_quarantine", True)
    assert run.snapshot() == before
    run.pass_time(QUARANTINE_MS)
    assert run.granted("a", mode, request_id="r1") == token


@pytest.mark.parametrize("is_waiting", [False, True])
@pytest.mark.parametrize("changes", [("down",), ("up",), ("down", "up"), ("up", "down"), ("up", "down", "up")])
def test_a_retry_after_mode_changes_returns_the_current_hold(
    run: Runner, changes: tuple[str, ...], is_waiting: bool
) -> None:
    asked = "exclusive" if changes[0] == "down" else "shared"
    token = run.granted("a", asked, request_id="r1", ttl_ms=20_000)
    for change in changes:
        run.pass_time(1_000)
        if change == "down":
            run.downgrade("a", token)
        else:
            token = run.upgrade("a", token, ttl_ms=20_000).fields[0]
        assert run.renew("a", token).code == "ok"
    ask = run.wait if is_waiting else run.acquire
    code, (again, left_ms, *about) = ask("a", asked, request_id="r1", ttl_ms=20_000)
    mode = about[0] if about else asked.encode()
    assert (code, again, 19_000 < left_ms <= 20_000) == ("ok", token, True)
    assert mode == (b"shared" if changes[-1] == "down" else b"exclusive")
    run.release("a")
    assert run.acquire("a", asked, request_id="r1").code == "lock_released"
    assert run.kinds() <= {"outcome"}


@pytest.mark.parametrize("is_released", [True, False])
def test_a_retry_never_returns_a_later_hold_than_the_upgraded_one(run: Runner, is_released: bool) -> None:
    """Redis keeps the records of a shared lock for as long as another reader has it."""
    token = run.granted("a", "shared", request_id="r1", ttl_ms=20_000)
    run.downgrade("a", run.upgrade("a", token, ttl_ms=20_000).fields[0])
    run.granted("b", "shared", ttl_ms=600_000)
    if is_released:
        run.release("a")
    else:
        run.pass_lease(20_000)
    run.granted("a", "shared")
    assert run.acquire("a", "shared", request_id="r1").code == "lock_released"


def test_owner_names_that_look_like_record_fields_do_not_collide(run: Runner) -> None:
    names = ["x1 2 0 b", "s0 0 1 ", "0", "a", "a b", " "]
    tokens = {owner: run.granted(owner, "shared") for owner in names}
    assert run.holders() == tokens
    for owner, token in tokens.items():
        assert run.renew(owner, token).code == "ok"
        assert run.release(owner, token).code == "ok"
    assert run.kinds() == set()


# -- several at once: all or none


@pytest.mark.parametrize("held", ["x", "y", "z"])
def test_multi_lock_acquire_grants_nothing_and_names_the_holder_when_one_lock_is_held(run: Runner, held: str) -> None:
    token = run.granted("b", resource=held)
    before = run.snapshot()
    code, fields = run.acquire_all("a", "xyz")
    assert (code, fields[:5]) == ("lock_held", ["xyz".index(held) + 1, b"exclusive", 0, 1, 0])
    assert fields[5:7] == [b"b", str(token).encode()]
    assert run.snapshot() == before


def test_multi_lock_acquire_grants_nothing_when_one_lock_has_10000_holders(run: Runner) -> None:
    run.granted("first", "shared", resource="y", ttl_ms=60_000)
    ends_at = run.redis.zscore(run.key("readers", "y"), "first")
    run.redis.zadd(run.key("readers", "y"), {f"r{number}": ends_at for number in range(9_999)})
    assert run.acquire_all("late", "xy", "shared") == ("lock_holders_full", [2])
    assert run.holders("x") == {}


def test_a_multi_lock_retry_after_mode_changes_returns_the_current_holds(run: Runner) -> None:
    tokens = run.granted_all("a", "xy", ttl_ms=20_000)
    run.downgrade("a", tokens[0], resource="x")
    assert run.acquire_all("a", "xy").fields[2::3] == [b"shared 0 0 0 0 0,0,", b""]
    assert run.granted_all("a", "xy") == tokens
    upgraded = run.upgrade("a", tokens[0], resource="x").fields[0]
    assert run.granted_all("a", "xy") == [upgraded, tokens[1]]


def test_a_multi_lock_retry_in_quarantine_is_refused_even_if_redis_has_the_holds(run: Runner) -> None:
    run.granted_all("a", "xy", ttl_ms=90_000)
    run.install(run.generation + 1, quarantine_ms=QUARANTINE_MS)
    assert run.acquire_all("a", "xy").code == run.wait_all("a", "xy").code == "lock_quarantine"
    run.pass_time(QUARANTINE_MS)
    assert run.acquire_all("a", "xy").code == "ok"


def test_a_retry_does_not_extend_the_ttl_of_the_stored_outcome(run: Runner) -> None:
    run.granted_all("a", "xy", ttl_ms=2 * KEEP_MS)
    run.pass_time(KEEP_MS - 1_000)
    assert run.acquire_all("a", "xy", caller="07e4").code == "ok"
    run.pass_time(1_000)
    assert run.acquire_all("a", "xy").code == "lock_held"


def test_multi_lock_acquire_is_refused_in_quarantine(run: Runner) -> None:
    run.lose_everything(QUARANTINE_MS)
    code, (left_ms,) = run.acquire_all("a", "xy")
    assert code == "lock_quarantine"
    assert QUARANTINE_MS - 10_000 < left_ms <= QUARANTINE_MS
    run.pass_time(QUARANTINE_MS)
    run.granted_all("a", "xy")


def test_sixteen_locks_are_granted_in_one_call(run: Runner) -> None:
    names = [f"n{number:02}" for number in range(16)]
    assert len(run.granted_all("a", names)) == 16
    assert all(run.holders(name) for name in names)


def test_owner_names_with_spaces_work_in_multi_lock_acquire_and_wait(run: Runner) -> None:
    run.granted_all("b 0 c", "xy", request_id="1")
    assert [list(run.holders(name)) for name in "xy"] == [["b 0 c"]] * 2
    run.wait_all("x1 0 0 d", "xy", request_id="2")
    assert [run.line(name) for name in "xy"] == [["x1 0 0 d"]] * 2


def _add_readers(run: Runner, number: int, *, ends_in_ms: int) -> None:
    """Add readers in bulk, in the format that the script stores."""
    ends_at = now_ms(run) + ends_in_ms
    owners = [f"many{at}" for at in range(number)]
    run.redis.zadd(run.key("readers", "res"), dict.fromkeys(owners, ends_at))
    run.redis.hset(run.key("reader_holds", "res"), mapping=dict.fromkeys(owners, "1 1000"))


@pytest.mark.parametrize("options", ["", detail(metadata="job 7")])
def test_a_refusal_describes_an_exclusive_hold_the_same_in_either_requested_mode(run: Runner, options: str) -> None:
    run.granted("a", detail=options)
    run.waiting("w")
    exclusive, shared = (run.acquire_all("b", ["res"], mode).fields for mode in MODES)
    left_ms_at = -2
    assert exclusive.pop(left_ms_at) >= shared.pop(left_ms_at) > 0
    assert exclusive == shared


@pytest.mark.parametrize(("held", "asked"), [MODES, MODES[::-1]])
def test_a_hold_is_not_entered_again_in_another_mode(run: Runner, held: str, asked: str) -> None:
    run.granted("a", held)
    assert run.acquire("a", asked, detail=detail(reentrant=True)).code == "lock_held"
