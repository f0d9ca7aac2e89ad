"""Runs one program, which is written as async code, with the blocking client and with the async one."""

import asyncio
import functools
import inspect
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

import pytest
from simpul import AsyncSimpul, Job, current_job
from simpul.testing import SimpulFixture

HOUR_S = 3600
_ASYNC_METHODS = {
    "step": "astep",
    "sleep": "asleep",
    "wait_for": "await_signal",
    "wait_for_any": "await_any_signal",
    "child": "achild",
    "children": "achildren",
    "on_failure": "aon_failure",
}


def _blocking(function: Any) -> Any:
    """With the blocking client, a program's coroutines never wait."""
    if not inspect.iscoroutinefunction(function):
        return function

    def run(*args: Any, **kwargs: Any) -> Any:
        try:
            function(*args, **kwargs).send(None)
        except StopIteration as end:
            return end.value
        raise AssertionError("the program has awaited something of the event loop")

    run.__annotations__ = function.__annotations__
    vars(run)["__signature__"] = inspect.signature(function)
    return run


class Calls:
    """The calls of the current job under their blocking names, to be awaited."""

    def __init__(self, is_async: bool, target: Callable[[], Any] = current_job) -> None:
        self._is_async = is_async
        self._target = target

    def pivot(self) -> "Calls":
        return Calls(self._is_async, lambda: self._target().pivot())

    def retrying(self, *args: Any, **options: Any) -> "Calls":
        return Calls(self._is_async, lambda: self._target().retrying(*args, **options))

    def __getattr__(self, method: str) -> Any:
        return functools.partial(self._call, method)

    async def _call(self, method: str, /, *args: Any, **kwargs: Any) -> Any:
        if self._is_async:
            return await getattr(self._target(), _ASYNC_METHODS[method])(*args, **kwargs)
        return getattr(self._target(), method)(*map(_blocking, args), **kwargs)


class App:
    """A worker of the topic `jobs`, whose task `job` a test deploys."""

    def __init__(self, sp: SimpulFixture, client: SimpulFixture | AsyncSimpul) -> None:
        self.sp = sp
        self.client: Any = client
        self.is_async = isinstance(client, AsyncSimpul)
        self.job = Calls(self.is_async)
        self.effects: list[str] = []
        self._program: Any = None
        self.task(self._run_program, "job")
        self.undo = self.task(self.do, "undo")

    async def _run_program(self) -> Any:
        return await self._program()

    async def do(self, effect: str) -> str:
        self.effects.append(effect)
        return effect

    def task(self, function: Any, name: str, topic: Any = "jobs") -> Any:
        return self.client.task(topic, name=name)(function if self.is_async else _blocking(function))

    def deploy(self, program: Any) -> None:
        self._program = program

    def start(self, program: Any, **options: Any) -> Job[Any]:
        self.deploy(program)
        job = self.sp.enqueue("jobs", "job", keep=100 * HOUR_S, **options)
        self.sp.drain(retry=True)
        return job

    def pass_hours(self, hours: int = 1) -> None:
        for _ in range(hours):
            self.sp.advance(HOUR_S)
            self.sp.drain(retry=True)

    async def enqueue(self, topic: str) -> None:
        enqueued = self.client.enqueue(topic, "other")
        if self.is_async:
            await enqueued

    @asynccontextmanager
    async def holding(self, lock: Any) -> AsyncIterator[Any]:
        if self.is_async:
            async with lock as held:
                yield held
        else:
            with lock as held:
                yield held


@pytest.fixture(params=["blocking", "async"])
def app(request: pytest.FixtureRequest, sp: SimpulFixture, asp: AsyncSimpul) -> App:
    return App(sp, asp if request.param == "async" else sp)


@pytest.fixture
def async_app(sp: SimpulFixture, asp: AsyncSimpul) -> App:
    return App(sp, asp)


async def race(*branches: Any) -> Any:
    """Returns the result of the first branch that ends, and cancels the others."""
    tasks = [asyncio.ensure_future(branch) for branch in branches]
    done, losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for loser in losers:
        loser.cancel()
    return done.pop().result()
