"""Each race of the near cache is lost by nobody."""

import pytest

from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.server.cache.near.races import SCENARIOS, play


@pytest.mark.slow
@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_race_is_won(name: str, servers: dict[str, RedisServer]) -> None:
    server = servers[DEFAULT_FLAVOUR]
    server.kept_client().flushall()
    await play(name, server)
