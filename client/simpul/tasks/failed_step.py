"""Names the step that raised a job's error in the traceback that nodes store. The console reads that line.

The journal has only the failures of retrying steps.
"""

from __future__ import annotations

import json
from weakref import WeakKeyDictionary

import msgspec

from simpul.api_types import TRACEBACK_CHARS_MAX
from simpul.queue.failure import Failure, encodable
from simpul.queue.message import Attempt

_steps: WeakKeyDictionary[Attempt, str] = WeakKeyDictionary()


def record_failed_step(attempt: Attempt, step: str) -> None:
    _steps[attempt] = step


def with_failed_step(failure: Failure, attempt: Attempt) -> Failure:
    """The traceback keeps its first line and its last, which programs read."""
    step = _steps.pop(attempt, None)
    if step is None or not failure.traceback:
        return failure
    line = encodable(f"    in step {json.dumps(step, ensure_ascii=False)}\n")
    title, newline, frames = failure.traceback[len(line) - TRACEBACK_CHARS_MAX :].partition("\n")
    return msgspec.structs.replace(failure, traceback=title + newline + line + frames) if newline else failure
