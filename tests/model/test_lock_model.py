"""Short runs against the model of locks."""

import pytest

from tests.harness.support import RedisServer
from tests.model.lock_machine import LockMachine
from tests.model.world import explore


@pytest.mark.slow
def test_locks_keep_their_promises_in_any_order_of_events(any_server: RedisServer, examples_max: int) -> None:
    explore(LockMachine, any_server, examples_max=examples_max)
