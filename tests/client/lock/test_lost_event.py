"""A hold counts as lost however the client finds the loss, also if no timer has run yet."""

import asyncio
import queue

import pytest
from simpul import LockLost
from simpul.common import clock
from simpul.errors import LockModeMismatch, LockNotHeld
from simpul.lock.lock_admin import force_release

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.support import DEADLINE_S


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


@pytest.mark.parametrize("change", ["upgrade", "downgrade"])
def test_mode_change_that_finds_the_loss_sets_lost_and_calls_on_lost(sp, name, change):
    losses = queue.Queue()
    held = sp.lock(name(), ttl=LEASE_S, shared=change == "upgrade", on_lost=losses.put).acquire()
    sp._call(force_release(held.names[0], "stuck"))
    with pytest.raises(LockLost):
        getattr(held, change)()
    assert held.lost.is_set()
    assert losses.get(timeout=DEADLINE_S).fields["reason"] == "stuck"
    with pytest.raises(LockLost):
        held.check()


@pytest.mark.parametrize("change", ["upgrade", "downgrade"])
async def test_async_mode_change_that_finds_the_loss_fails_check_and_the_next_renewal_cancels(asp, name, change):
    async def work():
        async with asp.lock(name(), ttl=LEASE_S, shared=change == "upgrade") as held:
            await asp._call(force_release(held.names[0], "stuck"))
            with pytest.raises(LockLost):
                await getattr(held, change)()
            with pytest.raises(LockLost):
                held.check()
            await asyncio.create_task(held._renew())
            pytest.fail("the block was not cancelled")

    with pytest.raises(LockLost, match="stuck"):
        await work()


def test_downgrade_of_a_shared_or_released_hold_does_not_set_lost(sp, name):
    with sp.lock(name(), ttl=LEASE_S, shared=True) as held, pytest.raises(LockModeMismatch):
        held.downgrade()
    with pytest.raises(LockNotHeld):
        held.downgrade()
    assert not held.lost.is_set()
