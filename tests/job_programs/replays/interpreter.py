"""Interprets one run of a program with the public names of the Python client. interpreter.mjs is its twin."""

import asyncio
import inspect
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any, Self

from simpul import JobFailed, Reject, current_job

from tests.job_programs.replays import library_errors
from tests.job_programs.replays.job_files import JobFiles
from tests.job_programs.replays.program import Operation

SLEEP_S = 0.03
TIMEOUT_S = 0.1
_ASYNC_METHODS = {
    "step": "astep",
    "sleep": "asleep",
    "wait_for": "await_signal",
    "wait_for_any": "await_any_signal",
    "children": "achildren",
    "on_failure": "aon_failure",
}


class Declined(Exception):
    def __init__(self, step: str) -> None:
        super().__init__(f"{step} was declined")
        self.step = step


def finish(coroutine: Coroutine[Any, Any, Any]) -> Any:
    """Runs a part of the interpreter in a blocking function. No call awaits anything there, so it ends at once."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        return end.value
    raise AssertionError("a blocking job has awaited something")


async def _outcome(returned: Any) -> Any:
    return await returned if inspect.isawaitable(returned) else returned


@dataclass
class Interpreter:
    sp: Any
    files: JobFiles
    is_blocking: bool
    tasks: dict[str, Any] = field(default_factory=dict)
    """The tasks "undo", "price" and "scarce price"."""
    interrupt: Callable[[], object] | None = None
    """Called when a call that need not suspend the job has returned for the first time."""
    scope: str = ""
    """The path of the enclosing helper, with a slash."""
    is_concurrent: bool = False
    values: list[object] = field(default_factory=list)
    limiter: asyncio.Semaphore = field(default_factory=asyncio.Semaphore)

    async def sequence(self, body: list[Operation]) -> list[object]:
        for operation in body:
            fields = dict(operation)
            await getattr(self, f"_run_{fields.pop('op')}")(**fields)
        return self.values

    # -- steps and their failures

    async def _run_step(self, name: str, failures: int) -> None:
        path = self.scope + name

        async def work() -> str:
            if self.files.count(path) <= failures:
                self.files.write("failed", path)
                raise Declined(path)
            self.files.write("effect", path)
            return path

        self.values.append(await self._step(name, work))

    async def _run_limited(self, name: str, limiter: str) -> None:
        async with self.limiter:
            await self._run_step(name, 0)

    async def _run_pivot(self, name: str) -> None:
        await self._step(name, lambda: self._write_effect(name), current_job().pivot())

    async def _run_decimal(self, name: str) -> None:
        await self._call("step", name, lambda: Decimal(12))

    async def _run_report(self, name: str) -> None:
        await self._effect(name, self.values)

    async def _run_crash(self, name: str) -> None:
        if self.files.count(self.scope + name) == 1:
            raise RuntimeError(name)

    async def _run_reject(self) -> None:
        raise Reject("rejected as planned")

    async def _run_catch(self, name: str, body: list[Operation], handler: list[Operation], rethrows: bool) -> None:
        try:
            await self.sequence(body)
        except Declined as error:
            self.files.write("caught", self.scope + name, error.step)
            await self._effect(f"{name} reacted", error.step)
            await self.sequence(handler)
            if rethrows:
                raise
        else:
            await self._effect(f"{name} passed")

    async def _run_finalize(self, name: str, body: list[Operation]) -> None:
        cause = []
        try:
            await self.sequence(body)
        except Declined as error:
            cause.append(error.step)
            raise
        finally:
            await self._effect(f"{name} reacted", *cause)

    async def _run_timeout(self, name: str, handler: list[Operation]) -> None:
        async def work() -> None:
            if self.files.count(self.scope + name) == 1:
                await asyncio.Event().wait()

        try:
            async with asyncio.timeout(TIMEOUT_S):
                await self._step(name, work)
        except TimeoutError:
            await self._effect(f"{name} reacted")
            await self.sequence(handler)
        else:
            await self._effect(f"{name} passed")

    async def _run_rescue(self, name: str, library: str, is_nested: bool) -> None:
        errors = library_errors.load(library)

        async def work() -> None:
            if self.files.count(self.scope + name) == 1:
                errors.fail()

        try:
            await self._step(name, (lambda: self._step(f"{name} request", work)) if is_nested else work)
        except errors.error_class() as error:
            self.values.append(errors.read(error))
            await self._effect(f"{name} handled")
        except Exception:
            await self._effect(f"{name} unknown")

    # -- groups of operations

    async def _run_helper(self, name: str, body: list[Operation]) -> None:
        self.values.append(await self._step(name, lambda: self._inside(name).sequence(body)))

    async def _run_gather(self, branches: list[list[Operation]]) -> None:
        running = [replace(self, values=[], is_concurrent=True).sequence(branch) for branch in branches]
        self.values.append(await asyncio.gather(*running))

    async def _run_sale(self, name: str, shape: str) -> None:
        async def sell_in_one_step(hold: str) -> None:
            await self._effect(name, "stock is current")

        async def sell_in_two_steps(hold: str) -> None:
            read_under = await self._step(f"{name} read", lambda: _outcome(hold))
            await self._effect(f"{name} write", "stock is current" if read_under == hold else "stock is stale")

        async def sell_after_sleep(hold: str) -> None:
            await self._run_sleep(f"{name} pause")
            await sell_in_one_step(hold)

        async def locked(work: Callable[[str], Awaitable[None]]) -> None:
            async with self._lock() as hold:
                await work(hold)

        match shape:
            case "one step":
                await locked(sell_in_one_step)
            case "two steps":
                await locked(sell_in_two_steps)
            case "after a sleep":
                await locked(sell_after_sleep)
            case "nested steps":
                await locked(lambda hold: self._step(name, lambda: sell_in_two_steps(hold)))
            case "lock in step":
                await self._step(name, lambda: locked(lambda _: self._write_effect(name, "stock is current")))

    # -- sleeps, waits, children and cleanups

    async def _run_sleep(self, name: str) -> None:
        """A sleep ends the run that first calls it, unless another branch keeps that run going."""
        is_first_call = self.files.count(self.scope + name) == 1
        await self._call("sleep", name, SLEEP_S)
        if is_first_call and not self.is_concurrent:
            self.files.write("skipped", self.scope + name)

    async def _run_wait(self, name: str, signal: str, is_early: bool) -> None:
        path = self.scope + name
        if signal in ("path", "shared"):
            self.values.append(await self._call("wait_for", path if signal == "path" else name))
        else:
            try:
                received = await self._call("wait_for_any", [path], SLEEP_S if signal == "missing" else None, name=name)
                self.values.append(received.data)
            except TimeoutError:
                self.values.append("timed out")
        self._on_return(name)

    async def _run_children(
        self, name: str, items: list[str], order: str, reuses_list: bool, is_topic_full: bool
    ) -> None:
        path, price = self.scope + name, self.tasks["scarce price" if is_topic_full else "price"]
        if order == "set":
            items = list(set(items))
        elif order == "rotated":
            start = self.files.count(path) % len(items)
            items = items[start:] + items[:start]
        calls, chunk = [], list[str]()
        for item in items:
            chunk.append(item)
            calls.append(price.call(path, chunk if reuses_list else [item]))
            chunk.clear()
        outcomes = await self._call("children", name, calls, return_failures=True)
        prices = ["failed" if isinstance(outcome, JobFailed) else outcome for outcome in outcomes]
        pairs = sorted(f"{item}: {price}" for item, price in zip(items, prices, strict=True))
        self.values.append(pairs)
        await self._effect(f"{name} paired", pairs)

    async def _run_cleanup(self, name: str, has_path: bool) -> None:
        await self._call("on_failure", name, self.tasks["undo"].call(self.scope + name if has_path else name))
        self._on_return(name)

    async def _run_message(self, how: str, text: str) -> None:
        topic = f"{current_job().topic}-messages"
        match how:
            case "enqueue":
                sent = [await _outcome(self.sp.enqueue(topic, "mail", [text]))]
            case "publish":
                sent = [await _outcome(self.sp.topic(topic).publish({"args": [text]}))]
            case "publish many":
                sent = await _outcome(self.sp.topic(topic).publish_many([{"args": [text]}] * 2))
            case _:
                sent = []
                await _outcome(self.sp.job(topic, "inbox").send("item", text))
        self.values.extend(message.id for message in sent)

    # -- the calls of the client

    def _inside(self, helper: str) -> Self:
        return replace(self, scope=f"{self.scope}{helper}/", values=[])

    async def _call(self, method: str, /, *args: object, **kwargs: object) -> Any:
        function = getattr(current_job(), method if self.is_blocking else _ASYNC_METHODS[method])
        return await _outcome(function(*args, **kwargs))

    async def _step(self, name: str, work: Callable[[], Coroutine[Any, Any, Any]], steps: Any = None) -> Any:
        steps = steps or current_job()
        if self.is_blocking:
            result = steps.step(name, lambda: finish(work()))
        else:
            result = await steps.astep(name, work)
        self._on_return(name)
        return result

    async def _effect(self, name: str, *details: object) -> None:
        await self._step(name, lambda: self._write_effect(name, *details))

    async def _write_effect(self, name: str, *details: object) -> None:
        self.files.write("effect", self.scope + name, *details)

    def _on_return(self, name: str) -> None:
        """Beside another branch, a kill could come between a step's effect and the storing of its result."""
        if self.interrupt and not self.is_concurrent and self.files.count(f"{self.scope}{name} returned") == 1:
            self.interrupt()

    @asynccontextmanager
    async def _lock(self) -> AsyncIterator[str]:
        """Yields the name of the hold. Each has a lock of its own, because a killed worker releases none."""
        name = uuid.uuid4().hex
        if self.is_blocking:
            with self.sp.lock(name):
                yield name
        else:
            async with self.sp.lock(name):
                yield name
