"""Short runs against the model of a topic."""

import pytest

from tests.harness.support import RedisServer
from tests.model.topic_machine import TopicMachine
from tests.model.world import explore


@pytest.mark.slow
def test_a_topic_keeps_order_key_concurrency_and_limits_in_any_order_of_events(
    any_server: RedisServer, examples_max: int
) -> None:
    explore(TopicMachine, any_server, examples_max=examples_max)
