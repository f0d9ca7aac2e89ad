"""What has happened to a job since its last run. With that, a late worker can keep the order of the events."""

from collections.abc import Iterator

import msgspec

from simpul_server.queue.steps.journal import Journal


class Backlog(msgspec.Struct):
    """Times that put a job's pending outcomes in order, in milliseconds since 1970. Signals have their own."""

    reached_ms: int
    """The time of the last event that the stored steps reflect."""
    due_ms: dict[str, int]
    """By the name of an open step: since when its sleep, timeout or backoff is over, or its children have ended."""


def backlog_of(journal: Journal, woken_ms: dict[str, int], now_ms: int) -> Backlog | None:
    """None for a job that awaits one call at a time. `woken_ms`: see `wake_times`."""
    open_steps = [step for step in journal.steps if step.state in ("sleeping", "waiting")]
    if not journal.concurrent_waits and len(open_steps) < 2:
        return None
    ends_ms = {step.name: step.until_ms or woken_ms.get(step.name, 0) for step in open_steps}
    due_ms = {name: end_ms for name, end_ms in ends_ms.items() if 0 < end_ms <= now_ms}
    return Backlog(max(_reflected_times(journal), default=now_ms), due_ms)


def _reflected_times(journal: Journal) -> Iterator[int]:
    sent_ms = {signal.name: signal.at_ms for signal in journal.signals}
    for failed in journal.errors:
        yield failed.at_ms
    for step in journal.steps:
        yield step.at_ms
        if step.state == "received":
            yield sent_ms.get(step.signal or step.name, 0)
        elif step.state in ("slept", "timed_out"):
            yield step.until_ms or 0
