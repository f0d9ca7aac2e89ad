"""A worker process with a local cache sees what other programs wrote before a lock, a delivery, a signal or a child's
outcome reached it."""

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.harness.support import START_MOST_S

pytestmark = pytest.mark.slow

COUNTER = """
import os, sys
from simpul import Simpul

TOPIC = os.environ["TOPIC"]
sp = Simpul(sys.argv[1], local_cache=100, timeout=60)
for _ in range(50):
    with sp.lock(TOPIC, wait=60):
        sp.put(TOPIC, sp.get(TOPIC, 0) + 1)
    sp.get(TOPIC)  # leaves copies in this process and in its node
"""
JOBS = """
sp = Simpul(local_cache=100, timeout=60)
other = Simpul(timeout=60)

@sp.task(TOPIC)
def read():
    return sp.get(TOPIC)

@sp.task(TOPIC)
def write(value):
    other.put(TOPIC, value)

@sp.task(TOPIC)
def read_after_signal_and_child():
    job = current_job()
    job.step("first read", lambda: note(f"read {sp.get(TOPIC)}"))
    job.wait_for("written")
    after_signal = job.step("second read", lambda: sp.get(TOPIC))
    job.children("writes", [write.call("of the child")])
    return [after_signal, sp.get(TOPIC)]
"""


def test_counter_under_a_lock_loses_no_update_through_different_nodes(shop, urls):
    programs = [shop.python("", "-c", COUNTER, url) for url in urls]
    for program in programs:
        log_at_exit(program)
    assert shop.sp.get(shop.topic.name, strong=True) == 50 * len(urls)


@pytest.mark.parametrize("options", ["", "--processes 1"], ids=["threads", "processes"])
def test_job_reads_what_was_put_before_its_delivery_signal_or_child_outcome(shop, options):
    key = shop.topic.name
    shop.start(JOBS, options)
    for number in range(3):
        shop.sp.put(key, number)
        assert shop.enqueue("read").result(START_MOST_S) == number
    job = shop.enqueue("read_after_signal_and_child")
    shop.wait_for("read 2")
    shop.sp.put(key, "of the signal")
    job.signal("written")
    assert job.result(START_MOST_S) == ["of the signal", "of the child"]
