"""Short runs against the model of subscriptions."""

import pytest

from tests.harness.support import RedisServer
from tests.model.fan_machine import FanMachine
from tests.model.world import explore


@pytest.mark.slow
def test_subscriptions_share_nothing_but_payloads_in_any_order_of_events(
    any_server: RedisServer, examples_max: int
) -> None:
    explore(FanMachine, any_server, examples_max=examples_max // 2)
