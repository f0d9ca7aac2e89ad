"""Adds what a run knows to the failure that nodes store: the step that has raised the error, and advice.

The console reads the step's name from the traceback. The journal has only the failures of retrying steps.
"""

from __future__ import annotations

import json
import re
from weakref import WeakKeyDictionary

import msgspec

from simpul.api_types import NACK_ERROR_LENGTH_MAX, TRACEBACK_CHARS_MAX
from simpul.queue.failure import Failure, encodable
from simpul.queue.message import Attempt

_FRAME = re.compile(r'^(?P<margin>[ |]+)File ".*(?P<source>\n(?P=margin)  .*)?', re.MULTILINE)

_steps: WeakKeyDictionary[Attempt, str] = WeakKeyDictionary()
_advice: WeakKeyDictionary[Attempt, str] = WeakKeyDictionary()


def record_failed_step(attempt: Attempt, step: str) -> None:
    _steps[attempt] = step


def record_advice(attempt: Attempt, advice: str) -> None:
    _advice[attempt] = encodable(advice)


def with_failed_step(failure: Failure, attempt: Attempt) -> Failure:
    advice = _advice.pop(attempt, None)
    if advice is not None and not failure.is_misfit:
        ending = f" - {advice}"
        failure = msgspec.structs.replace(failure, error=failure.error[: NACK_ERROR_LENGTH_MAX - len(ending)] + ending)
    step = _steps.pop(attempt, None)
    if step is None or not failure.traceback:
        return failure
    comment = encodable(f"# in step {json.dumps(step, ensure_ascii=False)}")
    return msgspec.structs.replace(failure, traceback=_with_comment(failure.traceback, comment))


def _with_comment(traceback: str, comment: str) -> str:
    """Programs parse tracebacks, so the comment joins the first frame's source. If nodes would cut off the beginning,
    the comment replaces it.
    """
    if frame := _FRAME.search(traceback):
        gap = "  " if frame["source"] else f"\n{frame['margin']}  "
        commented = traceback[: frame.end()] + gap + comment + traceback[frame.end() :]
        if len(commented) <= TRACEBACK_CHARS_MAX:
            return commented
    first_line = f"{comment}\n"
    room = TRACEBACK_CHARS_MAX - len(first_line)
    return first_line + traceback[-room:]
