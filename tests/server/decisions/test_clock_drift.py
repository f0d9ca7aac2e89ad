"""No lock is granted again before its holder's lease has ended, however the clocks drift within what is tolerated.

Every clock shows real time times its rate. In the worst case the clock of the holder is slow, and the clocks that count
for how long locks are held back are fast.
"""

from itertools import product
from typing import NamedTuple

import pytest

from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.recovery import leases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from simpul_server.decisions.replicated.state import Cover, Generation, Node, State
from simpul_server.limits import CLOCK_DRIFT_MAX
from simpul_server.lock.holds.hold import client_ms

ME = "http://one"
TTL_S = 600
DELEGATION_S = CLUSTER_SETTINGS["delegation_ms"].default / 1000


class Rates(NamedTuple):
    holder: float
    node: float
    leader: float
    redis: float


RATES = [Rates(*each) for each in product((1 - CLOCK_DRIFT_MAX, 1 + CLOCK_DRIFT_MAX), repeat=4)]


@pytest.mark.parametrize("rates", RATES)
def test_waited_ms_never_exceeds_the_wait_on_the_clients_clock(rates: Rates) -> None:
    """The client adds `waited_ms` to the time when it sent the request, so more would lengthen its lease."""
    for real_s in (0.05, 1.0, 300.0):
        assert client_ms(real_s * rates.node) <= real_s * rates.holder * 1000


def state_of(generation: int) -> State:
    generations = [Generation(number, "why", 0, ()) for number in range(1, generation + 1)]
    return State(nodes={ME: Node("one", "disk")}, generations=generations, covers={ME: Cover(TTL_S * 1000, 1)})


def report(generation: int, old_leases_ms: int = 0) -> Report:
    return Report(ME, generation, old_leases_ms, False, "set", {}, {})


@pytest.mark.parametrize("rates", RATES)
def test_a_lease_that_a_node_reports_is_waited_for(rates: Rates, monkeypatch: pytest.MonkeyPatch) -> None:
    real_s = 0.0
    monkeypatch.setattr(leases, "steady_s", lambda: real_s * rates.node)
    granted, statuses = Leases(), NodeStatuses(lambda: real_s * rates.leader)
    granted.granted(b"lock", b"owner", 1, "exclusive", TTL_S * 1000, sent_at=0.0)
    ends_at_s = TTL_S / rates.holder
    for last_contact_s in (0.0, 200.0, 400.0):
        real_s = last_contact_s
        statuses.record(report(2, granted.left_ms()), state_of(2))
        real_s = last_contact_s + 100
        left_s = statuses.old_leases_left_ms(state_of(2)) / 1000
        assert real_s + left_s / rates.redis >= ends_at_s


@pytest.mark.parametrize("rates", RATES)
def test_the_last_lease_of_a_silent_node_is_waited_for(rates: Rates) -> None:
    real_s = 0.0
    statuses = NodeStatuses(lambda: real_s * rates.leader)
    statuses.record(report(1), state_of(1))
    ends_at_s = DELEGATION_S / rates.node + TTL_S / rates.holder
    for real_s in (0.0, 300.0, 600.0):
        left_s = statuses.old_leases_left_ms(state_of(2)) / 1000
        assert real_s + left_s / rates.redis >= ends_at_s
