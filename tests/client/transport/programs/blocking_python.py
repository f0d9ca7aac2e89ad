"""See __init__.py."""

import os
import sys
import time
from contextlib import suppress

from simpul import Retry, Simpul, StepFailed, current_job

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import renew_early

sp = Simpul(timeout=60)
renew_early()


def lock(name):
    with sp.lock(name, wait=300):
        print("held")


def hold(name):
    with sp.lock(name, ttl=LEASE_S):
        sys.stdout.write("held\n")
        while not os.path.exists("gate"):
            time.sleep(0.2)


def fail():
    raise ConnectionError


def work(topic, count):
    @sp.task(sp.topic(topic, visibility=LEASE_S), concurrency=int(count), keep=600)
    def act():
        job = current_job()
        job.step("hold", hold, job.id)
        job.on_failure("undo", nothing.call())
        job.child("child", nothing.call())
        with suppress(StepFailed):
            job.retrying(1).step("fail", fail)
        job.sleep("nap", 0.5)
        if job.attempt == 1:
            raise Retry(delay=0)

    @sp.task(topic)
    def nothing(): ...

    sp.get("first")
    for number in range(int(count)):
        sp.enqueue(topic, "act", id=f"{topic}-{number}", keep=600)
    sp.run_workers()


{"lock": lock, "work": work}[sys.argv[1]](*sys.argv[2:])
