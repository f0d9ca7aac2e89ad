"""A call that Simpul refuses after an order has shipped does not refund that order."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, IdTaken, Job, Reject, RunningJob, StepFailed, TaskCall, current_job
from simpul.steps.replay import refused_steps
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import Ledger

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def start_new_worker() -> None:
    refused_steps.PROCESS_STARTED_S += 1


class Shop:
    def __init__(self, client: SimpulFixture) -> None:
        self.client, self.ledger, self.is_fixed = client, Ledger(), False
        client.task("jobs", name="refund")(lambda: self.ledger.do("refund"))
        client.enqueue("mails", "invoice", id="order-7")

    def send_receipt(self) -> None:
        self.client.enqueue("mails", "receipt", id="receipt-7" if self.is_fixed else "order-7")

    def sell(self, afterwards: Callable[[RunningJob, "Shop"], object]) -> Job[Any]:
        def order(job: RunningJob) -> None:
            job.on_failure("refund", TaskCall("refund"))
            job.step("ship", self.ledger.do, "ship")
            afterwards(job, self)

        job = start(self.client, order)
        self.client.drain(retry=True)
        return job

    def assert_waits(self, job: Job[Any], reason: str) -> None:
        self.client.advance(10)
        self.client.drain(retry=True)
        status = job.status()
        assert (self.ledger, status.state, status.attempts) == (["ship"], "delayed", 0)
        assert reason in str(status.error)

    def assert_ends_after_fix(self, job: Job[Any]) -> None:
        self.is_fixed = True
        start_new_worker()
        self.client.advance(10)
        self.client.drain()
        assert (self.ledger, job.status().state) == (["ship"], "done")


@pytest.fixture
def shop(sp: SimpulFixture) -> Shop:
    return Shop(sp)


def in_function(_: RunningJob, shop: Shop) -> None:
    shop.send_receipt()


def in_step_with_handler(job: RunningJob, shop: Shop) -> None:
    try:
        job.step("receipt", shop.send_receipt)
    except Exception:
        job.step("refund", shop.ledger.do, "refund")


def in_retrying_step(job: RunningJob, shop: Shop) -> None:
    try:
        job.retrying(1).step("receipt", shop.send_receipt)
    except StepFailed:
        job.step("refund", shop.ledger.do, "refund")


def wrapped_in_reject(_: RunningJob, shop: Shop) -> None:
    try:
        shop.send_receipt()
    except Exception as error:
        raise Reject("no receipt") from error


def in_group(_: RunningJob, shop: Shop) -> None:
    async def send() -> None:
        async with asyncio.TaskGroup() as group:
            group.create_task(asyncio.to_thread(shop.send_receipt))

    asyncio.run(send())


@pytest.mark.parametrize("place", [in_function, in_step_with_handler, in_retrying_step, wrapped_in_reject, in_group])
def test_taken_id_makes_a_job_with_a_cleanup_wait_for_the_fix(shop: Shop, place: Any) -> None:
    job = shop.sell(place)
    shop.assert_waits(job, "IdTaken")
    shop.assert_ends_after_fix(job)


def mail_and_send_receipt(shop: Shop) -> None:
    shop.ledger.do("mail")
    shop.send_receipt()


def in_plain_step(job: RunningJob, shop: Shop) -> None:
    job.step("notify", mail_and_send_receipt, shop)


def in_step_with_retries(job: RunningJob, shop: Shop) -> None:
    job.retrying().step("notify", mail_and_send_receipt, shop)


def in_nested_step(job: RunningJob, shop: Shop) -> None:
    job.step("notify", lambda: (shop.ledger.do("mail"), job.step("receipt", shop.send_receipt)))


def in_async_step(job: RunningJob, shop: Shop) -> None:
    asyncio.run(job.astep("notify", asyncio.to_thread, mail_and_send_receipt, shop))


def mails_after_waiting(shop: Shop) -> int:
    for _ in range(2):
        shop.client.advance(10)
        shop.client.drain()
    return shop.ledger.count("mail")


@pytest.mark.parametrize("place", [in_plain_step, in_step_with_retries, in_nested_step, in_async_step])
def test_refused_step_is_called_again_only_by_a_new_worker(shop: Shop, place: Any) -> None:
    job = shop.sell(place)
    assert mails_after_waiting(shop) == 1
    assert "step notify runs again after a deploy or a restart of a worker. IdTaken" in str(job.status().error)
    start_new_worker()
    assert mails_after_waiting(shop) == 2
    shop.client.topic("mails").purge(ids=["order-7"])
    start_new_worker()
    assert (mails_after_waiting(shop), job.status().state) == (3, "done")


def subscribe(_: RunningJob, shop: Shop) -> None:
    shop.client.topic("jobs").subscribe("audit")


def consume(_: RunningJob, shop: Shop) -> None:
    shop.client.topic("events").subscribe("audit")
    shop.client.topic("events").consume()


def expire_early(_: RunningJob, shop: Shop) -> None:
    shop.client.topic("reminders").configure(retention=60)
    shop.client.topic("reminders").publish("pay", delay=3600)


def flag_as_text(job: RunningJob, _: Shop) -> None:
    job.children("mails", [], return_failures="false")  # type: ignore[call-overload]


def refund_in_handler(job: RunningJob, shop: Shop) -> None:
    try:
        subscribe(job, shop)
    except Exception:
        job.step("refund", shop.ledger.do, "refund")


@pytest.mark.parametrize(
    ("call", "reason"),
    [
        (subscribe, "TopicHasConsumers"),
        (consume, "SubscriptionRequired"),
        (expire_early, "ExpiresBeforeDue"),
        (flag_as_text, "return_failures"),
        (refund_in_handler, "TopicHasConsumers"),
        (lambda _, shop: shop.client.get_or_put("tea", lambda: {7: 12}, ttl=60), "TypeError"),
        (lambda _, shop: shop.client.topic("mails").pause(consume=True), "ambiguous"),
        (lambda _, shop: shop.client.topic("mails").redrive(ids=["a", "b"], max=1), "max is below"),
        (lambda _, shop: shop.client.topic("mails").purge("ready", group="0123456789ab"), "leave out the state"),
    ],
)
def test_other_refusal_makes_a_job_with_a_cleanup_wait(shop: Shop, call: Any, reason: str) -> None:
    shop.assert_waits(shop.sell(call), reason)


def test_job_that_catches_id_taken_goes_on(shop: Shop) -> None:
    def handle(job: RunningJob, shop: Shop) -> None:
        try:
            shop.send_receipt()
        except IdTaken:
            job.step("note", shop.ledger.do, "note")

    assert (shop.sell(handle).status().state, shop.ledger) == ("done", ["ship", "note"])


def test_refusal_in_a_job_without_cleanups_is_an_ordinary_failure(shop: Shop) -> None:
    job = start(shop.client, lambda job: job.step("receipt", shop.send_receipt))
    shop.client.drain(retry=True)
    assert (job.status().state, job.status().attempts) == ("dead", 5)


def test_refusal_before_the_replay_reaches_the_cleanup_makes_the_job_wait(shop: Shop) -> None:
    def order(job: RunningJob) -> None:
        if shop.ledger:
            shop.send_receipt()
        job.on_failure("refund", TaskCall("refund"))
        job.step("ship", shop.ledger.do, "ship")
        job.sleep("rest", 0.001)

    job = start(shop.client, order)
    shop.client.drain()
    shop.assert_waits(job, "IdTaken")


def test_refusal_in_a_hook_makes_the_job_wait(shop: Shop) -> None:
    @shop.client.around_job
    @contextmanager
    def send_afterwards(job: RunningJob) -> Iterator[None]:
        yield
        if job.task == "main":
            shop.send_receipt()

    shop.assert_waits(shop.sell(lambda *_: None), "IdTaken")


def test_refusal_in_a_child_without_steps_does_not_refund_its_parent(shop: Shop) -> None:
    shop.client.task("jobs", name="receipt")(shop.send_receipt)
    job = shop.sell(lambda job, _: job.child("receipt", TaskCall("receipt")))
    assert (shop.ledger, job.status().state) == (["ship"], "delayed")
    shop.assert_ends_after_fix(job)


def test_taken_id_makes_an_async_job_with_a_cleanup_wait(shop: Shop, asp: AsyncSimpul) -> None:
    @asp.task("orders")
    async def refund() -> None:
        shop.ledger.do("refund")

    @asp.task("orders")
    async def order() -> None:
        await current_job().aon_failure("refund", refund.call())
        await current_job().astep("ship", shop.ledger.ado, "ship")
        with suppress(ConnectionError):
            await asyncio.gather(asyncio.to_thread(shop.send_receipt))

    job = shop.client.enqueue("orders", "order", keep=3600)
    shop.assert_waits(job, "IdTaken")
    shop.assert_ends_after_fix(job)
