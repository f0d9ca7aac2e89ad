"""What the leader logs of the replicas' disks."""

import msgspec

from simpul_server.decisions.leader.group.disk_watch import DiskWatch
from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.state import State
from simpul_server.store.durability.replication import Replication

FIELDS_OF_0_18 = 6


def test_set_below_the_minimum_also_differs_for_a_leader_that_cannot_read_the_flag():
    """Such a leader would otherwise keep the set, and the upgraded nodes would refuse writes for ever."""
    working = InSync("primary", "stream", (Replica("b:6379", "replica", is_complete=True),), minimum=1)
    without_replicas = Replication(0, {}, {}, frozenset())
    blocked = DiskWatch(None, None, None).with_disk_state(working, without_replicas, State(in_sync=(working,)))
    assert blocked.is_below_minimum
    assert msgspec.structs.astuple(blocked)[:FIELDS_OF_0_18] != msgspec.structs.astuple(working)[:FIELDS_OF_0_18]
