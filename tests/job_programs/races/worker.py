"""The interpreter for Python. Its arguments are a node, a topic, and the file for the outcomes of each run."""

import asyncio
import json
import sys
import uuid
from collections.abc import Callable
from typing import Any

from simpul import AsyncSimpul, Simpul, current_job
from simpul.transport.call import Call

HOUR_S = 3600


class Interpreter:
    def __init__(
        self,
        job: Any,
        call_child: Callable[[int], Any],
        report: Callable[[str], None],
        lose_delivery: Callable[[str], None],
    ) -> None:
        self._job, self._call_child, self._report, self._lose_delivery = job, call_child, report, lose_delivery

    async def sequence(self, operations: list[dict[str, Any]]) -> None:
        for operation in operations:
            fields = dict(operation)
            await getattr(self, fields.pop("op"))(**fields)

    async def step(self, name: str, loses_delivery: bool = False) -> None:
        await self._job.astep(name, lambda: self._lose_delivery(name) if loses_delivery else None)
        self._report(name)

    async def sleep(self, name: str, hours: int) -> None:
        await self._job.asleep(name, hours * HOUR_S)
        self._report(name)
        await self.step(f"after {name}")

    async def child(self, name: str, hours: int) -> None:
        await self._job.achild(name, self._call_child(hours))
        self._report(name)
        await self.step(f"after {name}")

    async def wait(self, name: str, hours: int | None, signals: list[str] | None) -> None:
        timeout = hours and hours * HOUR_S
        try:
            if signals:
                outcome = (await self._job.await_any_signal(signals, timeout, name=name)).data
            else:
                outcome = await self._job.await_signal(name, timeout)
        except TimeoutError:
            outcome = "nothing"
        self._report(name)
        await self.step(f"{name} got {outcome}")

    async def gather(self, branches: list[Any]) -> None:
        await asyncio.gather(*map(self.sequence, branches))

    async def race(self, name: str, branches: list[Any], cancels: bool) -> None:
        tasks = [asyncio.create_task(self.sequence(branch)) for branch in branches]
        done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
        for task in pending if cancels else ():
            task.cancel()
        (winner,) = done
        await self.step(f"{name} won by {tasks.index(winner)}")


def main(url: str, topic: str, trace_path: str) -> None:
    sp, lost = AsyncSimpul(url), set[tuple[str, str]]()

    def lose_delivery(name: str) -> None:
        job = current_job()
        if (job.id, name) not in lost:
            lost.add((job.id, name))
            body = {"topic": topic, "receipt": job.message.receipt, "delay_ms": 0, "count_attempt": False}
            with Simpul(url) as other:
                other._call(Call("/queue/nack", json.dumps(body).encode()))

    @sp.task(topic, name="child")
    async def child(hours: int) -> None:
        await current_job().asleep("work", hours * HOUR_S)

    @sp.task(topic, name="program")
    async def program(body: list[dict[str, Any]]) -> None:
        job, run = current_job(), uuid.uuid4().hex

        def report(name: str) -> None:
            with open(trace_path, "a") as trace:
                trace.write(json.dumps([job.id, run, name]) + "\n")

        await Interpreter(job, child.call, report, lose_delivery).sequence(body)

    asyncio.run(sp.run_workers())


if __name__ == "__main__":
    main(*sys.argv[1:])
