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
