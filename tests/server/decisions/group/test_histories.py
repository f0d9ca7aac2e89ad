"""In every history of a replication group, no acknowledged write is lost and no last copy is overwritten."""

from random import Random

import pytest

from tests.server.decisions.group.broken_rules import BROKEN_RULES
from tests.server.decisions.group.faults import STARTS, faults, repairs
from tests.server.decisions.group.histories import explore, walk
from tests.server.decisions.group.invariants import Violation, require_recovery

SICK_DISK = "gets (slow|full)"
OTHER_KINDS = f"^(?!.*{SICK_DISK})"
LARGE_STARTS = ("empty servers with appendfsync always", "a slow replica", "a full disk")
"""A disk can be repaired at any step, which multiplies the worlds. Two faults of all kinds after all starts take hours,
so these starts get one fault, and only the shipped set-up gets a sick disk as one of two faults."""
OTHER_STARTS = [start for start in STARTS if start not in LARGE_STARTS]


@pytest.mark.parametrize("start", OTHER_STARTS)
def test_group_keeps_its_invariants_after_any_one_fault(start):
    assert explore(STARTS[start](), 1, OTHER_KINDS) > 1


@pytest.mark.parametrize("start", ["appendfsync always", "two servers", "minimum 0"])
def test_group_keeps_its_invariants_with_any_one_slow_or_full_disk(start):
    assert explore(STARTS[start](), 1, SICK_DISK) > 1


@pytest.mark.slow
@pytest.mark.parametrize("start", LARGE_STARTS)
def test_large_start_keeps_the_invariants_after_one_fault_of_any_kind(start):
    assert explore(STARTS[start](), 1) > 1


@pytest.mark.slow
@pytest.mark.release
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("start", OTHER_STARTS)
def test_group_keeps_its_invariants_after_any_two_faults(start):
    kinds = "" if start == "appendfsync always" else OTHER_KINDS
    assert explore(STARTS[start](), 2, kinds) > explore(STARTS[start](), 1, kinds)


@pytest.mark.slow
@pytest.mark.parametrize("start", STARTS)
def test_group_keeps_its_invariants_in_random_histories_of_six_faults(start):
    world = STARTS[start]()
    for seed in range(300):
        walk(world, 6, Random(seed))


@pytest.mark.slow
@pytest.mark.timeout(1200)
@pytest.mark.parametrize("name", BROKEN_RULES)
def test_enumeration_finds_a_loss_if_a_rule_of_groups_is_broken(name, monkeypatch):
    rule = BROKEN_RULES[name]
    start = STARTS[rule.start]()
    explore(start, rule.faults, rule.kinds)
    rule.apply(monkeypatch)
    with pytest.raises(Violation, match=r"acknowledged|overwritten"):
        explore(start, rule.faults, rule.kinds)


@pytest.mark.parametrize(
    ("rule", "replacement", "fault", "kinds"),
    [
        ("best_copy._has_promotion_failed", lambda *_: False, "a gets full", "power fails"),
        ("slow_disks.faster_primary", lambda *_: None, "b gets slow", ""),
        ("slow_disks.without_slow_replicas", lambda replicas, *_: list(replicas), "c gets slow", ""),
    ],
    ids=["a failed promotion is repeated", "a slow primary stays", "a slow replica stays"],
)
def test_enumeration_finds_a_disk_that_holds_up_writes(rule, replacement, fault, kinds, monkeypatch):
    start = dict(faults(STARTS["appendfsync always"]()))[f"the disk of {fault}"]()
    fault_count = 1 if kinds else 0
    explore(start, fault_count, kinds)
    monkeypatch.setattr(f"simpul_server.decisions.leader.group.core.{rule}", replacement)
    with pytest.raises(Violation, match="the disk of"):
        explore(start, fault_count, kinds)


def test_volume_that_returns_after_a_choice_with_an_old_log_is_not_overwritten():
    """All servers respond, but the only one with the latest writes has an old volume during the choice."""
    world = STARTS["one replica lags"]()
    latest = world.at("b").data
    for fault in (
        "the nodes start from an old log",
        "a restarts at once, disk snapshot",
        "b restarts at once, disk old",
    ):
        world = dict(faults(world))[fault]()
    world = world.settled()
    assert world.at("c").is_primary
    world = dict(faults(world))["b restarts at once, disk detached"]().settled()
    assert world.at("b").data == latest


def test_chosen_server_that_lost_its_unsaved_copy_does_not_stand_in_for_the_in_sync_servers():
    """The lagging replica is chosen for a full copy that is only in its memory, and then restarts."""
    world = dict(faults(STARTS["one replica lags"]()))["c restarts at once, disk current"]()
    while world.at("c").old_file is None:
        world = world.step()
    for fault in ("a restarts at once, disk current", "b restarts at once, disk old"):
        world = dict(faults(world))[fault]()
    world = world.with_server(world.at("a")._replace(data=world.at("a").data[:-1]))
    while not world.log.state.is_promoting:
        world = world.step()
    assert world.log.state.group.choice.address == "c"
    for fault in ("a restarts at once, disk empty", "c restarts at once, disk current"):
        world = dict(faults(world))[fault]()
    assert not any(server.is_primary for server in world.settled().servers)


def test_new_cluster_whose_only_member_was_emptied_waits_for_an_operator_and_then_recovers():
    """That replica has kept running, but may have lost the first fence. So empty servers do not prove a first start."""
    world = STARTS["empty servers"]()
    while not world.log.members:
        world = world.step()
    for fault in ("a full copy to b fails", "a restarts at once, disk current"):
        world = dict(faults(world))[fault]()
    world = dict(repairs(world))["b is connected again"]().settled()
    assert not any(server.is_primary for server in world.servers)
    require_recovery(world)
    world = dict(faults(world))["simpul redis failover a --accept-loss"]().settled()
    assert world.accepted_primary(world.log).address == "a"
    assert len(world.log.members) == 2
