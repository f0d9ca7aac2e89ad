"""The millisecond in which a time ends, on a clock that stands still.

Only the clock is replaced: by a key that the test sets, far in the future so that Redis removes nothing by itself.
An exclusive lease is the expiry of its key, so its last millisecond is Redis's own.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import LuaScript
from tests.harness.support import RedisServer
from tests.lua.queue.delivery.receipt_calls import Settle, each_settle
from tests.lua.runner import COUNTER_BITS, GENERATION, Message, Runner, detail, in_redis

START_MS = 4_000_000_000_000
OLD_TOKEN = (GENERATION << COUNTER_BITS) + 1
LEASE_MS = 1_000
LEASE_ENDS_MS = in_redis(LEASE_MS)


class Clocked(Runner):
    """Scripts that read the time from a key; the caller may touch that one besides KEYS."""

    def evalsha(self, script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        return super().evalsha(_clocked(script), keys, argv)

    def _allowing(self, keys: Iterable[bytes]) -> tuple[Any, ...]:
        return super()._allowing([*keys, b"clock"])

    def at(self, after_ms: int) -> None:
        self.redis.set("clock", START_MS + after_ms)


_TIME_OF_KEY = """{
  string.sub(redis.call("GET", "clock"), 1, -4), string.sub(redis.call("GET", "clock"), -3) .. "000"
}"""


@cache
def _clocked(script: LuaScript) -> LuaScript:
    source = script.source.replace('redis.call("TIME")', _TIME_OF_KEY)
    return replace(script, source=source, sha=hashlib.sha1(source.encode(), usedforsecurity=False).hexdigest())


@pytest.fixture
def run(any_server: RedisServer) -> Clocked:
    clocked = Clocked(any_server)
    clocked.at(0)
    return clocked


@pytest.mark.parametrize("ttl_ms", [50, 51, 98, 99, 100, 12_345, 30_000, 86_400_000])
def test_renewal_returns_exactly_the_requested_ttl(run: Clocked, ttl_ms: int) -> None:
    """Through both conversions and their rounding."""
    token = run.granted("a", "shared", ttl_ms=ttl_ms)
    assert run.renew("a", token, ttl_ms).fields[0] == ttl_ms


def test_a_shared_lease_holds_in_its_last_millisecond(run: Clocked) -> None:
    mode = "shared"
    token = run.granted("a", mode, ttl_ms=LEASE_MS, request_id="r1")
    run.at(LEASE_ENDS_MS - 1)
    assert run.acquire("b").fields[-2] == 1
    assert run.holders() == {"a": token}
    assert run.granted("a", mode, ttl_ms=LEASE_MS, request_id="r1") == token
    assert run.renew("a", token, LEASE_MS).code == "ok"


@pytest.mark.parametrize("act", ["acquire", "release", "renew", "inspect", "repeat"])
def test_a_shared_lease_is_over_exactly_at_its_end(run: Clocked, act: str) -> None:
    mode = "shared"
    token = run.granted("a", mode, ttl_ms=LEASE_MS, request_id="r1")
    run.at(LEASE_ENDS_MS)
    if act == "acquire":
        assert run.acquire("b").code == "ok"
    elif act == "release":
        assert run.release("a").code == "lock_not_held"
    elif act == "renew":
        assert run.renew("a", token).code == "lock_lost"
    elif act == "inspect":
        assert run.holders() == {}
    else:
        assert run.acquire("a", mode, ttl_ms=LEASE_MS, request_id="r1").code == "lock_released"


def test_a_reader_may_come_back_exactly_at_the_end_of_its_lease(run: Clocked) -> None:
    run.granted("a", "shared", ttl_ms=LEASE_MS)
    run.granted("b", "shared", ttl_ms=9_000)
    run.at(LEASE_ENDS_MS)
    assert run.acquire("a", "shared").code == "ok"


@each_settle
def test_a_delivery_holds_in_its_last_millisecond_and_is_over_in_the_next(run: Clocked, settle: Settle) -> None:
    run.publish("a", "b")
    first, second = run.consume(2, visibility_ms=1_000)
    run.at(999)
    assert run.counts() == (0, 0, 2)
    assert settle(run, first.receipt) == "ok"
    run.at(1_001)
    assert settle(run, second.receipt) == "receipt_expired"


def test_no_message_is_delivered_while_its_delivery_holds(run: Clocked) -> None:
    """Whatever the fraction of a millisecond a delivery ends in, exactly one side has the message."""
    run.publish(*(f"m{number}" for number in range(100)))
    deliveries = run.consume(100, visibility_ms=1_000)
    run.at(1_000)
    again = {delivery.id for delivery in run.consume(100, visibility_ms=60_000)}
    for delivery in deliveries:
        expected = "receipt_superseded" if delivery.id in again else "ok"
        assert run.extend(delivery.receipt, 1) == expected


def test_a_delayed_message_is_due_at_its_time(run: Clocked) -> None:
    run.publish(*(Message(f"m{number}", delay_ms=1_000) for number in range(10)))
    run.at(999)
    assert run.consume(10) == []
    run.at(1_001)
    assert len(run.consume(10)) == 10


def test_a_renewed_lease_ends_counted_from_the_renewal(run: Clocked) -> None:
    token = run.granted("a", "shared", ttl_ms=LEASE_MS)
    run.at(600)
    run.renew("a", token, LEASE_MS)
    run.at(600 + LEASE_ENDS_MS - 1)
    assert run.holders() == {"a": token}
    run.at(600 + LEASE_ENDS_MS)
    assert run.holders() == {}


@pytest.mark.parametrize("mode", ["shared", "semaphore"])
def test_renewal_is_refused_when_less_than_the_minimum_lease_remains_of_max_hold(run: Clocked, mode: str) -> None:
    limit = 1 if mode == "semaphore" else 0
    token = run.granted("a", mode, ttl_ms=LEASE_MS, detail=detail(limit=limit, max_hold_ms=60_000))
    for at_ms in range(900, 59_950, 900):
        run.at(at_ms)
        assert run.renew("a", token).code == "ok"
    run.at(59_950)
    assert run.renew("a", token).code == "ok"
    run.at(59_951)
    before = run.snapshot()
    assert run.renew("a", token) == ("lock_hold_exceeded", [49])
    assert run.snapshot() == before


def in_quarantine(run: Clocked) -> None:
    run.install(GENERATION + 1, quarantine_ms=1_000)


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_a_quarantine_holds_in_its_last_millisecond(run: Clocked, mode: str) -> None:
    in_quarantine(run)
    run.at(999)
    assert run.check() == ("ok", [1])
    assert run.acquire("a", mode) == ("lock_quarantine", [1])
    assert run.renew("a", OLD_TOKEN) == ("lock_quarantine", [1])
    assert run.end_quarantine() == ("ok", [1])
    assert run.shorten_quarantine(1) == ("ok", [1])


@pytest.mark.parametrize("act", ["check", "exclusive", "shared", "renew", "lift", "shorten", "install"])
def test_a_quarantine_is_over_exactly_at_its_end(run: Clocked, act: str) -> None:
    in_quarantine(run)
    run.at(1_000)
    if act == "check":
        assert run.check() == ("ok", [0])
    elif act in ("exclusive", "shared"):
        assert run.acquire("a", act).code == "ok"
    elif act == "renew":
        assert run.renew("a", OLD_TOKEN).code == "lock_lost"
    elif act == "lift":
        assert run.end_quarantine() == ("ok", [0])
    elif act == "shorten":
        assert run.shorten_quarantine(0) == ("ok", [0])
    else:
        run.install(GENERATION + 2)
        assert run.check() == ("ok", [-1])


@pytest.mark.parametrize(("given_ms", "left_ms"), [(399, 399), (400, 400), (401, 400)])
def test_a_quarantine_is_shortened_to_the_millisecond_and_not_prolonged_by_one(
    run: Clocked, given_ms: int, left_ms: int
) -> None:
    in_quarantine(run)
    run.at(600)
    assert run.shorten_quarantine(given_ms) == ("ok", [left_ms])
    assert run.check() == ("ok", [left_ms])


@pytest.mark.parametrize(("given_ms", "left_ms"), [(0, 400), (400, 400), (401, 401)])
def test_of_two_quarantines_the_longer_one_counts_to_the_millisecond(run: Clocked, given_ms: int, left_ms: int) -> None:
    in_quarantine(run)
    run.at(600)
    run.install(GENERATION + 2, quarantine_ms=given_ms)
    assert run.check() == ("ok", [left_ms])


@pytest.mark.parametrize("later", ["exclusive", "shared"])
def test_a_later_shared_hold_stands_in_its_last_millisecond_and_no_longer(run: Clocked, later: str) -> None:
    run.install(GENERATION + 1, quarantine_ms=9_000)
    run.restore("a", OLD_TOKEN + 1, "shared", LEASE_MS)
    run.at(LEASE_ENDS_MS - 1)
    run.restore("a", OLD_TOKEN, later)
    assert run.holders() == {"a": OLD_TOKEN + 1}
    run.at(LEASE_ENDS_MS)
    run.restore("a", OLD_TOKEN, later)
    assert run.holders() == {"a": OLD_TOKEN}


def test_a_delivery_lasts_for_twelve_hours_at_most(run: Clocked) -> None:
    most_ms = 12 * 60 * 60 * 1000
    run.publish("a")
    receipt = run.receipt()
    assert run.extend(receipt, most_ms + 1) == "extension_too_long"
    assert run.extend(receipt, most_ms) == "ok"


def test_a_retried_claim_includes_a_letter_published_in_the_same_millisecond(run: Clocked) -> None:
    run.publish("a")
    run.hand_back(run.receipt(), reason="bad")
    claim = run.claim("dead", request_id="r1")
    assert [letter[0] for letter in claim.letters] == [b"a"]
    assert run.claim("dead", request_id="r1").letters == claim.letters


def test_a_retried_consume_returns_a_delivery_until_its_last_millisecond(run: Clocked) -> None:
    run.publish("a")
    first = run.consume(visibility_ms=1_000, request_id="r1")
    run.at(999)
    assert run.consume(visibility_ms=1_000, request_id="r1") == first != []
    run.at(1_000)
    assert run.consume(visibility_ms=1_000, request_id="r1") == []
