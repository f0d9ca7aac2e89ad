"""The open sleeps, waits and backoffs of a run. When nothing else can run, the first sends the request for all."""

from __future__ import annotations

import math
import threading
from bisect import insort
from collections.abc import Callable, Mapping
from functools import partial

from simpul.api_types import OpenCall, Step
from simpul.common.clock import steady_s
from simpul.steps.activities import Activity
from simpul.steps.effects import LetOthersRun, Wait
from simpul.steps.run import Run, retrieve_unwinding
from simpul.steps.run_states import Suspended
from simpul.steps.step_order import StepOrder
from simpul.transport.call import Flow
from simpul.transport.flow_driver import Sleep

_THREAD_START_S = 0.001
_THREAD_CONTINUE_S = 0.05
"""How long a sleep or a wait lets a thread whose step has ended start the next one, or pass on its error."""


class Pauses:
    def __init__(self, run: Run, orders: Mapping[object, StepOrder]) -> None:
        self._run = run
        self._orders = orders
        """By event loop."""
        self._lock = threading.RLock()  # the garbage collector may close an abandoned pause
        self._pauses: list[Activity] = []
        self._step_pauses: list[Activity] = []
        """Backoffs and waits for children. They come after sleeps and waits, because they end any suspension."""
        self.stored_order: dict[str, int] = {}
        """The positions of the calls that an earlier run has left open. A replay may reach later calls before them."""
        self._calls: dict[Activity, OpenCall] = {}
        self._outcomes: dict[Activity, Step] = {}
        """That of a pause which has ended and not yet returned. No request is sent meanwhile."""

    def open_calls(self) -> list[OpenCall]:
        """The sleeps and waits in call order. Several calls of one wait count as the first."""
        calls: dict[str, OpenCall] = {}
        with self._lock:
            for pause in self._pauses:
                if not self._run.is_leftover(pause):
                    calls.setdefault(pause.name, self._calls[pause])
        return list(calls.values())

    def pause(
        self,
        pause: Activity,
        suspend: Callable[[], Flow[Step]],
        call: OpenCall | None = None,
        *,
        may_have_peers: bool = False,
    ) -> Flow[Step]:
        """Returns its outcome, or raises Suspended. `suspend` returns the outcome of any pause.

        With `may_have_peers`, other threads get more time to reach their own sleeps and waits.
        """
        queue = self._step_pauses if call is None else self._pauses

        def is_next() -> bool:
            return not self._outcomes and (self._pauses[:1] or self._step_pauses[:1]) == [pause]

        def must_wait() -> bool:
            self._run.require_admitted(pause)
            return not is_next() or bool(self._run.steps.awaited_by(pause))

        def may_proceed() -> bool:
            return pause in self._outcomes or is_next() or self._run.is_leftover(pause)

        with self._run.steps.blocking(pause):
            with self._lock:
                if call is not None:
                    self._calls[pause] = call
                insort(queue, pause, key=lambda other: self.stored_order.get(other.name, math.inf))
            try:
                while True:
                    yield Wait(self._run.waiters, may_proceed)
                    if pause in self._outcomes:
                        return self._outcomes[pause]
                    has_waited = yield from self._run.drain(pause)
                    if pause.task is None:
                        yield LetOthersRun(_THREAD_CONTINUE_S if has_waited or may_have_peers else _THREAD_START_S)
                    else:  # a sleep or a wait that is being replayed is not a running step
                        yield from self._orders[pause.task.get_loop()].until_quiet()
                    yield from self._run.suspension.exclusively(self._send(suspend), unless=must_wait)
                    may_have_peers = True  # this pause has ended, or that of another thread
            except Suspended:
                if pause.task is not None:
                    pause.task.add_done_callback(retrieve_unwinding)
                raise
            finally:
                with self._lock:
                    queue.remove(pause)
                    self._calls.pop(pause, None)
                    self._outcomes.pop(pause, None)

    def _send(self, suspend: Callable[[], Flow[Step]]) -> Flow[None]:
        step = yield from suspend()
        with self._lock:
            for pause in self._pauses + self._step_pauses:
                if pause.name == step.name:
                    self._outcomes[pause] = step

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
