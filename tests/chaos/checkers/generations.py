"""The generation checker: each fault may use only a few generations.

The generation is the high part of versions and tokens. There are only 131 071 generations, so none may be wasted.
"""

from tests.chaos.checkers.lease import token_of
from tests.chaos.history import NEMESIS, Event, History, Violation, conflict, select

COUNTER = 2**36
RAISES_MAX = 3
"""The allowance of a fault that declares none. A new leader raises the generation again if the last raise is in doubt.
"""


def generations_are_not_wasted(history: History) -> list[Violation]:
    numbered = [event for event in select(history, "acquire", "put", outcome="ok") if _number(event)]
    if not numbered:
        return []
    first, last = min(numbered, key=_number), max(numbered, key=_number)
    raised = _number(last) // COUNTER - _number(first) // COUNTER
    faults = [fault for fault in select(history, NEMESIS) if fault.target != "calm"]
    allowed = sum(int(fault.values.get("generations", RAISES_MAX)) for fault in faults) if faults else RAISES_MAX
    if raised <= allowed:
        return []
    return [conflict("generations wasted", f"{len(faults)} faults raised the generation {raised} times", first, last)]


def highest_generation(history: History) -> int:
    """Return the highest generation that a token or a version shows; 0 if there is none."""
    return max(map(_number, select(history, "acquire", "put", outcome="ok")), default=0) // COUNTER


def _number(event: Event) -> int:
    return int(event.values.get("version", 0)) if event.operation == "put" else token_of(event)
