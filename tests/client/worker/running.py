"""Real workers inside a test's event loop."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

import pytest
from simpul import AsyncSimpul, Job, Simpul
from simpul.blocking.workers import async_twin
from simpul.worker.crew import Crew, run_crews
from simpul.worker.pipeline.handler_pool import Tasks, Threads

from tests.harness.support import DEADLINE_S, wait_until


@asynccontextmanager
async def workers_of(client: Simpul | AsyncSimpul) -> AsyncIterator[None]:
    sender, stop = client if isinstance(client, AsyncSimpul) else async_twin(client), asyncio.Event()
    crew = Crew(sender, client._workers, Tasks if sender is client else Threads)
    async with sender:
        running = asyncio.create_task(run_crews([crew], stop=stop))
        try:
            yield
        finally:
            stop.set()
            await asyncio.wait_for(running, DEADLINE_S)


async def result_of(job: Job[Any]) -> Any:
    return await asyncio.to_thread(job.result, DEADLINE_S)


def warnings_of(job: Job[Any], caplog: pytest.LogCaptureFixture) -> list[str]:
    return [message for message in caplog.messages if f"(id {job.id}, topic {job.topic})" in message]


async def until(condition: Callable[[], object], what: str) -> None:
    await asyncio.to_thread(wait_until, condition, what)


async def until_waiting(job: Job[Any], name: str) -> None:
    await until(lambda: job.status().steps.get(name) in ("waiting", "sleeping"), f"the job to stop at {name}")
