"""When a lock is renewed, and when its holder gives it up. The client's clock is moved, and the nodes are real."""

import asyncio
import os
import signal
from itertools import pairwise

import pytest
from simpul import LockLost
from simpul.common.clock import steady_s
from simpul.errors import LeaseUnproven
from simpul.transport.wire import RENEWAL_INTERVAL_S_MAX

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.forking import forks_with_threads
from tests.harness.support import DEADLINE_S, eventually, wait_until

pytestmark = pytest.mark.slow
RENEWAL_DUE_S, UNSAFE_S, PAUSE_S = LEASE_S / 3, LEASE_S * 4 / 5, RENEWAL_INTERVAL_S_MAX


def refuse_renewals(client, monkeypatch):
    """Refuses them as a node does that cannot reach another one. Returns the list of their times."""
    send, times = client._call, []

    def refusing(call, **options):
        if call.path != "/lock/renew":
            return send(call, **options)
        times.append(steady_s())
        error = LeaseUnproven("A node is silent.")
        error.retry = "later"
        raise error

    monkeypatch.setattr(client, "_call", refusing)
    return times


def wait_for_renewal(held, client_clock):
    timer, ends_at = held._renewal_timer, held._ends_at
    client_clock.advance(RENEWAL_DUE_S)
    wait_until(lambda: held._ends_at > ends_at and held._renewal_timer is not timer, "a renewal")
    held.check()


def test_lock_is_renewed_for_longer_than_its_lease_despite_errors_in_the_background(sp, nodes, name, client_clock):
    def fail():
        raise RuntimeError("can't start new thread")

    with sp.lock(lock := name(), ttl=LEASE_S) as held:
        sp._timers.at(0, fail)
        sp._renewals.do(fail)
        for _ in range(4):
            wait_for_renewal(held, client_clock)
        assert nodes[0].get(f"/lock/{lock}").json["holders"][0]["token"] == held.token
    assert nodes[0].get(f"/lock/{lock}").json["holder_count"] == 0


@pytest.mark.usefixtures("real_timeouts")
def test_lock_is_renewed_through_another_node_if_its_node_hangs(sp, nodes, name, client_clock):
    sp._nodes._current = nodes[1].url
    with sp.lock(name(), ttl=LEASE_S) as held:
        assert 3 * held._try_s <= UNSAFE_S, "a renewal that times out leaves time for other nodes"
        nodes[1].signal(signal.SIGSTOP)
        try:
            wait_for_renewal(held, client_clock)
        finally:
            nodes[1].signal(signal.SIGCONT)


def test_renewals_near_the_end_of_max_hold_come_at_a_slow_pace(sp, name, client_clock, monkeypatch):
    """Each renewal leaves the end of the lease where it is, so the next one is overdue at once."""
    held = sp.lock(name(), ttl=LEASE_S, max_hold=1.5 * LEASE_S).acquire()
    times = []
    monkeypatch.setattr(type(held), "_extend_lease", lambda _, sent_at, _ttl_ms: times.append(sent_at))
    timer = held._renewal_timer
    client_clock.advance(RENEWAL_DUE_S)
    wait_until(lambda: held._renewal_timer is not timer, "a renewal")
    assert held._renew_at() >= times[0] + PAUSE_S
    assert len(times) == 1
    client_clock.advance(UNSAFE_S - RENEWAL_DUE_S)
    assert held.lost.wait(DEADLINE_S)


@forks_with_threads
def test_forked_child_renews_its_own_locks(sp, name, client_clock):
    with sp.lock(name(), ttl=LEASE_S):
        if (child := os.fork()) == 0:
            code = 1
            try:
                with sp.lock(name(), ttl=LEASE_S) as held:
                    wait_for_renewal(held, client_clock)
                code = 0
            finally:
                os._exit(code)
        assert os.waitpid(child, 0)[1] == 0


def test_blocking_holder_is_notified_before_the_lease_ends_if_all_nodes_hang(sp, hung, name, client_clock):
    reported = []
    held = sp.lock(name(), ttl=LEASE_S, on_lost=reported.append).acquire()
    hung()
    client_clock.advance(RENEWAL_DUE_S)
    wait_until(lambda: held._end_timer, "a renewal to begin")
    client_clock.advance(UNSAFE_S - RENEWAL_DUE_S)
    assert held.lost.wait(DEADLINE_S)
    wait_until(lambda: reported, "the callback")
    for use in (held.check, held.release):
        with pytest.raises(LockLost, match="was not renewed in time"):
            use()


async def test_async_holder_is_cancelled_before_the_lease_ends_if_all_nodes_hang(asp, hung, name, client_clock):
    """The event loop's clock does not move, as when the machine was suspended."""
    with pytest.raises(LockLost, match="was not renewed in time"):
        async with asp.lock(name(), ttl=LEASE_S) as held:
            hung()
            client_clock.advance(RENEWAL_DUE_S)
            await eventually(lambda: held._renewal_task is not None, "a renewal to begin")
            client_clock.advance(UNSAFE_S - RENEWAL_DUE_S)
            await asyncio.wait_for(asyncio.Event().wait(), DEADLINE_S)
    assert asyncio.current_task().cancelling() == 0, "the task goes on"


def test_blocking_holder_pauses_between_refused_renewals_and_notices_the_loss_after_an_upgrade(
    sp, name, client_clock, monkeypatch
):
    """An upgrade lengthens the lease, so it ends later than it would have when the first renewal failed."""
    times = refuse_renewals(sp, monkeypatch)
    held = sp.lock(name(), ttl=LEASE_S, shared=True).acquire()

    def refused_after(seconds):
        timer = held._renewal_timer
        client_clock.advance(seconds)
        wait_until(lambda: held._renewal_timer is not timer, "a refused renewal")

    refused_after(RENEWAL_DUE_S)
    refused_after(PAUSE_S)
    held.upgrade()
    refused_after(UNSAFE_S - RENEWAL_DUE_S)
    assert (len(times), held.lost.is_set()) == (3, False)
    client_clock.advance(RENEWAL_DUE_S)
    assert held.lost.wait(DEADLINE_S)


async def test_async_holder_pauses_between_refused_renewals(asp, name, client_clock, monkeypatch):
    monkeypatch.setattr("simpul.lock.hold._RENEWAL_PAUSE", 0.1 / LEASE_S)
    times = refuse_renewals(asp, monkeypatch)
    async with asp.lock(name(), ttl=LEASE_S):
        client_clock.advance(RENEWAL_DUE_S)
        await eventually(lambda: len(times) >= 3, "refused renewals")
    assert min(later - earlier for earlier, later in pairwise(times)) > 0.09
