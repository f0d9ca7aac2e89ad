"""Requests of a tenant with a quota: when they begin, and when they are refused."""

import asyncio

import pytest
import uvloop

from simpul_server.api.quotas.refusal_pace import RefusalPace
from simpul_server.api.quotas.request_pace import STEPS_PER_ITERATION, RequestPace
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Sent:
    """A request that came from a connection."""

    def __init__(self) -> None:
        self.is_abandoned = False
        self.began_s = self.refused_s = 0.0
        self.answered = asyncio.Event()

    def begin(self) -> None:
        self.began_s = steady_s()
        self.answered.set()

    def refuse(self) -> None:
        self.refused_s = steady_s()
        self.answered.set()


def _send(request: Sent, pace: RequestPace) -> None:
    if pace.allows(request):
        request.begin()


async def _answered(*requests: Sent) -> None:
    async with asyncio.timeout(10):
        for one in requests:
            await one.answered.wait()


async def test_requests_begin_at_the_rate_of_the_quota_and_the_surplus_is_refused_soon() -> None:
    pace, sent, came_s = RequestPace(100), [Sent() for _ in range(300)], steady_s()
    for one in sent:
        _send(one, pace)
    await _answered(*sent)
    begun = [one for one in sent if one.began_s]
    assert pace.refused == len(sent) - len(begun)
    assert 100 <= len(begun) <= 110
    assert begun == sorted(begun, key=lambda one: one.began_s)
    assert begun[-1].began_s - came_s > 0.9
    assert all(0 <= one.refused_s - came_s < 3 for one in sent if one not in begun)


async def test_disconnected_requests_use_no_quota() -> None:
    pace, left, last = RequestPace(10), [Sent() for _ in range(9)], Sent()
    first = Sent()
    _send(first, pace)
    for one in left:
        _send(one, pace)
        one.is_abandoned = True
    _send(last, pace)
    await _answered(last)
    assert last.began_s - first.began_s < 0.5  # and not after nine slots of 0.1 s
    assert not any(one.began_s for one in left)


async def test_burst_of_one_tenant_leaves_room_for_others_in_each_loop_iteration() -> None:
    pace, sent = RequestPace(100_000), [Sent() for _ in range(3 * STEPS_PER_ITERATION)]
    for one in sent:
        _send(one, pace)
    assert sum(one.answered.is_set() for one in sent) == STEPS_PER_ITERATION
    await asyncio.sleep(0)
    assert sum(one.answered.is_set() for one in sent) == 2 * STEPS_PER_ITERATION


async def test_lowering_the_quota_delays_queued_requests_no_longer_than_new_ones() -> None:
    pace, sent, came_s = RequestPace(300), [Sent() for _ in range(300)], steady_s()
    for one in sent:
        _send(one, pace)
    pace.change(2)
    assert pace.refused > 280
    await _answered(*sent)
    assert all(0 <= (one.began_s or one.refused_s) - came_s < 5 for one in sent)


def test_the_loop_sleeps_between_thousands_of_refusals() -> None:
    """It has timers of a millisecond or more. Shorter ones are run at once, again and again."""
    wakeups = []

    class Watched(RefusalPace):
        def _send_due(self) -> None:
            wakeups.append(1)
            super()._send_due()

    async def refuse() -> None:
        pace, last = Watched(), asyncio.Event()
        for _ in range(5_000):
            pace.call(lambda: None)
        pace.call(last.set)
        await asyncio.wait_for(last.wait(), 10)

    uvloop.run(refuse())
    assert len(wakeups) < 1_000
