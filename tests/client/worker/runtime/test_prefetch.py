"""When a worker prefetches: the real dispatcher and tasks, with a model of a topic's backlog. On virtual time."""

import asyncio
import math
from collections.abc import Awaitable, Callable
from types import SimpleNamespace

import pytest
from msgspec import Raw
from simpul import AsyncSimpul, api_types
from simpul.common import clock
from simpul.worker.budget import Budget
from simpul.worker.pipeline.delivery import Deliveries, Delivery
from simpul.worker.pipeline.dispatcher import Dispatcher
from simpul.worker.pipeline.handler_pool import Tasks
from simpul.worker.pipeline.leases import Leases

from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
CONCURRENCY = 16
LOOPBACK_S = 0.001
UNUSED_URL = "http://127.0.0.1:1"


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture(autouse=True)
async def _client_follows_virtual_time(monkeypatch: pytest.MonkeyPatch) -> None:
    now = asyncio.get_running_loop().time
    monkeypatch.setattr(clock, "time", SimpleNamespace(clock_gettime=lambda _: now(), monotonic=now))


class Backlog:
    """Stands in for the fetcher and the settler. It has endless messages, and releases `rate` in each `per_s`."""

    recent_requeues = 0

    def __init__(self, *, rate: float = math.inf, per_s: float = 1, round_trip_s: float = LOOPBACK_S) -> None:
        self._rate, self._per_s, self._round_trip_s = rate, per_s, round_trip_s
        self._began_at = clock.steady_s()
        self._window, self._room = 0, rate
        self._delivered = self.handled = self.most_held = 0

    @property
    def elapsed_s(self) -> float:
        return clock.steady_s() - self._began_at

    async def work(self, seconds: float, job: Callable[[int], Awaitable[None]]) -> None:
        """Runs a worker, whose `job` gets the number of its message."""

        async def handle(message) -> None:
            await job(message.data)

        client = AsyncSimpul(UNUSED_URL)
        client.topic("mails").worker(concurrency=CONCURRENCY)(handle)
        self._deliveries = Deliveries(client, client._workers[0], SimpleNamespace(add=lambda *_: None))
        dispatcher = Dispatcher(self._deliveries, self, Tasks, Budget(None))
        async with asyncio.TaskGroup() as group:
            leases = Leases(self._deliveries, dispatcher.cancel)
            coroutines = [
                dispatcher.dispatch(self, leases),
                dispatcher.requeue_stuck(),
                dispatcher.watch_running(leases),
            ]
            loops = [group.create_task(coroutine) for coroutine in coroutines]
            await asyncio.sleep(seconds)
            dispatcher.handlers.end()
            for loop in loops:
                loop.cancel()

    async def fetch(self, max_messages: int) -> list[Delivery]:
        await asyncio.sleep(self._round_trip_s / 2)
        count = await self._take(max_messages)
        await asyncio.sleep(self._round_trip_s / 2)
        fetched = [self._next_delivery() for _ in range(count)]
        self._deliveries.add(fetched)
        self.most_held = max(self.most_held, len(self._deliveries.held))
        return fetched

    async def _take(self, max_messages: int) -> int:
        while True:
            if (window := int(self.elapsed_s / self._per_s)) > self._window:
                self._window, self._room = window, self._rate
            if count := int(min(max_messages, self._room)):
                self._room -= count
                return count
            await asyncio.sleep(self._per_s / 100)

    def _next_delivery(self) -> Delivery:
        self._delivered += 1
        number = str(self._delivered)
        message = api_types.Message(ts=0, data=Raw(number))
        fields = api_types.Delivery(id=number, receipt=number, attempt=1, message=message)
        delivery = Delivery(self._deliveries.worker.message_of(fields), "worker")
        delivery.hidden_until = math.inf
        return delivery

    def settle(self, delivery: Delivery, outcome: object) -> None:
        assert outcome is None
        self.handled += 1
        self._deliveries.end([delivery])

    def requeue(self, deliveries: list[Delivery]) -> None:
        self._deliveries.end(deliveries)


@pytest.mark.parametrize(
    ("rate", "per_s", "round_trip_s", "most_held"),
    [
        pytest.param(14, 1, LOOPBACK_S, 28, id="14 a second"),
        pytest.param(14, 1, 0.2, 28, id="distant worker"),
        pytest.param(4, 0.3, LOOPBACK_S, CONCURRENCY, id="small bursts"),
        pytest.param(1, 0.07, LOOPBACK_S, CONCURRENCY, id="even spacing"),
    ],
)
async def test_hung_jobs_do_not_collect_what_a_rate_releases(rate, per_s, round_trip_s, most_held):
    """The worker fills its slots. Only the request that it has sent as the stall began can bring more."""
    backlog = Backlog(rate=rate, per_s=per_s, round_trip_s=round_trip_s)

    async def send_mail(_: int) -> None:
        await asyncio.sleep(0.02 if backlog.elapsed_s < 2.9 else 60)

    await backlog.work(9, send_mail)
    assert CONCURRENCY <= backlog.most_held <= most_held


async def test_worker_prefetches_again_after_a_stall():
    backlog = Backlog(rate=200, round_trip_s=0.2)

    async def job(_: int) -> None:
        if 1 < backlog.elapsed_s < 2:
            await asyncio.sleep(3)
            backlog.most_held = 0
        await asyncio.sleep(0.02)

    await backlog.work(7, job)
    assert backlog.most_held > 4 * CONCURRENCY


@pytest.mark.parametrize("rate", [math.inf, 200])
@pytest.mark.parametrize("long_jobs", [0, 1, 8])
async def test_long_jobs_and_a_rate_do_not_keep_a_distant_worker_from_prefetching(long_jobs, rate):
    """Without prefetching, 15 round trips would bring at most 240 messages."""
    backlog = Backlog(rate=rate, round_trip_s=0.2)

    async def job(number: int) -> None:
        await asyncio.sleep(60 if number <= long_jobs else 0.02)

    await backlog.work(3, job)
    assert backlog.handled > 550


async def test_worker_that_is_never_idle_keeps_its_slots_busy():
    backlog = Backlog(round_trip_s=0.03)
    await backlog.work(1, lambda _: asyncio.sleep(0.02))
    assert backlog.handled > 0.9 * CONCURRENCY / 0.02


@pytest.mark.parametrize(("hung_jobs", "takes_s"), [(9, 1), (11, 0.3), (15, 0.15)])
async def test_hung_jobs_do_not_keep_a_worker_from_filling_its_free_slots(hung_jobs, takes_s):
    """The hung jobs alone are more than half of what a worker wants to hold at this pace.

    The worker notices within 0.2 s that no function ends.
    """
    backlog = Backlog()
    await backlog.work(10 * (takes_s + 0.25), lambda number: asyncio.sleep(60 if number <= hung_jobs else takes_s))
    assert backlog.handled >= 10 * (CONCURRENCY - hung_jobs)
