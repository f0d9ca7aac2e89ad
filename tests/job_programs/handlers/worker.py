"""A Python worker. Its arguments are "async" or "blocking", a node, a topic, and the file for the ledgers."""

import asyncio
import json
import sys
from collections import Counter
from collections.abc import Callable
from typing import Any

from simpul import AsyncSimpul, Simpul, current_job

from tests.job_programs.handlers.program import Operation

SLEEP_S = 0.03
TIMEOUT_S = 0.1
CONCURRENCY = 4
_executions = Counter[tuple[str, str]]()


class Declined(Exception):
    def __init__(self, step: str) -> None:
        super().__init__(f"{step} was declined")
        self.step = step


class Interpreter:
    """Interprets one run. In a blocking function no call awaits anything, so the coroutine ends at its first `send`."""

    def __init__(self, ledger_path: str, *, is_blocking: bool) -> None:
        self._job, self._ledger_path, self._is_blocking = current_job(), ledger_path, is_blocking

    async def sequence(self, body: list[Operation]) -> None:
        for operation in body:
            await getattr(self, f"_run_{operation['op']}")(operation)

    async def _run_step(self, operation: Operation) -> None:
        name = operation["name"]

        def work() -> None:
            if self._count(name) <= operation["failures"]:
                self._write("failed", name)
                raise Declined(name)
            self._write("effect", name)

        await self._step(name, work)

    async def _run_sleep(self, operation: Operation) -> None:
        if self._is_blocking:
            self._job.sleep(operation["name"], SLEEP_S)
        else:
            await self._job.asleep(operation["name"], SLEEP_S)

    async def _run_crash(self, operation: Operation) -> None:
        if self._count(operation["name"]) == 1:
            raise RuntimeError(operation["name"])

    async def _run_catch(self, operation: Operation) -> None:
        name = operation["name"]
        try:
            await self.sequence(operation["body"])
        except Declined as error:
            self._write("caught", name, error.step)
            await self._effect(f"{name} reacted", error.step)
            await self.sequence(operation["handler"])
            if operation["rethrows"]:
                raise
        else:
            await self._effect(f"{name} passed")

    async def _run_finalize(self, operation: Operation) -> None:
        cause = []
        try:
            await self.sequence(operation["body"])
        except Declined as error:
            cause.append(error.step)
            raise
        finally:
            await self._effect(f"{operation['name']} reacted", *cause)

    async def _run_timeout(self, operation: Operation) -> None:
        name = operation["name"]

        async def work() -> None:
            if self._count(name) == 1:
                await asyncio.Event().wait()

        try:
            async with asyncio.timeout(TIMEOUT_S):
                await self._job.astep(name, work)
        except TimeoutError:
            await self._effect(f"{name} reacted")
            await self.sequence(operation["handler"])
        else:
            await self._effect(f"{name} passed")

    async def _run_gather(self, operation: Operation) -> None:
        await asyncio.gather(*map(self.sequence, operation["branches"]))

    async def _effect(self, name: str, *cause: str) -> None:
        await self._step(name, lambda: self._write("effect", name, *cause))

    async def _step(self, name: str, work: Callable[[], None]) -> None:
        async def async_work() -> None:
            work()

        if self._is_blocking:
            self._job.step(name, work)
        else:
            await self._job.astep(name, async_work)

    def _count(self, name: str) -> int:
        _executions[self._job.id, name] += 1
        return _executions[self._job.id, name]

    def _write(self, *line: str) -> None:
        with open(self._ledger_path, "a") as ledger:
            ledger.write(json.dumps([self._job.id, *line]) + "\n")


def run_async(url: str, topic: str, ledger_path: str) -> None:
    sp = AsyncSimpul(url)

    @sp.task(topic, name="program", concurrency=CONCURRENCY)
    async def program(body: list[dict[str, Any]]) -> None:
        await Interpreter(ledger_path, is_blocking=False).sequence(body)

    asyncio.run(sp.run_workers())


def run_blocking(url: str, topic: str, ledger_path: str) -> None:
    sp = Simpul(url)

    @sp.task(topic, name="program", concurrency=CONCURRENCY)
    def program(body: list[dict[str, Any]]) -> None:
        next(Interpreter(ledger_path, is_blocking=True).sequence(body).__await__(), None)

    sp.run_workers()


if __name__ == "__main__":
    {"async": run_async, "blocking": run_blocking}[sys.argv[1]](*sys.argv[2:])
