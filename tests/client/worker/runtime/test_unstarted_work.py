"""A function that returns its work instead of doing it does not acknowledge its message."""

import contextlib
import functools

import pytest
from simpul import AsyncSimpul, current_job

from tests.client.worker.running import until, workers_of


def send_all(_message=None):
    yield


async def send_all_async():
    yield


async def send(): ...


def exhausted():
    generator = send_all()
    list(generator)
    return generator


UNSTARTED = {
    "generator": send_all,
    "async generator": send_all_async,
    "generator expression": lambda: (str(row) for row in range(2)),
    "map": lambda: map(str, range(2)),
    "coroutine": send,
}
HIDDEN = [contextlib.contextmanager(send_all), functools.wraps(send_all)(lambda _: send_all())]


async def dead_letters_after(client, topic):
    topic.publish(1)
    async with workers_of(client):
        await until(lambda: not (status := topic.status()).ready + status.inflight, "the end of the message")
    return topic.status().dead


@pytest.mark.parametrize("make", [*UNSTARTED.values(), exhausted], ids=[*UNSTARTED, "exhausted"])
async def test_only_unstarted_work_makes_a_message_a_dead_letter(client, sp, name, make):
    topic = sp.topic(name())

    async def handle_async(_message):
        return make()

    client.topic(topic.name).worker(handle_async if isinstance(client, AsyncSimpul) else lambda _: make())
    assert await dead_letters_after(client, topic) == (make is not exhausted)


@pytest.mark.parametrize("hidden", HIDDEN)
async def test_generator_behind_a_decorator_makes_a_message_a_dead_letter(sp, name, hidden):
    topic = sp.topic(name())
    topic.worker(hidden)
    assert await dead_letters_after(sp, topic) == 1


async def test_job_with_a_cleanup_waits_as_a_misfit_after_it_returns_a_generator(sp, name):
    topic, refunds = name(), []
    refund = sp.task(topic, name="refund")(lambda: refunds.append(1))

    @sp.task(topic)
    def order():
        current_job().on_failure("refund", refund.call())
        return send_all()

    job = order.enqueue()
    async with workers_of(sp):
        await until(lambda: "whose body has not run" in (job.status().error or ""), "the misfit")
    assert (job.status().state, refunds) == ("delayed", [])
