"""The availability checker: a harmless fault, such as a slow disk, only delays requests."""

from simpul_server.error_registry import BY_CODE
from tests.chaos.history import LEFT, LOST, NEMESIS, Event, History, Violation, conflict, select

_SHOWN = 3


def no_request_fails_needlessly(history: History) -> list[Violation]:
    """Reports one violation for each error code."""
    faults = select(history, NEMESIS)
    if not faults or not all(fault.values.get("is_harmless") for fault in faults):
        return []
    failures: dict[str, list[Event]] = {}
    for event in filter(_is_unavailable, history):
        failures.setdefault(event.code, []).append(event)
    return [
        conflict("needless failure", f"{len(events)} requests got {code}", *events[:_SHOWN])
        for code, events in failures.items()
    ]


def _is_unavailable(event: Event) -> bool:
    if event.code in BY_CODE:
        return BY_CODE[event.code].status >= 500
    is_caused_by_client = event.code in (LOST, LEFT)
    return event.code.startswith(("connection:", "unreachable")) and not is_caused_by_client
