"""Empty async jobs: plain, with steps, with children. As a program, this is their worker on the node in SIMPUL_URL."""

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


def tasks_of(sp: AsyncSimpul) -> tuple[AsyncTask[[int], int], AsyncTask[[int], int], AsyncTask[[int], list[int]]]:
    task = sp.task("async-jobs", keep=600, concurrency=CONCURRENCY)
    child = task(empty)

    async def with_children(count: int) -> list[int]:
        return await current_job().achildren("all", [child.call(number) for number in range(count)])

    return child, task(with_steps), task(with_children)


if __name__ == "__main__":
    client = AsyncSimpul()
    tasks_of(client)
    asyncio.run(client.run_workers())
