"""A blocking job that has reacted to the failure of a plain step takes the same branch in every run."""

import asyncio
import gc
import re
import threading
import weakref
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from functools import partial
from multiprocessing.pool import ThreadPool
from typing import Any

import pytest
from simpul import AlreadyDone, AsyncSimpul, JobFailed, Reject, Retry, RunningJob, StepFailed, TaskCall
from simpul.steps.failures.caught_failures import CaughtFailures
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import HOUR_S, CardDeclined, Ledger, pass_hours
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
DAY_S = 24 * HOUR_S
Body = Callable[[RunningJob, Ledger], Any]


def has_shipped(job: RunningJob, ledger: Ledger) -> bool:
    try:
        job.step("ship", ledger.do, "ship", 1)
    except ConnectionError:
        return False
    return True


def in_handler(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("ship", ledger.do, "ship", 1)
    except ConnectionError:
        job.step("refund", ledger.do, "refund")


def after_handler(job: RunningJob, ledger: Ledger) -> None:
    if not has_shipped(job, ledger):
        job.step("refund", ledger.do, "refund")


def in_child(job: RunningJob, ledger: Ledger) -> None:
    if not has_shipped(job, ledger):
        job.child("refund", TaskCall("refund"))


def after_sleep(job: RunningJob, ledger: Ledger) -> None:
    if not has_shipped(job, ledger):
        job.sleep("grace", 60)
        job.step("refund", ledger.do, "refund")


def in_pool(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        pool.submit(after_handler, job, ledger).result()


def after_pool(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        if pool.submit(job.step, "ship", ledger.do, "ship", 1).exception():
            job.step("refund", ledger.do, "refund")


def submitted_by_handler(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        pool.submit(int).result()
        if not has_shipped(job, ledger):
            pool.submit(job.step, "refund", ledger.do, "refund")


def submitted_after_result(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        try:
            pool.submit(job.step, "ship", ledger.do, "ship", 1).result()
        except ConnectionError:
            pool.submit(job.step, "refund", ledger.do, "refund").result()


def submitted_after_exception(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(2) as pool:
        if pool.submit(job.step, "ship", ledger.do, "ship", 1).exception():
            pool.submit(job.step, "refund", ledger.do, "refund")


def after_unread_future(job: RunningJob, ledger: Ledger) -> None:
    shipped: list[bool] = []
    with ThreadPoolExecutor(1) as pool:
        pool.submit(lambda: shipped.append(has_shipped(job, ledger)))
    if not all(shipped):
        job.step("refund", ledger.do, "refund")


def run_in_thread(function: Callable[[], object]) -> None:
    thread = threading.Thread(target=function)
    thread.start()
    thread.join()


def in_new_thread(job: RunningJob, ledger: Ledger) -> None:
    if not has_shipped(job, ledger):
        run_in_thread(lambda: job.step("refund", ledger.do, "refund"))


def in_thread_after_thread(job: RunningJob, ledger: Ledger) -> None:
    shipped: list[bool] = []
    run_in_thread(lambda: shipped.append(has_shipped(job, ledger)))
    if not all(shipped):
        run_in_thread(lambda: job.step("refund", ledger.do, "refund"))


def in_executor_after_thread(job: RunningJob, ledger: Ledger) -> None:
    shipped: list[bool] = []
    with ThreadPoolExecutor(1) as pool:
        pool.submit(int).result()
        run_in_thread(lambda: shipped.append(has_shipped(job, ledger)))
        if not all(shipped):
            pool.submit(job.step, "refund", ledger.do, "refund")


def in_thread_after_other_kind_of_pool(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPool(1) as pool:
        if not pool.apply(has_shipped, (job, ledger)):
            run_in_thread(lambda: job.step("refund", ledger.do, "refund"))


def in_other_kind_of_pool(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPool(1) as pool:
        if not has_shipped(job, ledger):
            pool.apply(job.step, ("refund", ledger.do, "refund"))


def in_threads_of_event_loop(job: RunningJob, ledger: Ledger) -> None:
    async def ship() -> None:
        try:
            await asyncio.to_thread(job.step, "ship", ledger.do, "ship", 1)
        except ConnectionError:
            await asyncio.to_thread(job.step, "refund", ledger.do, "refund")

    asyncio.run(ship())


def in_executor_of_event_loop(job: RunningJob, ledger: Ledger) -> None:
    async def ship() -> None:
        try:
            await job.astep("ship", ledger.ado, "ship", 1)
        except ConnectionError:
            await asyncio.get_running_loop().run_in_executor(None, job.step, "refund", ledger.do, "refund")

    asyncio.run(ship())


def inside_step(job: RunningJob, ledger: Ledger) -> None:
    def deliver() -> None:
        after_handler(job, ledger)
        job.sleep("inner", 60)

    job.step("deliver", deliver)


def after_own_retries(job: RunningJob, ledger: Ledger) -> None:
    for _ in range(3):
        with suppress(ConnectionError):
            job.step("ship", ledger.do, "ship", 3)
            return
    job.step("refund", ledger.do, "refund")


def with_long_names(job: RunningJob, ledger: Ledger) -> None:
    with suppress(ConnectionError):
        job.step("é" * 250 + "ship", ledger.do, "ship", 1)
    job.step("é" * 250 + "refund", ledger.do, "refund")


def after_unstorable_result(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("ship", lambda: ledger.do("ship") if ledger else object())
    except Reject:
        job.step("refund", ledger.do, "refund")


@pytest.mark.parametrize(
    "react",
    [
        in_handler,
        after_handler,
        in_child,
        after_sleep,
        in_pool,
        after_pool,
        inside_step,
        after_own_retries,
        with_long_names,
        after_unstorable_result,
    ],
)
def test_refunded_order_is_not_shipped_by_a_replay(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, react: Body
) -> None:
    ledger = Ledger()
    sp.task("jobs", name="refund")(lambda: ledger.do("refund"))
    job = start(sp, lambda job: (react(job, ledger), job.sleep("rest", HOUR_S)))
    pass_hours(sp, 2)
    assert (ledger, job.status().state, caplog.messages) == (["refund"], "done", [])


@pytest.mark.parametrize(
    "react",
    [
        submitted_by_handler,
        submitted_after_result,
        submitted_after_exception,
        after_unread_future,
        in_new_thread,
        in_thread_after_thread,
        in_executor_after_thread,
        in_thread_after_other_kind_of_pool,
        in_other_kind_of_pool,
        in_threads_of_event_loop,
        in_executor_of_event_loop,
    ],
)
def test_order_that_another_thread_has_refunded_is_not_shipped_by_a_retry(sp: SimpulFixture, react: Body) -> None:
    ledger = Ledger()
    job = start(sp, lambda job: (react(job, ledger), ledger.do("close", 1)))
    sp.drain(retry=True)
    assert (ledger, job.status().state) == (["refund", "close"], "done")


def test_fallback_provider_charges_once_when_a_later_step_uses_an_attempt(sp: SimpulFixture) -> None:
    ledger = Ledger()

    def pay(job: RunningJob) -> str:
        try:
            job.step("stripe", ledger.do, "stripe", 1, partial(CardDeclined, "expired"))
        except CardDeclined as declined:
            job.step("adyen", ledger.do, f"adyen after {declined.code}")
            return job.step("mail", ledger.do, f"mail {declined.code}: {declined}", 2)
        return "stripe"

    job = start(sp, pay)
    sp.drain(retry=True)
    assert ledger == ["adyen after expired", job.result(0)] == [ledger[0], "mail expired: Your card was declined."]


def without_handler(job: RunningJob, ledger: Ledger) -> None:
    job.step("ship", ledger.do, "ship", 4)


def called_again(job: RunningJob, ledger: Ledger) -> None:
    with suppress(ConnectionError):
        without_handler(job, ledger)
        return
    without_handler(job, ledger)


def called_again_after_sleeps(job: RunningJob, ledger: Ledger) -> None:
    for number in range(2):
        with suppress(ConnectionError):
            without_handler(job, ledger)
            return
        job.sleep(f"pause {number}", 0)
    without_handler(job, ledger)


def beside_pool_siblings(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        shipping = pool.submit(without_handler, job, ledger)
        pool.submit(job.step, f"label {job.attempt}", int)
    shipping.result()


def beside_siblings_in_other_kind_of_pool(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPool(1) as pool:
        shipping = pool.apply_async(without_handler, (job, ledger))
        pool.apply(job.step, (f"label {job.attempt}", int))
        shipping.get()


def beside_own_thread(job: RunningJob, ledger: Ledger) -> None:
    with ThreadPoolExecutor(1) as pool:
        shipping = pool.submit(without_handler, job, ledger)
        wait([shipping])
        job.step(f"label {job.attempt}", int)
        shipping.result()


def before_queued_sibling(job: RunningJob, ledger: Ledger) -> None:
    is_read = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        shipping = pool.submit(without_handler, job, ledger)
        pool.submit(is_read.wait, DEADLINE_S)
        pool.submit(job.step, f"label {job.attempt}", int)
        try:
            shipping.result()
        finally:
            is_read.set()


def in_own_thread_beside_pool(job: RunningJob, ledger: Ledger) -> None:
    has_begun, has_failed = threading.Event(), threading.Event()

    def label(name: str) -> None:
        has_begun.set()
        has_failed.wait(DEADLINE_S)
        job.step(f"{name} {job.attempt}", int)

    with ThreadPoolExecutor(1) as pool:
        pool.map(label, ["running", "queued"])
        has_begun.wait(DEADLINE_S)
        try:
            without_handler(job, ledger)
        finally:
            has_failed.set()


def as_fallback_that_asks_for_retries(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("road", ledger.do, "road", 1)
    except ConnectionError:
        job.step("ship", ledger.do, "ship", 4, Retry)


def as_fallback(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("road", ledger.do, "road", 1)
    except ConnectionError:
        without_handler(job, ledger)


def inside_retrying_step(job: RunningJob, ledger: Ledger) -> None:
    job.retrying(backoff=0).step("deliver", without_handler, job, ledger)


@pytest.mark.parametrize(
    "ship",
    [
        without_handler,
        called_again,
        called_again_after_sleeps,
        beside_pool_siblings,
        beside_siblings_in_other_kind_of_pool,
        beside_own_thread,
        before_queued_sibling,
        in_own_thread_beside_pool,
        as_fallback,
        as_fallback_that_asks_for_retries,
        inside_retrying_step,
    ],
)
def test_step_to_which_nothing_has_reacted_keeps_its_retries(sp: SimpulFixture, ship: Body) -> None:
    ledger = Ledger()
    job = start(sp, lambda job: ship(job, ledger))
    sp.drain(retry=True)
    assert (ledger, job.status().state) == (["ship"], "done")


def in_finally(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("ship", ledger.do, "ship", 1)
    finally:
        job.step("record", ledger.do, "record")


def recording(end: Callable[[Exception], Exception]) -> Body:
    def record(job: RunningJob, ledger: Ledger) -> None:
        try:
            job.step("ship", ledger.do, "ship", 1)
        except ConnectionError as error:
            job.step("record", ledger.do, "record")
            raise end(error) from None

    return record


def wrapped(job: RunningJob, ledger: Ledger) -> None:
    try:
        job.step("deliver", in_finally, job, ledger)
    except ConnectionError as error:
        raise RuntimeError("not delivered") from error


@pytest.mark.parametrize(
    "body",
    [in_finally, wrapped, recording(lambda error: error), recording(lambda _: Retry(0, count_attempt=False))],
    ids=["finally", "wrapped", "raise", "uncounted Retry"],
)
def test_job_that_ends_with_a_stored_failure_is_dead_at_once_and_reruns_from_its_entry(
    sp: SimpulFixture, body: Body
) -> None:
    ledger = Ledger()
    job = start(sp, lambda job: body(job, ledger))
    assert sp.drain(retry=True) == 1
    entry = "deliver > ship (failure 1)" if body is wrapped else "ship (failure 1)"
    with pytest.raises(JobFailed, match=f'Rerun from "{re.escape(entry)}".*all later steps.*retrying.*ConnectionError'):
        job.result(0)
    sp.topic("jobs").redrive()
    sp.drain(retry=True)
    assert (ledger, job.status().state) == (["record"], "dead")
    sp.topic("jobs").rerun([job.id], step=entry)
    sp.drain()
    assert (ledger[:2], job.status().state) == (["record", "ship"], "done")


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(
    "end",
    [
        lambda errors: RuntimeError(f"{len(errors)} mails failed " + "x" * 3000),
        lambda _: Reject("mails failed"),
        lambda _: Retry(0, "mails failed"),
        lambda errors: ExceptionGroup("mails failed", errors),
    ],
    ids=["own error", "Reject", "Retry", "group"],
)
def test_dead_letter_of_a_loop_names_its_caught_failures(
    sp: SimpulFixture, asp: AsyncSimpul, end: Callable[[list[Exception]], Exception], *, is_async: bool
) -> None:
    ledger, mails = Ledger(), {"ada": 1, "bob": 0, "cy": 1, "dan": 1, "eve": 1, "fay": 0}

    async def send_all(job: RunningJob) -> None:
        errors: list[Exception] = []
        for name, failures in mails.items():
            try:
                await job.astep(name, ledger.ado, name, failures)
            except ConnectionError as error:
                errors.append(error)
        raise end(errors)

    job = start(sp, send_all, asp) if is_async else start(sp, lambda job: asyncio.run(send_all(job)))
    sp.drain(retry=True)
    assert (ledger, job.status().state) == (["bob", "fay"], "dead")
    advice = r'"ada \(failure 1\)", "cy \(failure 1\)", "dan \(failure 1\)" and 1 more.*retrying.*children.*all later'
    with pytest.raises(JobFailed, match=advice):
        job.result(0)


def test_error_does_not_name_a_failure_after_which_the_step_has_succeeded(sp: SimpulFixture) -> None:
    def body(job: RunningJob) -> None:
        called_again_after_sleeps(job, ledger)
        raise Reject("out of stock")

    ledger = Ledger()
    job = start(sp, body)
    sp.drain(retry=True)
    assert (ledger, job.status().reason) == (["ship"], "out of stock")


def postpone_after_handler(job: RunningJob, ledger: Ledger) -> None:
    if not has_shipped(job, ledger):
        job.step("record", ledger.do, "record")
        raise Retry(DAY_S, count_attempt=False)


def pass_days(sp: SimpulFixture, days: int) -> None:
    for _ in range(days):
        with suppress(Retry):
            sp.drain()
        sp.advance(DAY_S + 1)


@pytest.mark.parametrize("is_in_step", [False, True])
def test_uncounted_retry_after_a_handler_does_not_loop_for_ever(sp: SimpulFixture, *, is_in_step: bool) -> None:
    ledger = Ledger()
    body = partial(postpone_after_handler, ledger=ledger)
    job = start(sp, lambda job: job.step("deliver", body, job) if is_in_step else body(job))
    pass_days(sp, 7)
    status = job.status()
    assert (ledger, status.state) == (["record"], "dead")
    entry = "deliver > ship (failure 1)" if is_in_step else "ship (failure 1)"
    assert f'Rerun from "{entry}"' in str(status.error)


def test_uncounted_retry_after_a_handler_starts_no_cleanup(sp: SimpulFixture) -> None:
    ledger = Ledger()
    sp.task("jobs", name="refund")(lambda: ledger.do("refund"))
    job = start(sp, lambda job: (job.on_failure("refund", TaskCall("refund")), postpone_after_handler(job, ledger)))
    pass_days(sp, 6)
    sp.drain()
    status = job.status()
    assert (ledger, status.state, status.attempts) == (["record"], "delayed", 0)
    assert 'Rerun from "ship (failure 1)"' in str(status.error)


@pytest.mark.parametrize(("is_in_step", "delay_s"), [(False, HOUR_S), (True, DAY_S)])
def test_job_waits_for_its_quota_without_attempts_after_a_fallback(
    sp: SimpulFixture, *, is_in_step: bool, delay_s: int
) -> None:
    ledger = Ledger()
    ask = partial(ledger.do, "ask", 7, partial(Retry, delay_s, count_attempt=False))
    job = start(sp, lambda job: (after_handler(job, ledger), job.step("ask", ask) if is_in_step else ask()))
    for _ in range(8):
        sp.drain()
        sp.advance(delay_s + 1)
    assert (ledger, job.status().state) == (["refund", "ask"], "done")


def test_stored_failure_releases_the_cleanups(sp: SimpulFixture) -> None:
    ledger = Ledger()
    sp.task("jobs", name="refund")(lambda: ledger.do("refund"))
    start(sp, lambda job: (job.on_failure("refund", TaskCall("refund")), in_finally(job, ledger)))
    sp.drain()
    assert ledger == ["record", "refund"]


def test_already_done_that_passes_a_step_in_finally_completes_the_job(sp: SimpulFixture) -> None:
    def body(job: RunningJob) -> None:
        try:
            job.step("report", Ledger().do, "report", 1, AlreadyDone)
        finally:
            job.step("record", int)

    job = start(sp, body)
    sp.drain()
    assert job.status().state == "done"


def test_step_is_called_again_after_a_replayed_failure_that_ends_its_loop_sooner(sp: SimpulFixture) -> None:
    ledger = Ledger()
    errors = [CardDeclined("expired"), ConnectionError()]

    def pay(job: RunningJob) -> None:
        with suppress(CardDeclined):
            for _ in range(5):
                with suppress(ConnectionError):
                    job.step("charge", ledger.do, "charge", 2, errors.pop)
        job.wait_for("new card")
        job.step("charge", ledger.do, "charge")

    job = start(sp, pay)
    sp.drain()
    job.signal("new card")
    sp.drain()
    assert (ledger, job.status().state) == (["charge"], "done")


def test_deploy_that_makes_the_step_retrying_does_not_ship_a_refunded_order(sp: SimpulFixture) -> None:
    ledger = Ledger()

    def deployed(job: RunningJob, ledger: Ledger) -> None:
        with suppress(StepFailed):
            job.retrying().step("ship", ledger.do, "ship")

    body: Body = in_handler
    job = start(sp, lambda job: (body(job, ledger), job.sleep("rest", HOUR_S)))
    sp.drain()
    body = deployed
    pass_hours(sp)
    assert (ledger, job.status().state) == (["refund"], "dead")


def test_job_whose_finally_step_was_stored_without_the_failure_keeps_its_retries(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Earlier releases have left such journals."""
    ledger = Ledger()

    def body(job: RunningJob) -> None:
        try:
            job.step("ship", ledger.do, "ship", 3)
        finally:
            job.step("record", ledger.do, "record")

    job = start(sp, body)
    with monkeypatch.context() as earlier_release, pytest.raises(ConnectionError):
        earlier_release.setattr(CaughtFailures, "on_error", lambda *_: None)
        sp.drain()
    sp.drain(retry=True)
    assert (ledger, job.status().state) == (["record", "ship"], "done")


def test_handler_that_reads_a_field_which_is_not_stored_takes_no_other_branch(sp: SimpulFixture) -> None:
    ledger = Ledger()

    class Locked(Exception):
        def __init__(self) -> None:
            self.lock = threading.Lock()

    def body(job: RunningJob) -> None:
        try:
            job.step("ship", ledger.do, "ship", 1, Locked)
        except Locked as error:
            with suppress(Exception), error.lock:
                job.step("refund", ledger.do, "refund")
        job.sleep("rest", HOUR_S)
        job.step("close", ledger.do, "close")

    job = start(sp, body)
    pass_hours(sp)
    status = job.status()
    assert (ledger, status.state, status.attempts) == (["refund"], "delayed", 0)
    assert "the error of step ship is replayed without error.lock" in str(status.error)
    assert "Keep a handler without that field" in str(status.error)


def test_stored_and_replayed_errors_are_freed_without_the_garbage_collector(sp: SimpulFixture) -> None:
    runs = []

    def body(job: RunningJob) -> None:
        runs.append(weakref.ref(job._run))
        in_handler(job, Ledger())
        job.sleep("rest", HOUR_S)

    start(sp, body)
    gc.disable()
    try:
        pass_hours(sp)
        assert [run() for run in runs] == [None, None]
    finally:
        gc.enable()


def test_threads_that_react_to_one_failure_store_it_once(sp: SimpulFixture) -> None:
    ledger = Ledger()
    both = threading.Barrier(2, timeout=DEADLINE_S)

    def body(job: RunningJob) -> None:
        def react(name: str) -> None:
            try:
                shipping.result()
            except ConnectionError:
                both.wait()
                job.step(name, ledger.do, name)

        with ThreadPoolExecutor(2) as pool:
            shipping = pool.submit(job.step, "ship", ledger.do, "ship", 1)
            list(pool.map(react, ["refund", "mail"]))
        job.sleep("rest", HOUR_S)

    job = start(sp, body)
    sp.drain()
    assert sorted(job.status().steps) == ["mail", "refund", "rest", "ship (failure 1)"]
