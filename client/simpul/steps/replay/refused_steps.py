"""Keeps a job that waits after a refusal from repeating the work that the step did before the refused call.

The refusal is stored as an entry such as `ship (refusal 1)`. Only a worker that has started later than the refused one
can have corrected code, so only such a worker calls the step's function again.
"""

from __future__ import annotations

import time
from contextlib import suppress
from functools import partial

import msgspec

from simpul.common.payload.values import Packed
from simpul.error import SimpulError
from simpul.queue.failure import Reject, encodable
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.control_entries import RefusalEntry
from simpul.steps.storage.journal import Journal
from simpul.transport.call import Flow

PROCESS_STARTED_S = time.time()
_REFUSALS_MAX = 100
"""For one step. Workers also start without a deploy, and the corrected job needs room in its journal."""
_REASON_CHARS_MAX = 600


class _StoredRefusal(msgspec.Struct):
    reason: str
    worker_started_s: float


class RefusedSteps:
    def __init__(self, run: Run, journal: Journal) -> None:
        self._run = run
        self._journal = journal

    def on_refusal(self, step: Activity, reason: str) -> None:
        """The job waits because of an error that has left the step's function. An enclosing step would repeat, too."""
        outermost = (*step.parents, step)[0]
        if outermost.kind == "step" and len(self._refusals_of(outermost)) < _REFUSALS_MAX:
            refusal = _StoredRefusal(encodable(reason[:_REASON_CHARS_MAX]), PROCESS_STARTED_S)
            self._run.last_requests.setdefault(outermost, partial(self._store, outermost, refusal))

    def require_newer_worker(self, step: Activity) -> None:
        """Raises Misfit if this worker would only repeat the refusal. Takes a step that has no stored outcome."""
        refusals = self._refusals_of(step)
        if refusals and refusals[-1].worker_started_s >= PROCESS_STARTED_S:
            reason = f"step {step.name} runs again after a deploy or a restart of a worker. {refusals[-1].reason}"
            raise self._run.postpone_misfit(reason, step.parents)

    def _refusals_of(self, step: Activity) -> list[_StoredRefusal]:
        refusals: list[_StoredRefusal] = []
        while self._journal.earlier_steps:
            entry = self._journal.earlier_steps.get(RefusalEntry(step.name, len(refusals) + 1).name)
            if entry is None or not entry.nested:
                break
            refusals.append(msgspec.json.decode(entry.result or b"", type=_StoredRefusal))
        return refusals

    def _store(self, step: Activity, refusal: _StoredRefusal) -> Flow[None]:
        entry = step.inner_entry(RefusalEntry(step.name, len(self._refusals_of(step)) + 1).name, None)
        # If this fails, the job waits anyway, and its next run tries again.
        with self._run.steps.while_running(entry), suppress(Reject, SimpulError):
            yield from self._journal.store(entry, lambda: Packed(msgspec.json.encode(refusal)))
