"""What nodes remember of holds that operators ended: enough, and in bounded memory."""

import pytest

from simpul_server.decisions.recovery.forced_releases import ForcedReleases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import ForceRelease, Request
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules import forced_releases
from simpul_server.error_registry import NoSuchHold
from simpul_server.keys import Keys, partition_number
from simpul_server.runtime.clock import steady_s

KEYS = Keys("test")
PARTITION = partition_number(b"r")
LOCK = KEYS.partitions[PARTITION].lock + b"r"


def force_release(machine: DecisionMachine, *tokens: int) -> None:
    index = len(machine.state.outcomes) + 1
    command = ForceRelease("r", tuple(("alice", token) for token in tokens), "host is gone")
    machine.apply(index, commands.encode(Request(f"id-{index}", command)))


def test_force_release_ends_the_remembered_lease_but_not_a_later_one() -> None:
    machine, leases = DecisionMachine(), Leases()
    ForcedReleases(machine, KEYS, leases)
    for token in (5, 7):
        leases.granted(LOCK, b"alice", token, "exclusive", 60_000, sent_at=steady_s())
        force_release(machine, 5)
        assert (leases.left_ms() > 0) is (token == 7)


def test_a_node_that_was_behind_learns_from_a_snapshot_whose_holds_were_ended() -> None:
    others, machine = DecisionMachine(), DecisionMachine()
    forced = ForcedReleases(machine, KEYS, Leases())
    for token in (5, *range(100, 100 + forced_releases.FORCED_KEPT)):
        force_release(others, token)
    machine.restore(others.save())
    assert (forced.has_ended(LOCK, 5), forced.has_ended(LOCK, 6)) == (True, False)
    with pytest.raises(NoSuchHold):  # a repeat of the oldest request must not end other holds
        forced.of_request("r", "id-1")


def test_tokens_that_are_not_remembered_any_more_prove_nothing_and_can_be_renewed() -> None:
    machine = DecisionMachine()
    force_release(machine, 10)
    for first in range(100, 100 + forced_releases.FORCED_TOKENS_KEPT, 100):
        force_release(machine, *range(first, first + 100))
    state = machine.state
    assert not forced_releases.has_ended(state, PARTITION, 10)
    assert forced_releases.may_have_ended(state, PARTITION, 10)
    assert forced_releases.has_ended(state, PARTITION, 100)
    assert not forced_releases.may_have_ended(state, PARTITION, 100 + forced_releases.FORCED_TOKENS_KEPT)
    assert not forced_releases.may_have_ended(state, PARTITION + 1, 10)
