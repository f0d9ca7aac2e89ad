"""The clock and the disk of a Redis do what a fault wants of them."""

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import redis

from tests.chaos.faulty_redis import SETTABLE, FaultyRedis
from tests.chaos.world import Setup
from tests.harness.support import wait_until

WHY_NOT = Setup(redis_clock=SETTABLE).why_not
needs_faketime = pytest.mark.skipif(bool(WHY_NOT), reason=WHY_NOT or "it can be done")


@pytest.fixture
def server(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[FaultyRedis]:
    made = FaultyRedis(tmp_path / "redis", "--appendonly", "yes", clock=getattr(request, "param", ""))
    yield made
    made.kill()


def redis_time_s(client: Any) -> float:
    seconds, microseconds = client.time()
    return float(seconds + microseconds / 1_000_000)


@needs_faketime
@pytest.mark.parametrize("server", ["x3.0"], indirect=True)
def test_a_fast_clock_runs_at_its_rate(server: FaultyRedis) -> None:
    with server.start().client() as client:
        outer_began, first, inner_began = time.monotonic(), redis_time_s(client), time.monotonic()
        wait_until(lambda: redis_time_s(client) > first + 1, "a second of Redis")
        inner_s, last, outer_s = time.monotonic() - inner_began, redis_time_s(client), time.monotonic() - outer_began
    assert 2.9 * inner_s < last - first < 3.1 * outer_s


@needs_faketime
@pytest.mark.parametrize("server", [SETTABLE], indirect=True)
def test_a_clock_is_stepped_both_ways(server: FaultyRedis) -> None:
    with server.start().client() as client:
        for offset_s in (3600, -3600):
            server.set_clock(offset_s)
            # Redis looks at its clock once in a turn of its loop, which may have begun before.
            wait_until(lambda: abs(redis_time_s(client) - time.time() - offset_s) < 60, "the step")  # noqa: B023


def test_a_full_disk_refuses_writes_and_loses_nothing(server: FaultyRedis) -> None:
    with server.start().client() as client:
        client.set("before", 1)
        server.fill_disk()

        def is_refused() -> bool:
            try:
                client.set("more", 1)
            except redis.ResponseError as error:
                return "MISCONF" in str(error)
            return False

        wait_until(is_refused, "a write to be refused")
        server.free_disk()
        wait_until(lambda: not is_refused(), "a write to be taken again")
        server.kill()
        with server.start().client() as again:
            assert again.get("before") == b"1"
