"""The leader's record of one partition. It is immutable, and each transition returns the next record.

A recovery takes it through these transitions:

    check_began -> checked -> generation_began -> closing -> installed -> holds_restored -> opened

A pass can end after any of them, and the next pass begins with a check again.
"""

from enum import Enum, auto
from typing import NamedTuple, Self

from simpul_server.decisions.generations.core.finding import Finding, Found


class Installation(Enum):
    """How far the partition is with the fence of a generation that this leader has begun."""

    NOT_DUE = auto()
    """It got that fence, or this leader has begun no generation in its term."""
    PENDING = auto()
    """It never had that fence, for example because its primary was unreachable or refused it."""
    UNCONFIRMED = auto()
    """Redis was asked to install the fence and never replied. Tokens may have been issued under it."""


class PartitionRecord(NamedTuple):
    """The fields are grouped by how long they are valid."""

    # Until the next check begins
    found: int | None = None
    """The generation of its fence at the latest check; 0 if that was missing, and None if it was not checked."""
    is_outdated: bool = False
    """Whether this pass must install a fence. It stays set after the installation."""
    needs_restoration: bool = False
    """Whether this pass has found that holds may be missing. Then it installs the closed fence.

    Invariant: a check begins with it set exactly if `awaits_fence`, and clears it only if the fence is in order."""

    # Until the next term begins
    highest_found: int = 0
    """The highest generation found or installed since the last generation began. A lower one is always a loss.

    Invariant: a check never lowers it, and leaves it at `found` or above."""
    installation: Installation = Installation.NOT_DUE
    """Invariant: only a new generation makes it PENDING, and it never goes from NOT_DUE to UNCONFIRMED."""

    # Until the next term or generation begins
    is_restored: bool = False
    """Whether the latest restoration has merged its holds.

    Invariant: it becomes true only while `is_closed`. Until then, no quarantine is cut below the old leases."""
    quarantine_ends_at: float | None = None
    """By the steady clock, as last reported by Redis; None until then. A time in the past means no quarantine."""

    # Across terms and generations
    is_closed: bool = False
    """Whether Redis has the closed fence, or may have it.

    Invariant: it is set before that fence is sent, and only a reply of Redis clears it."""
    adopted_from: str = ""
    """The adopted cluster whose data was last found in it. It is never cleared."""

    @property
    def awaits_fence(self) -> bool:
        return self.installation is not Installation.NOT_DUE

    def is_quarantined(self, now_s: float) -> bool:
        return self.quarantine_ends_at is not None and self.quarantine_ends_at > now_s

    # Checking

    def term_began(self) -> Self:
        """Another leader may have installed or removed fences meanwhile."""
        return self._replace(highest_found=0, installation=Installation.NOT_DUE)

    def check_began(self) -> Self:
        """A partition that still awaits its fence may have lost its data since the generation began."""
        return self._replace(found=None, is_outdated=False, needs_restoration=self.awaits_fence)

    def seen(self, generation: int) -> Self:
        """The part of `checked` that also applies to data that this cluster must not touch."""
        return self._replace(found=generation, highest_found=max(generation, self.highest_found))

    def checked(self, finding: Finding) -> Self:
        record = self.seen(finding.generation)._replace(
            is_closed=finding.kind is Found.CLOSED, adopted_from=finding.other_cluster or self.adopted_from
        )
        if finding.is_in_order:
            return record._replace(installation=Installation.NOT_DUE, needs_restoration=False)
        return record._replace(is_outdated=True)

    # Fencing

    def removing_fence(self) -> Self:
        """The leader itself removes the fence, so its absence will not prove a loss."""
        return self._replace(highest_found=0)

    def generation_began(self, *, is_inspected: bool, needs_restoration: bool) -> Self:
        """A partition whose primary was not inspected gets the fence in a later pass."""
        return self._replace(
            installation=Installation.PENDING,
            highest_found=self.found or 0,
            is_outdated=is_inspected,
            needs_restoration=self.needs_restoration or needs_restoration,
        )

    def closing(self) -> Self:
        """Applies before the closed fence is sent, because the reply may be lost."""
        return self._replace(is_closed=True)

    def installed(self, generation: int) -> Self:
        return self._replace(installation=Installation.NOT_DUE, highest_found=generation)

    def install_reply_lost(self) -> Self:
        return self._replace(installation=Installation.UNCONFIRMED) if self.awaits_fence else self

    # Restoring

    def restorations_forgotten(self) -> Self:
        """Those of another generation or term do not count."""
        return self._replace(is_restored=False, quarantine_ends_at=None)

    def holds_restored(self) -> Self:
        return self._replace(is_restored=True)

    def restoration_missed(self) -> Self:
        """A restoration has left it out or has failed here, so it may lack the holds of a node that is back."""
        return self._replace(is_restored=False)

    def quarantine_reported(self, ends_at: float) -> Self:
        return self._replace(quarantine_ends_at=ends_at)

    def opened(self) -> Self:
        return self._replace(is_closed=False)
