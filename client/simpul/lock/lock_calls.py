"""The calls in which a job acquires or releases locks. Such a branch is busy, although it runs no step."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Protocol
from weakref import ref

from simpul.common.clock import steady_s

_OUTSIDE_OF_JOBS = nullcontext()


class Granted(Protocol):
    names: tuple[str, ...]
    mode: str

    @property
    def left(self) -> float: ...


@dataclass(eq=False)
class LockCall:
    names: tuple[str, ...]
    is_release: bool
    began_at: float


class LockCalls:
    """The calls of one run, from any of its tasks and threads."""

    def __init__(self) -> None:
        self.is_used = False
        self.in_flight: set[LockCall] = set()
        self.last_ended: LockCall | None = None
        self.holds: set[ref[Granted]] = set()

    def held_names(self) -> set[str]:
        """The locks for which other branches of the run may have to wait."""
        holds = filter(None, (weak() for weak in self.holds.copy()))
        return {name for held in holds if held.left and held.mode != "shared" for name in held.names}

    @contextmanager
    def track(self, names: tuple[str, ...], *, is_release: bool) -> Iterator[None]:
        call = LockCall(names, is_release, steady_s())
        self.is_used = True
        self.in_flight.add(call)
        try:
            yield
        finally:
            if is_release:
                self._restart_waiters(set(names))
            self.last_ended = call
            self.in_flight.discard(call)

    def _restart_waiters(self, released: set[str]) -> None:
        """The time that a branch has waited for another branch does not count."""
        now = steady_s()
        for call in self.in_flight.copy():
            if not released.isdisjoint(call.names):
                call.began_at = now


of_current_job: ContextVar[LockCalls | None] = ContextVar("simpul_lock_calls", default=None)


def acquiring(names: tuple[str, ...]) -> AbstractContextManager[None]:
    calls = of_current_job.get()
    return _OUTSIDE_OF_JOBS if calls is None else calls.track(names, is_release=False)


def releasing(names: tuple[str, ...]) -> AbstractContextManager[None]:
    calls = of_current_job.get()
    return _OUTSIDE_OF_JOBS if calls is None else calls.track(names, is_release=True)


def on_granted(held: Granted) -> None:
    if (calls := of_current_job.get()) is not None:
        calls.holds.add(ref(held, calls.holds.discard))
