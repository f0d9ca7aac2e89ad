"""How long ago locks were granted.

Redis does not store the time of a grant, because that would make every grant slower. But the tokens of a partition
rise with each grant, and every node learns the highest ones once a second. So a node that remembers when it saw them
can estimate a token's age.
"""

from bisect import bisect_left
from collections.abc import Iterable

from simpul_server.keys import PARTITIONS, Partition
from simpul_server.runtime.clock import steady_s

KEPT_MAX = 256
"""Number of samples kept for each partition."""
AGE_ERROR_MAX = 0.2
"""The fraction by which an age may be underestimated, so that few samples cover a long time."""


class GrantTimes:
    def __init__(self) -> None:
        self._seen: list[list[tuple[int, float]]] = [[] for _ in range(PARTITIONS)]
        """For each partition: tokens in rising order, and when this node first knew them as the highest."""

    def sample(self, highest: Iterable[int]) -> None:
        """Record the highest tokens of all partitions, in the order of partitions."""
        now = steady_s()
        for seen, token in zip(self._seen, highest, strict=True):
            if token > (seen[-1][0] if seen else 0):
                seen.append((token, now))
                if len(seen) > KEPT_MAX:
                    seen[:] = _thinned(seen, now)

    def age_ms(self, partition: Partition, token: int) -> int:
        """How long ago this token was granted, at least. What was granted before this node started counts from then
        on."""
        seen = self._seen[partition.number]
        at = bisect_left(seen, (token,))
        return int((steady_s() - seen[at][1]) * 1000) if at < len(seen) else 0


def _thinned(seen: list[tuple[int, float]], now: float) -> list[tuple[int, float]]:
    """Keeps only the samples needed to stay within AGE_ERROR_MAX."""
    kept = [seen[-1]]
    for moment, (_, older_at) in zip(seen[-2:0:-1], seen[-3::-1], strict=True):
        newer_at = kept[-1][1]
        if newer_at - older_at > AGE_ERROR_MAX * (now - older_at):
            kept.append(moment)
    return [seen[0], *reversed(kept)]
