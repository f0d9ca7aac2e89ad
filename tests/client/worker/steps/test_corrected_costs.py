"""A durable job corrects the cost of a rate limit, on the test server whose time moves."""

from simpul import current_job
from simpul.common import warn_once

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_refund_after_a_long_call_counts_once(sp):
    receipt = sp.rate_limit("model", limit=1000, per=86400, cost=400).receipt
    sp.rate_limit("model", limit=1000, per=86400, cost=400)
    for passed_s in (11 * 60, 40 * 60):
        sp.advance(passed_s)
        assert sp.correct_rate_limit(receipt, cost=100) == -300
        assert sp.rate_limit("model", limit=1000, per=86400, cost=0).remaining == 500


def test_refund_after_an_hour_warns_and_does_not_repeat_the_job(sp, caplog, monkeypatch):
    monkeypatch.setattr(warn_once, "_subjects", {})

    @sp.task("prompts", keep=86400)
    def prompt() -> int:
        receipt = current_job().step("admit", lambda: sp.rate_limit("model", limit=1000, per=86400, cost=400).receipt)
        current_job().sleep("batch", 7200)
        return current_job().step("correct", lambda: sp.correct_rate_limit(receipt, cost=100))

    job = prompt.enqueue()
    sp.drain()
    sp.advance(7201)
    sp.drain()
    assert job.result() == 0
    assert "refunded nothing" in caplog.text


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
    assert (correct(late.receipt, 0), admit(0).remaining) == (0, 550)
