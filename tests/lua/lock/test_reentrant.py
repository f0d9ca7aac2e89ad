"""Reentrant holds: an owner acquires a lock several times and releases it as many times."""

from typing import Any

import pytest

from tests.lua.runner import GENERATION, QUARANTINE_MS, Reply, Runner, detail

MODES = ("exclusive", "shared", "semaphore")
each_mode = pytest.mark.parametrize("mode", MODES)


def asked(mode: str, *, reentrant: bool = True, **more: Any) -> str:
    return detail(reentrant=reentrant, limit=3 if mode == "semaphore" else 0, **more)


def enter(run: Runner, owner: str, mode: str, **args: Any) -> Reply:
    return run.acquire(owner, mode, **{"detail": asked(mode), **args})


def holds(reply: Reply) -> int:
    """The hold count in a grant."""
    assert reply.code == "ok", reply
    return int(reply.fields[3])


@each_mode
def test_release_with_all_ends_a_hold_whatever_its_count(run: Runner, mode: str) -> None:
    for _ in range(3):
        enter(run, "a", mode)
    assert run.release("a", all=1) == ("ok", [0])
    assert run.kinds() == set()


@each_mode
def test_a_hold_that_was_taken_plainly_becomes_reentrant(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, detail=asked(mode, reentrant=False) if mode == "semaphore" else "")
    again = enter(run, "a", mode)
    assert again.fields[0] == token
    assert holds(again) == 2


@each_mode
def test_entering_never_shortens_a_lease(run: Runner, mode: str) -> None:
    enter(run, "a", mode, ttl_ms=60_000)
    shorter = enter(run, "a", mode, ttl_ms=1_000)
    assert 50_000 < shorter.fields[1] <= 60_000
    assert 50_000 < run.lease_left_ms("a") <= 60_000
    assert enter(run, "a", mode, ttl_ms=90_000).fields[1] == 90_000
    assert run.lease_left_ms("a") > 80_000


@each_mode
def test_a_retried_acquire_counts_once(run: Runner, mode: str) -> None:
    enter(run, "a", mode)
    first = enter(run, "a", mode, request_id="r1")
    again = enter(run, "a", mode, request_id="r1")
    assert (again.fields[0], again.fields[2:]) == (first.fields[0], first.fields[2:])
    assert run.held("a").holds == 2


@each_mode
def test_a_retried_release_counts_once(run: Runner, mode: str) -> None:
    for _ in range(3):
        enter(run, "a", mode)
    for _ in range(2):
        assert run.release("a", request_id="r1") == ("ok", [2])
    assert run.held("a").holds == 2


@each_mode
def test_reentry_is_refused_in_quarantine(run: Runner, mode: str) -> None:
    enter(run, "a", mode)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    assert enter(run, "a", mode).code == "lock_quarantine"


@each_mode
def test_a_restored_hold_keeps_its_count(run: Runner, mode: str) -> None:
    token = enter(run, "a", mode).fields[0]
    enter(run, "a", mode)
    run.lose_everything()
    permits, limit = (1, 3) if mode == "semaphore" else (0, 0)
    assert run.restore("a", token, mode, entries=2, permits=permits, limit=limit).code == "ok"
    assert run.release("a", token) == ("ok", [1])
    assert run.release("a", token) == ("ok", [0])
