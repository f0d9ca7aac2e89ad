"""A durable job corrects the cost of a rate limit, on the test server whose time moves."""

import pytest
from simpul import current_job
from simpul.errors import RefundTooLate

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_correction_in_a_step_counts_once_when_the_job_replays_after_the_outcome_has_expired(sp):
    def admit(cost):
        return sp.rate_limit("model", limit=1000, per=86400, cost=cost)

    def correct(receipt, cost):
        return sp.correct_rate_limit(receipt, cost=cost)

    @sp.task("prompts", keep=60)
    def prompt(real: int) -> int:
        job = current_job()
        receipt = job.step("admit", lambda: admit(200).receipt)
        change = job.step("correct", correct, receipt, real)
        job.sleep("rest", 3600)
        return change

    late = admit(100)
    jobs = [prompt.enqueue(50), prompt.enqueue(300)]
    sp.drain()
    sp.advance(3601)
    sp.drain()
    assert [job.result() for job in jobs] == [-150, 100]
    with pytest.raises(RefundTooLate):
        correct(late.receipt, 0)
    assert admit(0).remaining == 550
    sp.advance(2 * 86400)
    assert correct(late.receipt, 0) == 0  # the estimate no longer counts
