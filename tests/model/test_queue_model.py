"""Short runs against the model of repeated queue requests."""

import pytest

from tests.harness.support import RedisServer
from tests.model.queue_machine import QueueMachine
from tests.model.world import explore


@pytest.mark.slow
def test_messages_are_neither_lost_nor_brought_back_in_any_order_of_events(
    any_server: RedisServer, examples_max: int
) -> None:
    explore(QueueMachine, any_server, examples_max=examples_max)
