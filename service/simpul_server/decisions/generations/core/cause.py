"""Why a generation began. This is the node's only writer and parser of the stored text, `Generation.why`.

Nodes of other releases parse the same text, and so do clients that cannot use GET /cluster/emptied. So the constants
here must not change.
"""

from collections.abc import Collection
from typing import NamedTuple

from simpul_server.decisions.generations.core.finding import Found
from simpul_server.decisions.generations.core.verdict import Verdict
from simpul_server.decisions.replicated.state import Generation

_CLOCK_JUMP_PREFIX = "clock jump: "
_UNREACHED_SUFFIX = "; some partitions could not be reached"
_IS_EMPTY = "is empty"
_WAS_EMPTIED = "was emptied"
_LOST_KEYS_IN = "lost keys in"
_TOOK_OVER = "took over data of generation"
_HAS_ADOPTED_DATA = "has the data of the adopted cluster"
_DESCRIPTION_CHARS_MAX = 500 - len(_CLOCK_JUMP_PREFIX) - len(_UNREACHED_SUFFIX)
"""A Redis Cluster may have many primaries, and a decision has limited space for its text."""


class Cause(NamedTuple):
    description: str
    """What happened, for operators."""
    is_only_clock_jump: bool = False
    """Whether the clock has ended leases, but no data was lost. Such a generation begins no quarantine."""
    has_unreached_partitions: bool = False
    """Whether the leader could not store its findings in all partitions (see stored_findings.py)."""

    @property
    def text(self) -> str:
        prefix = _CLOCK_JUMP_PREFIX if self.is_only_clock_jump else ""
        suffix = _UNREACHED_SUFFIX if self.has_unreached_partitions else ""
        return prefix + self.description + suffix

    @property
    def has_empty_partition(self) -> bool:
        return any(words in self.description for words in (_IS_EMPTY, _WAS_EMPTIED, _LOST_KEYS_IN))

    @property
    def is_adoption(self) -> bool:
        return any(words in self.description for words in (_TOOK_OVER, _HAS_ADOPTED_DATA))


FIRST_START = Cause("first start")


def cause_of(generation: Generation) -> Cause:
    text = generation.why
    return Cause(
        text.removeprefix(_CLOCK_JUMP_PREFIX).removesuffix(_UNREACHED_SUFFIX),
        is_only_clock_jump=text.startswith(_CLOCK_JUMP_PREFIX),
        has_unreached_partitions=text.endswith(_UNREACHED_SUFFIX),
    )


def describe_takeover(found_generation: int) -> str:
    return f"{_TOOK_OVER} {found_generation}"


def describe(verdicts: Collection[Verdict]) -> str:
    causes = [Cause(_describe_primary(verdict)) for verdict in verdicts]
    if len(_joined(causes)) > _DESCRIPTION_CHARS_MAX:
        # The words that readers search for must not be cut off.
        causes.sort(key=lambda cause: (not cause.has_empty_partition, not cause.is_adoption))
    return _joined(causes)[:_DESCRIPTION_CHARS_MAX]


def _joined(causes: Collection[Cause]) -> str:
    return "; ".join(cause.description for cause in causes)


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
        return _IS_EMPTY if verdict.origin.is_new else _WAS_EMPTIED
    if missing:
        return f"{_LOST_KEYS_IN} {missing} of {len(verdict.partitions)} partitions"
    first = verdict.losses[0]
    if first.kind is Found.OTHER_CLUSTER:
        return f"{_HAS_ADOPTED_DATA} {first.other_cluster}"
    if first.kind is Found.NEWER:
        return f"has data of generation {first.generation}, which this cluster has not decided yet"
    return "has older data than before: a backup, or that of a replica that lagged behind"
