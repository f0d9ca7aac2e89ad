"""Whether anything else in a run can still make progress. Only an idle run may be suspended."""

from __future__ import annotations

import math
from functools import partial

from simpul.common.clock import steady_s
from simpul.steps.effects import LetOthersRun
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.waiting.busy_locks import POLL_S, BusyLocks
from simpul.steps.waiting.step_order import StepOrder
from simpul.transport.call import Flow
from simpul.transport.flow_driver import Sleep

_THREAD_START_S = 0.001
_THREAD_CONTINUE_S = 0.05
"""How long a sleep or a wait lets a thread whose step has ended start the next one, or pass on its error."""


class Idleness:
    def __init__(self, run: Run, order: StepOrder, locks: BusyLocks) -> None:
        self._run = run
        self._order = order
        self._locks = locks

    def has_running_steps(self, pause: Activity) -> bool:
        return bool(self._run.steps.awaited_by(pause))

    def until_idle(self, pause: Activity, *, may_have_peers: bool) -> Flow[None]:
        """Waits for the running steps, for lock calls, and for the code that follows them. That code may start further
        steps. With `may_have_peers`, other threads get more time to reach their own sleeps and waits.
        """
        has_waited = yield from self._run.drain(pause)
        self._locks.forget_ended_call()  # the code after it runs now
        yield from self.until_quiet(pause, _THREAD_CONTINUE_S if has_waited or may_have_peers else _THREAD_START_S)
        while self._locks.delay_suspension() and not self._run.is_leftover(pause):
            yield Sleep(POLL_S)
            yield from self.until_quiet(pause)

    def until_quiet(self, caller: Activity, thread_wait_s: float = _THREAD_CONTINUE_S) -> Flow[None]:
        """Waits until the other branches have got their stored outcomes, and have had time to make their next call."""
        if caller.task is None:
            yield LetOthersRun(thread_wait_s)
        else:
            yield from self._order.of(caller.task).until_quiet()

    def until_caught_up(self, call: Activity, position: float = math.inf) -> Flow[None]:
        """Like `until_quiet`, before a call that has not begun. The job is not suspended without that call, and the
        stored outcomes from `position` on do not overtake it.
        """
        with self._run.steps.while_running(call):
            if call.task is None:
                yield LetOthersRun(_THREAD_CONTINUE_S)
            else:
                yield from self._order.of(call.task).until_quiet_before(position)

    def while_busy(self, pause: Activity, ends_at: float) -> Flow[None]:
        """Like `until_idle`, but it stops waiting at `ends_at`, and abandons no step."""
        yield from self.until_quiet(pause)
        while steady_s() < ends_at and not self._run.is_leftover(pause):
            if self.has_running_steps(pause):
                yield from self.while_steps_run(pause, ends_at)
            elif self._locks.delay_suspension():
                yield Sleep(POLL_S)
            else:
                return
            yield from self.until_quiet(pause)

    def while_steps_run(self, pause: Activity, ends_at: float) -> Flow[None]:
        """Waits while other steps hold the worker, but not beyond `ends_at`. It abandons none of them."""
        is_leftover = partial(self._run.is_leftover, pause)
        while self.has_running_steps(pause) and not is_leftover() and steady_s() < ends_at:
            yield from self._run.steps.wait(pause, ends_at - steady_s(), is_leftover)
            yield LetOthersRun(_THREAD_CONTINUE_S)
