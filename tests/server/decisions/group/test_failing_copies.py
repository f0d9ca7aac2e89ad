"""When the leader unassigns a replica whose full copies fail. The time of each pass is an argument."""

from itertools import groupby

import pytest

from simpul_server.decisions.leader.group.core.failing_copies import FailingCopies
from simpul_server.decisions.leader.group.core.roles import next_changes
from simpul_server.store.topology.group_view import UNASSIGNED
from tests.server.decisions.group.faults import STARTS

WORLD = STARTS["appendfsync always"]()
STATE = WORLD.with_server(WORLD.at("c").stopped()).settled().log.state
OTHER, PRIMARY, LINKED = WORLD.observed.views
WAITING = LINKED._replace(is_linked=False, run_id="restarted")
PASS_S = 0.5


class Leader:
    def __init__(self, other=OTHER):
        self.copies, self.other, self.replica = FailingCopies(), other, WAITING
        self._now_s, self._begun = 0.0, 0

    def run_pass(self, begun, received_bytes=0):
        """The primary has `begun` so many copies since the last pass. Returns whether the replica is unassigned."""
        self._now_s, self._begun = self._now_s + PASS_S, self._begun + begun
        replicas = self.other, self.replica._replace(received_bytes=received_bytes)
        recipients = tuple(view.address for view in replicas if view.follows == "b" and not view.is_linked)
        views = (*replicas, PRIMARY._replace(full_copies=self._begun, copy_recipients=recipients))
        self.copies.observe(views, STATE, self._now_s)
        for view, follows in next_changes(views, STATE, self.copies.paused(views, STATE, self._now_s)):
            assert view.address == "c"
            self.replica = self.replica._replace(follows=follows)
        return self.replica.follows == UNASSIGNED

    def pauses_s(self, passes):
        """Each copy fails at once."""
        states = [self.run_pass(0 if self.replica.is_unassigned else 4) for _ in range(passes)]
        return [PASS_S * len(list(run)) for is_paused, run in groupby(states) if is_paused]


def test_pause_between_failing_copies_doubles_up_to_a_minute():
    assert Leader().pauses_s(500)[:7] == [2, 4, 8, 16, 32, 60, 60]


def test_pause_is_at_most_five_seconds_while_the_minimum_needs_the_replica():
    assert Leader(OTHER._replace(has_disk_failed=True)).pauses_s(60)[:4] == [2, 4, 5, 5]


def test_single_failed_copy_and_a_long_one_cause_no_pause():
    leader = Leader()
    assert not any(leader.run_pass(begun) for begun in (0, 1, 0, 1, *[0] * 200))


def test_copy_that_receives_data_is_not_interrupted_for_the_failures_of_another_server():
    leader = Leader()
    assert not any(leader.run_pass(4, received) for received in (100, 200, 300, 300, 300))


def test_large_copy_that_fails_halfway_is_paused_just_after_a_failure():
    leader = Leader()
    attempt = [(1, 100), (0, 200), (0, 300)]
    paused = [leader.run_pass(*step) for step in [(0, 0), *attempt * 3, attempt[0]]]
    assert paused == [False] * 10 + [True]


@pytest.mark.parametrize("afterwards", [LINKED._replace(run_id="restarted"), WAITING._replace(run_id="again")])
def test_failures_are_forgotten_after_a_link_or_a_restart(afterwards):
    leader = Leader()
    leader.pauses_s(40)
    assert leader.copies.addresses == ("c",)
    leader.replica = afterwards
    assert not leader.run_pass(0)
    assert not leader.copies.addresses
