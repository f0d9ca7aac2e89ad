"""Histories of a replication group that have too many faults for the enumeration."""

from tests.server.decisions.group.faults import STARTS, faults, repairs
from tests.server.decisions.group.invariants import require_recovery
from tests.server.decisions.group.model import World

POWER_CUT, GRACE = "the power fails", "the grace period ends"


def at_once(world: World, *events: str) -> World:
    """The world after these faults and repairs, with no step of the recovery between them."""
    for description in events:
        world = dict([*faults(world), *repairs(world)])[description]()._replace(is_write_due=True)
    return world


def start(*addresses: str) -> list[str]:
    return [f"{address} starts, disk current" for address in addresses]


def until(world: World, is_reached) -> World:
    while not is_reached(world):
        world = world.step()
    return world


def with_unconfirmed_write(world: World) -> World:
    """The primary, b, has a write that no replica has."""
    world = at_once(world, "a lags", "c lags").step()
    assert len(world.at("b").data) > len(world.at("a").data)
    return world


def require_all_in_sync(world: World) -> None:
    require_recovery(world.settled()._replace(may_need_operator=False))


def test_old_primary_that_missed_the_grace_period_rejoins_after_another_power_cut():
    world = with_unconfirmed_write(STARTS["appendfsync always"]())
    world = at_once(world, POWER_CUT, *start("a", "c"), GRACE).settled()
    require_all_in_sync(at_once(world, *start("b"), POWER_CUT, *start("a", "b", "c")))


def test_old_primary_rejoins_after_a_failover_by_a_leader_that_has_just_started():
    world = with_unconfirmed_write(STARTS["appendfsync always"]())
    world = at_once(world, "b crashes", "a crashes", "all nodes restart", "c is connected again", *start("a")).settled()
    assert world.at("c").is_primary
    require_all_in_sync(at_once(world, *start("b")))


def test_power_cut_during_the_promotion_of_the_only_current_copy_needs_no_absent_server():
    world = at_once(STARTS["appendfsync always"](), "c crashes").settled()
    world = at_once(world, "c starts, disk old", POWER_CUT, *start("b", "c"), GRACE)
    world = until(world, lambda world: world.at("c").old_file is not None)
    world = at_once(world, "b crashes", "c crashes", *start("b", "c")).settled()
    assert world.accepted_primary(world.log) == world.at("b")


def test_replica_that_got_writes_between_the_choice_and_the_promotion_is_used():
    world = at_once(STARTS["in sync"](), "all nodes restart", "b is hidden from the leader")
    world = until(world, lambda world: world.log.state.is_promoting).settled()
    assert world.accepted_primary(world.log) == world.at("a")


def test_best_copy_is_not_promoted_once_a_member_has_got_later_writes_from_a_hidden_primary():
    world = at_once(STARTS["one replica lags"](), "a lags", "c is connected again")
    world = at_once(world, "all nodes restart", "b is hidden from the leader", GRACE)
    world = until(world, lambda world: world.log.state.is_promoting)
    assert world.log.state.group.choice.address == "c"
    world = at_once(world, "c lags", "a is connected again")._replace(is_write_due=False)
    world = until(world, lambda world: world.at("a").data == world.at("b").data)
    world = world._replace(is_write_due=True).step()
    assert not world.acknowledged.issubset(world.at("c").data)
    world = at_once(world.settled(), "c is connected again").settled()
    assert world.accepted_primary(world.log) == world.at("a")
