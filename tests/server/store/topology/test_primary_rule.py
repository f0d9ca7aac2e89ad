"""Enumerates the histories of address_model.py against the rule for accepting a primary."""

import pytest

from simpul_server.store.topology.primary_rule import Accepted, better_primary, objection
from tests.server.store.topology.address_model import Transition, World, transitions
from tests.server.store.topology.maintenance_model import MaintainedWorld

STARTS = {
    "lone": World.with_replicas(0),
    "one replica": World.with_replicas(1),
    "two replicas": World.with_replicas(2),
    "unreachable replicas": World.with_replicas(2, reachable=False),
}
PROMOTIONS = ("promote", "fail_over")


def _has_two_primaries_for_a_minute(step: Transition) -> bool:
    return step.event == "wait" and bool(step.after.rivals()) and _is_address_astray(step)


def _is_second_promotion(step: Transition) -> bool:
    was_settled = step.before.servers[step.before.intended].is_accepted
    if step.event == "move_to_copy":
        return bool(step.before.rivals())
    return step.event in PROMOTIONS and not was_settled and bool(step.after.rivals())


def _is_primary_down_beside_another(step: Transition) -> bool:
    """A restarted primary counts as down until it is accepted."""
    server = step.before.servers[step.after.intended]
    goes_down = step.history[-1][:2] in (("kill", step.after.intended), ("restart", step.after.intended))
    was_down = not server.is_accepted and not server.has_replicated and step.event != "move_to_copy"
    return (goes_down or was_down) and bool(step.after.rivals())


def _reconnects_only_to_a_rival(step: Transition) -> bool:
    reconnects = step.before.link is None or step.event in ("disconnect", "restart_node", "restart")
    is_asked = step.before.are_replicas_reachable and step.before.servers[step.after.intended].is_in_sync
    return reconnects and not is_asked and _is_address_astray(step) and bool(step.after.at_address())


def _reaches_a_detached_replica(step: Transition) -> bool:
    """One that was detached as a backup matters only if the address leads to nothing else."""
    after = step.after
    detached = [after.servers[host].detached_as for host in after.at_address()]
    return "replica" in detached or ("backup" in detached and _is_address_astray(step))


def _promotes_an_unreachable_replica_early(step: Transition) -> bool:
    return step.event in PROMOTIONS and _is_address_astray(step) and not step.after.are_replicas_reachable


def _promotes_a_replica_outside_the_set(step: Transition) -> bool:
    return step.event in PROMOTIONS and not step.before.servers[step.after.intended].is_in_sync


def _is_address_astray(step: Transition) -> bool:
    return step.after.intended not in step.after.at_address()


LOSSES = {
    "two primaries for over 60 s": _has_two_primaries_for_a_minute,
    "a second promotion before the first has settled": _is_second_promotion,
    "the right primary is down while another runs": _is_primary_down_beside_another,
    "the address leads only to a restarted server or a copy": _reconnects_only_to_a_rival,
    "a detached replica is still behind the address": _reaches_a_detached_replica,
    "the address moves late to an unreachable replica": _promotes_an_unreachable_replica_early,
    "a replica outside the set is promoted": _promotes_a_replica_outside_the_set,
}
"""The losses in docs/operate/one-address.md that this model can show. No condition reads the node's new choice."""


def stated_losses(step: Transition) -> set[str]:
    return {loss for loss, applies in LOSSES.items() if applies(step)}


LENGTHS = pytest.mark.parametrize(
    "events", [2, pytest.param(3, marks=pytest.mark.slow), pytest.param(4, marks=pytest.mark.release)]
)


@LENGTHS
@pytest.mark.parametrize("start", STARTS)
def test_no_history_misplaces_a_write_or_locks_the_primary_out_except_those_in_the_manual(start, events):
    for step in transitions(STARTS[start], events, lambda step: not stated_losses(step)):
        assert not step.after.is_write_misplaced, step.history
        assert step.after.after(("repair",)).is_write_acknowledged, step.history


@LENGTHS
@pytest.mark.parametrize("start", STARTS)
def test_a_working_primary_is_left_only_for_a_promoted_replica_and_no_refusal_outlasts_a_minute(start, events):
    for before, after, history in transitions(STARTS[start], events):
        event, *arguments = history[-1]
        is_cut = event in ("disconnect", "restart_node", "move_to_copy")
        has_restarted = event == "restart" and arguments[0] == before.link
        if after.is_primary(before.link) and not is_cut and not has_restarted and after.link != before.link:
            chosen = after.refused if after.link is None else after.link
            assert after.servers[chosen].has_replicated, history
        if after.refused is not None:
            assert after.after(("wait",)).is_write_acknowledged, history


@pytest.mark.parametrize("start", STARTS)
def test_a_primary_that_only_restarts_is_never_refused(start):
    for step in transitions(STARTS[start], 3, lambda step: not step.after.rivals() and step.after.intended == 0):
        assert step.after.refused is None, step.history


@pytest.mark.slow
@pytest.mark.parametrize("loss", LOSSES)
def test_each_loss_in_the_manual_can_happen_without_the_others(loss):
    start = STARTS["unreachable replicas" if "unreachable" in loss else "two replicas"]
    steps = transitions(start, 5, lambda step: stated_losses(step) <= {loss})
    assert any(step.after.is_write_misplaced for step in steps)


def test_a_replaced_primary_waits_unless_its_successor_responds_as_a_replica():
    replaced = STARTS["one replica"].after(("fail_over", 1), ("point_to", 0))
    assert replaced.after(("kill", 1)).refused == 0
    replaced.intended = 0
    assert replaced.after(("attach", 1)).is_write_acknowledged


def test_a_primary_that_restarts_beside_a_detached_backup_is_not_refused():
    world = STARTS["two replicas"].after(("balance_from", 0), ("detach_backup", 1), ("restart", 0, "aof"))
    assert (world.link, world.is_write_acknowledged) == (0, True)


@pytest.mark.parametrize("reachable", [True, False])
@pytest.mark.parametrize("move", ["point_to", "balance_from"])
def test_a_copy_that_had_its_own_failover_is_not_followed_while_the_set_is_intact(move, reachable):
    world = MaintainedWorld.with_replicas(1, reachable=reachable).after(("restore_and_fail_over", 2), (move, 2))
    assert (world.link, world.is_write_acknowledged) == (0, True)


@pytest.mark.parametrize("start", ["two replicas", "unreachable replicas"])
def test_the_second_of_two_promotions_is_followed(start):
    assert STARTS[start].after(("promote", 1), ("fail_over", 2)).link == 2


def test_a_promoted_replica_outside_an_intact_set_is_followed():
    assert MaintainedWorld.with_replicas(2).after(("promote_lagging", 1), ("point_to", 1)).link == 1


def test_a_successor_without_its_minimum_of_replicas_is_followed_only_when_the_address_has_left_the_primary():
    world = STARTS["two replicas"].after(("detach", 1), ("restart", 2, "rdb"))
    primary, successor, restarted = world.observe(0), world.observe(1)._replace(lacks_replicas=True), world.observe(2)
    accepted = Accepted("ours", 1, "0", world.accepted_id)
    assert better_primary(primary, [primary, successor], accepted) is None
    assert better_primary(primary, [successor], accepted) == successor
    assert better_primary(primary, [primary, successor], accepted._replace(has_unverified_replicas=True)) == successor
    assert objection(restarted, [successor], accepted, was_replaced=False, since_contact_s=0, refused_for_s=0)
