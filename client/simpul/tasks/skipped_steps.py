"""Names the steps that a cancelled job has skipped in its last error. A step in `finally` is skipped like any other."""

from __future__ import annotations

from weakref import WeakKeyDictionary

from simpul.queue.message import Attempt
from simpul.tasks.failed_step import record_advice

_NAMES_MAX = 3
"""The last ones are named, because a handler's steps follow those of the job's work."""

_skipped: WeakKeyDictionary[Attempt, list[str]] = WeakKeyDictionary()


def record_skipped_step(attempt: Attempt, step: str) -> None:
    names = _skipped[attempt] = [*_skipped.get(attempt, ()), step][-_NAMES_MAX:]
    record_advice(
        attempt,
        f"the cancel has skipped {', '.join(f'step {name!r:.200}' for name in names)}. For work that must follow a "
        "cancel, register a call with job.on_failure() beforehand",
    )
