"""Short runs against the model of atomic groups."""

from tests.harness.support import RedisServer
from tests.model.atomic_machine import AtomicMachine
from tests.model.world import explore


def test_groups_are_done_whole_or_not_at_all_in_any_order_of_events(any_server: RedisServer, examples_max: int) -> None:
    explore(AtomicMachine, any_server, examples_max=examples_max // 3)
