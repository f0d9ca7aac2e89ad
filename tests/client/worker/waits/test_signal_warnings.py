"""A program that loses signals gets a warning, and one that would repeat them an error."""

import asyncio
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob, TaskCall, current_job
from simpul.error import NoAnswer
from simpul.queue.message import cancelled
from simpul.testing import SimpulFixture
from simpul.transport.call import Call

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start

pytestmark = pytest.mark.slow
Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_checkout_that_overtakes_items_of_the_last_run_warns(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log) -> None:
    async def add(item: str) -> str:
        basket.send("item", "rice")
        basket.send("item", "salt")
        basket.signal("checkout")
        return item

    async def fill(job: RunningJob) -> list[str]:
        items: list[str] = []
        checkout = asyncio.create_task(job.await_signal("checkout"))
        while True:
            item = asyncio.create_task(job.areceive("item"))
            await asyncio.wait([item, checkout], return_when=asyncio.FIRST_COMPLETED)
            if item.cancel():
                return items
            items.append(await job.astep(f"add {len(items)}", add, item.result()))

    basket = start(sp, fill, asp)
    basket.send("item", "tea")
    sp.drain()
    assert basket.result() == ["tea"]
    assert "without receiving 2 of its signals 'item'" in caplog.text


def test_blocking_job_warns_of_a_signal_of_its_last_run(sp: SimpulFixture, caplog: Log) -> None:
    basket = start(sp, lambda job: [job.receive("item"), job.step("add", sp.job("jobs", job.id).send, "item")])
    basket.send("item")
    sp.drain()
    assert "without receiving 1 of its signals 'item'" in caplog.text


@pytest.mark.parametrize("fault", ["outage", "cancel"])
def test_fault_during_the_check_for_unread_signals_keeps_the_result(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch, caplog: Log, fault: str
) -> None:
    send = asp._call

    async def receive(job: RunningJob) -> Any:
        task = asyncio.current_task()
        assert task

        async def fail_check(call: Call, **options: Any) -> Any:
            if call.path == "/queue/steps":
                if fault == "outage":
                    raise NoAnswer("No node responds.", "")
                cancelled(job.message)
                task.cancel()
            return await send(call, **options)

        item = await job.areceive("item")
        monkeypatch.setattr(asp, "_call", fail_check)
        return item

    basket = start(sp, receive, asp)
    basket.send("item", "tea")
    sp.drain()
    assert basket.result(0) == "tea"
    assert ("could not check for unreceived signals" in caplog.text) == (fault == "outage")


@pytest.mark.parametrize("place", ["first", "after a step", "in a step", "after the last sleep"])
@pytest.mark.parametrize("is_saga", [False, True])
def test_send_is_refused_only_if_a_replay_would_repeat_it(sp: SimpulFixture, place: str, is_saga: bool) -> None:
    basket = sp.enqueue("baskets", "fill", keep=3600)

    def shop(job: RunningJob) -> None:
        if place == "first":
            basket.send("item")
        if is_saga:
            job.on_failure("refund", TaskCall("refund"))
        job.step("open", int)
        if place == "after a step":
            basket.send("item")
        if place == "in a step":
            job.step("add", basket.send, "item")
        job.sleep("pause", 60)
        if place == "after the last sleep":
            basket.send("item")

    job = start(sp, shop)
    sp.drain()
    sp.advance(61)
    sp.drain(retry=True)
    refused = "delayed" if is_saga else "dead"
    assert job.status().state == (refused if place in ("first", "after a step") else "done")

    @sp.task("baskets")
    def fill() -> None:
        current_job().receive("item", timeout=0)
        with pytest.raises(TimeoutError):
            current_job().receive("item", timeout=0)

    job.cancel()
    sp.drain()
    assert basket.status().state == "done"


def test_async_send_before_a_wait_is_refused_in_the_replay(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    basket = sp.enqueue("baskets", "fill")

    async def shop(job: RunningJob) -> None:
        await asp.job("baskets", basket.id).send("item")
        await job.await_signal("reply")

    job = start(sp, shop, asp)
    sp.drain()
    job.signal("reply")
    sp.drain(retry=True)
    assert "'item' outside a step" in (job.status().error or "")


def test_retry_of_a_job_without_a_wait_sends_again(sp: SimpulFixture) -> None:
    basket = sp.enqueue("baskets", "fill")

    def shop(job: RunningJob) -> None:
        basket.send("item")
        job.step("pay", int)
        if job.attempt == 1:
            raise ConnectionError

    job = start(sp, shop)
    sp.drain(retry=True)
    assert job.status().state == "done"


@pytest.mark.parametrize("is_in_step", [False, True])
def test_send_before_a_suspended_backoff_warns_unless_it_is_in_a_step(
    sp: SimpulFixture, caplog: Log, is_in_step: bool
) -> None:
    basket = sp.enqueue("baskets", "fill")

    def pay() -> None:
        raise ConnectionError

    @sp.task(f"shop-{is_in_step}")  # the warning is logged once for each topic and task
    def shop() -> None:
        job = current_job()
        if is_in_step:
            job.step("add", basket.send, "item")
        else:
            basket.send("item")
        job.retrying(backoff=3600).step("pay", pay)

    job = shop.enqueue()
    sp.drain()
    assert job.status().state == "delayed"
    assert ("has sent 'item' outside a step" in caplog.text) != is_in_step
