"""Why a generation begins: a text for operators, and the flags on which later decisions depend.

The text must contain the phrases of `cause_flags.py`, which says why.
"""

from collections.abc import Collection
from typing import NamedTuple

from simpul_server.decisions.generations.core.finding import Found
from simpul_server.decisions.generations.core.verdict import Verdict
from simpul_server.decisions.replicated.cause_flags import (
    CLOCK_JUMP_PREFIX,
    HAS_ADOPTED_DATA,
    IS_EMPTY,
    LOST_KEYS_IN,
    TOOK_OVER,
    UNREACHED_SUFFIX,
    WAS_EMPTIED,
    CauseFlags,
)

_DESCRIPTION_CHARS_MAX = 500 - len(CLOCK_JUMP_PREFIX) - len(UNREACHED_SUFFIX)
"""A Redis Cluster may have many primaries, and a decision has limited space for its text."""


class Cause(NamedTuple):
    description: str
    flags: CauseFlags = CauseFlags()

    @property
    def text(self) -> str:
        prefix = CLOCK_JUMP_PREFIX if self.flags.is_only_clock_jump else ""
        suffix = UNREACHED_SUFFIX if self.flags.has_unreached_partitions else ""
        return prefix + self.description + suffix


FIRST_START = Cause("first start")


def takeover_cause(found_generation: int) -> Cause:
    return Cause(f"{TOOK_OVER} {found_generation}", CauseFlags(is_adoption=True))


def cause_of(verdicts: Collection[Verdict]) -> Cause:
    """The cause of a generation for the primaries with these verdicts."""
    has_clock_jump = any(verdict.has_clock_jump for verdict in verdicts)
    may_lack_holds = any(verdict.may_lack_holds for verdict in verdicts)
    flags = CauseFlags(
        is_only_clock_jump=has_clock_jump and not may_lack_holds,
        has_empty_partition=any(map(_has_empty_partition, verdicts)),
        is_adoption=any(map(_is_adoption, verdicts)),
    )
    return Cause(_describe(verdicts), flags)


def _has_empty_partition(verdict: Verdict) -> bool:
    return any(finding.kind is Found.MISSING for finding in verdict.losses)


def _is_adoption(verdict: Verdict) -> bool:
    """Each primary counts with one loss: an emptying, or else its first finding."""
    if not verdict.losses or _has_empty_partition(verdict):
        return False
    return verdict.losses[0].kind is Found.OTHER_CLUSTER


def _describe(verdicts: Collection[Verdict]) -> str:
    description = "; ".join(map(_describe_primary, verdicts))
    if len(description) <= _DESCRIPTION_CHARS_MAX:
        return description
    # The phrases that readers search for must not be cut off.
    ordered = sorted(verdicts, key=lambda verdict: (not _has_empty_partition(verdict), not _is_adoption(verdict)))
    return "; ".join(map(_describe_primary, ordered))[:_DESCRIPTION_CHARS_MAX]


def _describe_primary(verdict: Verdict) -> str:
    address, origin = verdict.address, verdict.origin
    if verdict.clock_jump_ms is not None and not verdict.may_lack_holds:
        return f"the clock of Redis at {address} went ahead by {verdict.clock_jump_ms / 1000:.1f} s"
    if verdict.is_intact and not origin.is_new:
        return f"Redis at {address} had not received the last generation, and nothing was lost"
    if verdict.is_intact and (origin.was_complete or origin.lacks_only_renewals):
        return f"the in-sync replica at {address} took over, and nothing was lost"
    if verdict.is_intact and origin.was_restarted_cleanly:
        return f"Redis at {address} was restarted after a clean stop, and nothing was lost"
    if origin.was_added:
        added = f"the primary at {address} was added to Redis Cluster"
        return added if verdict.is_intact else f"{added}, and {_describe_loss(verdict)}"
    was_replaced = "was restarted or replaced, and " if origin.is_new else ""
    return f"Redis at {address} {was_replaced}{_describe_loss(verdict)}"


def _describe_loss(verdict: Verdict) -> str:
    if not verdict.losses:
        return "may have lost its latest writes"
    missing = sum(finding.kind is Found.MISSING for finding in verdict.losses)
    if missing == len(verdict.partitions):
        return IS_EMPTY if verdict.origin.is_new else WAS_EMPTIED
    if missing:
        return f"{LOST_KEYS_IN} {missing} of {len(verdict.partitions)} partitions"
    first = verdict.losses[0]
    if first.kind is Found.OTHER_CLUSTER:
        return f"{HAS_ADOPTED_DATA} {first.other_cluster}"
    if first.kind is Found.NEWER:
        return f"has data of generation {first.generation}, which this cluster has not decided yet"
    return "has older data than before: a backup, or that of a replica that lagged behind"
