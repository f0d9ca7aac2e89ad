"""The holds under which a branch of a job runs: those that it has taken, or inherited when its task was created."""

from __future__ import annotations

from contextvars import ContextVar, Token
from typing import Protocol
from weakref import ref


class Granted(Protocol):
    names: tuple[str, ...]
    mode: str
    owner: str
    _permits: int

    @property
    def left(self) -> float: ...


Holds = list[ref[Granted]]
_of_branch: ContextVar[tuple[Holds, ...]] = ContextVar("simpul_branch_holds", default=())


def begin_acquire() -> Holds:
    """Returns the list for the hold. It may be filled in another task, such as one that `asyncio.wait_for` creates."""
    holds: Holds = []
    _of_branch.set((*filter(_still_held, _of_branch.get()), holds))
    return holds


def holds_of_branch() -> list[Granted]:
    return [held for holds in _of_branch.get() for held in _still_held(holds)]


def save() -> Token[tuple[Holds, ...]]:
    """A hold that a step takes counts only inside that step, because a replay does not take it."""
    return _of_branch.set(_of_branch.get())


def restore(saved: Token[tuple[Holds, ...]]) -> None:
    _of_branch.reset(saved)


def _still_held(holds: Holds) -> list[Granted]:
    return [held for weak in holds if (held := weak()) and held.left]
