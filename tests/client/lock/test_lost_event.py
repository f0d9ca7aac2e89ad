"""`held.lost` is set however the blocking client finds the loss, also if no timer has run yet."""

import pytest
from simpul import LockLost
from simpul.common import clock
from simpul.lock.lock_admin import force_release

from tests.harness.clients.client_clock import LEASE_S


@pytest.fixture(autouse=True)
def _late_timer(monkeypatch):
    monkeypatch.setattr("simpul.blocking.held.Held._start_renewal", lambda _: None)


def test_check_that_finds_the_lease_over_sets_lost_and_calls_on_lost_once(sp, name, monkeypatch):
    monkeypatch.setattr("simpul.blocking.held.start_thread", lambda _, function, error: function(error))
    losses = []
    held = sp.lock(name(), ttl=LEASE_S, on_lost=losses.append).acquire()
    monkeypatch.setattr(clock, "moved_s", clock.moved_s + LEASE_S)
    for find_loss in (held.check, held.check, held.release):
        with pytest.raises(LockLost) as raised:
            find_loss()
        assert held.lost.is_set()
        assert losses == [raised.value]


@pytest.mark.parametrize("cause", ["time", "operator"])
def test_release_that_finds_the_loss_sets_lost_without_calling_on_lost(sp, name, monkeypatch, cause):
    """The work is over by then, and `on_lost` may end the program."""
    monkeypatch.setattr("simpul.blocking.held.start_thread", lambda *_: pytest.fail("on_lost was called"))
    held = sp.lock(name(), ttl=LEASE_S, on_lost=print).acquire()
    if cause == "time":
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + LEASE_S + 1)
    else:
        sp._call(force_release(held.names[0], "stuck"))
    with pytest.raises(LockLost):
        held.release()
    assert held.lost.is_set()
