"""Stops the children of a call that the job's code has cancelled, as a task group or a race does.

The job's next new call waits until they and their cleanups have ended, so that no child books a flight after the
refund. A call with the same name resumes the wait for the children instead, so a job can poll them.
"""

from __future__ import annotations

import math
import threading
from collections import Counter
from collections.abc import Callable
from functools import partial

import msgspec

from simpul.api_types import Children, ChildrenProgress, ChildrenRequest, Step
from simpul.steps.effects import Wait
from simpul.steps.lifecycle.activities import CHILDREN, Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import Phase
from simpul.steps.storage.entries import is_open
from simpul.steps.storage.journal import Journal
from simpul.steps.waiting.idleness import Idleness
from simpul.steps.waiting.open_calls import OpenCalls
from simpul.transport.call import Flow

decode_progress = msgspec.json.Decoder(ChildrenProgress).decode


class CancelledChildren:
    def __init__(self, run: Run, journal: Journal, idleness: Idleness, open_calls: OpenCalls) -> None:
        self._run = run
        self._journal = journal
        self._idleness = idleness
        self._open_calls = open_calls
        self._in_progress: dict[Activity, int] = {}
        """The async calls of children, each with the count of its task's cancellations when it began."""
        self._counts = Counter[str]()
        """How many of those have each given name."""
        self._cancelled: dict[str, Activity] = {}
        """The cancelled calls that the job has not made again."""
        self._stopping: set[str] = set()
        """The steps whose children an earlier run has begun to stop."""
        self._sender = threading.Lock()
        """Held by the one new call that sends the requests for all."""
        self._last_returned = -1
        """The highest position in the journal whose outcome the job has got."""

    def on_loaded(self) -> None:
        self._stopping = {name for name, step in self._journal.open_steps.items() if _was_cancelled(step)}

    def on_outcome(self, position: int) -> None:
        self._last_returned = max(self._last_returned, position)

    # -- a call of children

    def on_start(self, step: Activity) -> None:
        if step.task is not None:
            self._in_progress[step] = step.task.cancelling()
            self._counts[step.given_name] += 1

    def on_cancelled(self, step: Activity) -> None:
        """Nodes stop the children of a job that ends, so only a cancellation by the running job counts."""
        if self._run.phase is Phase.RUNNING and not self._run.is_stopping:
            self._cancelled[step.name] = step

    def on_end(self, step: Activity) -> None:
        if self._in_progress.pop(step, None) is not None:
            self._counts[step.given_name] -= 1
            self._run.waiters.notify()

    def await_repeated_cancellation(self, step: Activity) -> Flow[None]:
        """A call that an earlier run has cancelled must not return before this run cancels it, too.

        It gets the stored outcomes if no cancellation comes, or if the job makes it again after a later call.
        """
        if step.task is None or not _was_cancelled(self._journal.earlier_steps.get(step.name)):
            return
        if self._last_returned > self._journal.positions.get(step.name, math.inf):
            return
        with self._run.steps.while_running(step):
            yield Wait(self._run.waiters, partial(self._run.is_leftover, step), self._run.harmless_wait_s)
        yield from self._run.resume(step)

    # -- the job's other calls

    @property
    def is_idle(self) -> bool:
        """Whether `before` has nothing to do."""
        return not (self._in_progress or self._cancelled or self._stopping)

    def before(self, call: Activity, on_ended: Callable[[Step], None]) -> Flow[None]:
        """Precedes every call. Returns once a new one may begin, or raises Suspended."""
        if call.kind == "cleanup" or self.is_idle:
            return
        is_new = not self._journal.was_begun(call.name) and call.name not in self._journal.open_steps
        if call.task is not None and (is_new or self._counts[call.given_name] > 1):
            yield from self._await_cancellations(call, is_new=is_new)
        if call.kind == CHILDREN:
            self._cancelled.pop(call.name, None)
        if is_new and (self._cancelled or self._stopping):
            with self._run.steps.blocking(call.inner_entry(call.name, call.task)):
                yield from self._stop_all(call, on_ended)
            yield from self._run.resume(call)

    def before_result(self, step: Activity, on_ended: Callable[[Step], None]) -> Flow[None]:
        """Cancels the children of the calls that a step has cancelled, because a replay skips the step's function.

        It does not wait for them, since a suspension would repeat that function. The job's next new call does.
        """
        if not (self._in_progress or self._cancelled):
            return
        for call in [call for call in self._in_progress.copy() if step in call.parents]:
            if self._is_being_cancelled(call):
                yield Wait(self._run.waiters, partial(self._has_ended, call), self._run.brief_wait_s)
        for call in [call for call in self._cancelled.copy().values() if step in call.parents]:
            yield Wait(self._run.waiters, partial(self._has_no_request_in_flight, call))
            yield from self._cancel([call.name], step, on_ended)

    def _await_cancellations(self, call: Activity, *, is_new: bool) -> Flow[None]:
        """The loser of a race gets its cancellation some event-loop iterations after the winner's branch has gone on.
        And a loop that polls may make its new sleep just before it resumes the children.
        """
        others = [step for step in self._in_progress.copy() if step is not call]
        if is_new and (self._cancelled or any(step.name in self._journal.open_steps for step in others)):
            yield from self._idleness.until_caught_up(call)
        for step in others:
            if (is_new or step.name == call.name) and self._is_being_cancelled(step):
                with self._run.steps.while_running(call):
                    yield Wait(self._run.waiters, partial(self._has_ended, step), self._run.brief_wait_s)

    def _is_being_cancelled(self, step: Activity) -> bool:
        return step.task is not None and step.task.cancelling() > self._in_progress.get(step, math.inf)

    def _has_ended(self, step: Activity) -> bool:
        return step not in self._in_progress

    def _stop_all(self, call: Activity, on_ended: Callable[[Step], None]) -> Flow[None]:
        for step in self._cancelled.copy().values():
            yield Wait(self._run.waiters, partial(self._has_no_request_in_flight, step))
        while names := self._names_to_stop():
            if self._sender.acquire(blocking=False):
                try:
                    yield from self._stop(names, call, on_ended)
                finally:
                    self._sender.release()
                    self._run.waiters.notify()
            else:
                yield Wait(self._run.waiters, lambda: not self._sender.locked())
                yield from self._run.resume(call)

    def _has_no_request_in_flight(self, step: Activity) -> bool:
        return step not in self._run.steps

    def _names_to_stop(self) -> list[str]:
        """Also forgets the calls whose children have ended, or were never enqueued."""
        awaited = {name for name, step in self._journal.open_steps.copy().items() if step.children is not None}
        self._stopping &= awaited
        for name, step in self._cancelled.copy().items():
            if name not in awaited and self._has_no_request_in_flight(step):
                self._cancelled.pop(name, None)
        return sorted(self._stopping | awaited.intersection(self._cancelled.copy()))

    def _stop(self, names: list[str], call: Activity, on_ended: Callable[[Step], None]) -> Flow[None]:
        """Cancels the children of all these steps, and then waits for those of one."""
        if unfinished := (yield from self._cancel(names, call, on_ended)):
            yield from self._open_calls.await_children(*unfinished[0])

    def _cancel(
        self, names: list[str], call: Activity, on_ended: Callable[[Step], None]
    ) -> Flow[list[tuple[Activity, int | None]]]:
        """Returns the steps whose children have not ended, each with the time until their next check."""
        unfinished = []
        for name in names:
            stored = self._journal.open_steps.get(name)
            if stored is None or stored.children is None:  # a call that has resumed the wait has ended it
                continue
            step = Activity(name, CHILDREN, call.task)
            step.parents = (call,) if stored.nested else ()
            with self._run.steps.while_running(step):
                progress = yield from self._send_cancel(step, stored.children)
            self._journal.still_waiting.discard(name)
            if is_open(progress.step):
                unfinished.append((step, progress.check_in_ms))
            else:
                on_ended(progress.step)
        return unfinished

    def _send_cancel(self, step: Activity, children: Children) -> Flow[ChildrenProgress]:
        request = ChildrenRequest(
            name=step.name,
            children_topic=children.topic,
            count=children.count,
            return_failures=True,
            cancel=True,
            **self._journal.receipt_fields,
        )
        problem = f"children {step.name} cannot be cancelled"
        return self._journal.update(step, request, problem, decode_progress, lambda progress: progress.step)


def _was_cancelled(stored: Step | None) -> bool:
    return bool(stored and stored.children and stored.children.cancelled)
