"""A Python worker. Its arguments are a node, a topic, and the file for the outcomes of each run."""

import asyncio
import json
import sys
import threading
import uuid
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from enum import Enum
from typing import Any

from simpul import AsyncSimpul, Simpul, current_job
from simpul.queue import message
from simpul.transport.call import Call

from tests.job_programs.races.interpreter import HOUR_S, Interpreter


def enum_member(name: str) -> str:
    return Enum("Queue", {"MEMBER": name}, type=str)(name)  # type: ignore[return-value]


async def run_with_full_thread_pool(sp: AsyncSimpul) -> None:
    """As after steps that have timed out in `asyncio.to_thread`."""
    loop, ended = asyncio.get_running_loop(), threading.Event()
    loop.set_default_executor(ThreadPoolExecutor(1))
    loop.run_in_executor(None, ended.wait)
    try:
        await sp.run_workers()
    finally:
        ended.set()


def main(url: str, topic: str, trace_path: str) -> None:
    sp, lost = AsyncSimpul(url), set[tuple[str, str]]()
    warned = defaultdict[str, set[Any]](set)  # a warning is logged once for each task, and all programs share one

    def lose_delivery(name: str) -> None:
        job = current_job()
        if (job.id, name) not in lost:
            lost.add((job.id, name))
            body = {"topic": topic, "receipt": job.message.receipt, "delay_ms": 0, "count_attempt": False}
            with Simpul(url) as other:
                other._call(Call("/queue/nack", json.dumps(body).encode()))

    def new_lock(name: str, is_shared: bool) -> Any:
        return sp.lock(f"{current_job().id} {name}", wait=None, shared=is_shared)

    async def signal_self(name: str, numbered: bool) -> None:
        job = sp.job(topic, current_job().id)
        await (job.send(name) if numbered else job.signal(name))

    @sp.task(topic, name="child")
    async def child(hours: int) -> None:
        await current_job().asleep("work", hours * HOUR_S)

    @sp.task(topic, name="program")
    async def program(body: list[dict[str, Any]]) -> None:
        job, run = current_job(), uuid.uuid4().hex

        def report(name: str) -> None:
            with open(trace_path, "a") as trace:
                trace.write(json.dumps([job.id, run, name]) + "\n")

        message._warned = warned[job.id]
        await Interpreter(job, child.call, new_lock, [], report, lose_delivery, signal_self, enum_member).sequence(body)

    asyncio.run(run_with_full_thread_pool(sp))


if __name__ == "__main__":
    main(*sys.argv[1:])
