"""Short runs against the model of lock modes."""

import pytest

from tests.harness.support import RedisServer
from tests.model.modes_machine import ModesMachine
from tests.model.world import explore


@pytest.mark.slow
def test_a_lock_matches_the_model_in_all_its_modes(any_server: RedisServer, examples_max: int) -> None:
    explore(ModesMachine, any_server, examples_max=examples_max)
