"""A fill that outlasts its lease is stored, unless its cache key was written or removed since the grant."""

from collections.abc import Callable

import pytest

from simpul_server.limits import FILL_TOKEN_MS
from tests.lua.runner import Runner

LEASE_MS = 5_000


def expired_lease(run: Runner, nonce: str = "a1") -> str:
    token = run.granted_fill("a", fill_ms=LEASE_MS, nonce=nonce)
    run.pass_time(LEASE_MS + 1)
    return token


def store(run: Runner, token: str) -> str:
    return run.put_with_options("a", token.encode(), fill_token=token).code


def refresh(run: Runner) -> str:
    reply = run.call("cache.get_or_lease", "a", fill_ms=LEASE_MS, stale_ms=0, nonce="c3", early=1, refresh=1)
    return str(reply.fields[4].decode())


HARMLESS: dict[str, Callable[[Runner], object]] = {
    "nothing": lambda _: None,
    "later_lease": lambda run: run.granted_fill("a", nonce="b2"),
    "later_leases_expire": lambda run: [expired_lease(run, nonce) for nonce in ("b2", "c3")],
    "later_fill_fails": lambda run: run.invalidate("a", fill_token=run.granted_fill("a", nonce="b2")),
}
OUTDATING: dict[str, Callable[[Runner], object]] = {
    "removal": lambda run: run.invalidate("a"),
    "removal_and_later_lease": lambda run: (run.invalidate("a"), run.granted_fill("a", nonce="b2")),
    "removal_by_prefix": lambda run: run.remove_up_to_version("a"),
    "put_that_has_expired": lambda run: (run.put("a", ttl_ms=1), run.pass_time(2)),
    "later_fill": lambda run: store(run, run.granted_fill("a", nonce="b2")),
    "refresh": refresh,
    "later_lease_and_refresh": lambda run: (expired_lease(run, "b2"), refresh(run)),
    "token_expires": lambda run: run.pass_time(FILL_TOKEN_MS),
}


@pytest.mark.parametrize("meanwhile", HARMLESS.values(), ids=HARMLESS)
def test_slow_fill_is_stored_if_its_key_is_unchanged(run: Runner, meanwhile: Callable[[Runner], object]) -> None:
    token = expired_lease(run)
    meanwhile(run)
    assert store(run, token) == "ok"


@pytest.mark.parametrize("meanwhile", OUTDATING.values(), ids=OUTDATING)
def test_slow_fill_is_refused_after_a_change_of_its_key(run: Runner, meanwhile: Callable[[Runner], object]) -> None:
    token = expired_lease(run)
    meanwhile(run)
    assert store(run, token) == "fill_superseded"


def test_slow_fill_that_is_stored_first_supersedes_the_later_one(run: Runner) -> None:
    slow, later = expired_lease(run), run.granted_fill("a", nonce="b2")
    assert (store(run, slow), store(run, later)) == ("ok", "fill_superseded")


def test_slow_fill_cannot_release_the_lease_of_a_later_caller(run: Runner) -> None:
    slow = expired_lease(run)
    run.granted_fill("a", nonce="b2")
    assert run.invalidate("a", fill_token=slow).code == "fill_superseded"
    assert run.get_or_lease("a").fields[1] == b"filling"


def test_slow_fills_after_an_abandoned_refresh_are_stored(run: Runner) -> None:
    refresh(run)
    run.pass_time(LEASE_MS + 1)
    slow = expired_lease(run)
    run.granted_fill("a", nonce="b2")
    assert store(run, slow) == "ok"


def test_slow_refresh_is_stored_after_the_old_value_has_expired(run: Runner) -> None:
    run.put("a", ttl_ms=2 * LEASE_MS)
    token = refresh(run)
    run.pass_time(3 * LEASE_MS)
    assert run.get_or_lease("a", fill_ms=0).fields[1] == b"none"
    assert store(run, token) == "ok"
