"""The near cache serves no stale value in any of the scripted races."""

import pytest

from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.server.cache.near.races import SCENARIOS, play


@pytest.mark.slow
@pytest.mark.parametrize("name", SCENARIOS)
async def test_near_cache_stays_correct_in_the_race(name: str, servers: dict[str, RedisServer]) -> None:
    server = servers[DEFAULT_FLAVOUR]
    server.kept_client().flushall()
    await play(name, server)
