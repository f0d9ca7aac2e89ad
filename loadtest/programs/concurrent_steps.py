"""Reads numbers of steps, and prints a line with the `Times` of loadtest/measurements/steps.py for each."""

import asyncio
import sys
from time import perf_counter

from simpul import AsyncSimpul, current_job

client = AsyncSimpul()
runs_ms: list[float] = []


async def echo(number: int) -> int:
    return number


@client.task("python-steps", name="gather", keep=60)
async def gather(count: int, replays: bool) -> bool:
    job, began = current_job(), perf_counter()
    results = await asyncio.gather(*(job.astep(f"step {number}", echo, number) for number in range(count)))
    runs_ms.append(1000 * (perf_counter() - began))
    if replays:
        await job.asleep("before the replay", 0.001)
    return results == list(range(count))


async def run_job(count: int, *, replays: bool) -> float:
    runs_ms.clear()
    began = perf_counter()
    if not await (await gather.enqueue(count, replays)).result():
        raise SystemExit("a step had a wrong result")
    return 1000 * (perf_counter() - began)


async def main() -> None:
    async with client, client.running_workers():
        while line := await asyncio.to_thread(sys.stdin.readline):
            job_ms = await run_job(int(line), replays=False)
            await run_job(int(line), replays=True)
            print(job_ms, *runs_ms, flush=True)


if __name__ == "__main__":
    asyncio.run(main())
