"""Bursts of the async client: how many requests are in flight, and when a queued one times out. On virtual time."""

import asyncio
import json
import math
from collections import defaultdict
from collections.abc import Callable
from types import SimpleNamespace

import pytest
from simpul import AsyncSimpul, NoAnswer
from simpul.aio.connections import Connections
from simpul.common import clock
from simpul.errors import StoreUnavailable
from simpul.queue.message import fetching
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed

from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
SUCCESS = (
    b'{"ok":true,"version":1,"found":true,"value":1,"source":"redis","renewed":1,"released":1,"ack":1,"granted":1}'
)


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def now() -> float:
    return asyncio.get_running_loop().time()


class Node:
    """Stands in for the connections. The shard of keys with "sick" hangs."""

    def __init__(self) -> None:
        self.takes_s: Callable[[Call], float] = lambda call: 2 if b"sick" in call.body else 0.01
        self.in_flight = self.peak = 0
        self.success = SUCCESS

    async def send(self, _url: str, call: Call, _headers: object, _connect_s: float, timeout_s: float):
        self.in_flight += 1
        self.peak = max(self.peak, self.in_flight)
        try:
            await asyncio.sleep(min(takes_s := self.takes_s(call), timeout_s))
        finally:
            self.in_flight -= 1
        if takes_s > timeout_s:
            raise ConnectionFailed(TimeoutError(), was_reused=False, was_sent=True)
        return (
            (503, None, b'{"code":"store_unavailable","retry":"later"}')
            if b"sick" in call.body
            else (200, None, self.success)
        )


@pytest.fixture
async def fake_node(monkeypatch: pytest.MonkeyPatch) -> Node:
    loop, node = asyncio.get_running_loop(), Node()
    monkeypatch.setattr(clock, "time", SimpleNamespace(monotonic=loop.time, clock_gettime=lambda _: loop.time()))
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", math.inf)
    monkeypatch.setattr(Connections, "send", node.send)
    return node


def puts(sp: AsyncSimpul, count: int) -> asyncio.Future[list[object]]:
    return asyncio.gather(*(sp.put("key", number) for number in range(count)), return_exceptions=True)


async def test_burst_stays_within_the_bound_and_may_outlast_the_timeout(fake_node: Node) -> None:
    fake_node.takes_s = lambda _: 2
    assert await puts(AsyncSimpul("n1"), 1200) == [1] * 1200
    assert fake_node.peak == 128


async def test_all_queued_calls_fail_within_the_timeout_in_an_outage(fake_node: Node) -> None:
    fake_node.takes_s, began_at, sp = lambda _: math.inf, now(), AsyncSimpul("n1,n2", max_connections=4)
    errors = await puts(sp, 100)
    assert {(type(error), error.retry) for error in errors} == {(NoAnswer, "same-id"), (NoAnswer, "later")}
    assert (now() - began_at, fake_node.peak) == (pytest.approx(10, abs=0.11), 4)
    began_at = now()
    await puts(sp.with_fail_fast(), 100)
    assert now() - began_at == pytest.approx(3)


async def test_reads_stay_within_the_bound_when_the_node_pauses(fake_node: Node) -> None:
    sp, resumes_at = AsyncSimpul("n1"), now() + 1.5
    fake_node.takes_s = lambda _: max(resumes_at - now(), 0.01)
    for _ in range(2):
        assert await asyncio.gather(*(sp.get(str(key)) for key in range(400))) == [1] * 400
    assert fake_node.peak == 128


async def test_sick_shard_fails_only_its_own_keys(fake_node: Node) -> None:
    sp, keys = AsyncSimpul("n1"), [f"{shard}{number}" for number in range(300) for shard in ("sick", "a", "b")]
    results = await asyncio.gather(*map(sp.get, keys), return_exceptions=True)
    assert results[1::3] == results[2::3] == [1] * 300
    assert all(isinstance(error, (StoreUnavailable, NoAnswer)) for error in results[::3])
    assert fake_node.peak == 128


async def test_upkeep_and_long_polls_do_not_queue_behind_short_calls(fake_node: Node) -> None:
    fake_node.takes_s, sp = lambda call: 2 * (call.path == "/cache/put"), AsyncSimpul("n1", max_connections=1)
    burst = puts(sp, 3)
    await asyncio.sleep(1)
    began_at = now()
    for path in ("/lock/acquire", "/lock/renew", "/lock/release", "/queue/ack", "/atomic"):
        await sp._call(Call(path, b'{"op":"queue.ack"}'))
    await sp._call(Call("/queue/find", b"{}", waits_s=20))
    assert now() == began_at
    await burst


async def test_lock_attempt_without_a_wait_does_not_queue_behind_waits(fake_node: Node) -> None:
    fake_node.takes_s, sp = lambda call: call.waits_s, AsyncSimpul("n1", max_connections=1)
    waits = asyncio.gather(*(sp._call(Call("/lock/acquire", b"{}", waits_s=30)) for _ in range(20)))
    await asyncio.sleep(1)
    began_at = now()
    await sp._call(Call("/lock/acquire", b"{}"))
    assert now() == began_at
    await waits


@pytest.mark.parametrize("has_failed", [False, True])
@pytest.mark.parametrize("kind", ["cached", "get_or_put"])
async def test_end_of_a_fill_lease_does_not_queue_behind_reads(fake_node: Node, kind: str, has_failed: bool) -> None:
    sp, sent_at = AsyncSimpul("n1", max_connections=4), defaultdict[str, list[float]](list)

    def record(call: Call) -> float:
        sent_at[json.loads(call.body)["key"]].append(now())
        return 0.05

    async def compute(key: str = "") -> str:
        if has_failed:
            raise LookupError
        return key

    fake_node.takes_s, fake_node.success = (
        record,
        b'{"ok":true,"version":1,"found":false,"value":null,"fill_token":"t"}',
    )
    cached = sp.cached("{key}", ttl=60, compute=3)(compute)
    calls = (cached(key) if kind == "cached" else sp.get_or_put(key, compute, ttl=60) for key in map(str, range(400)))
    await asyncio.gather(*calls, return_exceptions=True)
    assert [ended_at - read_at for read_at, ended_at in sent_at.values()] == pytest.approx([0.05] * 400)


async def test_cleanup_of_a_cancelled_fetch_does_not_queue_behind_short_calls(fake_node: Node) -> None:
    fake_node.takes_s = lambda call: call.waits_s or 2 * (call.path == "/cache/put")
    fake_node.success = b'{"version":1,"messages":[]}'
    sp = AsyncSimpul("n1", max_connections=1)
    burst, fetch = puts(sp, 3), asyncio.create_task(sp._run(fetching(sp.topic("t"), "me", 2, 20, None)))
    await asyncio.sleep(0.5)
    began_at = now()
    fetch.cancel()
    await asyncio.wait([fetch])
    assert (fetch.cancelled(), now()) == (True, began_at)
    await burst


@pytest.mark.parametrize(("takes_s", "peak"), [(0.01, 128), (2, 300)])
@pytest.mark.parametrize("call", [Call("/lock/acquire", b"{}", waits_s=30), Call("/lock/renew", b"{}")])
async def test_long_polls_and_renewals_are_bounded_unless_they_hang(
    fake_node: Node, call: Call, takes_s: float, peak: int
) -> None:
    fake_node.takes_s, sp = lambda _: takes_s, AsyncSimpul("n1")
    await asyncio.gather(*(sp._call(call) for _ in range(300)))
    assert fake_node.peak == peak


@pytest.mark.parametrize("iterations", range(4))
async def test_cancelled_calls_leak_no_slot(fake_node: Node, iterations: int) -> None:
    """The second call is cancelled in the queue, as it gets its slot, or in flight."""
    sp = AsyncSimpul("n1", max_connections=1)
    first, second, third = (asyncio.create_task(sp.put("key", 1)) for _ in range(3))
    await asyncio.sleep(0)
    first.cancel()
    for _ in range(iterations):
        await asyncio.sleep(0)
    second.cancel()
    assert (await third, fake_node.peak) == (1, 1)
