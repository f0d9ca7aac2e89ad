"""fence.restore_hold: merges the nodes' record of a hold with the one in Redis, without rolling anything back."""

from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from simpul_server.decisions.recovery.leases import ENDED
from simpul_server.limits import LOCK_HOLDERS_MAX
from tests.lua.runner import COUNTER_BITS, GENERATION, Runner, detail, now_ms

OLD = ((GENERATION - 1) << COUNTER_BITS) + 5
SIZES: dict[str, dict[str, Any]] = {"exclusive": {}, "shared": {}, "semaphore": {"limit": 2, "permits": 1}}
each_mode = pytest.mark.parametrize("mode", SIZES)


@each_mode
def test_a_lost_hold_is_restored_unchanged_and_expires_with_its_lease(run: Runner, mode: str) -> None:
    known = {"entries": 5, "exits": 2, "hold_left_ms": 900_000, "first_token": OLD - 1, **SIZES[mode]}
    run.restore("a", OLD, mode, 600_000, left_ms=100_000, **known)
    held = run.held("a")
    assert (held.mode, held.token, held.holds, held.permits) == (mode, OLD, 3, known.get("permits", 0))
    assert (held.expires_in_ms, held.hold_left_ms) == pytest.approx((100_000, 900_000), abs=30_000)
    assert run.renew("a", OLD - 1).fields[0] == 600_000
    run.pass_lease(600_000)
    assert run.kinds() == set()


@each_mode
def test_a_hold_that_redis_kept_loses_nothing(run: Runner, mode: str) -> None:
    asked = detail(reentrant=True, metadata="kept", **SIZES[mode])
    for _ in range(4):
        token = run.granted("a", mode, ttl_ms=600_000, detail=asked)
    run.release("a", request_id="once")
    run.redis.delete(run.key("outcome", "once"))
    run.restore("a", token, mode, 1_000, entries=1, **SIZES[mode])
    assert run.release("a", request_id="once") == ("ok", [3]), "a repeat"
    held = run.held("a")
    assert (held.holds, held.metadata, held.expires_in_ms > 500_000) == (3, "kept", True)
    assert run.renew("a", token).fields[0] == 600_000


@each_mode
@pytest.mark.parametrize(("later", "exits", "holds"), [(0, 1, 1), (0, 2, 0), (0, ENDED, 0), (1, 0, 0), (-1, ENDED, 2)])
def test_a_known_release_applies_to_that_hold_and_earlier_ones(
    run: Runner, mode: str, later: int, exits: int, holds: int
) -> None:
    for _ in range(2):
        token = run.granted("a", mode, detail=detail(reentrant=True, **SIZES[mode]))
    run.restore("a", token + later, "", 0, exits=exits)
    assert run.held("a").holds == holds if holds else run.kinds() == set()


@pytest.mark.parametrize("known", [{"left_ms": 0}, {"exits": 1}, {"entries": 2, "exits": 2}])
def test_a_hold_that_has_ended_is_not_restored_and_displaces_nobody(run: Runner, known: dict[str, int]) -> None:
    run.restore("a", OLD, "shared")
    run.restore("b", OLD + 1, **known)
    assert run.holders() == {"a": OLD}


@pytest.mark.parametrize("is_later_first", [False, True])
@pytest.mark.parametrize(
    ("earlier", "later", "stay"),
    [("exclusive", "exclusive", "b"), ("shared", "exclusive", "b"), ("exclusive", "shared", "ab")],
)
def test_the_later_of_two_conflicting_holds_wins_unless_the_writer_may_have_downgraded(
    run: Runner, earlier: str, later: str, stay: str, *, is_later_first: bool
) -> None:
    largest = 2**53 - 1
    for hold in sorted([("a", largest - 1, earlier), ("b", largest, later)], reverse=is_later_first):
        run.restore(*hold)
    assert ("".join(sorted(run.holders())), run.held("b").mode, run.held("b").token) == (stay, later, largest)


@pytest.mark.parametrize(("there", "comes"), [("exclusive", "exclusive"), ("exclusive", "shared")])
def test_the_stored_hold_wins_when_two_holds_have_the_same_token(run: Runner, there: str, comes: str) -> None:
    run.restore("a", OLD, there)
    run.restore("b", OLD, comes)
    assert run.holders() == {"a": OLD}


@pytest.mark.parametrize("modes", [("exclusive", "shared"), ("shared", "exclusive")])
def test_a_downgrade_is_kept_in_either_restore_order(run: Runner, modes: tuple[str, str]) -> None:
    for mode in modes:
        run.restore("a", OLD, mode)
    assert run.held("a").mode == "shared"


def test_an_upgraded_hold_gets_the_metadata_of_its_shared_one_and_a_new_hold_does_not(run: Runner) -> None:
    token = run.granted("a", "shared", detail=detail(metadata="m"))
    run.restore("a", token + 1, first_token=token)
    assert run.held("a").metadata == "m"
    run.restore("a", token + 2)
    assert run.held("a").metadata == ""


def test_a_hold_that_was_released_once_is_not_ended_by_a_late_withdrawal(run: Runner) -> None:
    token = run.granted("a", detail=detail(reentrant=True), request_id="first")
    run.restore("a", token, entries=2, exits=1)
    run.withdraw("a", request_id="first")
    assert run.held("a").holds == 1


def test_a_semaphore_over_its_limit_refuses_reentry_until_it_is_within_the_limit(run: Runner) -> None:
    for number, owner in enumerate("abc"):
        run.restore(owner, OLD + number, "semaphore", entries=1, **SIZES["semaphore"])
    again = detail(reentrant=True, **SIZES["semaphore"])
    assert run.acquire("a", "semaphore", detail=again).code == "lock_held"
    run.release("b")
    assert run.acquire("d", "semaphore", detail=again).code == "lock_held"
    assert run.granted("a", "semaphore", detail=again) == OLD


def test_a_hold_restored_only_to_block_others_cannot_be_renewed_or_reentered(run: Runner) -> None:
    run.restore("a", OLD, entries=1, hold_left_ms=1)
    assert run.renew("a", OLD).code == "lock_hold_exceeded"
    assert run.acquire("a", detail=detail(reentrant=True)).code == "lock_held"
    run.restore("a", OLD, entries=1)
    assert run.renew("a", OLD).code == "ok", "a node that was missing knows a renewal"


def test_a_hold_that_redis_kept_stays_renewable(run: Runner) -> None:
    token = run.granted("a")
    run.restore("a", token, left_ms=10, hold_left_ms=1)
    assert run.renew("a", token).code == "ok"


STEPS = st.tuples(st.sampled_from("aabc"), st.sampled_from([*SIZES, *SIZES, "release", "upgrade", "downgrade"]))


def take_step(run: Runner, known: dict[str, dict[str, Any]], owner: str, step: str) -> None:
    """`known`: what the nodes know of each owner's last hold."""
    before = known.get(owner, {"token": 0})
    if step == "release":
        if run.release(owner).code == "ok":
            before["exits"] += 1
    elif step in SIZES:
        reply = run.acquire(owner, step, ttl_ms=600_000, detail=detail(reentrant=True, **SIZES[step]))
        if reply.code == "ok" and reply.fields[0] == before["token"]:
            before["entries"] += 1
        elif reply.code == "ok":
            known[owner] = {"token": reply.fields[0], "mode": step, "entries": 1, "exits": 0, **SIZES[step]}
    elif getattr(run, step)(owner, before["token"]).code == "ok":
        held = run.held(owner)
        before |= {"first_token": before.get("first_token", before["token"]), "token": held.token, "mode": held.mode}


@settings(max_examples=40, derandomize=True, database=None, deadline=None, suppress_health_check=list(HealthCheck))
@given(copied=st.lists(STEPS, max_size=4), lost=st.lists(STEPS, min_size=3, max_size=10), order=st.permutations("abc"))
def test_restoring_onto_any_snapshot_in_any_order_recovers_the_holds_idempotently(
    run: Runner, copied: list[tuple[str, str]], lost: list[tuple[str, str]], order: list[str]
) -> None:
    def holds() -> dict[str, tuple[Any, ...]]:
        return {owner: run.held(owner)._replace(expires_in_ms=0) for owner in run.holders()}

    run.lose_everything(0)
    known: dict[str, dict[str, Any]] = {}
    for step in copied:
        take_step(run, known, *step)
    copy = run.snapshot()
    for step in lost:
        take_step(run, known, *step)
    expected = holds()
    run.redis.flushall()
    for key, (value, expires) in copy.items():
        run.redis.restore(key, 600_000 if expires else 0, value)
    for _ in range(2):
        for owner in filter(known.__contains__, order):
            run.restore(owner, ttl_ms=600_000, **known[owner])
        assert holds() == expected


@pytest.mark.parametrize(("stored_ms", "known_ms"), [(100_000, 500_000), (500_000, 100_000)])
def test_a_plain_hold_that_redis_kept_gets_the_later_expiry(run: Runner, stored_ms: int, known_ms: int) -> None:
    for left_ms in (stored_ms, known_ms):
        run.restore("a", OLD, ttl_ms=600_000, left_ms=left_ms)
    assert run.held("a").expires_in_ms > 400_000


def test_a_batch_stops_after_a_conflict_with_very_many_holders(run: Runner) -> None:
    run.restore("reader", OLD - 1, "shared", resource="busy")
    run.redis.zadd(run.key("readers", "busy"), dict.fromkeys(map(str, range(LOCK_HOLDERS_MAX)), now_ms(run) + 60_000))
    item = {"owner": "a", "grant": f"{OLD} 30000", "left_ms": 30_000, "details": ""}
    assert run.call("fence.restore_hold", "first", more_keys=["busy", "last"], items=[item] * 3) == ("ok", [2])
    assert [run.redis.exists(run.key("hold", name)) for name in ("first", "last")] == [1, 0]
