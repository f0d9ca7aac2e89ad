"""An asyncio event loop on virtual time. Each loop is one process of a simulated machine.

As in asyncio, a turn runs the due timers and the callbacks that were ready when it began. A turn costs a few
microseconds of virtual time. Other processes can act between two turns, but never during one.
"""

from __future__ import annotations

import asyncio
import heapq
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from contextvars import Context, copy_context
from functools import partial
from typing import TYPE_CHECKING, Any

from tests.simulator.system import fake_system

if TYPE_CHECKING:
    from tests.simulator.system.machine import Machine

GRAIN_S = 1e-6
"""The resolution of virtual time. A timer that is due within this time fires now."""
THREAD_US_MAX = 2_000
"""The longest delay of a function given to `run_in_executor`."""
_NEVER = 2**62
_set_running_loop = asyncio._set_running_loop

_AsyncioLoop: Any = asyncio.AbstractEventLoop
"""The base class, typed as Any because forty of its abstract methods are never called here."""


class _Handle(list[Any]):
    """A scheduled callback as [context, callback, arguments]. Cancelling empties the list.

    Every step of a task creates a handle. It is a list because creating a list calls no Python function.
    """

    __slots__ = ()

    cancel = list.clear

    def cancelled(self) -> bool:
        return not self


class Loop(_AsyncioLoop):  # type: ignore[misc]
    def __init__(self, machine: Machine) -> None:
        self.machine = machine
        self.world = machine.world
        self.is_dead = False
        self.is_paused = False
        self._clocks = machine.clocks
        self._ready: deque[_Handle] = deque()
        self._timers: list[tuple[float, int, _Handle]] = []
        self._timer_count = 0
        self._is_in_turn = False
        self._busy_until_us = 0
        self._wakes_at_us = _NEVER
        """When the next turn is due."""
        self._wake_ups_us: set[int] = set()
        """The times at which the world calls `_wake`. A timer gets one call, however many turns come before it."""
        self._now_s = machine.clocks.loop_s
        self._tasks: set[asyncio.Task[Any]] = set()
        self.create_future: Callable[[], asyncio.Future[Any]] = partial(asyncio.Future, loop=self)

    # -- turns

    def _wake(self, planned_us: int) -> None:
        self._wake_ups_us.discard(planned_us)
        if planned_us == self._wakes_at_us and not self.is_dead and not self.is_paused:
            self._run_turns()

    def on_input(self, callback: Callable[[], None]) -> None:
        """Like `call_soon`, but an idle loop runs the callback at once. This must be the world event's last action."""
        if self.is_dead or self.is_paused or self.world.now_us < self._busy_until_us:
            self.call_soon(callback)
        else:
            self._ready.append(_Handle((copy_context(), callback, ())))
            self._run_turns()

    def _run_turns(self) -> None:
        """Run turns until another event of the world is due."""
        fake_system.switch_to(self.machine)
        self._is_in_turn = True
        _set_running_loop(self)
        try:
            while True:
                self._run_turn()
                next_us = self._next_turn_us()
                if not self.world.skip_to(next_us):
                    break
        finally:
            _set_running_loop(None)
            self._is_in_turn = False
        self._wake_at(next_us)

    def _run_turn(self) -> None:
        now_s = self._now_s = self._clocks.loop_s
        ready, timers = self._ready, self._timers
        while timers and timers[0][0] <= now_s + GRAIN_S:
            if timer := heapq.heappop(timers)[2]:
                ready.append(timer)
        if not ready:
            return
        self._busy_until_us = self.world.now_us + self.machine.turn_us
        for _ in range(len(ready)):
            handle = ready.popleft()
            if not handle:
                continue
            context, callback, arguments = handle
            try:
                context.run(callback, *arguments)
            except Exception as error:
                name = getattr(callback, "__qualname__", type(callback).__name__)
                self.call_exception_handler({"message": f"Exception in callback {name}", "exception": error})
            if self.is_dead:
                return

    def _next_turn_us(self) -> int:
        if self.is_dead or self.is_paused:
            return _NEVER
        if self._ready:
            return max(self.world.now_us, self._busy_until_us)
        timers = self._timers
        while timers and not timers[0][2]:
            heapq.heappop(timers)
        if not timers:
            return _NEVER
        return max(self.world.now_us, self._busy_until_us, self._clocks.world_us_at(timers[0][0]))

    def _wake_at(self, at_us: int) -> None:
        self._wakes_at_us = at_us
        if at_us != _NEVER and at_us not in self._wake_ups_us:
            self._wake_ups_us.add(at_us)
            self.world.at(at_us, self._wake, at_us)

    def reschedule(self) -> None:
        """Schedule the next turn after work was added or the machine's clocks changed."""
        if not self._is_in_turn:
            self._wake_at(self._next_turn_us())

    def kill(self) -> None:
        """Stop the process for good. Its tasks stay referenced, or Python would run their cleanup code."""
        self.is_dead = True
        self._tasks = asyncio.all_tasks(self)
        self._ready = deque()
        self._timers = []

    def clean_up(self) -> None:
        """Close the tasks of a killed process."""
        for task in self._tasks:
            task._log_destroy_pending = False  # type: ignore[attr-defined]
            coroutine: Any = task.get_coro()
            with suppress(BaseException):  # their cleanup code may await, which a closed coroutine cannot
                coroutine.close()

    def waiting_at(self) -> list[str]:
        """Return the source location at which each task is waiting."""
        frames = (frame for task in asyncio.all_tasks(self) for frame in task.get_stack(limit=1))
        return sorted(f"{frame.f_code.co_qualname}, line {frame.f_lineno}" for frame in frames)

    # -- the asyncio interface

    def time(self) -> float:
        return self._now_s if self._is_in_turn else self._clocks.loop_s

    def call_soon(self, callback: Callable[..., Any], *args: Any, context: Context | None = None) -> _Handle:
        handle = _Handle((copy_context() if context is None else context, callback, args))
        if not self.is_dead:
            self._ready.append(handle)
            if not self._is_in_turn:
                self.reschedule()
        return handle

    call_soon_threadsafe = call_soon

    def call_later(
        self, delay: float, callback: Callable[..., Any], *args: Any, context: Context | None = None
    ) -> _Handle:
        return self.call_at(self.time() + delay, callback, *args, context=context)

    def call_at(self, when: float, callback: Callable[..., Any], *args: Any, context: Context | None = None) -> _Handle:
        timer = _Handle((copy_context() if context is None else context, callback, args))
        if not self.is_dead:
            self._timer_count += 1
            heapq.heappush(self._timers, (when, self._timer_count, timer))
            if not self._is_in_turn:
                self.reschedule()
        return timer

    def create_task(self, coro: Any, *, name: str | None = None, context: Context | None = None) -> asyncio.Task[Any]:
        return asyncio.Task(coro, loop=self, name=name, context=context)

    def get_task_factory(self) -> None:
        return None

    def run_in_executor(self, executor: Any, func: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:
        """Run `func` on the loop after a random delay. The simulator has no threads."""
        future = self.create_future()

        def work() -> None:
            if future.cancelled():
                return
            try:
                future.set_result(func(*args))
            except Exception as error:
                future.set_exception(error)

        delay_us = self.machine.rng.randrange(1, THREAD_US_MAX)
        self.world.after(delay_us, self.call_soon, work)
        return future

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        if self.is_dead:
            return
        error = context.get("exception")
        message = f"{context.get('message')}: {error!r}"
        self.machine.defects.append(message)
        self.world.note("defect", self.machine.name, message)

    async def create_connection(self, protocol_factory: Any, host: Any = None, port: Any = None, **options: Any) -> Any:
        address = options["sock"].getpeername() if options.get("sock") else (host, port)
        return await self.machine.network.connect(self, protocol_factory, address)

    async def create_server(self, protocol_factory: Any, host: Any = None, port: Any = None, **options: Any) -> Any:
        address = options["sock"].getsockname() if options.get("sock") else (host, port)
        return self.machine.network.listen(self, protocol_factory, address)

    get_debug = staticmethod(bool)
    """Returns False. Every future calls this, and `bool` is cheaper than a Python function."""

    def is_running(self) -> bool:
        return not self.is_dead

    def is_closed(self) -> bool:
        return self.is_dead
