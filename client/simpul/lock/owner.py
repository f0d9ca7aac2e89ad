"""Generates the owner name under which a thread or task takes locks, unless the program names one.

Re-entry and deadlock detection need the same name for all concurrent holds and waits of a caller. But two copies of a
process, such as those restored from one snapshot, must not share a name. So the name has a random part, which is drawn
again whenever a caller with no holds or waits requests a lock.
"""

from __future__ import annotations

import math
from collections import deque
from contextvars import ContextVar
from os import urandom
from typing import Any
from weakref import WeakKeyDictionary, ref

from simpul.common.clock import steady_s
from simpul.common.owner import current_task
from simpul.error import SimpulError


class Claim:
    """One use of an owner's name: a wait for a lock, and then its hold."""

    ends_at = math.inf
    """The time, by `steady_s`, until which the wait or the hold may exist in the cluster."""
    names: tuple[str, ...] = ()
    """The locks that were granted."""
    hold: ref[Any]
    """The granted hold. The reference is weak, so that an Owner keeps no client alive."""

    def keep_until(self, time_s: float) -> None:
        self.ends_at = time_s

    def end(self) -> None:
        self.ends_at = -math.inf

    def on_failed_acquire(self, error: BaseException, ttl_s: float) -> None:
        """End the claim, unless the lock may have been granted after all.

        In that case the owner keeps its name for one lease, so that a re-entrant retry can enter that hold.
        """
        is_interrupted = not isinstance(error, Exception)
        if is_interrupted or (isinstance(error, SimpulError) and error.retry == "same-id"):
            self.keep_until(steady_s() + ttl_s)
        else:
            self.end()


class Owner:
    """The owner name of one thread or task. Only that caller uses this object, but any thread may end a claim."""

    def __init__(self, caller: str) -> None:
        self.caller = caller
        self.name = ""
        self._claims: deque[Claim] = deque()
        self.granted: dict[str, list[Claim]] = {}
        """The claims that have got a hold, by the name of the lock. Some of them may have ended."""

    def claim(self) -> Claim:
        """Begin a claim, and draw a new `name` if there is no other. The name stays until the claim ends."""
        claims = self._claims
        now = steady_s()
        while claims and claims[0].ends_at <= now:
            for name in claims.popleft().names:
                self._drop_ended(name, now)
        if claims:
            claims.rotate(-1)  # otherwise a long hold at the front would keep ended claims from being removed
        else:
            self.name = f"{self.caller}.{urandom(6).hex()}"
        claim = Claim()
        claims.append(claim)
        return claim

    def note_grant(self, claim: Claim, names: tuple[str, ...], hold: object) -> None:
        claim.hold = ref(hold)
        claim.names = names
        for name in names:
            if name in self.granted:
                self._drop_ended(name, steady_s())
            self.granted.setdefault(name, []).append(claim)

    def _drop_ended(self, name: str, now: float) -> None:
        unended = [claim for claim in self.granted.pop(name, ()) if claim.ends_at > now]
        if unended:
            self.granted[name] = unended


_of_tasks: WeakKeyDictionary[object, Owner] = WeakKeyDictionary()
_of_thread: ContextVar[Owner | None] = ContextVar("simpul_thread_owner", default=None)


def owner_of_thread(caller: str) -> Owner:
    """Return the Owner of the current thread in its current `contextvars` context.

    Each context has its own, because frameworks run the requests of many users in one thread.
    """
    owner = _of_thread.get()
    if owner is None or owner.caller != caller:
        owner = Owner(caller)
        _of_thread.set(owner)
    return owner


def owner_of_task(caller: str) -> Owner:
    """Return the Owner of the current task. Each task has its own, even if it shares a context with others."""
    task = current_task()
    owner = _of_tasks.get(task)
    if owner is None or owner.caller != caller:
        owner = _of_tasks[task] = Owner(caller)
    return owner
