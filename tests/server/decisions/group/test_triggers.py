"""When the primary of a group is replaced, and by which server. test_histories.py checks that this is safe."""

from math import inf

import pytest

from simpul_server.decisions.leader.group.core import choice, triggers
from simpul_server.decisions.leader.group.core.no_choice import NoChoice
from simpul_server.decisions.leader.group.core.triggers import Contact, Trigger
from tests.server.decisions.group.faults import STARTS

WORLD = STARTS["in sync"]()
STATE = WORLD.log.state
FIRST, PRIMARY, LAST = WORLD.observed.views
ALL = {view.run_id for view in WORLD.observed.views}


def observing(*views):
    return WORLD.observed._replace(views=views)


@pytest.mark.parametrize(
    ("contact", "expected"),
    [
        (Contact(PRIMARY), None),
        (Contact(PRIMARY._replace(run_id="another")), Trigger.RESTARTED),
        (Contact(None, refuses_connections=True), Trigger.REFUSES),
        (Contact(None, refuses_commands=True), None),
        (Contact(None, silent_s=2.9), None),
        (Contact(None, silent_s=3), Trigger.SILENT),
    ],
)
def test_primary_is_lost_at_once_only_if_its_process_is_gone(contact, expected):
    assert triggers.why_lost(contact, (FIRST, LAST), STATE, patience_s=3) is expected


@pytest.mark.parametrize(
    ("other", "false_alarm_age_s", "factor"),
    [
        (LAST, inf, 1),
        (LAST, 599, 2),
        (LAST, 601, 1),
        (LAST._replace(awaits_copy=True), inf, 5),
        (LAST._replace(replication_id="restarted"), 1, 5),
    ],
)
def test_silent_primary_gets_longer_after_a_false_alarm_or_before_a_full_copy(other, false_alarm_age_s, factor):
    assert triggers.patience_factor(observing(FIRST, other), STATE, false_alarm_age_s=false_alarm_age_s) == factor


@pytest.mark.parametrize(
    ("fields", "is_used", "expected"),
    [
        ({"active_replicas": 1}, True, None),
        ({"active_replicas": 1, "has_disk_failed": True}, True, Trigger.DISK_FAILED),
        ({"active_replicas": 0}, True, Trigger.ALONE),
        ({"active_replicas": 1}, False, Trigger.UNREACHED),
    ],
)
def test_primary_is_impaired_without_its_disk_its_replicas_or_most_nodes(fields, is_used, expected):
    assert triggers.why_impaired([PRIMARY._replace(**fields)], STATE, do_most_nodes_use_it=is_used) is expected


@pytest.mark.parametrize(
    ("trigger", "last", "reached", "expected"),
    [
        (Trigger.DISK_FAILED, LAST, ALL, FIRST),
        (Trigger.DISK_FAILED, LAST._replace(has_disk_failed=True), ALL, None),
        (Trigger.ALONE, LAST, {PRIMARY.run_id, FIRST.run_id}, None),
        (Trigger.UNREACHED, LAST, ALL, None),
        (Trigger.UNREACHED, LAST, {LAST.run_id}, LAST),
    ],
)
def test_impaired_primary_is_replaced_only_by_a_server_that_would_do_better(trigger, last, reached, expected):
    assert triggers.better_primary(trigger, observing(FIRST, PRIMARY, last), STATE, reached) == expected


@pytest.mark.parametrize(
    ("first", "last"),
    [
        ({}, {"offset": LAST.offset + 1}),
        ({"version": "redis 10.0.0", "offset": LAST.offset + 1}, {"version": "redis 6.2.14"}),
        ({"is_backup": True, "offset": LAST.offset + 1}, {}),
        ({"has_disk_failed": True}, {}),
    ],
)
def test_successor_is_the_oldest_release_and_then_the_highest_offset(first, last):
    observed = observing(FIRST._replace(**first), LAST._replace(**last))
    assert choice.next_primary(observed, STATE).address == LAST.address


def test_lone_eligible_replica_is_not_promoted_before_it_can_have_a_replica():
    with pytest.raises(NoChoice, match="too few replicas"):
        choice.next_primary(observing(FIRST), STATE)
