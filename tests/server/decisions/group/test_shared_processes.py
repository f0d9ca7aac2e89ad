"""One process responds at two addresses, as when an outdated DNS entry leads to a sibling of a dead server."""

import pytest

from simpul_server.decisions.leader.group.core import choice
from simpul_server.decisions.leader.group.core.no_choice import NoChoice
from simpul_server.decisions.leader.group.core.operator_order import command_for_order
from simpul_server.error_registry import FailoverMayLoseData
from tests.server.decisions.group.faults import STARTS

WORLD = STARTS["in sync"]()
STATE = WORLD.log.state
FIRST, PRIMARY, LAST = WORLD.observed.views


def restarted(view):
    return view._replace(run_id=f"restarted {view.run_id}", follows="127.0.0.1:0")


def test_restarted_sibling_does_not_stand_in_for_a_dead_server():
    first, last = restarted(FIRST), restarted(LAST)
    observed = WORLD.observed._replace(views=(first, last._replace(address=PRIMARY.address), last))
    with pytest.raises(NoChoice, match=f"{PRIMARY.address}, {LAST.address} lead to the same server"):
        choice.next_primary(observed, STATE)


def test_former_address_of_the_primary_may_lead_to_a_server_of_the_url():
    """REDIS_URL has got other names for the same servers since the last choice."""
    views = (*map(restarted, (FIRST, PRIMARY, LAST)), restarted(PRIMARY)._replace(address="renamed:6379"))
    addresses = tuple(view.address for view in views)
    observed = WORLD.observed._replace(addresses=addresses, views=views, unlisted_addresses=(PRIMARY.address,))
    assert choice.next_primary(observed, STATE).progress == PRIMARY.progress


def test_replica_at_two_addresses_does_not_confirm_a_log_that_may_be_a_backup():
    views = (LAST._replace(address=PRIMARY.address), LAST)
    observed = WORLD.observed._replace(views=views, has_used_primary=False)
    assert choice.eligible_servers(observed, STATE) == []


def test_former_address_of_the_primary_does_not_let_a_sibling_stand_in_for_it():
    """REDIS_URL had IP addresses, and now has names. In the restart, a sibling has got the primary's IP address."""
    first, last = restarted(FIRST), restarted(LAST)
    observed = WORLD.observed._replace(
        addresses=("renamed:6379", *WORLD.observed.addresses),
        views=(first, last._replace(address=PRIMARY.address), last),
        unlisted_addresses=(PRIMARY.address,),
    )
    with pytest.raises(NoChoice, match="renamed:6379 may have a better copy"):
        choice.next_primary(observed, STATE)


def test_first_choice_waits_for_a_server_whose_address_leads_to_a_sibling():
    world = STARTS["first start"]()
    first, dead, last = world.observed.views
    observed = world.observed._replace(views=(first, last._replace(address=dead.address), last))
    with pytest.raises(NoChoice, match="lead to the same server"):
        choice.next_primary(observed, world.log.state)


def test_choice_with_a_log_that_may_be_a_backup_protects_the_writes_of_a_hidden_server():
    views = (FIRST, LAST._replace(address=PRIMARY.address), LAST)
    observed = WORLD.observed._replace(views=views, has_used_primary=False)
    assert choice.command_for(choice.next_primary(observed, STATE), observed, STATE).may_miss_writes


@pytest.mark.parametrize("named", [PRIMARY.address, LAST.address])
def test_refused_order_lists_both_addresses_of_a_process_as_overwritten(named):
    """Either may be that of the missing server, which loses its data when it returns."""
    first, last = restarted(FIRST), restarted(LAST)
    observed = WORLD.observed._replace(views=(first, last._replace(address=PRIMARY.address), last))
    with pytest.raises(FailoverMayLoseData) as refusal:
        command_for_order(observed, STATE, named, accepts_loss=False)
    assert {PRIMARY.address, LAST.address} <= set(refusal.value.fields["overwritten"].split(", "))
