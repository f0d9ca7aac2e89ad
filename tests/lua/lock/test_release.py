"""lock.release: which hold ends, and who is notified."""

from typing import Any

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.store.lua_build import bundle
from tests.lua.runner import HANDED, WAKE_CHANNEL, Ending, Runner, detail, out_of_memory, published_on, waiter_of

MODES = ("exclusive", "shared")


def test_releasing_the_last_live_reader_also_removes_expired_readers(run: Runner) -> None:
    run.granted("short", "shared", ttl_ms=1_000)
    run.granted("long", "shared")
    run.pass_lease(1_000)
    run.release("long")
    assert run.kinds() == set()


@pytest.mark.parametrize("mode", MODES)
def test_a_release_that_nobody_waits_for_publishes_nothing(run: Runner, mode: str) -> None:
    with published_on(run, WAKE_CHANNEL) as woken, published_on(run, HANDED) as handed:
        run.granted("a", mode)
        run.acquire("b")
        run.release("a")
    assert (woken, handed) == ([], [])


@pytest.mark.parametrize("mode", MODES)
def test_a_refused_release_hands_nothing_over(run: Runner, mode: str) -> None:
    token = run.granted("a", mode)
    run.waiting("b")
    before = run.snapshot()
    run.release("b")
    run.release("a", token + 1)
    assert run.snapshot() == before


def test_a_retried_release_does_not_end_the_next_hold(run: Runner) -> None:
    run.granted("a")
    assert run.release("a", request_id="r1").code == "ok"
    token = run.granted("a")
    assert run.release("a", request_id="r1").code == "ok"
    assert run.holders() == {"a": token}


@pytest.mark.parametrize("request_id", ["", "r1"])
@pytest.mark.parametrize("mode", MODES)
def test_a_release_names_the_holds_whose_lease_was_long(run: Runner, mode: str, request_id: str) -> None:
    run.granted("a", mode, resource="x", ttl_ms=LEASE_MS_SHORT)
    long = run.granted("a", mode, resource="y", ttl_ms=LEASE_MS_SHORT + 1)
    _, endings = run.release_all("a", "xy", request_id=request_id)
    assert endings == [Ending("ok"), Ending("ok", long_token=b"%d" % long)]


# -- several at once


def codes(run: Runner, owner: str, names: str, *tokens: int, **args: Any) -> list[str]:
    _, endings = run.release_all(owner, names, *tokens, **args)
    return [ending.code for ending in endings]


@pytest.mark.parametrize("mode", MODES)
def test_all_holds_end_together(run: Runner, mode: str) -> None:
    tokens = run.granted_all("a", "xyz", mode)
    assert codes(run, "a", "xyz", *tokens) == ["ok"] * 3
    assert [run.holders(name) for name in "xyz"] == [{}, {}, {}]


def test_multi_lock_release_reports_each_result_and_ends_the_valid_holds(run: Runner) -> None:
    token_x, _, token_z = run.granted_all("a", "xyz")
    run.release("a", resource="y")
    assert codes(run, "a", "xyz", token_x, 1, token_z - 1) == ["ok", "lock_not_held", "token_stale"]
    assert (run.holders("x"), run.holders("z")) == ({}, {"a": token_z})


def test_multi_lock_release_keeps_the_first_lock_if_its_token_is_stale(run: Runner) -> None:
    first, second = run.granted_all("a", "xy")
    assert codes(run, "a", "xy", first - 1, second) == ["token_stale", "ok"]
    assert run.holders("x") == {"a": first}


def test_release_without_tokens_ends_every_hold_of_the_owner(run: Runner) -> None:
    run.granted("a", resource="x")
    run.granted("a", "shared", resource="y")
    run.granted("b", "shared", resource="y")
    run.granted("b", resource="z")
    assert codes(run, "a", "xyz") == ["ok", "ok", "lock_not_held"]
    assert (set(run.holders("y")), set(run.holders("z"))) == ({"b"}, {"b"})


def test_multi_lock_release_hands_each_lock_to_its_next_waiter(run: Runner) -> None:
    run.granted_all("a", "xyz")
    run.waiting("s", resource="x")
    run.wait_all("m", "yz")
    with published_on(run, HANDED) as messages:
        run.release_all("a", "xyz")
    assert messages == [f"{waiter_of(owner)} ".encode() for owner in "smm"]
    assert [list(run.holders(name)) for name in "xyz"] == [["s"], ["m"], ["m"]]


def test_multi_lock_release_notifies_nodes_when_the_remaining_readers_expire_sooner(run: Runner) -> None:
    run.granted("b", "shared", resource="x", ttl_ms=5_000)
    run.granted_all("a", "xy", "shared", ttl_ms=50_000)
    run.waiting("w", resource="x")
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release_all("a", "xy")
    assert messages == [run.key("hold", "x")]


def test_when_nothing_was_held_no_outcome_is_kept(run: Runner) -> None:
    assert codes(run, "a", "xy", request_id="r1") == ["lock_not_held"] * 2
    assert run.kinds() == set()


def test_a_retried_multi_lock_release_does_not_end_the_next_holds(run: Runner) -> None:
    run.granted_all("a", "xy", request_id="")
    assert run.release_all("a", "xy", request_id="r1") == (False, [Ending("ok")] * 2)
    _, token = run.granted_all("a", "xy", request_id="")
    assert run.release_all("a", "xy", request_id="r1") == (True, [Ending("ok")] * 2)
    assert run.holders("y") == {"a": token}


def test_a_release_of_one_lock_with_a_request_id_names_a_hold_whose_lease_was_long(run: Runner) -> None:
    token = run.granted("a", ttl_ms=LEASE_MS_SHORT + 1)
    assert run.release_all("a", ["res"], request_id="r1") == (False, [Ending("ok", -1, b"%d" % token)])


RACING_CLOCK = """
local server, ahead_s = redis, 0
local redis = setmetatable({
  call = function(command, ...)
    local reply = server.call(command, ...)
    if command == "TIME" then
      reply[1], ahead_s = tostring(reply[1] + ahead_s), ahead_s + 3600
    end
    return reply
  end,
}, { __index = redis })
"""
"""Each reading of the clock is an hour later. Up to Redis 7.0, time passes during a script."""


def test_an_entry_is_released_although_the_lease_ends_during_the_script(run: Runner) -> None:
    for _ in range(2):
        run.granted("a", "shared", detail=detail(reentrant=True))
    run.scripts = bundle._with_prelude(RACING_CLOCK, bundle.shipped()).scripts
    assert run.release("a").code == "ok"


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_a_lock_is_handed_over_when_redis_is_out_of_memory(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode)
    with out_of_memory(run):
        assert run.release("a").code == "ok"
    assert list(run.holders()) == ["b"]
