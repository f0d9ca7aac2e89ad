"""The delegation of a near cache that is tested without a leader."""

from dataclasses import dataclass
from math import inf


@dataclass
class LastingDelegation:
    ends_at: float = inf
