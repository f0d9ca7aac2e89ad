"""The async Python client under the orders of a test: see programs.py."""

import asyncio
import inspect
import json
import sys
from collections import defaultdict

from simpul import AsyncSimpul, SimpulError, current_job

from tests.typescript.driver_setup import advance, describing_errors, end_job, raise_error, report, set_up, sized

sp = AsyncSimpul(timeout=60)
set_up(sp)
gates = defaultdict(asyncio.Event)
holds = {}


async def acquire(name, ttl_ms):
    holds[name] = await sp.lock(name, ttl=ttl_ms / 1000, wait=0, owner="driver").acquire()
    return holds[name].token


async def reject():
    end_job("reject", None)


async def hold(name, ttl_ms):
    async with sp.lock(name, ttl=ttl_ms / 1000, wait=300) as held:
        report("held", held.token)
        await gates[name].wait()


async def work(topic, visibility_ms, concurrency=1):
    @sp.task(sp.topic(topic, visibility=visibility_ms / 1000), concurrency=concurrency)
    async def act(how, value=None):
        job = current_job()
        report("began", [job.id, job.attempt])
        if how == "wait":
            job.progress("waiting")
            await gates[job.id].wait()
        with describing_errors():
            if how == "step":
                await job.retrying(1).astep("charge", reject)
            if how == "failing step":
                await job.retrying(2, backoff=0).astep("charge", raise_error, value)
            if how == "sized step":
                await job.astep("load", sized, value)
            if how == "named steps":
                for name in value:
                    await job.astep(name, report, "step ran", name)
            if how == "result":
                await sp.job(topic, value).result()
            if how == "children":
                calls = [act.call(child) for child in value]
                await asyncio.gather(*(job.achild(f"child {number}", call) for number, call in enumerate(calls)))
        return end_job(how, value)

    await sp.run_workers()


async def enqueue(topic, job, args, kwargs):
    return (await sp.enqueue(topic, "act", args, kwargs, id=job, keep=600)).id


async def burst(topic, count):
    await asyncio.gather(*map(sp.topic(topic).publish, range(count)))


async def schedule(topic):
    await sp.topic(topic).schedule("yearly", 1, cron="@yearly")


async def configure(topic, settings):
    await sp.topic(topic).configure(**settings)


async def cached(key, length, tags=()):
    @sp.cached(key, ttl=60, tags=tags)
    async def compute():
        return "x" * length

    return len(await compute())


async def cached_burst(prefix, count):
    async with AsyncSimpul(timeout=60, max_connections=4) as narrow:

        @narrow.cached(prefix + "{number}", ttl=600, compute=60)
        async def compute(number):
            return number

        await asyncio.gather(*map(compute, range(count)))


ORDERS = {
    "hold": hold,
    "work": work,
    "enqueue": enqueue,
    "burst": burst,
    "schedule": schedule,
    "configure": configure,
    "cached": cached,
    "advance": advance,
    "open": lambda name: gates[name].set(),
    "timeout": lambda ms: setattr(sp, "_timeout_s", ms / 1000),
    "acquire": acquire,
    "release": lambda name: holds[name].release(),
    "check": lambda name: holds[name].check(),
    "cached burst": cached_burst,
    "result now": lambda topic, job: sp.job(topic, job).result(wait=0),
    "increment": sp.increment,
    "result": lambda topic, job: sp.job(topic, job).result(),
    "cancel": lambda topic, job: sp.job(topic, job).cancel(),
}


async def obey(order, *arguments):
    try:
        with describing_errors():
            result = ORDERS[order](*arguments)
            report(order, await result if inspect.isawaitable(result) else result)
    except SimpulError as error:
        report(order, {"error": error.code})


async def main():
    async with sp, asyncio.TaskGroup() as orders:
        while line := await asyncio.to_thread(sys.stdin.readline):
            orders.create_task(obey(*json.loads(line)))


asyncio.run(main())
