"""Concurrent first uses of a topic share their attempts to send its declared settings."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from typing import Any

import pytest
from simpul import AsyncSimpul, NoAnswer, Simpul
from simpul.queue.settings_gate import SettingsGate
from simpul.transport.call import Call

from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend
from tests.harness.support import DEADLINE_S

CALLERS = 15


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class UnreachableAsyncClient(AsyncSimpul):
    """Each request fails after one second."""

    async def _call(self, call: Call, *, timeout_s: float | None = None) -> Any:
        await asyncio.sleep(1)
        raise NoAnswer("No node responds.")


@pytest.mark.parametrize("topics", [1, CALLERS])
@pytest.mark.parametrize("interval_s", [0, 0.3])
async def test_first_publishes_without_a_node_fail_after_one_to_two_timeouts(topics: int, interval_s: float) -> None:
    now = asyncio.get_running_loop().time

    async def seconds_to_fail(client: AsyncSimpul, number: int) -> float:
        await asyncio.sleep(number * interval_s)
        began_at = now()
        with pytest.raises(NoAnswer, match="No node responds"):
            await client.topic(f"t{number % topics}", max_deliveries=3).publish(number)
        return round(now() - began_at, 2)

    async with UnreachableAsyncClient() as client:
        durations = await asyncio.gather(*(seconds_to_fail(client, number) for number in range(CALLERS)))
    assert 1 <= min(durations) <= max(durations) <= 2


def test_threads_that_wait_together_share_one_failed_attempt(monkeypatch: pytest.MonkeyPatch) -> None:
    requests, together, join = [], Barrier(CALLERS, timeout=DEADLINE_S), SettingsGate.join

    class UnreachableClient(Simpul):
        def _call(self, call: Call, *, timeout_s: float | None = None) -> Any:
            requests.append(call)
            raise NoAnswer("No node responds.")

    def join_together(*arguments: Any) -> Iterator[Any]:
        flow = join(*arguments)
        together.wait()
        return flow

    monkeypatch.setattr(SettingsGate, "join", join_together)
    with UnreachableClient() as client, ThreadPoolExecutor(CALLERS) as threads:
        topic = client.topic("t", max_deliveries=3)
        for attempts in (1, 2):
            publishes = [threads.submit(topic.publish, number) for number in range(CALLERS)]
            assert {type(publish.exception()) for publish in publishes} == {NoAnswer}
            assert len(requests) == attempts
