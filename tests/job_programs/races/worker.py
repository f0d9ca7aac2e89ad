"""A Python worker. Its arguments are a node, a topic, and the file for the outcomes of each run."""

import asyncio
import json
import sys
import uuid
from typing import Any

from simpul import AsyncSimpul, Simpul, current_job
from simpul.transport.call import Call

from tests.job_programs.races.interpreter import HOUR_S, Interpreter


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

        await Interpreter(job, child.call, sp.lock, [], report, lose_delivery).sequence(body)

    asyncio.run(sp.run_workers())


if __name__ == "__main__":
    main(*sys.argv[1:])
