"""The state of Redis as operators see it. An error reply is not mistaken for data."""

from collections.abc import Iterator
from typing import Any

import pytest

from simpul_server.decisions.replicated.commands import AcceptedPrimary, RaiseGeneration
from simpul_server.decisions.status import inspection
from simpul_server.error_registry import StoreLoading
from tests.harness.in_process.fenced_redis import FencedRedis, Log
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer


@pytest.fixture
def redis(servers: dict[str, RedisServer]) -> Iterator[FencedRedis]:
    made = FencedRedis(servers[DEFAULT_FLAVOUR].port, 2)
    yield made
    made.close()


async def test_each_primary_is_shown_unless_it_is_away_or_answers_with_an_error(redis: FencedRedis) -> None:
    log, primaries = Log().found(), redis
    log.decide(RaiseGeneration(0, 1, (AcceptedPrimary("run of redis1", "data of redis1"),), "why"))
    found: Any = primaries

    async def shown() -> dict[str, inspection.RedisView | None]:
        return (await inspection.redis(found, log.machine, "replicas")).views

    one, two = (await shown()).values()
    assert one is not None
    assert two is not None
    assert (one.is_blessed, two.is_blessed, one.partitions, one.replicas) == (True, False, 32, 0)
    redis.links[0].errors["INFO"] = "LOADING Redis is loading the dataset in memory"
    redis.links[1].incarnation = None
    assert [*(await shown()).values()] == [None, None]


async def test_error_reply_is_not_mistaken_for_empty_partitions(redis: FencedRedis) -> None:
    found: Any = redis
    link: Any = redis.links[0]
    redis.be_of("ours", 3)
    partitions = await inspection.read_partitions(found, link)
    assert {one.fence.partition(".")[0] for one in partitions.values()} == {"3"}
    redis.forget(0)
    assert (await inspection.read_partitions(found, link))[0].fence == "none"
    link.errors["GET"] = "LOADING Redis is loading the dataset in memory"
    with pytest.raises(StoreLoading):
        await inspection.read_partitions(found, link)
