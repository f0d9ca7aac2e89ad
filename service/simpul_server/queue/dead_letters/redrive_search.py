"""The search of a redrive for dead letters to move, and its progress."""

from __future__ import annotations

from math import inf

import msgspec

from simpul_server.queue.dead_letters.letters import Claim, Letter
from simpul_server.runtime.clock import steady_s

_SEARCH_S = 2.0
"""How long a redrive searches for other letters behind refused ones, or behind those of the same ordering key. The
claims on refused letters must last longer."""


class Moved(msgspec.Struct):
    """The progress of a redrive."""

    redriven: int
    refused: int = 0
    """Number of dead letters among the ready messages that no topic accepted, or that were skipped."""
    may_be_ready: bool = False
    """Whether there may be more dead letters among the ready messages."""
    has_freed_key: bool = False
    """Whether the latest pass may have made the next letter of an ordering key ready."""
    is_out_of_time: bool = False
    """Whether another request would continue with such letters."""

    def add(self, claim: Claim, staying: list[Letter]) -> list[Letter]:
        """Count the letters of a claim, and return those that have left."""
        staying_ids = {letter.id for letter in staying}
        gone = [letter for letter in claim.letters if letter.id not in staying_ids]
        self.redriven += claim.claimed - len(staying)
        self.refused += sum(letter.is_ready for letter in staying)
        self.has_freed_key |= any(letter.is_ready and letter.message.key for letter in gone)
        self.may_be_ready = claim.may_be_ready or self.has_freed_key
        return gone


class RedriveSearch:
    """Decides which letters a redrive claims next, and when it ends. It calls no script.

    A move makes the next letter of its ordering key ready, which takes another pass over the topic or the ids. Those
    passes leave the letters that have arrived meanwhile, because this request may have redriven them already.
    """

    def __init__(self, ids: list[str], limit: int, redriven: int, *, claim_size: int) -> None:
        self.moved = Moved(redriven)
        self.offset = 0
        """Number of dead letters that cannot resume, which the next claim passes over."""
        self.arrived_by_ms = inf
        """Letters that have arrived after this time stay."""
        self._all_ids = ids
        self._limit = limit
        self._claim_size = claim_size
        self._deadline_s = steady_s() + _SEARCH_S
        self._began_ms: int | None = None
        """Time of the first claim, by the clock of Redis."""
        self._ids_left_in_pass = ids
        self._redriven_before_pass = redriven

    @property
    def next_ids(self) -> list[str]:
        return self._ids_left_in_pass[: self._claim_size]

    @property
    def next_limit(self) -> int:
        return min(self._limit - self.moved.redriven, self._claim_size)

    def advance(self, claim: Claim, *, has_errors: bool) -> bool:
        """Move past a claim that `moved` has counted. Returns whether another claim follows."""
        if self.moved.redriven >= self._limit:
            return False
        if self._began_ms is None:
            self._began_ms = claim.began_ms
        self.offset += sum(1 for letter in claim.letters if letter.unresumable and not letter.is_ready)
        examined = max(len(self.next_ids) - claim.unexamined, 0)
        self._ids_left_in_pass = self._ids_left_in_pass[examined:]

        has_more = self._has_more_in_pass(claim)
        # Only counts decide, because a retry must make the same claims without seeing the moved letters.
        needs_pass = not has_more and self.moved.redriven > self._redriven_before_pass
        has_left_letters = has_errors or self.moved.refused > 0 or self.offset > 0
        if (needs_pass or has_left_letters) and steady_s() > self._deadline_s:
            self.moved.is_out_of_time = self.moved.has_freed_key
            return False
        if needs_pass:
            self._begin_pass(arrived_by_ms=self._began_ms)
        return has_more or needs_pass

    def _has_more_in_pass(self, claim: Claim) -> bool:
        if self._all_ids:
            return bool(self._ids_left_in_pass)
        return claim.has_more and claim.claimed > 0

    def _begin_pass(self, *, arrived_by_ms: int) -> None:
        self.arrived_by_ms = arrived_by_ms
        self.moved.has_freed_key = False
        self._ids_left_in_pass = self._all_ids
        self._redriven_before_pass = self.moved.redriven
