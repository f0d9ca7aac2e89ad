"""The Python client under the orders of a test: see programs.py. driver.mjs is its twin."""

import asyncio
import json
import sys
from collections import defaultdict
from contextlib import contextmanager
from contextvars import ContextVar

from simpul import AsyncSimpul, Reject, SimpulError, current_job
from simpul.common import clock
from simpul.transport import silent_nodes
from simpul.worker import leases

silent_nodes.CHECKED_EVERY_S = 0.5
leases._CHECK_EVERY = 1 / 3000  # so that it soon notices a moved clock
sp = AsyncSimpul(timeout=60)
gates = defaultdict(asyncio.Event)
tenant = ContextVar("tenant")


@sp.before_publish
def send_tenant(topic, headers):
    headers["tenant"] = topic


@sp.around_job
@contextmanager
def use_tenant(job):
    tenant.set(job.headers.get("tenant"))
    yield


def report(event, value=None):
    print(json.dumps([event, value]), flush=True)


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
        if how == "fail" and job.attempt == 1:
            raise RuntimeError("not yet")
        if how == "tenant":
            return tenant.get()
        if how == "reject":
            raise Reject("never")
        return value

    await sp.run_workers()


async def enqueue(topic, job, args, kwargs):
    return (await sp.enqueue(topic, "act", args, kwargs, id=job, keep=600)).id


async def burst(topic, count):
    await asyncio.gather(*map(sp.topic(topic).publish, range(count)))


async def schedule(topic):
    await sp.topic(topic).schedule("yearly", 1, cron="@yearly")


async def configure(topic, settings):
    await sp.topic(topic).configure(**settings)


async def cached(key, length):
    @sp.cached(key, ttl=60)
    async def compute():
        return "x" * length

    return len(await compute())


async def advance(ms):
    clock.moved_s += ms / 1000


async def open_gate(name):
    gates[name].set()


ORDERS = {
    "hold": hold,
    "work": work,
    "enqueue": enqueue,
    "burst": burst,
    "schedule": schedule,
    "configure": configure,
    "cached": cached,
    "advance": advance,
    "open": open_gate,
    "increment": sp.increment,
    "result": lambda topic, job: sp.job(topic, job).result(),
    "cancel": lambda topic, job: sp.job(topic, job).cancel(),
}


async def obey(order, *arguments):
    try:
        report(order, await ORDERS[order](*arguments))
    except SimpulError as error:
        report(order, {"error": error.code})


async def main():
    async with sp, asyncio.TaskGroup() as orders:
        while line := await asyncio.to_thread(sys.stdin.readline):
            orders.create_task(obey(*json.loads(line)))


asyncio.run(main())
