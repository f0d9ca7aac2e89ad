"""Renewals that fail are tried again after a pause, and do not end those of other locks."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from simpul import AsyncSimpul, LockLost, Simpul
from simpul.errors import LeaseUnproven

from tests.harness.support import DEADLINE_S, wait_until

TRIES_MAX = 30
"""In a lease of one second."""


class Refusing:
    """Stands between a client and its nodes, and refuses renewals as a node does that cannot ask another one."""

    def __init__(self, call: Callable[..., Any]) -> None:
        self._call = call
        self.tries = 0

    def __call__(self, call: Any, **options: Any) -> Any:
        if call.path != "/lock/renew":
            return self._call(call, **options)
        self.tries += 1
        error = LeaseUnproven("A node is silent.")
        error.retry = "later"
        raise error


@pytest.mark.slow
def test_blocking_code_pauses_between_refused_renewals(
    sp: Simpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    refusing = Refusing(sp._call)
    monkeypatch.setattr(sp, "_call", refusing)
    held = sp.lock(name(), ttl=1.0).acquire()
    assert held.lost.wait(DEADLINE_S)
    assert 2 <= refusing.tries <= TRIES_MAX


@pytest.mark.slow
def test_blocking_code_is_notified_of_a_loss_after_an_upgrade(
    sp: Simpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """An upgrade lengthens the lease, so it ends later than it would have when the first renewal failed."""
    refusing = Refusing(sp._call)
    monkeypatch.setattr(sp, "_call", refusing)
    held = sp.lock(name(), ttl=2, shared=True).acquire()
    wait_until(lambda: refusing.tries, "a refused renewal")
    held.upgrade()
    assert held.lost.wait(DEADLINE_S)


@pytest.mark.slow
async def test_async_code_pauses_between_refused_renewals(
    asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    refusing = Refusing(asp._call)
    monkeypatch.setattr(asp, "_call", refusing)
    with pytest.raises(LockLost):
        async with asp.lock(name(), ttl=1.0):
            await asyncio.Event().wait()
    assert 2 <= refusing.tries <= TRIES_MAX


@pytest.mark.slow
def test_an_error_in_the_background_ends_no_other_renewal(sp: Simpul, name: Callable[[], str]) -> None:
    """Such as a system that can start no further thread."""

    def fail() -> None:
        raise RuntimeError("can't start new thread")

    with sp.lock(name(), ttl=2) as held:
        sp._timers.at(0, fail)
        sp._renewals.do(fail)
        first_end_at = held._ends_at
        wait_until(lambda: held._ends_at > first_end_at + 1, "renewals")
