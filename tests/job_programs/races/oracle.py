"""Runs a program once, without suspension.

When nothing else can run, the job waits for all its open calls: its sleeps and timeouts start, and each wait can get
its signal. Outcomes return one at a time.
"""

import asyncio
import inspect
import math
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from random import Random
from types import SimpleNamespace
from typing import Any

from simpul import Retry, Signal, StepFailed

from tests.job_programs.races.interpreter import HOUR_S, Interpreter
from tests.job_programs.races.program import Program

_STEP_ORDERS = 12
_LOOP_ITERATIONS = 12


@dataclass
class Expected:
    steps: dict[str, int] = field(default_factory=dict)
    """The hour at which each step is stored."""
    is_done: bool = False
    """Otherwise the job waits for a signal that never comes."""
    ambiguous_from: float = math.inf
    """From this hour on, that depends on the order of concurrent steps, or of unrelated events in one hour."""
    has_concurrent_lock: bool = False
    """Whether a lock is acquired or released beside another call. Timing then decides the order in a replay."""

    @property
    def is_ambiguous(self) -> bool:
        return self.ambiguous_from < math.inf

    def allows(self, stored: dict[str, int]) -> bool:
        """Whether a job may have stored its steps at these hours. A tie explains no difference before it."""
        return all(hour >= self.ambiguous_from for _, hour in stored.items() ^ self.steps.items())


@dataclass
class _Call:
    kind: str
    hours: float
    signals: list[str]
    outcome: asyncio.Future[Any]
    started_at: float
    ends_at: float = math.inf


class _Job:
    def __init__(self, program: Program, random: Random) -> None:
        self._program, self._random = program, random
        self._calls: list[_Call] = []
        self._now = 0
        self._expected = Expected()
        self._effects: list[str] = []
        self._received = Counter[str]()

    def _call(self, kind: str, seconds: float | None = None, signals: list[str] | None = None) -> asyncio.Future[Any]:
        hours = math.inf if seconds is None else seconds / HOUR_S
        self._calls.append(_Call(kind, hours, signals or [], asyncio.Future(), self._now))
        return self._calls[-1].outcome

    async def astep(self, name: str, function: Callable[..., object], *args: object) -> None:
        try:
            if inspect.iscoroutine(called := function(*args)):
                called.close()  # it sends or blocks, which decides nothing
        except Retry as retry:
            self._expected.steps[self._effects[-1]] = self._now
            await self._call("retry", retry.delay)
        self._expected.steps[name] = self._now
        await self._call("step")

    def retrying(self, attempts: int, **options: float) -> Any:
        """`hang` has a timeout and several attempts. The timeout of `block` never fires."""
        return SimpleNamespace(astep=self._time_out) if "timeout" in options and attempts > 1 else self

    async def _time_out(self, _name: str, _function: object) -> None:
        await self._call("step")
        raise StepFailed("", "", {"error_type": "TimeoutError"})

    async def areceive(self, name: str, seconds: float | None) -> Any:
        data = await self.await_signal(f"{name} #{self._received[name] + 1}", seconds)
        self._received[name] += 1
        return data

    @asynccontextmanager
    async def _lock(self, _name: str, _is_shared: bool) -> AsyncIterator[None]:
        await self._call("lock")
        yield
        await self._call("lock")

    async def asleep(self, _name: str, seconds: float) -> None:
        await self._call("sleep", seconds)

    async def achild(self, _name: str, hours: int) -> None:
        await self._call("child", hours * HOUR_S)

    async def await_signal(self, name: str, seconds: float | None) -> Any:
        return (await self._call("wait", seconds, [name])).data

    async def await_any_signal(self, names: list[str], seconds: float | None, **_: str) -> Any:
        return await self._call("wait", seconds, names)

    async def run(self) -> Expected:
        interpreter = Interpreter(self, lambda hours: hours, self._lock, self._effects)
        function = asyncio.create_task(interpreter.sequence(self._program.body))
        while True:
            for _ in range(_LOOP_ITERATIONS):
                await asyncio.sleep(0)
            if function.done():
                function.result()
                self._expected.is_done = True
                return self._expected
            self._calls = [call for call in self._calls if not call.outcome.done()]
            if len(self._calls) > 1 and any(call.kind == "lock" for call in self._calls):
                self._expected.has_concurrent_lock = True
            if running := [call for call in self._calls if call.kind in ("step", "lock")]:
                self._random.choice(running).outcome.set_result(None)
                continue
            self._start_timers()
            first = min(self._calls, key=self._ready_at)
            if self._ready_at(first) == math.inf:
                return self._expected
            self._end(first)

    def _start_timers(self) -> None:
        for call in self._calls:
            call.ends_at = min(call.ends_at, self._now + call.hours)

    def _sent_at(self, signal: str) -> float:
        return self._program.signals.get(signal, math.inf)

    def _event_at(self, call: _Call) -> float:
        return min([call.ends_at, *map(self._sent_at, call.signals)])

    def _ready_at(self, call: _Call) -> float:
        return max(call.started_at, self._event_at(call))

    def _end(self, first: _Call) -> None:
        ready_at, interval = self._ready_at(first), self._program.worker_interval
        self._now = max(self._now, math.ceil(ready_at / interval) * interval)
        events = [*self._program.signals.values(), *(call.ends_at for call in self._calls)]
        if events.count(ready_at) > 1:
            self._expected.ambiguous_from = min(self._expected.ambiguous_from, self._now)
        if interval > 1:
            first = self._choose_late(first)
        name = min(first.signals, key=self._sent_at, default="")
        if name and self._sent_at(name) > ready_at:
            first.outcome.set_exception(TimeoutError())
        else:
            first.outcome.set_result(Signal(name, name))

    def _choose_late(self, first: _Call) -> _Call:
        """A child or a retry beats overdue timers."""
        ready = (call for call in self._calls if self._ready_at(call) <= self._now)
        return next((call for call in ready if call.kind in ("child", "retry")), first)


def expected_of(program: Program) -> Expected:
    runs = [asyncio.run(_Job(program, Random(order)).run()) for order in range(_STEP_ORDERS)]
    differences = [hour for run in runs for _, hour in run.steps.items() ^ runs[0].steps.items()]
    return Expected(
        runs[0].steps,
        is_done=runs[0].is_done,
        ambiguous_from=min([*differences, *(run.ambiguous_from for run in runs)]),
        has_concurrent_lock=any(run.has_concurrent_lock for run in runs),
    )
