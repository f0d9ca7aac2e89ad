"""When a worker extends its deliveries, on virtual time."""

import asyncio
from itertools import pairwise
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from simpul import NoAnswer
from simpul.transport.call import Reply
from simpul.worker.pipeline import leases
from simpul.worker.pipeline.delivery import Delivery

from tests.harness.in_process.virtual_time import VirtualTime


@pytest.mark.parametrize(("visibility_s", "hung_nodes", "gap_s_max"), [(30, 2, 29), (30, 0, 10), (3600, 0, 10)])
def test_delivery_is_extended_in_time_and_at_least_every_ten_seconds(
    monkeypatch: pytest.MonkeyPatch, visibility_s: int, hung_nodes: int, gap_s_max: int
) -> None:
    async def times_of_extensions() -> list[float]:
        now = asyncio.get_running_loop().time
        monkeypatch.setattr(leases, "steady_s", now)
        monkeypatch.setattr(leases.settling, "extend", Mock())
        times, requests = [now()], []

        async def send(request: object, timeout_s: float) -> Reply:
            requests.append(request)
            if len(requests) % (hung_nodes + 1):
                await asyncio.sleep(timeout_s)
                raise NoAnswer("The node hangs.", "")
            times.append(now())
            return Reply(b'{"extended":true}', now(), False)

        delivery = Delivery(Mock(is_settled=False), "worker")
        delivery.hidden_until = now() + visibility_s
        deliveries = Mock(held={delivery}, spawn=asyncio.create_task, client=SimpleNamespace(_call=send))
        deliveries.worker.options.visibility = visibility_s
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(leases.Leases(deliveries, Mock()).renew(), 300)
        return [*times, now()]

    with asyncio.Runner(loop_factory=VirtualTime) as runner:
        times = runner.run(times_of_extensions())
    assert max(later - earlier for earlier, later in pairwise(times)) <= gap_s_max
