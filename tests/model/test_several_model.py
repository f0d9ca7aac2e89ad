"""Short runs against the model of multi-lock requests."""

import pytest

from tests.harness.support import RedisServer
from tests.model.several_machine import SeveralMachine
from tests.model.world import explore


@pytest.mark.slow
def test_locks_are_granted_together_and_in_order_in_any_order_of_events(
    any_server: RedisServer, examples_max: int
) -> None:
    explore(SeveralMachine, any_server, examples_max=examples_max)
