"""See __init__.py."""

import asyncio
import os
import sys
from contextlib import suppress

from simpul import AsyncSimpul, Retry, StepFailed, current_job

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import renew_early

sp = AsyncSimpul(timeout=60)
renew_early()


async def lock(name):
    async with sp.lock(name, wait=300):
        print("held")


async def hold(name):
    async with sp.lock(name, ttl=LEASE_S):
        sys.stdout.write("held\n")
        while not await asyncio.to_thread(os.path.exists, "gate"):  # noqa: ASYNC110 - a file can only be polled
            await asyncio.sleep(0.2)


async def fail():
    raise ConnectionError


async def work(topic, count):
    @sp.task(sp.topic(topic, visibility=LEASE_S), concurrency=int(count), keep=600)
    async def act():
        job = current_job()
        await job.astep("hold", hold, job.id)
        await job.aon_failure("undo", nothing.call())
        await job.achild("child", nothing.call())
        with suppress(StepFailed):
            await job.retrying(1).astep("fail", fail)
        await job.asleep("nap", 0.5)
        if job.attempt == 1:
            raise Retry(delay=0)

    @sp.task(topic)
    async def nothing(): ...

    await sp.get("first")
    for number in range(int(count)):
        await sp.enqueue(topic, "act", id=f"{topic}-{number}", keep=600)
    await sp.run_workers()


asyncio.run({"lock": lock, "work": work}[sys.argv[1]](*sys.argv[2:]))
