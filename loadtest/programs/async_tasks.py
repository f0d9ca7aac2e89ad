"""Empty async jobs, with and without steps. As a program, this is their worker on the node in SIMPUL_URL."""

import asyncio

from simpul import AsyncSimpul, AsyncTask, current_job

STEPS = 5
CONCURRENCY = 32


async def empty(number: int) -> int:
    return number


async def with_steps(number: int) -> int:
    job = current_job()
    for step in range(STEPS):
        number = await job.astep(f"step-{step}", empty, number)
    return number


def tasks_of(sp: AsyncSimpul) -> tuple[AsyncTask[[int], int], AsyncTask[[int], int]]:
    task = sp.task("async-jobs", keep=600, concurrency=CONCURRENCY)
    return task(empty), task(with_steps)


if __name__ == "__main__":
    client = AsyncSimpul()
    tasks_of(client)
    asyncio.run(client.run_workers())
