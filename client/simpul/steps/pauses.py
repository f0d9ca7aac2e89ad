"""The order in which the sleeps, waits and backoffs of a run may suspend its job."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from simpul.common.clock import steady_s
from simpul.steps.activities import Activity
from simpul.steps.run import Run, retrieve_unwinding
from simpul.steps.step_order import StepOrder
from simpul.steps.suspension import Suspended
from simpul.steps.waits import LetOthersRun, Wait
from simpul.transport.call import Flow, Result
from simpul.transport.flow_driver import Sleep

_THREAD_START_S = 0.001
_THREAD_CONTINUE_S = 0.05
"""How long a sleep or a wait lets a thread whose step has ended start the next one, or pass on its error."""
_STEP_PAUSE_KINDS = ("retry", "children")


class Pauses:
    def __init__(self, run: Run, orders: Mapping[object, StepOrder]) -> None:
        self._run = run
        self._orders = orders
        """By event loop."""
        self._pauses: list[Activity] = []
        self._step_pauses: list[Activity] = []
        """Backoffs and waits for children. They come after sleeps and waits, because they end any suspension."""

    def pause(self, pause: Activity, requests: Flow[Result]) -> Flow[Result]:
        """Sends the requests of a sleep or a wait, after earlier ones and when no step runs beside it."""
        queue = self._step_pauses if pause.kind in _STEP_PAUSE_KINDS else self._pauses

        def is_next() -> bool:
            return (self._pauses[:1] or self._step_pauses[:1]) == [pause]

        def must_wait() -> bool:
            self._run.require_admitted(pause)
            return not is_next() or bool(self._run.steps.awaited_by(pause))

        with self._run.steps.blocking(pause):
            queue.append(pause)
            try:
                first = queue[0]
                if queue is self._pauses and first is not pause and {first.kind, pause.kind} != {"sleep"}:
                    self._run.attempt.warn_once(
                        "waits for %r and %r concurrently, and wakes only for one at a time. That is correct if it "
                        "needs all of them. To continue with the first, use wait_for_any() or await_any_signal(), with "
                        "a timeout in place of a sleep.",
                        *(first.name, pause.name),
                    )
                while True:
                    yield Wait(self._run.waiters, lambda: is_next() or self._run.is_leftover(pause))
                    has_waited = yield from self._run.drain(pause)
                    if pause.task is None:
                        yield LetOthersRun(_THREAD_CONTINUE_S if has_waited else _THREAD_START_S)
                    else:  # a sleep or a wait that is being replayed is not a running step
                        yield from self._orders[pause.task.get_loop()].until_quiet()
                    result = yield from self._run.suspension.exclusively(requests, unless=must_wait)
                    if result is not None:
                        return result
            except Suspended:
                if pause.task is not None:
                    pause.task.add_done_callback(retrieve_unwinding)
                raise
            finally:
                queue.remove(pause)

    def back_off(self, pause: Activity, seconds: float, *, is_long: bool) -> Flow[bool]:
        """Returns whether the time has passed. A long backoff waits here only while other steps hold the worker."""
        ends_at, is_leftover = steady_s() + seconds, partial(self._run.is_leftover, pause)
        if not is_long:
            yield Sleep(seconds)
            return True
        with self._run.steps.blocking(pause):
            while self._run.steps.awaited_by(pause) and not is_leftover() and steady_s() < ends_at:
                yield from self._run.steps.wait(pause, ends_at - steady_s(), is_leftover)
                yield LetOthersRun(_THREAD_CONTINUE_S)
        return steady_s() >= ends_at
