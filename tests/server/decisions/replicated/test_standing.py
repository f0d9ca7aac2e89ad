"""The standing that is derived from the stored form of a replica."""

import msgspec
import pytest

from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.standing import Standing

STORED = {
    Standing.UNVERIFIED: ["a:1", ""],
    Standing.JOINING: ["a:1", "run", False, False, "", True],
    Standing.COMPLETE: ["a:1", "run", True],
    Standing.COMPLETE_CLOCK_AHEAD: ["a:1", "run", True, False, "", True],
    Standing.EXCUSED: ["a:1", "", False, True, ""],
    Standing.EXCUSED_WAS_COMPLETE: ["a:1", "", False, True, "run"],
}


@pytest.mark.parametrize("standing", Standing)
def test_each_standing_is_derived_from_its_stored_form(standing):
    assert msgspec.convert(STORED[standing], Replica).standing is standing


@pytest.mark.parametrize("standing", Standing)
def test_only_a_joining_replica_changes_when_it_has_caught_up(standing):
    replica = msgspec.convert(STORED[standing], Replica)
    in_sync = InSync("primary", "stream", (replica,), minimum=1)

    (caught_up,) = in_sync.with_complete([replica]).replicas

    assert caught_up.standing is (Standing.COMPLETE_CLOCK_AHEAD if standing is Standing.JOINING else standing)
    assert in_sync.with_complete([]) == in_sync
