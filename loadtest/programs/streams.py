"""The worker or the readers of loadtest/measurements/streams.py. Arguments: `worker` or `readers`, and the topic.

For each line of input, with the numbers of streams and values, the readers print a line with each value's delay in
milliseconds. A value has the time of the monotonic clock, which processes share on Linux.
"""

import asyncio
import random
import sys
from time import monotonic

from simpul import AsyncSimpul, current_job

PAUSE_S = 0.02
START_SPREAD_S = 0.1
CONCURRENCY = 50


async def talk(values: int) -> None:
    job, start = current_job(), monotonic() + random.uniform(0, START_SPREAD_S)
    for position in range(values):
        await asyncio.sleep(start + position * PAUSE_S - monotonic())
        job.emit(monotonic())


async def main(role: str, topic: str) -> None:
    client = AsyncSimpul()

    @client.task(topic, name="chat", keep=600, concurrency=CONCURRENCY)
    async def chat(values: int) -> None:
        await current_job().astep("talk", talk, values)

    async def read(values: int) -> list[float]:
        job = await chat.enqueue(values)
        return [1000 * (monotonic() - item.value) async for item in job.stream() if item.kind == "value"]

    async with client:
        if role == "worker":
            await client.run_workers()
            return
        while line := await asyncio.to_thread(sys.stdin.readline):
            streams, values = map(int, line.split())
            results = await asyncio.gather(*(read(values) for _ in range(streams)))
            print(*(delay for delays in results for delay in delays), flush=True)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
