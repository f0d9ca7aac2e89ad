"""Describes the data loss that a check of one Redis primary found. The text is stored with the resulting generation."""

from collections.abc import Collection
from dataclasses import dataclass, field

from simpul_server.keys import Partition

MISSING = "is empty"
"""A partition has no fence or no token counter."""
OLDER = "has older data than before: a backup, or that of a replica that lagged behind"
"""A fence or a token counter is older than one that this cluster has seen."""
_EMPTYINGS = (MISSING, "was emptied", "lost keys in")
"""Stored generations have these words, so they must stay."""
CLOCK_JUMP = "clock jump: "
"""The beginning of the reason of a generation in which the clock has ended leases, but no data was lost. It is stored,
and decides that no quarantine begins."""
UNREACHED = "; some partitions could not be reached"
"""The end of the reason of a generation for which not all findings were recorded. It is stored, too."""


def reports_empty_partition(why: str) -> bool:
    """Whether the reason of a generation says that a partition was found empty."""
    return any(words in why for words in _EMPTYINGS)


@dataclass
class LossReason:
    """What was found at one primary."""

    address: str
    partitions: Collection[Partition]
    is_new: bool
    """Whether the cluster has not accepted this server process yet."""
    was_complete: bool = False
    """Whether it was a replica that had every acknowledged write."""
    lacks_only_renewals: bool = False
    """The same, except for renewals of leases. There is no loss to report, but the holds must be restored."""
    was_added: bool = False
    """Whether it has joined a Redis Cluster without replacing a primary."""
    was_restarted_cleanly: bool = False
    """Whether `simpul up` stopped the accepted process with everything saved, and started this one on its files."""
    highest_generation: int = 0
    """The highest generation in its fences."""
    is_unfenced: bool = False
    """Whether a partition is known not to have got the fence of the current generation."""
    is_in_doubt: bool = False
    """Whether a partition has an older fence, and may or may not have had the current one."""
    clock_jump_ms: int | None = None
    """How far its clock has jumped forwards, if it has."""
    _missing: int = 0
    _others: list[str] = field(default_factory=list)

    def note(self, what: str) -> None:
        """Record the finding for one more partition."""
        if what == MISSING:
            self._missing += 1
        else:
            self._others.append(what)

    @property
    def needs_new_generation(self) -> bool:
        return self.is_new or self.is_certain or self.is_unfenced or self.is_in_doubt or self.has_clock_jump

    @property
    def has_clock_jump(self) -> bool:
        return self.clock_jump_ms is not None

    @property
    def is_certain(self) -> bool:
        """Whether data is lost for certain. A server that was restarted or replaced may also have lost nothing."""
        return self._missing > 0 or bool(self._others)

    @property
    def is_intact(self) -> bool:
        """Whether there is no loss to report."""
        has_kept_data = not self.is_new or self.was_complete or self.was_added or self.was_restarted_cleanly
        return (has_kept_data or self.lacks_only_renewals) and not self.is_certain and not self.is_in_doubt

    @property
    def needs_restoration(self) -> bool:
        """Whether its holds must be restored. This includes an added primary, because nothing proves that it has not
        restarted since it got its slots."""
        return self.may_lack_holds or self.is_unfenced or self.has_clock_jump

    @property
    def may_lack_holds(self) -> bool:
        """Whether it may have lost holds together with its data."""
        return self.is_certain or self.is_in_doubt or (self.is_new and not self.was_complete)

    def __str__(self) -> str:
        if self.clock_jump_ms is not None and not self.may_lack_holds:
            return f"the clock of Redis at {self.address} went ahead by {self.clock_jump_ms / 1000:.1f} s"
        if self.is_intact and not self.is_new:
            return f"Redis at {self.address} had not received the last generation, and nothing was lost"
        if self.is_intact and (self.was_complete or self.lacks_only_renewals):
            return f"the in-sync replica at {self.address} took over, and nothing was lost"
        if self.is_intact and self.was_restarted_cleanly:
            return f"Redis at {self.address} was restarted after a clean stop, and nothing was lost"
        if self.was_added:
            added = f"the primary at {self.address} was added to Redis Cluster"
            return added if self.is_intact else f"{added}, and {self._finding()}"
        was_replaced = "was restarted or replaced, and " if self.is_new else ""
        return f"Redis at {self.address} {was_replaced}{self._finding()}"

    def _finding(self) -> str:
        if self._missing and self._missing == len(self.partitions):
            return MISSING if self.is_new else "was emptied"
        if self._missing:
            return f"lost keys in {self._missing} of {len(self.partitions)} partitions"
        return self._others[0] if self._others else "may have lost its latest writes"
