"""The blocking Python client under the orders of a test: see programs.py. Each order has a thread."""

import json
import sys
import threading
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue

from simpul import Simpul, SimpulError, current_job

from tests.typescript.driver_setup import advance, describing_errors, end_job, raise_error, report, set_up, sized

sp = Simpul(timeout=60)
set_up(sp)
gates = defaultdict(threading.Event)
holds = {}
for_main_thread = SimpleQueue()


def acquire(name, ttl_ms):
    holds[name] = sp.lock(name, ttl=ttl_ms / 1000, wait=0, owner="driver").acquire()
    return holds[name].token


def hold(name, ttl_ms):
    gate = gates[name]
    with sp.lock(name, ttl=ttl_ms / 1000, wait=300, on_lost=lambda _: gate.set()) as held:
        report("held", held.token)
        gate.wait()


def work(topic, visibility_ms, concurrency=1):
    @sp.task(sp.topic(topic, visibility=visibility_ms / 1000), concurrency=concurrency)
    def act(how, value=None):
        job = current_job()
        gate = gates[job.id]
        report("began", [job.id, job.attempt])
        if how == "wait":
            job.progress("waiting")
            while not gate.wait(0.05):
                job.check()
        with describing_errors():
            if how == "step":
                job.retrying(1).step("charge", end_job, "reject", None)
            if how == "failing step":
                job.retrying(2, backoff=0).step("charge", raise_error, value)
            if how == "sized step":
                job.step("load", sized, value)
            if how == "named steps":
                for name in value:
                    job.step(name, report, "step ran", name)
            if how == "result":
                sp.job(topic, value).result()
            if how == "children":
                job.children("children", [act.call(child) for child in value])
        return end_job(how, value)

    sp.run_workers()


def burst(topic, count):
    """Threads have no order, so blocking code passes a list."""
    sp.topic(topic).publish_many(range(count))


def schedule(topic):
    sp.topic(topic).schedule("yearly", 1, cron="@yearly")


def configure(topic, settings):
    sp.topic(topic).configure(**settings)


def cached_burst(prefix, count):
    compute = sp.cached(prefix + "{number}", ttl=600, compute=60)(lambda number: number)
    with ThreadPoolExecutor(4) as threads:
        list(threads.map(compute, range(count)))


ORDERS = {
    "hold": hold,
    "work": work,
    "enqueue": lambda topic, job, args, kwargs: sp.enqueue(topic, "act", args, kwargs, id=job, keep=600).id,
    "burst": burst,
    "schedule": schedule,
    "configure": configure,
    "cached": lambda key, length, tags=(): len(sp.cached(key, ttl=60, tags=tags)(lambda: "x" * length)()),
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


def obey(order, *arguments):
    try:
        with describing_errors():
            report(order, ORDERS[order](*arguments))
    except SimpulError as error:
        report(order, {"error": error.code})


def read_orders():
    for order in map(json.loads, sys.stdin):
        if order[0] == "work":  # only the main thread receives signals
            for_main_thread.put(order)
        else:
            threading.Thread(target=obey, args=order, daemon=True).start()
    for_main_thread.put(None)


threading.Thread(target=read_orders).start()
while work_order := for_main_thread.get():
    obey(*work_order)
