"""Interprets a program with the public names of the Python client. interpreter.mjs is its twin."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, nullcontext
from dataclasses import dataclass
from typing import Any

from simpul import Retry, StepFailed

HOUR_S = 3600
_BLOCK_S = 0.2


@dataclass
class Interpreter:
    job: Any
    call_child: Callable[[int], Any]
    new_lock: Callable[[str, bool], AbstractAsyncContextManager[Any]]
    effects: list[str]
    """Each execution of a step's function appends to it. Retries need those of the earlier runs, too."""
    report: Callable[[str], None] = lambda _: None
    """Gets each call that returns, also in a replay."""
    lose_delivery: Callable[[str], None] = lambda _: None
    signal_self: Callable[[str, bool], Awaitable[object]] = lambda _name, _numbered: asyncio.sleep(0)
    as_name: Callable[[str], str] = str
    """Gives the name of a queue another type."""

    async def sequence(self, operations: list[dict[str, Any]]) -> None:
        for operation in operations:
            fields = dict(operation)
            await getattr(self, fields.pop("op"))(**fields)

    async def step(self, name: str, loses_delivery: bool = False) -> None:
        def execute() -> None:
            self.effects.append(name)
            if loses_delivery:
                self.lose_delivery(name)

        await self.job.astep(name, execute)
        self.report(name)

    async def retry(self, name: str, hours: int) -> None:
        def attempt() -> None:
            if f"{name} failed" not in self.effects:
                self.effects.append(f"{name} failed")
                raise Retry(hours * HOUR_S)
            self.effects.append(name)

        await self.job.retrying(2).astep(name, attempt)
        self.report(name)

    async def send(self, name: str, numbered: bool, in_step: bool) -> None:
        if in_step:
            await self.job.astep(f"send {name}", self.signal_self, name, numbered)
        else:
            await self.signal_self(name, numbered)

    async def block(self, name: str) -> None:
        async def blocking() -> None:
            time.sleep(_BLOCK_S)  # noqa: ASYNC251 - the mistake

        await self.job.retrying(1, timeout=0.001).astep(name, blocking)
        self.report(name)

    async def hang(self, name: str, under_lock: bool) -> None:
        async def hanging() -> None:
            async with self.new_lock(name, False) if under_lock else nullcontext():
                await asyncio.Event().wait()

        try:
            await self.job.retrying(2, backoff=0, timeout=0.05 if under_lock else 0.001).astep(name, hanging)
        except StepFailed as failure:
            self.report(name)
            await self.step(f"{name} got {failure.error_type}")

    async def receive(self, name: str, hours: int | None) -> None:
        for call in (f"{name} first", f"{name} second"):
            try:
                outcome = await self.job.areceive(self.as_name(name), hours and hours * HOUR_S)
            except TimeoutError:
                outcome = "nothing"
            self.report(call)
            await self.step(f"{call} got {outcome}")

    async def lock(self, name: str, body: list[Any], is_shared: bool) -> None:
        async with self.new_lock(name, is_shared):
            await self.sequence(body)

    async def sleep(self, name: str, hours: int) -> None:
        await self.job.asleep(name, hours * HOUR_S)
        self.report(name)
        await self.step(f"after {name}")

    async def child(self, name: str, hours: int) -> None:
        await self.job.achild(name, self.call_child(hours))
        self.report(name)
        await self.step(f"after {name}")

    async def wait(self, name: str, hours: int | None, signals: list[str] | None) -> None:
        timeout = hours and hours * HOUR_S
        try:
            if signals:
                outcome = (await self.job.await_any_signal(signals, timeout, name=name)).data
            else:
                outcome = await self.job.await_signal(name, timeout)
        except TimeoutError:
            outcome = "nothing"
        self.report(name)
        await self.step(f"{name} got {outcome}")

    async def gather(self, branches: list[Any]) -> None:
        await asyncio.gather(*map(self.sequence, branches))

    async def race(self, name: str, branches: list[Any], cancels: bool) -> None:
        winner = await first_of(list(map(self.sequence, branches)), cancels=cancels)
        await self.step(f"{name} won by {winner}")


async def first_of(branches: list[Any], *, cancels: bool) -> int:
    """The position of the branch that finishes first."""
    tasks = list(map(asyncio.create_task, branches))
    done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for task in done:
        task.result()
    for task in pending if cancels else ():
        task.cancel()
    (winner,) = done
    return tasks.index(winner)
