"""`rate_limit` and `rate_limits` in both clients. The server's tests have the rules of the window."""

import asyncio
import json
from collections.abc import Callable
from uuid import uuid4

import httpx2
import pytest
from simpul import AsyncSimpul, RateLimit, RateLimitsVerdict, RateVerdict, Simpul
from simpul.errors import FieldInvalid
from simpul.transport.flow_driver import Sleep

from tests.client.either_client import done
from tests.harness.support import DEADLINE_S
from tests.typescript import package

DAY_S = 86400
ODD_KEYS = [
    "",
    "a\tb",
    "a\nb",
    "a?b",
    "\x00\x85",
    "{}{\t",
    "a\ud800",
    "\ufeff\udc00\t",
    "x" * 512,
    "x" * 513,
    "x" * 514,
]
ODD_KEYS += ["é" * 256, "é" * 257, "x" + "😀" * 200, "x" * 299 + "\ud800" * 99]


def test_verdict_has_what_is_left_and_when_to_retry(sp: Simpul, name: Callable[[], str]) -> None:
    key = name()
    verdicts = [sp.rate_limit(key, limit=5, per=DAY_S, cost=3, request_id=key) for _ in range(2)]
    assert verdicts == [RateVerdict(allowed=True, remaining=2, retry_after=0)] * 2
    refused = sp.rate_limit(key, limit=5, per=DAY_S, cost=3)
    assert (bool(refused), refused.remaining, round(refused.retry_after / DAY_S)) == (False, 2, 1)
    assert sp.rate_limit(key, limit=6, per=DAY_S, cost=0).remaining == 3
    with pytest.raises(FieldInvalid, match="cost"):
        sp.rate_limit(key, limit=5, per=DAY_S, cost=6)


@pytest.fixture
def slept_days(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Records the sleeps for reservations, and skips them."""
    days = []

    def sleep(seconds: float) -> Sleep:
        days.append(round(seconds / DAY_S))
        return Sleep(0)

    monkeypatch.setattr("simpul.cache.rate_limit.Sleep", sleep)
    return days


async def test_several_limits_wait_for_the_latest_and_are_reset_by_name(client, name, slept_days) -> None:
    key, limits = name(), [RateLimit(3, per=DAY_S), RateLimit(10, per=2 * DAY_S, cost=6, name="to\tkens")]
    verdicts = [await done(client.rate_limits(key, iter(limits), request_id=key)) for _ in range(2)]
    assert verdicts == [RateLimitsVerdict(allowed=True, remaining=[2, 4], retry_after=0)] * 2
    refused = await done(client.rate_limits(key, limits, wait=DAY_S))
    assert (bool(refused), refused.remaining, round(refused.retry_after / DAY_S)) == (False, [2, 4], 2)
    assert (bool(await done(client.rate_limits(key, limits, wait=None))), slept_days) == (True, [2])
    resets = [await done(client.reset_rate_limit(key, per=2 * DAY_S, name=named)) for named in (None, "to\tkens") * 2]
    assert resets == [False, True, False, False]


@pytest.mark.parametrize("limits", [RateLimit(1, per=1), [(1, 60)], {"limit": 1}])
def test_limits_of_another_type_are_explained(sp: Simpul, limits) -> None:
    with pytest.raises(TypeError, match=r"limits: .*RateLimit\("):
        sp.rate_limits("a", limits)


def test_a_call_takes_one_to_eight_limits(sp: Simpul, name: Callable[[], str]) -> None:
    limits = [RateLimit(1, per=seconds) for seconds in range(1, 10)]
    assert sp.rate_limits(name(), limits[:8])
    for refused in ([], limits):
        with pytest.raises(FieldInvalid, match="limits"):
            sp.rate_limits(name(), refused)


def test_unlimited_wait_is_refused_beyond_31_days(sp: Simpul, name, slept_days) -> None:
    first, second = name(), name()
    for allowed in (True, True, False):
        assert sp.rate_limit(first, limit=1, per=20 * DAY_S, wait=None).allowed is allowed
        assert sp.rate_limits(second, [RateLimit(1, per=20 * DAY_S)], wait=None).allowed is allowed


async def test_waiting_call_sleeps_until_its_reservation_and_a_reset_forgets_it(client, name, slept_days) -> None:
    key = name() + "\t"
    waits = (DAY_S, 2 * DAY_S, 1.5 * DAY_S, None)
    verdicts = [await done(client.rate_limit(key, limit=1, per=DAY_S, wait=wait)) for wait in waits]
    assert (list(map(bool, verdicts)), slept_days) == ([True, True, False, True], [1, 2])
    await done(client.reset_rate_limit(key, per=60))
    assert not await done(client.rate_limit(key, limit=1, per=DAY_S))
    await done(client.reset_rate_limit(key, per=DAY_S))
    assert await done(client.rate_limit(key, limit=1, per=DAY_S))


async def test_concurrent_calls_share_the_limit(asp: AsyncSimpul, name: Callable[[], str]) -> None:
    key = name()
    assert sum(map(bool, await asyncio.gather(*(asp.rate_limit(key, limit=7, per=DAY_S) for _ in range(20))))) == 7


def test_any_text_is_a_key_with_its_own_count(sp: Simpul) -> None:
    assert all(sp.rate_limit(key, limit=1, per=DAY_S) for key in ODD_KEYS)
    assert not any(sp.rate_limit(key, limit=1, per=DAY_S) for key in ODD_KEYS)


def test_key_that_nodes_accept_shares_its_count_with_http_callers(sp: Simpul, urls: list[str]) -> None:
    for key in ("ü" * 256, "100%#\u2028", uuid4()):
        assert sp.rate_limit(key, limit=1, per=DAY_S)
        request = {"key": str(key), "limit": 1, "per_ms": DAY_S * 1000}
        response = httpx2.post(f"{urls[0]}/cache/rate-limit", json=request, timeout=DEADLINE_S, trust_env=False)
        assert response.json()["allowed"] is False


@pytest.mark.slow
def test_python_and_typescript_share_the_count_of_any_key(sp: Simpul, urls: list[str]) -> None:
    program = """
        const { Simpul } = await import("./dist/index.js");
        const [urls, keys, perMs] = JSON.parse(process.argv[1]);
        const sp = new Simpul({ urls });
        for (const key of keys) console.log((await sp.rateLimit(key, { limit: 5, perMs })).remaining);
        await sp.close();
    """
    assert all(sp.rate_limit(key, limit=5, per=3600) for key in ODD_KEYS)
    arguments = json.dumps([urls, ODD_KEYS, 3_600_000])
    printed = package.run("node", "--input-type=module", "-e", program, arguments, cwd=package.built())
    assert printed.split() == ["3"] * len(ODD_KEYS)
