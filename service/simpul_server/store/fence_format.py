"""The text of a partition's fence in Redis: `<generation>.<suffix>`. Nodes of all releases read it.

The suffix of an open partition is the version of the active script set. No request carries one of the other suffixes,
so they close the partition. Scripts read the generation through lua/lib/fence.lua.
"""

RESTORING = "restoring"
MIGRATING = "migrating"


def open_fence(generation: int, script_set: str) -> str:
    return f"{generation}.{script_set}"


def closed_fence(generation: int) -> str:
    """The fence of a partition while its holds are restored."""
    return f"{generation}.{RESTORING}"


def migrating_fence(generation: int) -> str:
    """The fence of a partition while its keys are converted to another layout."""
    return f"{generation}.{MIGRATING}"


def generation_of(fence: str) -> int:
    """Returns 0 for a text that is empty, or is not a fence."""
    digits = fence.partition(".")[0]
    return int(digits) if digits.isdecimal() else 0


def suffix_of(fence: str) -> str:
    return fence.partition(".")[2]
