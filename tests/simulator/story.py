"""The readable timeline of a run: its faults, the nodes' logs, and the clients' requests."""

from collections.abc import Sequence
from operator import itemgetter

from tests.chaos.history import NEMESIS, Event, Violation
from tests.simulator.system.world import S
from tests.simulator.trace import Trace

SHOWN_KINDS = ("fault", "log", "defect")


def format_story(
    trace: Trace, history: Sequence[Event], violations: Sequence[Violation], client_rate: float, *, is_whole: bool
) -> tuple[str, ...]:
    """Return one line for each event, ordered by completion time on the clients' clock.

    Unless `is_whole`, only the requests of the first violation's clients and targets are shown.
    """
    began_s = trace.events[0].at_us / S if trace.events else 0.0
    lines = [
        ((one.at_us / S - began_s) * client_rate, f"{one.who}: {one.what!s}")
        for one in trace.events
        if one.kind in SHOWN_KINDS
    ]
    shown = violations[0].events if violations else ()
    targets, clients = {event.target for event in shown}, {event.client for event in shown}
    for event in history:
        is_related = event.target in targets and event.client in clients
        if event in shown or (event.operation != NEMESIS and (is_whole or is_related)):
            lines.append((event.completed_ms / 1000, _describe(event) + "   <--" * (event in shown)))
    return tuple(f"{at_s:8.3f} s  {what}" for at_s, what in sorted(lines, key=itemgetter(0)))


def _describe(event: Event) -> str:
    values = " ".join(f"{name}={value}" for name, value in event.values.items() if name != "asked_ms")
    through = f" through {event.node}" if event.node else ""
    asked = f", asked at {event.invoked_ms / 1000:.3f} s"
    if "asked_ms" in event.values:
        asked += f", first at {event.asked_ms / 1000:.3f} s"
    return f"{event.client}: {event.operation} {event.target!r}{through}{asked}: {event.outcome} {event.code} {values}"
