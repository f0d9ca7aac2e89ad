"""A cleanup that waits for the result of another job."""

from collections.abc import Callable
from contextlib import suppress
from queue import SimpleQueue

from simpul import JobFailed, Reject, Simpul, current_job

from tests.harness.support import DEADLINE_S


def test_cleanup_gets_the_result_of_a_job_with_the_key_of_its_jobs_parent(sp: Simpul, name: Callable[[], str]) -> None:
    orders, payments = name(), name()
    results: SimpleQueue[str] = SimpleQueue()
    note = sp.task(orders, name="note", keep=60)(lambda: "noted")

    @sp.task(payments)
    def refund() -> None:
        results.put(note.options(key="customer").enqueue().result(DEADLINE_S))

    @sp.task(payments)
    def pay() -> None:
        current_job().on_failure("refund", refund.call())
        raise Reject("declined")

    @sp.task(orders)
    def order() -> None:
        with suppress(JobFailed):
            current_job().child("pay", pay.call())

    order.options(key="customer").enqueue()
    with sp.running_workers():
        assert results.get(timeout=DEADLINE_S) == "noted"
