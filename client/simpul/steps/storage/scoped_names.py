"""The name of a call inside a step, such as `bill bob > charge`. All clients derive it in this way."""

from __future__ import annotations

import hashlib
import re
from itertools import accumulate

BELOW = " > "
BYTES_BEFORE_SUFFIX = 480
"""A name of this size leaves room for the suffix of a control entry, such as ` (failure 1)`."""
_HASHED_OUTER = re.compile("[0-9a-f]{64}" + BELOW)


def below(outer: str, name: str) -> str:
    """If the name would be too long, a hash replaces `outer`, and then also `name`."""
    if fits(scoped := outer + BELOW + name) or fits(scoped := hash_of(outer) + BELOW + name):
        return scoped
    return below(outer, hash_of(name))


def fits(name: str) -> bool:
    return len(name.encode()) <= BYTES_BEFORE_SUFFIX


def hash_of(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()


def has_hashed_outer(name: str) -> bool:
    return _HASHED_OUTER.match(name) is not None


def last_part(name: str) -> str:
    return name.rpartition(BELOW)[2]


def depth_of(name: str) -> int:
    """How many steps enclose the call."""
    return name.count(BELOW)


def steps_around(name: str) -> list[str]:
    """For `a > b > c`, these are `a` and `a > b`."""
    return list(accumulate(name.split(BELOW)[:-1], lambda outer, inner: outer + BELOW + inner))


def differ_by_wrapping(first: str, second: str) -> bool:
    """Whether one name is the other with further steps around the call, as `order > bill > charge` for `charge`."""
    shorter, longer = sorted((first.split(BELOW), second.split(BELOW)), key=len)
    remaining = iter(longer[:-1])
    return len(shorter) < len(longer) and shorter[-1] == longer[-1] and all(part in remaining for part in shorter[:-1])
