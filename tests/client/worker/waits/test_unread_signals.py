"""Signals from `send` that a job has not received when it is done become a dead letter of their own."""

import asyncio

import pytest
from simpul import AsyncSimpul, RunningJob
from simpul.queue.redrive import Skipped
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_items_sent_during_the_checkout_become_one_dead_letter(sp: SimpulFixture, asp: AsyncSimpul) -> None:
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
    (letter,) = sp.topic("jobs").peek("dead")
    assert letter.reason == "unread_signals"
    assert [event.data for event in sp.job("jobs", letter.id).status().history] == ["rice", "salt"]


def test_forced_letter_runs_as_a_new_job_that_receives_the_signals(sp: SimpulFixture) -> None:
    received = []
    basket = start(sp, lambda job: received.append(job.receive("item")))
    for item in ("tea", "rice", "salt"):
        basket.send("item", item)
    sp.drain()
    topic, reports = sp.topic("jobs"), list[Skipped]()
    assert topic.redrive(on_skipped=reports.append) == 0
    assert reports[0].jobs[0].reason == "unread_signals"
    for _ in range(2):
        assert topic.redrive(force=True) == 1
        sp.drain()
    assert (received, topic.status().dead, basket.status().state) == (["tea", "rice", "salt"], 0, "done")


def test_received_and_plain_signals_leave_no_letter(sp: SimpulFixture) -> None:
    basket = start(sp, lambda job: [job.receive("item"), job.wait_for("round #1")])
    basket.send("item")
    basket.send("round")
    basket.signal("order #7")
    sp.drain()
    assert (basket.status().state, sp.topic("jobs").status().dead) == ("done", 0)
