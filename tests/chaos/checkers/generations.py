"""Redis may lose data any number of times; each time costs one generation, or a few.

Versions and tokens have the generation as their high part. There are 131 071 generations, so none may be wasted.
"""

from tests.chaos.checkers.lease import token_of
from tests.chaos.history import NEMESIS, Event, History, Violation, conflict, select

COUNTER = 2**36
RAISES_MAX = 3
"""For a fault that does not say: a new leader raises the generation again when it cannot know what the last one did."""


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


def _number(event: Event) -> int:
    return int(event.values.get("version", 0)) if event.operation == "put" else token_of(event)
