"""A run ends only when the steps that it has started have ended: real workers, in tasks and in threads."""

import asyncio
import gc
import threading
import traceback
import weakref
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, Job, JobCancelled, JobFailed, NoAnswer, Reject, Retry, RunningJob, Simpul, current_job
from simpul.steps.lifecycle import run
from simpul.steps.storage import writer
from simpul.transport.call import Call, Reply

from tests.client.worker.running import result_of, until, until_waiting, warnings_of, workers_of
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import renew_early
from tests.harness.support import DEADLINE_S

Client = Simpul | AsyncSimpul
Enqueue = Callable[..., Job[Any]]


@pytest.fixture
def enqueue(sp: Simpul, name: Callable[[], str]) -> Enqueue:
    """Makes a function a task of the client, and enqueues a job. The job has two attempts."""

    def enqueue(client: Client, function: Any, *, visibility: float = 60, time_limit: float | None = None) -> Job[Any]:
        topic: Any = client.topic(name(), max_deliveries=2, backoff=0.01, visibility=visibility)
        client.task(topic, name="job", time_limit=time_limit)(function)
        return sp.enqueue(topic.name, "job", keep=60)

    return enqueue


class Payments:
    """Steps that take several round trips, in which a worker that did not wait would end the delivery."""

    def __init__(self, sp: Simpul) -> None:
        self.made: list[str] = []
        self._sp = sp

    def pay(self, name: str = "pay") -> str:
        self.made.append(name)
        for _ in range(5):
            self._sp.get("nothing")
        return name

    async def apay(self, name: str = "pay") -> str:
        return await asyncio.to_thread(self.pay, name)


@pytest.fixture
def payments(sp: Simpul) -> Payments:
    return Payments(sp)


def fail_once(job: RunningJob) -> None:
    if job.attempt == 1:
        raise ConnectionError("the mail server is down")


async def afail_once(job: RunningJob) -> None:
    fail_once(job)


async def in_task_group(*works: Any) -> None:
    async with asyncio.TaskGroup() as group:
        for work in works:
            group.create_task(work)


async def test_step_beside_a_failing_step_runs_once_and_the_next_one_waits_for_the_retry(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments
) -> None:
    async def pay_twice(job: RunningJob) -> None:
        await job.astep("first", payments.apay, "first")
        await job.astep("second", payments.apay, f"second in attempt {job.attempt}")

    async def fulfil() -> None:
        job = current_job()
        await asyncio.gather(job.astep("mail", afail_once, job), pay_twice(job))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert payments.made == ["first", "second in attempt 2"]


@pytest.mark.parametrize("ending", ["raises", "sleeps", "returns"])
@pytest.mark.slow
async def test_step_in_a_thread_is_stored_however_the_function_ends(
    sp: Simpul, enqueue: Enqueue, payments: Payments, ending: str
) -> None:
    started, threads = threading.Event(), ThreadPoolExecutor(1)

    def pay() -> str:
        started.set()
        return payments.pay()

    def fulfil() -> None:
        job = current_job()
        payment = threads.submit(job.step, "pay", pay)
        assert started.wait(DEADLINE_S)
        if ending == "returns":
            return
        fail_once(job) if ending == "raises" else job.sleep("nap", 0.01)
        payment.result()

    job = enqueue(sp, fulfil)
    with threads:
        async with workers_of(sp):
            await result_of(job)
    assert (payments.made, job.status().steps["pay"]) == (["pay"], "done")


@pytest.mark.slow
async def test_delivery_is_extended_for_a_leftover_step(
    asp: AsyncSimpul, enqueue: Enqueue, monkeypatch: pytest.MonkeyPatch
) -> None:
    made, extended, send = list[int](), asyncio.Semaphore(0), asp._send

    async def counting(call: Call, *rest: Any) -> Reply:
        reply = await send(call, *rest)
        if call.path == "/queue/extend":
            extended.release()
        return reply

    async def pay() -> None:
        made.append(1)
        await asyncio.wait_for(extended.acquire(), DEADLINE_S)

    async def fulfil() -> None:
        job = current_job()
        await asyncio.gather(job.astep("mail", afail_once, job), job.astep("pay", pay))

    monkeypatch.setattr(asp, "_send", counting)
    renew_early(monkeypatch.setattr)
    job = enqueue(asp, fulfil, visibility=LEASE_S)
    async with workers_of(asp):
        await result_of(job)
    assert made == [1]


@pytest.mark.parametrize("together", [asyncio.gather, in_task_group])
@pytest.mark.parametrize("order", [1, -1])
async def test_steps_beside_a_wait_finish_before_the_job_is_suspended(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments, together: Callable[..., Awaitable[Any]], order: int
) -> None:
    async def pay_twice(job: RunningJob) -> None:
        for name in ("first", "second"):
            await asyncio.wait_for(job.astep(name, payments.apay, name), DEADLINE_S)

    async def fulfil() -> None:
        job = current_job()
        await job.astep("begin", asyncio.sleep, 0)  # with a loaded journal, the wait needs no request first
        await together(*[job.await_signal("go"), pay_twice(job)][::order])

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await until_waiting(job, "go")
        assert list(job.status().steps) == ["begin", "first", "second", "go"]
        job.signal("go")
        await result_of(job)
    assert payments.made == ["first", "second"]


async def test_failing_step_beside_a_wait_is_retried_at_once(asp: AsyncSimpul, enqueue: Enqueue) -> None:
    async def fulfil() -> int:
        job = current_job()
        await asyncio.gather(job.await_signal("go"), asyncio.gather(job.astep("mail", afail_once, job)))
        return job.attempt

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await until_waiting(job, "go")
        assert job.status().steps == {"mail": "done", "go": "waiting"}
        job.signal("go")
        assert await result_of(job) == 2


async def test_sleeps_inside_steps_do_not_wait_for_those_steps(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments, caplog: pytest.LogCaptureFixture
) -> None:
    async def pay_and_sleep(name: str) -> None:
        job = current_job()
        await job.astep(f"pay {name}", payments.apay, name)
        await job.asleep(f"sleep {name}", 0.01)

    async def fulfil() -> None:
        await asyncio.gather(*(current_job().astep(name, pay_and_sleep, name) for name in "ab"))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert (sorted(payments.made), warnings_of(job, caplog)) == (["a", "b"], [])


async def test_leftover_step_runs_its_nested_steps_and_releases_its_lock_before_the_retry(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(run, "_UNWIND_S", DEADLINE_S)
    lock, started = name(), asyncio.Event()

    async def outer() -> None:
        started.set()
        await payments.apay("outer")
        await current_job().astep("inner", payments.apay, "inner")

    async def locked(job: RunningJob) -> None:
        async with asp.lock(lock, wait=0):
            await job.astep("outer", outer)

    async def fail(job: RunningJob) -> None:
        await started.wait()
        fail_once(job)

    async def fulfil() -> None:
        await asyncio.gather(fail(current_job()), locked(current_job()))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert payments.made == ["outer", "inner"]


async def test_wait_inside_a_leftover_step_does_not_hide_the_outcome_of_the_function(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments
) -> None:
    async def outer() -> None:
        await current_job().astep("inner", payments.apay)
        await current_job().await_signal("never")

    async def reject() -> None:
        raise Reject("no such customer")

    async def fulfil() -> None:
        await asyncio.gather(current_job().astep("outer", outer), current_job().astep("check", reject))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        with pytest.raises(JobFailed, match="no such customer"):
            await result_of(job)
    assert job.status().steps == {"outer > inner": "done"}


@pytest.mark.parametrize("is_pending", [False, True])
async def test_leftover_step_does_not_pass_a_wait_in_a_task_group(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments, is_pending: bool
) -> None:
    async def pay_when_approved() -> None:
        if not is_pending:
            await payments.apay("prepare")
        await in_task_group(current_job().await_signal("approved"))
        await payments.apay("pay")

    async def fulfil() -> None:
        job = current_job()
        await asyncio.gather(job.astep("mail", afail_once, job), job.astep("outer", pay_when_approved))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await until(lambda: job.status().state == "done" or "approved" in job.status().steps, "the wait")
    assert "pay" not in payments.made


async def test_refused_step_ends_its_task_group_only_after_the_steps_beside_it(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments
) -> None:
    is_refused = asyncio.Event()

    async def slow() -> None:
        await is_refused.wait()
        await payments.apay("slow")

    async def prepare_and_pay(job: RunningJob) -> None:
        await job.astep("prepare", payments.apay, "prepare")
        is_refused.set()
        await job.astep("pay", payments.apay, "pay")

    async def branch(job: RunningJob) -> None:
        await in_task_group(job.astep("slow", slow), prepare_and_pay(job))
        payments.made.append("mark as paid")

    async def fulfil() -> None:
        job = current_job()
        await asyncio.gather(job.astep("mail", afail_once, job), branch(job))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert payments.made == ["prepare", "slow", "pay", "mark as paid"]


async def test_step_that_is_not_awaited_is_stored_and_a_later_one_is_reported(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments, caplog: pytest.LogCaptureFixture
) -> None:
    tasks = []

    async def pay_twice(job: RunningJob) -> None:
        for name in ("first", "second"):
            await job.astep(name, payments.apay, name)

    @asp.around_job
    @asynccontextmanager
    async def audit(job: RunningJob) -> AsyncIterator[None]:
        yield
        await job.astep("audit", payments.apay, "audit")

    async def fulfil() -> None:
        tasks.append(asyncio.create_task(pay_twice(current_job())))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert (payments.made, job.status().steps) == (["first", "audit"], {"first": "done", "audit": "done"})
    assert "step 'second' did not run" in caplog.text


@pytest.mark.parametrize("ending", ["returns", "sleeps", "has a time limit"])
@pytest.mark.slow
async def test_job_that_abandons_a_hung_step_goes_on(
    asp: AsyncSimpul, enqueue: Enqueue, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch, ending: str
) -> None:
    tasks, started = list[asyncio.Task[None]](), asyncio.Event()

    async def hang() -> None:
        started.set()
        await asyncio.Event().wait()

    async def fulfil() -> str:
        job = current_job()
        if not tasks:
            tasks.append(asyncio.create_task(job.astep("hung", hang)))
            await started.wait()
            if ending == "has a time limit":
                job._run._began_at -= 3600
            else:
                job._run.patience_s = 0.01
        if ending == "sleeps":
            await job.asleep("nap", 0.01)
        return "done"

    job = enqueue(asp, fulfil, time_limit=3600)
    async with workers_of(asp):
        assert (await result_of(job), job.status().attempts) == ("done", 1)
    (warning,) = warnings_of(job, caplog)
    assert "for its steps 'hung', and continues without them" in warning
    assert tasks[0].cancelled() == (ending == "has a time limit")
    tasks[0].cancel()


@pytest.mark.parametrize("has_failed", [False, True])
async def test_cancel_interrupts_a_step_in_a_task_of_its_own(
    asp: AsyncSimpul, enqueue: Enqueue, has_failed: bool
) -> None:
    tasks, started = list[asyncio.Task[None]](), asyncio.Event()

    async def hang() -> None:
        started.set()
        await asyncio.Event().wait()

    async def fulfil() -> None:
        tasks.append(asyncio.create_task(current_job().astep("hung", hang)))
        if has_failed:
            raise ConnectionError
        await asyncio.Event().wait()

    job = enqueue(asp, fulfil, visibility=3600)
    async with workers_of(asp):
        await started.wait()
        job.cancel()
        with pytest.raises(JobCancelled):
            await result_of(job)
        assert tasks[0].cancelled()


async def test_own_cancellation_interrupts_a_step_but_not_the_storing_of_its_result(
    asp: AsyncSimpul, enqueue: Enqueue, monkeypatch: pytest.MonkeyPatch
) -> None:
    events, send = list[str](), asp._send

    async def after_connecting(call: Call, *rest: Any) -> Reply:
        for _ in range(3):
            await asyncio.sleep(0)
        return await send(call, *rest)

    monkeypatch.setattr(asp, "_send", after_connecting)
    monkeypatch.setattr("simpul.steps.failures.caught_failures._CANCEL_MARGIN_S", 0.0)  # no replay starts the timer

    async def expire(limit: asyncio.Timeout, *, hang: bool) -> None:
        events.append("hang" if hang else "pay")
        limit.reschedule(0)
        if hang:
            await asyncio.Event().wait()

    async def fulfil() -> None:
        job = current_job()
        for name in ("hang", "pay"):
            with suppress(TimeoutError):
                async with asyncio.timeout(None) as limit:
                    await job.astep(name, expire, limit, hang=name == "hang")
        fail_once(job)

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert events == ["hang", "pay"]


async def test_step_is_stored_after_an_outage_that_outlasts_the_timeout_of_the_client(
    sp: Simpul, enqueue: Enqueue, payments: Payments, monkeypatch: pytest.MonkeyPatch
) -> None:
    outages, send = [NoAnswer("No node responds.", "")] * 2, sp._call

    def unreliable(call: Call, **options: Any) -> Reply:
        if call.path == "/queue/step" and outages:
            raise outages.pop()
        return send(call, **options)

    monkeypatch.setattr(writer, "_RETRY_PAUSE_S", 0.001)
    monkeypatch.setattr(sp, "_call", unreliable)
    job = enqueue(sp, lambda: current_job().step("pay", payments.pay))
    async with workers_of(sp):
        await result_of(job)
    assert (payments.made, outages) == (["pay"], [])


async def test_leftover_step_whose_result_cannot_be_stored_is_not_repeated(
    asp: AsyncSimpul, enqueue: Enqueue, payments: Payments
) -> None:
    async def pay() -> object:
        await payments.apay()
        return object()

    async def fulfil() -> None:
        job = current_job()
        await asyncio.gather(job.astep("mail", afail_once, job), job.astep("pay", pay))

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        with pytest.raises(JobFailed, match="result of step pay cannot be stored"):
            await result_of(job)
    assert payments.made == ["pay"]


@pytest.mark.parametrize("is_first_step", [False, True])
@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.slow
async def test_race_of_steps_has_the_same_winner_in_every_run(
    asp: AsyncSimpul, enqueue: Enqueue, order: int, is_first_step: bool
) -> None:
    winners, is_decided = list[list[str]](), asyncio.Event()

    async def quote(name: str) -> str:
        if name == "slow":
            await is_decided.wait()
        return name

    async def fulfil() -> None:
        job = current_job()
        if not is_first_step:
            await job.astep("begin", asyncio.sleep, 0)
        quotes = [asyncio.create_task(job.astep(name, quote, name)) for name in ["slow", "quick"][::order]]
        done, _ = await asyncio.wait(quotes, return_when=asyncio.FIRST_COMPLETED)
        winners.append([task.result() for task in done])
        is_decided.set()
        await job.asleep("nap", 0.01)
        fail_once(job)

    job = enqueue(asp, fulfil)
    async with workers_of(asp):
        await result_of(job)
    assert (winners, job.status().steps["slow"]) == ([["quick"]] * 3, "done")


async def test_work_after_each_gathered_sleep_has_its_own_time_limit(
    asp: AsyncSimpul, enqueue: Enqueue, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.steps.waiting.suspender._TIME_LIMIT_SHARE", 0)

    async def branch(name: str) -> str:
        await current_job().asleep(name, 0.001)
        return await current_job().astep(f"after {name}", asyncio.sleep, 0, current_job().message.receipt)

    async def fulfil() -> Any:
        return [len(set(await asyncio.gather(*map(branch, "abc")))), current_job().attempt]

    job = enqueue(asp, fulfil, time_limit=600)
    async with workers_of(asp):
        assert await result_of(job) == [3, 1]


class Large:
    pass


@pytest.fixture
def without_collector(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """As in an idle worker. The log capture of pytest would keep tracebacks."""
    monkeypatch.setattr(run._log, "disabled", True)
    gc.disable()
    yield
    gc.enable()


@pytest.mark.usefixtures("without_collector")
@pytest.mark.parametrize("client", ["sp", "asp"])
@pytest.mark.parametrize("ending", ["raises", "sleeps", "is cancelled"])
@pytest.mark.slow
async def test_local_variables_are_freed_when_a_run_ends(
    sp: Simpul, asp: AsyncSimpul, enqueue: Enqueue, client: str, ending: str
) -> None:
    kept = list[weakref.ref[Large]]()

    def end(job: RunningJob) -> None:
        if ending == "is cancelled":
            sp.job(job.topic, job.id).cancel()
            while True:
                job.message.extend(60) if client == "sp" else job._attempt.cancel()  # type: ignore[attr-defined]
                job.check()
        raise ConnectionError

    def fulfil() -> None:
        job, large = current_job(), Large()
        kept.append(weakref.ref(large))
        with ThreadPoolExecutor(1) as threads:
            future = threads.submit(*((job.sleep, "nap", 3600) if ending == "sleeps" else (job.step, "a", end, job)))
            future.result()

    async def fulfil_async() -> None:
        job, large = current_job(), Large()
        kept.append(weakref.ref(large))
        work: Any = job.asleep("nap", 3600) if ending == "sleeps" else job.astep("a", asyncio.to_thread, end, job)
        tasks = [asyncio.create_task(work)]
        await asyncio.gather(*tasks)

    own: Client = sp if client == "sp" else asp
    job = enqueue(own, fulfil if client == "sp" else fulfil_async)
    async with workers_of(own):
        await until(lambda: job.status().state in ("dead", "cancelled") or job.status().steps, "the end of the run")
        await until(lambda: all(reference() is None for reference in kept), "the variable to be freed")
    assert kept


@pytest.mark.usefixtures("without_collector")
@pytest.mark.parametrize("is_wrapped", [False, True])
async def test_kept_exception_has_its_places_but_no_local_variables(
    sp: Simpul, enqueue: Enqueue, is_wrapped: bool
) -> None:
    errors, kept = list[Exception](), list[weakref.ref[Large]]()

    def fulfil() -> None:
        kept.append(weakref.ref(large := Large()))  # noqa: F841
        try:
            fail_once(current_job())
        except ConnectionError as error:
            errors.append(Retry(0) if is_wrapped else error)
            raise errors[0] from (error if is_wrapped else None)

    job = enqueue(sp, fulfil)
    async with workers_of(sp):
        await result_of(job)
    text = "".join(traceback.format_exception(errors[0]))
    assert 'in fail_once\n    raise ConnectionError("the mail server is down")' in text
    assert "in fulfil\n    raise errors[0]" in text
    assert kept[0]() is None


@pytest.mark.parametrize("ending", ["wait_for", "sleep", "ack", "nack", "finish", "ack_many"])
async def test_last_progress_is_stored_however_the_delivery_ends(sp: Simpul, enqueue: Enqueue, ending: str) -> None:
    def fulfil() -> None:
        job: Any = current_job()
        job.progress("awaiting approval")
        if ending in ("ack", "nack"):
            with ThreadPoolExecutor(1) as thread:  # it has no current job
                thread.submit(getattr(job.message, ending), 3600).result()
        elif ending == "finish":
            with job.message.finish():
                pass
        elif ending == "ack_many":
            sp.topic(job.topic).ack_many([job.message])
        else:
            getattr(job, ending)("approved", 3600)

    job = enqueue(sp, fulfil)
    async with workers_of(sp):
        await until(lambda: job.status().state in ("delayed", "done"), "the end of the delivery")
    assert job.status().progress == "awaiting approval"


async def test_wait_does_not_consume_its_signal(sp: Simpul, enqueue: Enqueue) -> None:
    job = enqueue(sp, lambda: [current_job().wait_for_any(["yes", "no"], name=name).name for name in "abc"])
    job.signal("no")
    async with workers_of(sp):
        assert await result_of(job) == ["no"] * 3
