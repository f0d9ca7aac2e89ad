"""Short runs against the model of the cache."""

import pytest

from tests.harness.support import RedisServer
from tests.model.cache_machine import CacheMachine
from tests.model.world import explore


@pytest.mark.slow
def test_reads_see_the_latest_write_in_any_order_of_events(any_server: RedisServer, examples_max: int) -> None:
    explore(CacheMachine, any_server, examples_max=examples_max)
