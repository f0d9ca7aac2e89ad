"""Compares what a job did with the model."""

import json
import re
from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from tests.job_programs.replays.fresh_workers.model import Expected
from tests.job_programs.replays.job_files import Line


class Outcome(NamedTuple):
    ledger: list[Line]
    end: str
    """Either "done", "rejected" as planned, or "stopped": the job waits, fails again and again, or is dead."""
    reason: str = ""
    cleanups: tuple[str, ...] = ()


def verdict_of(expected: Expected, outcome: Outcome) -> str:
    """Returns how the job has ended, or raises AssertionError. Lines count in any order, because each names its call.

    A stopped job must give a reason that its program justifies, and have done all that comes before that place.
    """
    written = _counted(outcome.ledger)
    unexpected = written - _counted(expected.ledger)
    assert not unexpected, f"unexpected effects: {list(unexpected.elements())}"
    required, cleanups = expected.ledger, expected.cleanups
    if outcome.end == "stopped":
        places = [stop.lines_before for stop in expected.stops if re.search(stop.reason, outcome.reason)]
        assert places, f"the program does not justify this stop: {outcome.reason or 'no reason'}"
        required, cleanups = expected.ledger[: min(places)], []
    else:
        assert outcome.end == expected.end, f"the job is {outcome.end} instead of {expected.end}"
    missing = _counted(required) - written
    assert not missing, f"missing effects: {list(missing.elements())}. {outcome.reason}"
    assert sorted(outcome.cleanups) == sorted(cleanups), f"the cleanups are {outcome.cleanups} instead of {cleanups}"
    return outcome.end


def _counted(ledger: Iterable[Line]) -> Counter[str]:
    """Each run writes "caught" when it enters a handler, so that is no effect."""
    return Counter(json.dumps(line) for line in ledger if line[0] != "caught")
