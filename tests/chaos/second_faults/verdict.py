"""Compares what clients were told with what Redis has in the end."""

from collections import Counter
from collections.abc import Collection, Mapping
from typing import NamedTuple

OK, UNKNOWN = "ok", "same-id"
"""The outcome of a call is OK or the `retry` of its error. Every `retry` but UNKNOWN says that nothing was changed."""


class Verdict(NamedTuple):
    acknowledged: int
    lost: list[str]
    executed_despite_refusal: list[str]
    repeated: list[str]

    def violations(self, calls: str, may_be_lost: Collection[str]) -> list[str]:
        """`calls` names their kind. `may_be_lost` has the names of those that a known loss can have undone."""
        found = {
            "were acknowledged and lost": [name for name in self.lost if name not in may_be_lost],
            "took effect, although their error said that nothing was changed": self.executed_despite_refusal,
            "took effect twice": self.repeated,
        }
        return [
            f"{len(names)} {calls} {what}, such as {', '.join(names[:4])}" for what, names in found.items() if names
        ]


def judge(outcomes: Mapping[str, str], effects: Collection[str]) -> Verdict:
    """Each call has a name of its own. `effects` has that name once for each time that the call took effect."""
    counts = Counter(effects)
    acknowledged = [name for name, outcome in outcomes.items() if outcome == OK]
    return Verdict(
        len(acknowledged),
        lost=[name for name in acknowledged if name not in counts],
        executed_despite_refusal=[name for name in counts if outcomes.get(name) not in (OK, UNKNOWN)],
        repeated=[name for name, count in counts.items() if count > 1],
    )
