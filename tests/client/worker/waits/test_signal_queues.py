"""`Job.send` and `job.receive` are a queue of signals."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob
from simpul.errors import FieldInvalid, JournalFull, MessageUnknown
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start

pytestmark = pytest.mark.slow
Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
ITEMS = ["tea", "rice", "salt"]


@pytest.mark.parametrize("is_worker_prompt", [False, True])
def test_receive_returns_each_signal_once_and_in_order(sp: SimpulFixture, caplog: Log, is_worker_prompt: bool) -> None:
    job = start(sp, lambda job: [job.receive("item") for _ in ITEMS])
    for item in ITEMS:
        if is_worker_prompt:
            sp.drain()
        assert job.send("item", item)
    sp.drain()
    assert (job.result(), job.send("item", "late"), caplog.messages) == (ITEMS, False, [])


@pytest.mark.parametrize("method", ["signal", "send"])
@pytest.mark.parametrize("has_subscription", [False, True])
def test_signal_before_the_enqueue_says_that_the_job_must_exist(
    sp: SimpulFixture, method: str, has_subscription: bool
) -> None:
    if has_subscription:
        sp.topic("orders").subscribe("billing")
    with pytest.raises(MessageUnknown, match="A job must exist before it can get a signal") as raised:
        getattr(sp.job("orders", "order-7"), method)("paid")
    assert ("'billing'" in raised.value.detail) == has_subscription


def test_concurrent_senders_fill_the_queue_up_to_the_limit(sp: SimpulFixture) -> None:
    job = start(sp, lambda job: [job.receive("item") for _ in range(100)])
    with ThreadPoolExecutor(4) as senders:
        assert all(senders.map(lambda number: job.send("item", number), range(100)))
    with pytest.raises(JournalFull):
        job.send("item", 100)
    sp.drain()
    assert sorted(job.result()) == list(range(100))


@pytest.mark.parametrize("ending", ["timeout", "cancel"])
def test_receive_that_timed_out_or_was_cancelled_takes_nothing(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, ending: str
) -> None:
    async def collect(job: RunningJob) -> list[Any]:
        if ending == "timeout":
            with pytest.raises(TimeoutError):
                await job.areceive("item", 60)
        else:
            loser = asyncio.create_task(job.areceive("item"))
            await job.asleep("deadline", 60)
            loser.cancel()
        await job.asleep("pause", 3600)
        return [await job.areceive("item") for _ in ITEMS]

    job = start(sp, collect, asp)
    sp.drain()
    sp.advance(61)
    assert job.send("item", ITEMS[0]), "the timeout has passed, but no worker has seen that"
    sp.drain()
    assert all(job.send("item", item) for item in ITEMS[1:])
    sp.advance(3601)
    sp.drain()
    assert (job.result(), caplog.messages) == (ITEMS, [])


def test_concurrent_receives_get_different_signals(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log) -> None:
    job = start(sp, lambda job: asyncio.gather(*(job.areceive("item") for _ in ITEMS)), asp)
    for item in ITEMS:
        sp.drain()
        job.send("item", item)
    sp.drain()
    assert (job.result(), caplog.messages) == (ITEMS, [])


def test_receive_inside_a_step_is_refused(sp: SimpulFixture) -> None:
    start(sp, lambda job: job.step("add", job.receive, "item"))
    with pytest.raises(RuntimeError, match="inside its step 'add'"):
        sp.drain()


def test_longest_name_can_be_sent_and_received(sp: SimpulFixture) -> None:
    name = "ä" * 256
    job = start(sp, lambda job: job.receive(name))
    with pytest.raises(FieldInvalid, match="512"):
        job.send(name + "a")
    job.send(name, 1)
    sp.drain()
    assert job.result() == 1
