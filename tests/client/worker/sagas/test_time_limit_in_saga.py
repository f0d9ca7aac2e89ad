"""The worker of a saga waits for threads beyond the time limit. tests/typescript/time-limit.mjs has the same cases."""

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest
from simpul import Reject, RunningJob, Simpul, current_job
from simpul.steps.lifecycle import run

from tests.harness.support import DEADLINE_S, wait_until

LIMIT_S = 3600


class Shop:
    """Tasks with one attempt, and the ledger of their effects."""

    def __init__(self, sp: Simpul, topic: str) -> None:
        self.ledger: list[str] = []
        self._sp = sp
        self.task = sp.task(sp.topic(topic, max_deliveries=1), time_limit=LIMIT_S, concurrency=3, keep=3600)

        @self.task
        def refund() -> None:
            self.ledger.append("refund")

        self.refund = refund.call()

    def charge(self, job: RunningJob) -> None:
        """Takes several round trips, in which a worker that did not wait would end the delivery."""
        states = [self._sp.job(job.topic, job.id).status().state for _ in range(10)]
        self.ledger.append(f"charge while {states[-1]}")

    def charge_late(self) -> None:
        exceed_time_limit()
        self.charge(current_job())

    def work_until(self, entries: int) -> list[str]:
        with self._sp.running_workers():
            wait_until(lambda: len(self.ledger) == entries, "the effects")
        return self.ledger


@pytest.fixture
def shop(sp: Simpul, name: Callable[[], str]) -> Shop:
    return Shop(sp, name())


def exceed_time_limit() -> None:
    attempt = current_job()._attempt
    attempt.time_limit_s = 0
    wait_until(lambda: attempt.interruption, "the time limit")


@pytest.mark.parametrize("place", ["step", "child without steps", "later cleanup"])
def test_cleanup_begins_after_a_thread_that_exceeds_the_time_limit(shop: Shop, place: str) -> None:
    charge = shop.task(shop.charge_late)

    @shop.task
    def order() -> None:
        job = current_job()
        job.on_failure("refund", shop.refund)
        if place == "step":
            job.step("charge", shop.charge_late)
        elif place == "child without steps":
            job.child("charge", charge.call())
        else:
            job.on_failure("fee", charge.call())
            raise Reject("out of stock")

    order.enqueue()
    assert shop.work_until(2) == ["charge while inflight", "refund"]


def test_saga_waits_for_a_leftover_thread_near_the_time_limit_and_keeps_its_outcome(shop: Shop) -> None:
    has_begun = threading.Event()

    def charge(job: RunningJob) -> None:
        has_begun.set()
        wait_until(lambda: job._attempt.time_limit_s != LIMIT_S or shop.ledger, "a longer time limit")
        shop.charge(job)

    @shop.task
    def order() -> None:
        job = current_job()
        job.on_failure("refund", shop.refund)
        pool.submit(job.step, "charge", charge, job)
        has_begun.wait(DEADLINE_S)
        job._run._began_at -= LIMIT_S
        raise Reject("out of stock")

    enqueued = order.enqueue()
    with ThreadPoolExecutor() as pool:
        assert shop.work_until(2) == ["charge while inflight", "refund"]
    assert enqueued.status().reason == "out of stock"


def test_thread_that_outlives_the_bound_is_given_up_with_a_warning(
    shop: Shop, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    @shop.task
    def order() -> None:
        current_job().on_failure("refund", shop.refund)
        monkeypatch.setattr(run, "patience_s", lambda _visibility_s: 0)
        exceed_time_limit()
        wait_until(lambda: shop.ledger, "the refund")
        shop.ledger.append("charge")

    order.enqueue()
    assert shop.work_until(2) == ["refund", "charge"]
    assert caplog.text.count("may have its effect after a cleanup") == 1


def test_child_outside_a_saga_fails_at_its_time_limit_while_its_thread_runs(
    shop: Shop, caplog: pytest.LogCaptureFixture
) -> None:
    @shop.task
    def scan() -> None:
        exceed_time_limit()
        wait_until(lambda: shop.ledger, "the parent")
        shop.ledger.append("scanned")

    @shop.task
    def album() -> None:
        current_job().children("scans", [scan.call()], return_failures=True)
        shop.ledger.append("continued")

    album.enqueue()
    assert shop.work_until(2) == ["continued", "scanned"]
    assert "after a cleanup" not in caplog.text
