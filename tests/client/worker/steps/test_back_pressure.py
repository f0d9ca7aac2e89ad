"""Durable jobs on a nearly full Redis: back pressure comes before the first step, and uses no attempt."""

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, suppress
from functools import partial
from string import ascii_letters
from typing import Any

import pytest
from simpul import AsyncSimpul, Simpul, current_job
from simpul.errors import StoreNearlyFull
from simpul.steps.lifecycle import delivery
from simpul.steps.lifecycle.run_states import Suspended
from simpul.transport.retry_policy import Exchange
from simpul.transport.verdict import refusal_of

from tests.client.worker.running import result_of, until, warnings_of, workers_of
from tests.harness.redis import memory_levels
from tests.harness.redis.memory_levels import ballasted_node
from tests.harness.support import DEADLINE_S, redis_server

pytestmark = pytest.mark.slow
RECEIPT = "x" * 1500


FilledTo = Callable[[int], AbstractContextManager[None]]


@pytest.fixture(scope="module")
def store(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, FilledTo]]:
    """The URL of a node, and what sets the level of its Redis."""
    folder = tmp_path_factory.mktemp("full")
    with redis_server(folder) as server, ballasted_node(folder, server) as node:
        yield node.url, partial(memory_levels.filled_to, server, node)


async def test_jobs_that_have_filled_redis_make_each_payment_once(
    store: tuple[str, FilledTo], name: Callable[[], str]
) -> None:
    (url, filled_to), payments, topic, jobs = store, list[str](), name(), []

    def pay() -> str:
        payments.append(current_job().id)
        return RECEIPT

    with Simpul(url) as sp, filled_to(82):

        @sp.task(topic, concurrency=4, keep=3600)
        def fulfil(padding: str) -> None:
            current_job().step("pay", pay)

        with suppress(StoreNearlyFull):
            while True:
                jobs.append(fulfil.enqueue("x" * 100_000))
        async with workers_of(sp):
            for job in jobs:
                await result_of(job)
        assert jobs
        assert sorted(payments) == sorted(job.id for job in jobs)
        assert {job.status().attempts for job in jobs} == {1}


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
async def test_job_is_postponed_before_its_first_step_while_another_one_begins(
    store: tuple[str, FilledTo], name: Callable[[], str], caplog: pytest.LogCaptureFixture, kind: Any
) -> None:
    url, filled_to = store
    client, topic, payments, was_postponed = kind(url, timeout=DEADLINE_S), name(), list[str](), threading.Event()

    def pay(id: str) -> str:
        payments.append(id)
        assert was_postponed.wait(DEADLINE_S)
        return RECEIPT

    def fulfil() -> None:
        try:
            current_job().step("pay", pay, current_job().id)
        except Suspended:
            was_postponed.set()
            raise

    async def fulfil_async() -> None:
        job = current_job()
        try:
            await asyncio.gather(job.astep("pay", asyncio.to_thread, pay, job.id), job.astep("log", asyncio.sleep, 0))
        except Suspended:
            was_postponed.set()
            raise

    client.task(topic, name="fulfil", concurrency=3)(fulfil if kind is Simpul else fulfil_async)
    with Simpul(url, timeout=DEADLINE_S) as sp:
        jobs = [sp.enqueue(topic, "fulfil", keep=3600) for _ in range(3)]
        with filled_to(97):
            async with workers_of(client):
                for job in jobs:
                    await result_of(job)
        assert sorted(payments) == sorted(job.id for job in jobs)
        assert [(job.status().attempts, warnings_of(job, caplog)) for job in jobs] == [(1, [])] * 3


def raise_first_refusal(monkeypatch: pytest.MonkeyPatch) -> None:
    """A client retries for its whole timeout, and any memory that Redis frees meanwhile lets one more write pass. So
    chance would decide when a refusal reaches the job."""
    on_response = Exchange.on_response

    def without_retry(exchange: Exchange, status: int, retry_after: str | None, body: bytes) -> Any:
        if status == 503 and isinstance(error := refusal_of(status, body), StoreNearlyFull):
            raise error
        return on_response(exchange, status, retry_after, body)

    monkeypatch.setattr(Exchange, "on_response", without_retry)


async def test_publish_inside_a_step_passes_or_waits_without_using_an_attempt(
    store: tuple[str, FilledTo],
    name: Callable[[], str],
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(delivery, "MEMORY_RETRY_S", 0.01)
    raise_first_refusal(monkeypatch)
    # Steps may write 1 % above maxmemory, and these messages total four times that. Each is small, because a buffer
    # that Redis releases counts as freed memory, and may let one more message pass.
    (url, filled_to), large = store, [letter * 100_000 for letter in ascii_letters[:32]]
    with Simpul(url) as sp:
        target = sp.topic(name())

        @sp.task(sp.topic(name(), max_deliveries=1), keep=3600)
        def forward() -> None:
            current_job().step("small", target.publish, "small")
            for data in large:
                current_job().step(f"large {data[0]}", target.publish, data)

        job = forward.enqueue()
        with ExitStack() as full:
            full.enter_context(filled_to(110))
            async with workers_of(sp):
                await until(lambda: "runs its step 'large " in caplog.text, "the refusal")
                assert target.peek()[0].data == "small"
                await asyncio.to_thread(full.close)
                await result_of(job)
        assert [message.data for message in target.peek(max=100)] == ["small", *large]
        assert job.status().attempts == 1
