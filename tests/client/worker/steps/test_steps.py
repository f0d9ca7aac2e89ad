"""Durable jobs in the Python clients, run by `drain` against real nodes."""

import asyncio
import io
from collections.abc import Awaitable, Callable, Coroutine, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any, Self, cast

import pytest
from simpul import AsyncSimpul, JobFailed, Retry, RunningJob, Simpul, current_job
from simpul.api_types import STEP_BYTES_MAX
from simpul.errors import ReceiptExpired
from simpul.testing import SimpulFixture


@dataclass
class Payment:
    id: int


@pytest.fixture
def sp(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> Iterator[SimpulFixture]:
    """Its `drain` sees only the workers of this test."""
    with SimpulFixture(urls) as client:
        monkeypatch.setattr("simpul.testing.draining.clients", [client])
        monkeypatch.setattr("simpul.testing.draining.async_clients", [])
        yield client


def test_stored_steps_are_skipped_after_a_retry_a_wait_and_an_import(
    sp: SimpulFixture, name: Callable[[], str]
) -> None:
    source, target, events = name(), name(), list[Any]()

    def charge(order: int) -> Payment:
        events.append("charge")
        return Payment(order)

    def fulfil(order: int) -> Any:
        job = current_job()
        assert job.step("charge", charge, order) == Payment(order)
        assert job.step("pair", lambda: (1, 2)) == [1, 2]  # type: ignore[comparison-overlap]
        if job.attempt == 1:
            raise Retry(0)
        try:
            return job.wait_for("approved")
        except Exception:
            events.append("caught")
            raise

    @sp.around_job
    @contextmanager
    def transaction(_: RunningJob) -> Iterator[None]:
        yield
        events.append("commit")

    job = sp.task(source, keep=60)(fulfil).enqueue(7)
    durable = io.BytesIO()
    sp.drain()
    assert (job.status().steps, job.status().attempts) == ({"charge": "done", "pair": "done", "approved": "waiting"}, 1)
    sp.topic(source).export_to(durable)
    durable.seek(0)
    sp.topic(target).import_from(durable)
    sp.task(target)(fulfil)
    copy = sp.job(target, job.id)
    assert [copy.signal("approved", {"by": "ops"}), copy.signal("approved")] == [True, False]
    sp.drain()
    assert (copy.result(0), events) == ({"by": "ops"}, ["charge", "commit", "commit"])


@pytest.mark.parametrize(
    ("body", "error"),
    [
        (lambda job: [job.step("a", int), job.sleep("a", 0)], "used twice"),
        (lambda job: job.step("a\n", pytest.fail), "no control characters"),
        (lambda job: job.step("a", object), "result of step a cannot be stored"),
        (lambda job: job.step("a", lambda: "x" * STEP_BYTES_MAX), f"the limit is {STEP_BYTES_MAX}"),
        (lambda job: job.wait_for("a", 0), "TimeoutError: The job received no signal 'a'"),
        (lambda job: job.wait_for_any({"b", "a"}, 0), "TimeoutError: The job received no signal 'a' or 'b'"),
        (lambda job: job.wait_for_any(["a" * 500, "b" * 500], 0), "TimeoutError"),
        (lambda job: job.wait_for_any("approved"), "TypeError: names"),
        (lambda job: job.wait_for_any([]), "1 to 100 signals"),
    ],
)
def test_misused_step_fails_its_job_with_a_clear_error(
    sp: SimpulFixture, name: Callable[[], str], body: Callable[[RunningJob], Any], error: str
) -> None:
    job = sp.task(sp.topic(name(), max_deliveries=1), name="t", keep=60)(lambda: body(current_job())).enqueue()
    sp.drain(retry=True)
    with pytest.raises(JobFailed, match=error):
        job.result(0)


async def test_async_job_is_suspended_inside_a_task_group(
    sp: Simpul, urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    asp, topic, calls = AsyncSimpul(urls), name(), list[int]()
    monkeypatch.setattr("simpul.testing.draining.async_clients", [asp])

    async def charge() -> Payment:
        calls.append(1)
        return Payment(7)

    @asp.task(topic)
    async def fulfil() -> Any:
        job = current_job()
        payment = await job.astep("charge", charge)
        await job.asleep("nap", 0)
        async with asyncio.TaskGroup() as group:
            approval = group.create_task(job.await_signal("approved", 60))
        return [payment.id, approval.result()]

    assert isinstance(sp, SimpulFixture)
    job = sp.enqueue(topic, "fulfil", keep=60)
    sp.drain()
    job.signal("approved", "yes")
    sp.drain()
    assert (job.result(0), calls, job.status().attempts) == ([7, "yes"], [1], 1)


@pytest.mark.parametrize("is_early", [False, True])
@pytest.mark.parametrize("is_async", [False, True])
def test_first_of_several_signals_wins_in_every_run(
    sp: SimpulFixture, name: Callable[[], str], is_early: bool, is_async: bool
) -> None:
    winners = list[Any]()

    @sp.task(name(), keep=60)
    def review() -> Any:
        job, names = current_job(), ["approved", "rejected"]
        with suppress(TimeoutError):
            job.wait_for_any(["never", "ever"], 0, name="impatient")
        winners.append(asyncio.run(job.await_any_signal(names)) if is_async else job.wait_for_any(names, 60))
        job.wait_for("continue")
        return [job.wait_for("approved"), job.wait_for_any(names, name="again").name]

    job = review.enqueue()
    if not is_early:
        sp.drain()
        assert job.status().steps == {"impatient": "timed_out", 'any:["approved","rejected"]': "waiting"}
    assert [job.signal("rejected", {"by": "ops"}), job.signal("approved", "late")] == [True, True]
    sp.drain()
    job.signal("continue")
    sp.drain()
    assert (winners, job.result(0)) == ([("rejected", {"by": "ops"})] * 2, ["late", "rejected"])


def test_step_of_a_hook_runs_when_a_job_that_slept_has_returned(sp: SimpulFixture, name: Callable[[], str]) -> None:
    @sp.around_job
    @contextmanager
    def audit(job: RunningJob) -> Iterator[None]:
        yield
        job.step("audit", int)

    job = sp.task(name(), name="wait", keep=60)(lambda: current_job().wait_for("go")).enqueue()
    sp.drain()
    job.signal("go", 7)
    sp.drain()
    assert (job.result(0), job.status().steps) == (7, {"go": "received", "audit": "done"})


def test_run_that_could_not_store_a_step_begins_no_other(sp: SimpulFixture, name: Callable[[], str]) -> None:
    topic, events = sp.topic(name()), list[str]()

    def charge() -> None:
        events.append("charge")
        if len(events) == 1:
            cast(Any, current_job().message).nack(0)  # as if the visibility timeout had passed

    @sp.task(topic, keep=60)
    def fulfil() -> None:
        try:
            current_job().step("charge", charge)
        except Exception:
            current_job().step("refund", events.append, "refund")

    job = fulfil.enqueue()
    with pytest.raises(ReceiptExpired):
        sp.drain()
    sp.drain()
    assert (events, job.status().steps) == (["charge", "charge"], {"charge": "done"})


@dataclass
class Order:
    id: int

    def following(self) -> Self:
        return type(self)(self.id + 1)

    @classmethod
    def first(cls) -> Self:
        return cls(1)

    def charge(self) -> Awaitable[Payment]:
        return asyncio.sleep(0, Payment(self.id))

    def refund(self) -> Coroutine[Any, Any, Payment]:
        return asyncio.sleep(0, Payment(-self.id))


def test_step_result_has_the_type_that_self_or_an_awaitable_stands_for(
    sp: SimpulFixture, name: Callable[[], str]
) -> None:
    results = list[Any]()

    async def charge_and_refund(order: Order) -> None:
        results.append(await current_job().astep("charge", order.charge))
        results.append(await current_job().astep("refund", order.refund))

    @sp.task(name())
    def fulfil() -> None:
        order = current_job().step("following", current_job().step("first", Order.first).following)
        results.append(order)
        asyncio.run(charge_and_refund(order))

    fulfil.enqueue()
    sp.drain()
    assert results == [Order(2), Payment(2), Payment(-2)]
