"""Short runs against the model of requeues."""

import pytest

from tests.model.requeue_machine import RequeueMachine
from tests.model.world import explore


@pytest.mark.slow
def test_undeliver_of_any_messages_in_any_order_restores_the_order_of_publication(any_server, examples_max):
    explore(RequeueMachine, any_server, examples_max=examples_max)
