"""A program that loses signals gets a warning, and one that would repeat them an error."""

import asyncio
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob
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
