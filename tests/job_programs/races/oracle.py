"""Runs a program once, without suspension.

When nothing else can run, the job waits for all its open calls: its sleeps start, and each wait can get its signal. A
wait's timeout starts when the sleeps and waits before it have ended. Outcomes return one at a time.
"""

import asyncio
import math
from dataclasses import dataclass, field
from random import Random
from typing import Any

from simpul import Signal

from tests.job_programs.races.program import Program
from tests.job_programs.races.worker import HOUR_S, Interpreter

_STEP_ORDERS = 12
_LOOP_ITERATIONS = 12


@dataclass
class Expected:
    steps: dict[str, int] = field(default_factory=dict)
    """The hour at which each step is stored."""
    is_ambiguous: bool = False
    """Whether that depends on the order of concurrent steps, or of unrelated events in one hour."""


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

    def _call(self, kind: str, seconds: float | None = None, signals: list[str] | None = None) -> asyncio.Future[Any]:
        hours = math.inf if seconds is None else seconds / HOUR_S
        self._calls.append(_Call(kind, hours, signals or [], asyncio.Future(), self._now))
        return self._calls[-1].outcome

    async def astep(self, name: str, _function: object) -> None:
        self._expected.steps[name] = self._now
        await self._call("step")

    async def asleep(self, _name: str, seconds: float) -> None:
        await self._call("sleep", seconds)

    async def achild(self, _name: str, hours: int) -> None:
        await self._call("child", hours * HOUR_S)

    async def await_signal(self, name: str, seconds: float | None) -> Any:
        return (await self._call("wait", seconds, [name])).data

    async def await_any_signal(self, names: list[str], seconds: float | None, **_: str) -> Any:
        return await self._call("wait", seconds, names)

    async def run(self) -> Expected:
        interpreter = Interpreter(self, lambda hours: hours, lambda _: None, lambda _: None)
        function = asyncio.create_task(interpreter.sequence(self._program.body))
        while True:
            for _ in range(_LOOP_ITERATIONS):
                await asyncio.sleep(0)
            if function.done():
                function.result()
                return self._expected
            self._calls = [call for call in self._calls if not call.outcome.done()]
            if steps := [call for call in self._calls if call.kind == "step"]:
                self._random.choice(steps).outcome.set_result(None)
            else:
                self._start_timers()
                self._end_first_ready()

    def _start_timers(self) -> None:
        first_pause = next((call for call in self._calls if call.kind != "child"), None)
        for call in self._calls:
            if call.kind != "wait" or call is first_pause:
                call.ends_at = min(call.ends_at, self._now + call.hours)

    def _end_first_ready(self) -> None:
        sent_at = self._program.signals

        def ready_at(call: _Call) -> float:
            return max(call.started_at, min([call.ends_at, *(sent_at[name] for name in call.signals)]))

        first = min(self._calls, key=ready_at)
        self._now = int(ready_at(first))
        events = [*sent_at.values(), *(call.ends_at for call in self._calls)]
        self._expected.is_ambiguous |= events.count(self._now) > 1
        name = min(first.signals, key=sent_at.__getitem__, default="")
        if name and sent_at[name] > self._now:
            first.outcome.set_exception(TimeoutError())
        else:
            first.outcome.set_result(Signal(name, name))


def expected_of(program: Program) -> Expected:
    first, *others = [asyncio.run(_Job(program, Random(order)).run()) for order in range(_STEP_ORDERS)]
    first.is_ambiguous |= any(other != first for other in others)
    return first
