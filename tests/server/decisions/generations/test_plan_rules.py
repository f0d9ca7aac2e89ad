"""The rules of the core that the scenarios of test_plan.py do not show: proposals, adoption, delays, and records."""

import pytest

from simpul_server.decisions.generations.core import plan
from simpul_server.decisions.generations.core.cause import Cause
from simpul_server.decisions.generations.core.finding import Finding, Found, of_other_fence
from simpul_server.decisions.generations.core.partition import Installation, PartitionRecord
from simpul_server.decisions.generations.core.plan import NewGeneration
from simpul_server.decisions.generations.core.records import Foreign, Records
from simpul_server.decisions.generations.core.verdict import Origin, Verdict, is_no_primary_replaced
from simpul_server.decisions.replicated.cause_flags import CauseFlags
from simpul_server.decisions.replicated.commands import AcceptedPrimary, InSync
from simpul_server.decisions.replicated.rules.generations import SKIPPED_TO_MAX
from simpul_server.decisions.replicated.state import Generation, State
from simpul_server.keys import Keys
from simpul_server.store.connection.incarnation import Incarnation

PARTITIONS = Keys("test").partitions[:3]
FIRST, SECOND, THIRD = PARTITIONS
NEW = NewGeneration(2, Cause("why"))
RESTARTED = Verdict("r", PARTITIONS, Origin(is_new=True))
SETS = (InSync("a", "data", (), 0),)


def state_in(generation, **fields):
    accepted = (AcceptedPrimary("a", "data"), AcceptedPrimary("b", "data"))
    return State(generations=[Generation(n, "why", 0, accepted) for n in range(1, generation + 1)], **fields)


@pytest.mark.parametrize(
    ("fence", "finding"),
    [
        ("5.restoring", Finding(Found.CLOSED, 5)),
        ("5.migrating", Finding(Found.OTHER_SCRIPTS, 5)),
        ("4.restoring", Finding(Found.OLDER, 4)),
        ("10.restoring", Finding(Found.NEWER, 10)),
    ],
)
def test_fence_is_classified_by_the_decided_generation(fence, finding):
    assert of_other_fence(fence, 5) == finding


@pytest.mark.parametrize(
    ("served_before", "serving", "is_none_replaced"),
    [
        pytest.param((), ("a", "b"), True, id="all accepted primaries serve"),
        pytest.param((), ("a",), False, id="an accepted primary is gone"),
        pytest.param(("a",), ("a",), True, id="it had no partitions"),
    ],
)
def test_primary_counts_as_replaced_when_it_stops_serving(served_before, serving, is_none_replaced):
    records = Records(PARTITIONS)
    records.on_all_primaries_fenced(frozenset(served_before))
    assert is_no_primary_replaced(state_in(1), records, frozenset(serving)) == is_none_replaced


# Adoption


@pytest.mark.parametrize("own_generation", [0, 1])
@pytest.mark.parametrize(
    ("found", "number"),
    [
        (5, 1_006),
        (SKIPPED_TO_MAX - 1_500, SKIPPED_TO_MAX - 999),
        (SKIPPED_TO_MAX - 500, SKIPPED_TO_MAX - 499),
        (SKIPPED_TO_MAX - 1, SKIPPED_TO_MAX),
    ],
)
def test_adoption_skips_generations_but_leaves_room_for_the_next_adoption(own_generation, found, number):
    state, records = state_in(own_generation, adopted={"theirs": 900_000}), Records(PARTITIONS)
    findings = {FIRST: Finding(Found.OTHER_CLUSTER, found, "theirs"), SECOND: Finding(Found.OTHER_CLUSTER, 1, "theirs")}
    records.on_findings(findings, state.adopted)
    new = plan.next_generation(state, records, [RESTARTED._replace(highest_generation=found)])
    assert new is not None
    assert (new.number, new.adopted_leases_ms) == (number, 900_000)


@pytest.mark.parametrize(
    ("adopted", "found", "number", "leases_ms"),
    [
        pytest.param({}, 0, 1, 0, id="new Redis"),
        pytest.param({}, 5, 6, 60_000, id="backup without an adoption"),
        pytest.param({"theirs": 900_000}, 0, 1_001, 900_000, id="adopted data was lost"),
    ],
)
def test_first_generation_waits_for_leases_that_were_granted_on_its_data(adopted, found, number, leases_ms):
    verdict = RESTARTED._replace(highest_generation=found)
    new = plan.next_generation(state_in(0, adopted=adopted), Records(PARTITIONS), [verdict])
    assert new is not None
    assert (new.number, new.adopted_leases_ms) == (number, leases_ms)


def test_data_of_a_cluster_that_is_not_adopted_gets_no_fence():
    records = Records(PARTITIONS)
    with pytest.raises(Foreign):
        records.on_findings({FIRST: Finding(Found.OTHER_CLUSTER, 5, "theirs")}, ["another"])
    assert not records[FIRST].is_outdated


# Proposals


@pytest.mark.parametrize(("losses", "is_planned"), [((), True), ((Finding(Found.MISSING),), False)])
def test_clean_restart_is_planned_unless_data_is_lost(losses, is_planned):
    verdict = Verdict("r", PARTITIONS, Origin(is_new=True, was_restarted_cleanly=True), losses=losses)
    new = plan.next_generation(state_in(1), Records(PARTITIONS), [verdict])
    assert new is not None
    assert new.is_planned == is_planned


@pytest.mark.parametrize(("has_inspected_all", "run_ids"), [(True, ["c"]), (False, ["a", "b", "c"])])
def test_earlier_primaries_stay_accepted_only_if_some_were_not_inspected(has_inspected_all, run_ids):
    inspected = [Incarnation("c", "data", "", "master", "redis 8", loading=False)]
    command = plan.proposal(state_in(1), NEW, inspected, has_inspected_all=has_inspected_all)
    assert [primary.run_id for primary in command.primaries] == run_ids


@pytest.mark.parametrize(
    ("state", "new_sets", "is_intact", "is_needed"),
    [
        pytest.param(State(), (), False, False, id="loss without replicas"),
        pytest.param(State(), SETS, False, True, id="first replicas"),
        pytest.param(State(in_sync=SETS), (), False, True, id="last replicas are gone"),
        pytest.param(State(), (), True, True, id="intact"),
    ],
)
def test_begin_generation_is_proposed_only_where_needed(state, new_sets, is_intact, is_needed):
    new = NEW._replace(is_intact=is_intact)
    assert plan.needs_begin_generation(state, new, new_sets) == is_needed


# Fences


def test_delayed_generation_removes_only_serving_fences_that_may_lack_holds():
    records = Records(PARTITIONS)
    in_order = Finding(Found.OPEN, 1)
    records.on_findings({FIRST: in_order, SECOND: Finding(Found.MISSING), THIRD: in_order}, ())
    delayed = NEW._replace(to_restore=frozenset({FIRST, SECOND}))
    assert plan.fences_to_remove(delayed, records, PARTITIONS) == [FIRST]


PENDING = PartitionRecord(installation=Installation.PENDING)


@pytest.mark.parametrize(
    ("generation", "record", "quarantine_ms"),
    [
        pytest.param(1, PENDING, 0, id="first start"),
        pytest.param(2, PENDING, 30_000, id="never had the fence"),
        pytest.param(2, PENDING.installed(2), None, id="got the fence"),
        pytest.param(2, PENDING.checked(Finding(Found.OPEN, 2)), None, id="was found with the fence"),
        pytest.param(2, PENDING.installed(2).install_reply_lost(), None, id="reply lost while scripts changed"),
    ],
)
def test_partition_emptied_after_the_check_is_fenced_only_if_it_awaits_the_fence(generation, record, quarantine_ms):
    assert plan.next_fence(state_in(generation), record, 30_000).quarantine_if_lost_ms == quarantine_ms


def test_partition_with_an_unknown_fence_is_quarantined_although_the_log_has_only_clock_jumps():
    state = State(generations=[Generation(9, "why", 0, (), stored_flags=CauseFlags(is_only_clock_jump=True))])
    assert plan.next_fence(state, PartitionRecord(found=3, needs_restoration=True), 30_000).quarantine_ms == 30_000


def test_partition_that_was_not_inspected_keeps_no_earlier_finding_and_gets_its_fence_later():
    record = PartitionRecord().checked(Finding(Found.OPEN, 1)).check_began()
    assert record.generation_began(is_inspected=False, needs_restoration=False) == PENDING


# Restorations


def test_restoration_and_quarantine_of_an_earlier_generation_do_not_count():
    restored = PartitionRecord().holds_restored().quarantine_reported(130)
    assert restored.restorations_forgotten() == PartitionRecord()


def test_partition_that_the_latest_restoration_left_out_is_not_restored():
    records = Records(PARTITIONS)
    records.on_restoration(frozenset(PARTITIONS))
    records.on_restoration(frozenset({SECOND}))
    assert records.where(lambda record: record.is_restored) == {SECOND}
