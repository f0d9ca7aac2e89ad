"""The owner under which a thread or task takes locks, unless the program names one.

Re-entry and the detection of deadlocks need one name across all holds and waits of a caller. But two copies of a
process, as from a snapshot, must not share a name. So its random part is drawn whenever the caller begins with none.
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
    """Until when nodes may have the wait or the hold, by `steady_s`."""
    names: tuple[str, ...] = ()
    """The locks that were granted."""
    hold: ref[Any]
    """Weak, so that an owner keeps no client alive."""

    def keep_until(self, time_s: float) -> None:
        self.ends_at = time_s

    def end(self) -> None:
        self.ends_at = -math.inf

    def on_failed_acquire(self, error: BaseException, ttl_s: float) -> None:
        """After an unknown outcome the name stays, so that a re-entrant retry joins what may have been granted."""
        is_interrupted = not isinstance(error, Exception)
        if is_interrupted or (isinstance(error, SimpulError) and error.retry == "same-id"):
            self.keep_until(steady_s() + ttl_s)
        else:
            self.end()


class Owner:
    """Only its caller uses it, but any thread may end a claim."""

    def __init__(self, caller: str) -> None:
        self.caller = caller
        self.name = ""
        self._claims: deque[Claim] = deque()
        self.granted: dict[str, list[Claim]] = {}
        """The claims that have got a hold, by the name of the lock. Some of them may have ended."""

    def claim(self) -> Claim:
        """Keeps `name` unchanged until the claim ends."""
        claims = self._claims
        now = steady_s()
        while claims and claims[0].ends_at <= now:
            for name in claims.popleft().names:
                self._drop_ended(name, now)
        if claims:
            claims.rotate(-1)  # so that a long hold does not keep the ended claims behind it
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
    """A thread is another owner in each context of `contextvars`, because frameworks run the requests of many users in
    one thread.
    """
    owner = _of_thread.get()
    if owner is None or owner.caller != caller:
        owner = Owner(caller)
        _of_thread.set(owner)
    return owner


def owner_of_task(caller: str) -> Owner:
    """A task is one owner, also if it shares its context with other tasks."""
    task = current_task()
    owner = _of_tasks.get(task)
    if owner is None or owner.caller != caller:
        owner = _of_tasks[task] = Owner(caller)
    return owner
