"""The async client far from its node: the timeouts of renewals, and the round trips of `get_many`. On virtual time."""

import asyncio
import json
import math
from contextlib import nullcontext
from types import SimpleNamespace
from typing import Any

import pytest
from simpul import AsyncSimpul
from simpul.aio.connections import Connections
from simpul.common import clock
from simpul.errors import FieldInvalid, LockLost
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed

from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
URLS = ["http://127.0.0.1:1", "http://127.0.0.1:2", "http://127.0.0.1:3"]
"""Nothing connects to them."""
KEYS = [f"key {number}" for number in range(1000)]


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class DistantNodes:
    """Stands in for the connections."""

    def __init__(self) -> None:
        self.round_trip_s = 0.2
        self.connect_s = 0.0
        """How much longer an acquire takes, because it opens the connection."""
        self.waited_ms = 0
        self.in_flight_max = math.inf
        """A tenant's quota refuses further requests."""
        self.refusals = 0
        self.value_of = str.upper
        self.refuses_keys = lambda keys: False
        self.hanging_nodes = 0
        """This many nodes stop responding, in the order in which the client tries them."""
        self._hanging_urls: set[str] = set()
        self.timeouts_s: list[float] = []
        self.in_flight = self.peak = 0

    async def send(self, url: str, call: Call, _headers: object, _connect_s: float, timeout_s: float):
        if len(self._hanging_urls) < self.hanging_nodes:
            self._hanging_urls.add(url)
        self.timeouts_s.append(timeout_s)
        takes_s = math.inf if url in self._hanging_urls else self.round_trip_s
        if call.path == "/lock/acquire":
            takes_s += self.connect_s + self.waited_ms / 1000
        if self.in_flight >= self.in_flight_max:
            self.refusals += 1
            return 429, "1", json.dumps({"code": "quota_exceeded", "retry": "later"}).encode()
        self.in_flight += 1
        self.peak = max(self.peak, self.in_flight)
        try:
            await asyncio.sleep(min(takes_s, timeout_s))
        finally:
            self.in_flight -= 1
        if takes_s > timeout_s:
            raise ConnectionFailed(TimeoutError(), was_reused=False, was_sent=True)
        status, fields = self._response(json.loads(call.body))
        return status, None, json.dumps(fields).encode()

    def _response(self, request: dict[str, Any]) -> tuple[int, dict[str, Any]]:
        if "keys" not in request:
            outcomes = dict.fromkeys(("granted", "renewed", "released"), True)
            lease = {"mode": "exclusive", "token": 1, "tokens": {"a": 1, "b": 1}, "waited_ms": self.waited_ms}
            return 200, request | outcomes | lease
        if self.refuses_keys(request["keys"]):
            return 400, {"code": "field_invalid", "field": "keys", "retry": "no"}
        return 200, {"entries": [{"found": True, "value": self.value_of(key), "version": 1} for key in request["keys"]]}


@pytest.fixture
async def distant(monkeypatch: pytest.MonkeyPatch) -> DistantNodes:
    loop, nodes = asyncio.get_running_loop(), DistantNodes()
    monkeypatch.setattr(clock, "time", SimpleNamespace(monotonic=loop.time, clock_gettime=lambda _: loop.time()))
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", math.inf)
    monkeypatch.setattr("simpul.lock.hold.random", SimpleNamespace(random=lambda: 0))  # the latest time of a renewal
    monkeypatch.setattr(Connections, "send", nodes.send)
    return nodes


@pytest.mark.parametrize("names", [["a"], ["a", "b"]])
@pytest.mark.parametrize("connect_s", [0, 0.18])
async def test_lease_of_five_round_trips_is_renewed(distant: DistantNodes, names: list[str], connect_s: float) -> None:
    distant.connect_s = connect_s
    async with AsyncSimpul(URLS) as sp, sp.locks(*names, ttl=1) as held:
        await asyncio.sleep(10)
        held.check()


async def test_renewal_timeout_follows_a_rising_latency(distant: DistantNodes) -> None:
    distant.round_trip_s = 0.01
    async with AsyncSimpul(URLS) as sp, sp.lock("a", ttl=1) as held:
        for distant.round_trip_s in (0.12, 0.2):
            await asyncio.sleep(3)
        held.check()


async def test_wait_for_a_lock_does_not_count_as_latency(distant: DistantNodes) -> None:
    distant.round_trip_s, distant.waited_ms = 0.01, 3000
    async with AsyncSimpul(URLS) as sp, sp.lock("a", ttl=1):
        await asyncio.sleep(0.5)
        assert distant.timeouts_s[-1] == pytest.approx((4 / 5 - 1 / 3) / 3, abs=0.002)


@pytest.mark.parametrize("acquire_s", [0.25, 0.4, 0.62])
async def test_hanging_node_leaves_time_for_another_after_a_slow_acquire(
    distant: DistantNodes, acquire_s: float
) -> None:
    distant.round_trip_s = acquire_s
    async with AsyncSimpul(URLS) as sp, sp.lock("a", ttl=1) as held:
        distant.round_trip_s, distant.hanging_nodes = 0.01, 1
        await asyncio.sleep(3)
        held.check()


async def test_two_hanging_nodes_leave_time_for_a_third_after_a_slow_acquire(distant: DistantNodes) -> None:
    distant.round_trip_s = 1.2
    async with AsyncSimpul(URLS) as sp, sp.lock("a", ttl=6) as held:
        distant.round_trip_s, distant.hanging_nodes = 0.24, 2
        await asyncio.sleep(12)
        held.check()


@pytest.mark.parametrize(
    ("round_trips", "hanging_nodes", "is_kept"), [(10, 0, False), (30, 0, True), (20, 1, False), (30, 1, True)]
)
async def test_lease_length_that_a_renewal_on_a_new_tls_connection_needs(
    distant: DistantNodes, round_trips: int, hanging_nodes: int, is_kept: bool
) -> None:
    """docs/operate/zones.md advises thirty round trips."""
    ttl = round_trips * distant.round_trip_s
    with nullcontext() if is_kept else pytest.raises(LockLost):
        async with AsyncSimpul(URLS) as sp, sp.lock("a", ttl=ttl):
            distant.round_trip_s *= 3  # the handshakes of TCP and TLS, and then the request
            distant.hanging_nodes = hanging_nodes
            await asyncio.sleep(2 * ttl)


async def test_get_many_of_1000_keys_takes_four_round_trips_with_four_requests_at_once(distant: DistantNodes) -> None:
    async with AsyncSimpul(URLS) as sp:
        began_at = clock.steady_s()
        values = await sp.get_many(KEYS)
        assert clock.steady_s() - began_at == pytest.approx(4 * distant.round_trip_s, abs=0.01)
    assert list(values.items()) == [(key, key.upper()) for key in KEYS]
    assert distant.peak == 4


async def test_get_many_of_large_values_sends_one_request_at_a_time(distant: DistantNodes) -> None:
    distant.value_of = lambda key: key.ljust(3000)
    async with AsyncSimpul(URLS) as sp:
        assert list(await sp.get_many(KEYS)) == KEYS
    assert distant.peak == 1


async def test_get_many_stays_sequential_for_a_minute_after_a_quota_refusal(distant: DistantNodes) -> None:
    distant.in_flight_max = 1
    async with AsyncSimpul(URLS, timeout=1) as sp:
        for _ in range(2):
            assert list(await sp.get_many(KEYS)) == KEYS
        assert distant.refusals <= 3
        distant.in_flight_max = math.inf
        await asyncio.sleep(60)
        await sp.get_many(KEYS)
    assert distant.peak == 4


async def test_concurrent_calls_of_get_many_add_only_three_requests(distant: DistantNodes) -> None:
    async with AsyncSimpul(URLS) as sp:
        await asyncio.gather(*(sp.get_many(KEYS) for _ in range(16)))
    assert distant.peak == 16 + 3


async def test_get_many_splits_concurrent_batches_that_are_too_large(distant: DistantNodes) -> None:
    distant.refuses_keys = lambda keys: KEYS[0] not in keys and len(keys) > 30
    async with AsyncSimpul(URLS) as sp:
        assert list((await sp.get_many(KEYS)).items()) == [(key, key.upper()) for key in KEYS]


async def test_failed_get_many_raises_the_plain_error_and_leaves_no_request(distant: DistantNodes) -> None:
    distant.refuses_keys = lambda keys: KEYS[250] in keys
    async with AsyncSimpul(URLS) as sp:
        with pytest.raises(FieldInvalid):
            await sp.get_many(KEYS)
        assert distant.in_flight == 0


async def test_cancelled_get_many_leaves_no_request(distant: DistantNodes) -> None:
    async with AsyncSimpul(URLS) as sp:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(sp.get_many(KEYS), 1.5 * distant.round_trip_s)
        assert (distant.peak, distant.in_flight) == (4, 0)
