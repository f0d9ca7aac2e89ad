"""Checkers of steps and signals. The promises: docs/guide/durable-jobs.md.

The events are those of clients/step_clients.py. Each has its `job`, and a step or a suspension has its name in `of`.
"""

from collections.abc import Iterator
from itertools import combinations

from tests.chaos.history import Event, History, Violation, conflict, losses, select

_LONGER_THAN_A_SLEEP_MS = 24 * 3_600_000


def _pairs(history: History, *operations: str) -> Iterator[tuple[Event, Event]]:
    """Acknowledged events of one job, the earlier one first, with no loss of data between them."""
    jobs, lost = dict[str, list[Event]](), losses(history)
    for event in select(history, *(f"durable_{operation}" for operation in operations), outcome="ok"):
        jobs.setdefault(event.values["job"], []).append(event)
    for events in jobs.values():
        for first, later in combinations(events, 2):
            if not any(
                loss.completed_ms >= first.invoked_ms and loss.invoked_ms <= later.completed_ms for loss in lost
            ):
                yield first, later


def a_stored_step_keeps_its_result(history: History) -> list[Violation]:
    """Check that every later attempt reads the stored result, and cannot overwrite it."""
    found = []
    for first, later in _pairs(history, "step", "steps"):
        if first.operation != "durable_step":
            continue
        name, result = first.values["of"], first.values["result"]
        if later.operation == "durable_steps":
            shown = {step["name"]: step.get("result") for step in later.values["steps"]}.get(name)
        else:
            shown = later.values["result"] if later.values["of"] == name else result
        if shown != result:
            says = f"{first.values['job']}: step {name} was stored as {result}, and then was {shown}"
            found.append(conflict("step changed", says, first, later))
    return found


def a_replaced_delivery_stores_no_step(history: History) -> list[Violation]:
    """Check that a receipt is refused once the job was delivered again. A loss may bring the old delivery back."""
    return [
        conflict("step of a stale receipt", f"{event.values['job']}: a replaced worker stored a step", event)
        for event in select(history, "durable_step", outcome="ok")
        if "replaced_by" in event.values and not any(loss.invoked_ms <= event.completed_ms for loss in losses(history))
    ]


def a_stored_signal_ends_the_wait(history: History) -> list[Violation]:
    """Check that a job with a stored signal is woken, is not suspended for it again, and gets its data."""
    found = []
    for first, later in _pairs(history, "signal", "suspend", "find"):
        if first.values.get("outcome") != "stored":
            continue
        values = later.values
        if later.operation == "durable_find":
            is_missed = values["state"] == "delayed" and values["until_ms"] > values["now_ms"] + _LONGER_THAN_A_SLEEP_MS
        else:
            is_missed = values.get("of") == "go" and values.get("data") != first.values["sent"]
        if is_missed:
            found.append(conflict("signal missed", f"{values['job']} did not get its stored signal", first, later))
    return found
