"""A Python worker. Its arguments are "async" or "blocking", a node, and a topic."""

import asyncio
import sys
from pathlib import Path
from typing import Any

from simpul import AsyncSimpul, Simpul

from tests.job_programs.replays.interpreter import Interpreter, finish
from tests.job_programs.replays.job_files import JobFiles

CONCURRENCY = 4


def run_async(url: str, topic: str) -> None:
    sp = AsyncSimpul(url)

    @sp.task(topic, name="program", concurrency=CONCURRENCY)
    async def program(folder: str, body: list[dict[str, Any]]) -> None:
        await Interpreter(sp, JobFiles(Path(folder)), is_blocking=False).sequence(body)

    asyncio.run(sp.run_workers())


def run_blocking(url: str, topic: str) -> None:
    sp = Simpul(url)

    @sp.task(topic, name="program", concurrency=CONCURRENCY)
    def program(folder: str, body: list[dict[str, Any]]) -> None:
        finish(Interpreter(sp, JobFiles(Path(folder)), is_blocking=True).sequence(body))

    sp.run_workers()


if __name__ == "__main__":
    {"async": run_async, "blocking": run_blocking}[sys.argv[1]](*sys.argv[2:])
