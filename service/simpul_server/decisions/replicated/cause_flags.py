"""The facts about a generation's cause on which decisions depend, and how releases up to 0.18.0 recorded them.

Those releases have only the text, `Generation.why`, and search it for the phrases below. So the phrases must not
change, and a new text must have them wherever its flags are set.
"""

import msgspec

CLOCK_JUMP_PREFIX = "clock jump: "
UNREACHED_SUFFIX = "; some partitions could not be reached"
IS_EMPTY = "is empty"
WAS_EMPTIED = "was emptied"
LOST_KEYS_IN = "lost keys in"
TOOK_OVER = "took over data of generation"
HAS_ADOPTED_DATA = "has the data of the adopted cluster"


class CauseFlags(msgspec.Struct, array_like=True, frozen=True):
    """It is stored in the log, so new fields come last."""

    is_only_clock_jump: bool = False
    """Whether the clock has ended leases, but no data was lost. Such a generation begins no quarantine."""
    has_unreached_partitions: bool = False
    """Whether the leader could not store its findings in all partitions (see generations/stored_findings.py)."""
    has_empty_partition: bool = False
    is_adoption: bool = False
    """Whether the data comes from another cluster."""


def parse_flags(why: str) -> CauseFlags:
    """The flags of a record that has only the text."""
    return CauseFlags(
        is_only_clock_jump=why.startswith(CLOCK_JUMP_PREFIX),
        has_unreached_partitions=why.endswith(UNREACHED_SUFFIX),
        has_empty_partition=any(phrase in why for phrase in (IS_EMPTY, WAS_EMPTIED, LOST_KEYS_IN)),
        is_adoption=any(phrase in why for phrase in (TOOK_OVER, HAS_ADOPTED_DATA)),
    )
