"""A server without an append-only file does not join the in-sync set of a primary that has one."""

import pytest

from simpul_server.decisions.leader.group.core.choice import next_primary
from simpul_server.decisions.leader.group.disk_watch import DiskWatch
from simpul_server.store.durability.persistence import Persistence
from simpul_server.store.durability.replica_probe import Probe, ReplicaProber
from tests.server.decisions.group.faults import STARTS

WORLD = STARTS["in sync"]()
FIRST, PRIMARY, LAST = WORLD.observed.views
IN_MEMORY = Persistence(has_file=False)


@pytest.mark.parametrize(
    ("run_id", "may_be_member"),
    [
        pytest.param(FIRST.run_id, True, id="a member, as a leader of 0.19.0 has left it"),
        pytest.param(PRIMARY.run_id, True, id="the old primary, during a failover"),
        pytest.param("another", False, id="a new process"),
    ],
)
def test_server_without_a_file_stays_in_the_set_but_does_not_join_it(run_id, may_be_member):
    probe = Probe(run_id=run_id, persistence=IN_MEMORY)
    prober = ReplicaProber(None, None, client_name="test")
    assert DiskWatch(None, prober, None).may_be_member("a", probe, WORLD.log.state) == may_be_member


def test_failover_prefers_a_member_with_a_file():
    observed = WORLD.observed._replace(views=(FIRST._replace(persistence=IN_MEMORY), LAST))
    assert next_primary(observed, WORLD.log.state) == LAST
