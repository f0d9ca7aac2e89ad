"""A job that reads the stream of a job which it keeps from starting."""

from contextlib import suppress
from queue import SimpleQueue

import pytest
from simpul import JobFailed, Reject, current_job

from tests.harness.support import DEADLINE_S, wait_until


@pytest.fixture(autouse=True)
def short_polls(monkeypatch):
    monkeypatch.setattr("simpul.worker.result_wait._UNSTARTED_S", 0.01)


def test_cleanup_reads_the_stream_of_a_job_with_the_key_of_its_jobs_parent(sp, name):
    orders, payments = name(), name()
    values = SimpleQueue()
    note = sp.task(orders, name="note", keep=600)(lambda: current_job().emit("noted"))

    @sp.task(payments)
    def refund():
        values.put([item.value for item in blocked.stream() if item.kind == "value"])

    @sp.task(payments)
    def pay():
        current_job().on_failure("refund", refund.call())
        raise Reject("declined")

    @sp.task(orders)
    def order():
        with suppress(JobFailed):
            current_job().child("pay", pay.call())

    order.options(key="customer").enqueue()
    blocked = note.options(key="customer").enqueue()
    with sp.running_workers():
        try:
            assert values.get(timeout=DEADLINE_S) == ["noted"]
        finally:
            blocked.cancel()


@pytest.mark.parametrize(("concurrency", "key"), [(1, None), (2, "customer-7")])
def test_job_that_blocks_the_job_whose_stream_it_reads_warns(sp, name, caplog, concurrency, key):
    topic = sp.topic(name(), keep=600, max_deliveries=1)
    inner = sp.task(topic, name="inner", concurrency=concurrency)(lambda: 1).options(key=key, id="inner")
    sp.task(topic, name="outer")(lambda: list(inner.enqueue().stream())).options(key=key).enqueue()
    reason = f"both have the ordering key {key!r}" if key else "all slots of the worker wait"
    with sp.running_workers():
        try:
            wait_until(lambda: reason in caplog.text, "the warning")
        finally:
            topic.cancel("inner")
