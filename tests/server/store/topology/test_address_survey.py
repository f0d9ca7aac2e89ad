"""What a node concludes from its new connections to a proxy that alternates between two primaries."""

from itertools import cycle, islice
from unittest.mock import Mock

import pytest

from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.durability.barrier import Copies
from simpul_server.store.durability.replication import ReplicaContacts
from simpul_server.store.topology.moving_address import MovingAddress
from simpul_server.store.topology.primary_rule import Accepted, Observation


@pytest.mark.parametrize("had_failover", [False, True])
async def test_a_copy_beside_the_accepted_primary_causes_neither_a_move_nor_a_warning(had_failover):
    primary = Observation(Incarnation("primary", "1", "", "master", "", loading=False), False, "ours", 1)
    copy = Observation(Incarnation("copy", "3", "2", "master", "", loading=False), had_failover, "ours", 1)
    servers = cycle([copy, primary])

    async def at_address(dials):
        return list(islice(servers, dials))

    link = Mock(incarnation=primary.identity, is_up=True, replica_contacts=ReplicaContacts())
    link.barrier.copies = Copies(("replica:6379",))
    address = MovingAddress(link, Mock(at_address=at_address))
    address.accepted = Accepted("ours", 1, "primary", "1", ("replica",))
    await address._check(primary.identity, dials=1)
    link.move_to.assert_not_called()
    assert not address.warning
