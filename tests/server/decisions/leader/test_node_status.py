"""How long the leader assumes old leases last: exactly for nodes that reported, and the worst case for the others."""

import pytest

from simpul_server.decisions.leader import node_status
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS, AcceptedPrimary, ChangeSetting
from simpul_server.decisions.replicated.state import LEASE_COVER_MS_DEFAULT, Cover, Generation, Node, State

ONE, TWO = "http://one", "http://two"
DELEGATION_MS = CLUSTER_SETTINGS["delegation_ms"].default
WORST_MS = DELEGATION_MS + LEASE_COVER_MS_DEFAULT


@pytest.fixture(autouse=True)
def _clocks_that_agree(monkeypatch: pytest.MonkeyPatch) -> None:
    """test_clock_drift.py has others."""
    monkeypatch.setattr(node_status, "DRIFT_FACTOR", 1.0)


class Clock:
    def __init__(self) -> None:
        self.now = 1_000.0

    def __call__(self) -> float:
        return self.now


def state_of(generation: int = 2, hold_ms: int = 0) -> State:
    return State(
        nodes={ONE: Node("one", "d1"), TWO: Node("two", "d2")},
        generations=[Generation(generation, "why", 0, (AcceptedPrimary("r", "i"),), hold_ms)],
    )


def report(node: str, generation: int = 2, old_leases_ms: int = 0, shipped: str = "set") -> Report:
    return Report(node, generation, old_leases_ms, False, shipped, {}, {})


def test_old_leases_last_as_long_as_the_nodes_reported() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE, old_leases_ms=3_000), state)
    node_statuses.record(report(TWO, old_leases_ms=0), state)
    assert node_statuses.old_leases_left_ms(state) == 3_000
    clock.now += 2
    assert node_statuses.old_leases_left_ms(state) == 1_000
    clock.now += 2
    assert node_statuses.old_leases_left_ms(state) == 0


def test_node_that_never_reported_counts_the_worst_case_from_the_start_of_the_term() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE), state)
    assert node_statuses.old_leases_left_ms(state) == WORST_MS
    clock.now += 5
    assert node_statuses.old_leases_left_ms(state) == WORST_MS - 5_000


def test_silent_node_counts_the_worst_case_from_its_last_report() -> None:
    clock, state = Clock(), state_of(generation=1)
    node_statuses = NodeStatuses(clock)
    for node in (ONE, TWO):
        node_statuses.record(report(node, generation=1), state)
    clock.now += 60
    node_statuses.record(report(TWO, generation=1), state)
    later = state_of(generation=2)
    node_statuses.record(report(ONE), later)
    assert node_statuses.old_leases_left_ms(later) == WORST_MS


def test_reports_under_an_older_generation_extend_nothing() -> None:
    """Otherwise a node that cannot catch up would extend the quarantine for as long as it tries."""
    clock, state = Clock(), state_of(generation=1)
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE, generation=1), state)
    later = state_of(generation=2)
    node_statuses.record(report(TWO), later)
    clock.now += 30
    node_statuses.record(report(ONE, generation=1), later)
    assert node_statuses.old_leases_left_ms(later) == WORST_MS - 30_000


def test_new_leader_counts_reports_of_a_generation_that_its_log_has_not_reached() -> None:
    """The response extends the delegation, because the log has reached that generation by then."""
    clock, before, state = Clock(), state_of(generation=1), state_of(generation=3)
    node_statuses = NodeStatuses(clock)
    clock.now += 1
    for node in (ONE, TWO):
        node_statuses.record(report(node), before)
    assert node_statuses.old_leases_left_ms(state) == WORST_MS


def test_longer_announced_lease_extends_the_worst_case() -> None:
    state = state_of()
    state.covers[TWO] = Cover(600_000, 7)
    node_statuses = NodeStatuses(Clock())
    node_statuses.record(report(ONE), state)
    assert node_statuses.old_leases_left_ms(state) == DELEGATION_MS + 600_000


def test_silent_node_may_still_use_a_delegation_that_was_shortened_since() -> None:
    state = state_of()
    state.settings["delegation_ms"] = 1_000
    state.delegation_longest_ms = DELEGATION_MS
    assert NodeStatuses(Clock()).old_leases_left_ms(state) == WORST_MS


def test_a_longer_delegation_counts_until_every_lease_granted_under_it_has_ended() -> None:
    clock, state = Clock(), state_of()
    state.settings["delegation_ms"], state.delegation_longest_ms, state.delegation_index = 1_000, 600_000, 7
    state.covers[TWO] = Cover(90_000, 5)
    node_statuses = NodeStatuses(clock)
    node_statuses.track_delegation(state)
    assert node_statuses.outlived_delegation(state) is None
    clock.now += 600 + 90
    node_statuses.track_delegation(state)
    assert node_statuses.outlived_delegation(state) is None
    clock.now += 0.001
    node_statuses.track_delegation(state)
    assert node_statuses.outlived_delegation(state) == ChangeSetting("delegation_ms", 1_000, expected=7)
    state.delegation_index = 9
    node_statuses.track_delegation(state)
    assert node_statuses.outlived_delegation(state) is None, "it was changed and set back meanwhile"
    state.delegation_longest_ms = 1_000
    clock.now += 1_000
    node_statuses.track_delegation(state)
    assert node_statuses.outlived_delegation(state) is None, "there is no longer one"


def test_the_leases_of_a_former_member_are_over_after_delegation_and_announced_length() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    clock.now += 5
    node_statuses.record(report(ONE), state)
    clock.now += WORST_MS / 1000
    assert not node_statuses.has_outlived_leases(ONE, state)
    assert node_statuses.has_outlived_leases(TWO, state), "it never reported"
    clock.now += 0.001
    assert node_statuses.has_outlived_leases(ONE, state)


def test_new_term_forgets_the_reports_of_the_previous_term() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    for node in (ONE, TWO):
        node_statuses.record(report(node), state)
    assert node_statuses.old_leases_left_ms(state) == 0
    clock.now += 100
    node_statuses.take_over()
    assert node_statuses.old_leases_left_ms(state) == WORST_MS


def test_leases_of_an_adopted_cluster_quarantine_locks_for_their_length() -> None:
    clock, state = Clock(), state_of(hold_ms=20_000)
    node_statuses = NodeStatuses(clock)
    clock.now += 100
    for node in (ONE, TWO):
        node_statuses.record(report(node), state)
    assert node_statuses.old_leases_left_ms(state) == 20_000, "its timer has not started"
    node_statuses.track_generation(state)
    assert node_statuses.old_leases_left_ms(state) == 20_000
    clock.now += 15
    node_statuses.track_generation(state)
    assert node_statuses.old_leases_left_ms(state) == 5_000
    node_statuses.take_over()
    for node in (ONE, TWO):
        node_statuses.record(report(node), state)
    node_statuses.track_generation(state)
    assert node_statuses.old_leases_left_ms(state) == 20_000, "each term counts from its own beginning"


def test_nodes_that_reported_recently_are_live() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE), state)
    clock.now += CLUSTER_SETTINGS["owner_silent_ms"].default / 1000
    node_statuses.record(report(TWO), state)
    assert node_statuses.live(state) == (ONE, TWO)
    clock.now += 0.001
    assert node_statuses.live(state) == (TWO,)


def test_node_without_a_redis_that_another_reaches_stops_owning_partitions() -> None:
    clock, state = Clock(), state_of()
    silent_s = CLUSTER_SETTINGS["owner_silent_ms"].default / 1000
    node_statuses = NodeStatuses(clock)

    def able(*reaching: str) -> tuple[str, ...]:
        for node in (ONE, TWO):
            node_statuses.record(connected(node, *(["r"] if node in reaching else ["other"])), state)
        node_statuses.track_redis_access(state)
        return node_statuses.able_owners(state)

    assert able() == (ONE, TWO), "nobody would do better"
    clock.now += 10 * silent_s
    assert able(ONE) == (ONE, TWO), "Redis has just been restarted"
    clock.now += silent_s
    assert able(ONE) == (ONE, TWO)
    clock.now += 0.001
    assert able(ONE) == (ONE,)
    node_statuses.take_over()
    assert able(ONE) == (ONE, TWO), "it may have reached Redis while another node led"
    state.owners = (ONE,)
    node_statuses.take_over()
    assert able(ONE) == (ONE,), "a new leader gives it nothing back"
    assert able(ONE, TWO) == (ONE, TWO)


def test_node_without_one_of_several_primaries_owns_no_partitions_unless_all_lack_one() -> None:
    clock, state = Clock(), state_of()
    state.generations = [Generation(2, "why", 0, (AcceptedPrimary("r", "i"), AcceptedPrimary("s", "j")))]
    node_statuses = NodeStatuses(clock)

    def able(of_one: str, of_two: str) -> tuple[str, ...]:
        for _ in range(2):
            node_statuses.record(connected(ONE, *of_one), state)
            node_statuses.record(connected(TWO, *of_two), state)
            node_statuses.track_redis_access(state)
            found = node_statuses.able_owners(state)
            clock.now += 4
        return found

    assert able("rs", "s") == (ONE, TWO)
    assert able("rs", "s") == (ONE,)
    assert able("r", "s") == (ONE,), "it has just lost the other one"
    assert able("r", "s") == (ONE, TWO)


def test_unregistered_node_is_not_live() -> None:
    node_statuses, state = NodeStatuses(Clock()), state_of()
    node_statuses.record(report("http://stranger"), state)
    assert node_statuses.live(state) == ()


def test_a_live_node_that_is_connected_to_redis_is_found() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE), state)
    assert node_statuses.voter_with_redis(state, (ONE, TWO), must_be_accepted=False) is None
    node_statuses.record(connected(TWO, "other"), state)
    assert node_statuses.voter_with_redis(state, (ONE, TWO), must_be_accepted=False) == TWO
    assert node_statuses.voter_with_redis(state, (ONE, TWO), must_be_accepted=True) is None
    node_statuses.record(connected(TWO, "r"), state)
    assert node_statuses.voter_with_redis(state, (ONE, TWO), must_be_accepted=True) == TWO
    clock.now += 60
    assert node_statuses.voter_with_redis(state, (ONE, TWO), must_be_accepted=True) is None


def connected(node: str, *run_ids: str) -> Report:
    return Report(node, 2, 0, False, "set", {}, {}, run_ids)


def test_new_redis_is_accepted_once_more_nodes_reach_it_than_the_old_one() -> None:
    state = state_of()
    state.nodes["http://three"] = Node("three", "d3")
    node_statuses = NodeStatuses(Clock())
    node_statuses.record(connected(ONE, "new"), state)
    assert node_statuses.opposing_nodes("new", ["new"], state) == (), "nobody speaks for the old one"
    node_statuses.record(connected(TWO, "r"), state)
    assert node_statuses.opposing_nodes("new", ["new"], state) == (TWO,), "one against one"
    node_statuses.record(connected("http://three", "r"), state)
    assert node_statuses.opposing_nodes("new", ["new"], state) == (TWO, "http://three")
    node_statuses.record(connected("http://three", "new"), state)
    assert node_statuses.opposing_nodes("new", ["new"], state) == ()


def test_other_primary_that_the_leader_also_reaches_is_no_vote_against_a_new_redis() -> None:
    state = state_of()
    node_statuses = NodeStatuses(Clock())
    node_statuses.record(connected(ONE, "r", "new"), state)
    node_statuses.record(connected(TWO, "r"), state)
    assert node_statuses.opposing_nodes("new", ["r", "new"], state) == ()


def test_nothing_is_concluded_before_every_node_had_the_time_to_report() -> None:
    clock, state = Clock(), state_of()
    node_statuses = NodeStatuses(clock)
    node_statuses.record(report(ONE), state)
    assert not node_statuses.has_waited_for_reports(state)
    node_statuses.record(report(TWO), state)
    assert node_statuses.has_waited_for_reports(state)
    node_statuses.take_over()
    clock.now += CLUSTER_SETTINGS["owner_silent_ms"].default / 1000
    assert not node_statuses.has_waited_for_reports(state)
    clock.now += 0.001
    assert node_statuses.has_waited_for_reports(state)


def test_record_returns_true_only_for_a_changed_report() -> None:
    node_statuses, state = NodeStatuses(Clock()), state_of()
    assert node_statuses.record(report(ONE), state)
    assert not node_statuses.record(report(ONE, old_leases_ms=5), state)
    assert node_statuses.record(report(ONE, shipped="other"), state)
