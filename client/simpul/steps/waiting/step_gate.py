"""Requeues a durable job between its steps once its worker's time budget has ended. `step-gate.ts` has the same rules.

A new step then waits until no other one runs, and the job is postponed as at a sleep of no length. The step begins
instead if the run has stored no step yet, so that every job advances, or if the run holds a lock.
"""

from __future__ import annotations

import threading
from functools import partial

from simpul.common.clock import steady_s
from simpul.steps.effects import Wait, Waiters
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import Phase, Status
from simpul.steps.waiting.idleness import Idleness
from simpul.steps.waiting.suspender import Suspender
from simpul.transport.call import Flow


class StepGate:
    def __init__(self, run: Run, idleness: Idleness, suspender: Suspender) -> None:
        self._run = run
        self._idleness = idleness
        self._suspender = suspender
        self._has_begun_in_time = False
        self._has_advanced = False
        self._waiting: list[Activity] = []
        """The new steps, in call order. The first one decides, so that a large gather stays cheap."""
        self._behind_first = Waiters()
        self._lock = threading.RLock()  # the garbage collector may close an abandoned step
        self._overdue: list[Activity] = []
        """The steps for which the gate has waited in vain. They may depend on later ones."""

    def on_stored(self, step: Activity) -> None:
        """Only a stored outcome is progress. A step that has failed may run again in each run."""
        if step.kind == "step":
            self._has_advanced = True

    def admit(self, step: Activity) -> Flow[None]:
        """Returns when a step without a stored outcome may begin. Raises Suspended if the job is requeued instead."""
        run = self._run
        if step.kind != "step" or step.parents:
            return
        if not run.attempt.is_past_budget:
            self._has_begun_in_time = True
            return
        if not (self._has_begun_in_time or self._has_advanced) or self._must_continue():
            return
        self._waiting.append(step)
        run.waiters.notify()
        try:
            yield Wait(self._behind_first, lambda: self._waiting[:1] == [step] or self._must_continue())
            yield from self._requeue_when_idle(step)
        finally:
            self._leave(step)
        yield from run.resume(step, even_if_unawaited=True)

    def _leave(self, step: Activity) -> None:
        with self._lock:
            was_first = self._waiting[0] is step
            self._waiting.remove(step)
        if was_first:
            self._behind_first.notify()

    def _requeue_when_idle(self, step: Activity) -> Flow[None]:
        """Returns if the job cannot be requeued now."""
        run = self._run
        ends_at = steady_s() + run.harmless_wait_s
        while not self._must_continue():
            if not (running := self._running_steps(step)):
                yield from self._idleness.until_quiet(step)  # the error of a step that has failed may end the function
                is_prevented = partial(self._prevents_requeue, step)
                yield from run.delivery.exclusively(self._suspender.postpone(0), unless=is_prevented)
                if not self._running_steps(step):
                    return
            elif steady_s() >= ends_at:
                self._give_up_on(running)
            else:
                for other in reversed(running):
                    yield Wait(run.waiters, partial(self._needs_no_wait, step, other), ends_at - steady_s())

    def _running_steps(self, step: Activity) -> list[Activity]:
        waiting = set(self._waiting.copy())
        return [other for other in self._run.steps.awaited_by(step) if other not in waiting]

    def _needs_no_wait(self, step: Activity, other: Activity) -> bool:
        return not self._run.steps.is_awaited(other, step) or other in self._waiting or self._is_run_ending()

    def _is_run_ending(self) -> bool:
        run = self._run
        is_settled = run.delivery.status is Status.SUSPENDED or run.delivery.misfit is not None
        return is_settled or run.phase is not Phase.RUNNING or run.attempt.interruption is not None

    def _must_continue(self) -> bool:
        """A step must not wait inside a section under a lock, because a running step may need that lock."""
        if self._is_run_ending() or self._run.lock_calls.is_any_held_outside_steps():
            return True
        return any(step in self._run.steps for step in self._overdue)

    def _prevents_requeue(self, step: Activity) -> bool:
        if not self._has_advanced or self._run.lock_calls.held():
            return True
        return self._must_continue() or bool(self._running_steps(step))

    def _give_up_on(self, running: list[Activity]) -> None:
        self._overdue = running
        self._run.attempt.warn_once(
            "begins further steps after its worker's stop_after, because its step %r is still running and may wait "
            "for them. If that step is only slow, raise `visibility` and any `time_limit` well above its duration.",
            running[0].name,
        )
