"""Workers whose functions fail: nothing that they raise stops a worker, and each message waits before its next try."""

import asyncio
import json
import logging
import os
import signal
from collections.abc import Callable
from typing import Any

import pytest
from simpul import AsyncMessage, AsyncSimpul, Message, Reject, Retry, Simpul
from simpul.queue import settling
from simpul.queue.failure import failure_of
from simpul.transport.call import Call
from simpul.transport.verdict import foreign_error
from simpul.worker import worker

from tests.harness.network.scripted_server import ScriptedServer, json_response
from tests.harness.support import DEADLINE_S

Name = Callable[[], str]


class Unprintable(Exception):
    def __str__(self) -> str:
        raise ValueError("no text")


def fail(message: Message | AsyncMessage) -> None:
    """As its data says."""
    match message.data:
        case "reject":
            raise Reject(ValueError("no such customer"))
        case "retry":
            raise Retry("soon")  # type: ignore[arg-type]
        case "for a moment":
            raise Retry(0.5)
        case "for a cause":
            raise Retry(60) from ConnectionError("the printer is off")
        case "unprintable":
            raise Unprintable
        case "odd":
            odd = Retry()
            odd.delay = "soon"  # type: ignore[assignment]
            raise odd


FAILURES = ("reject", "retry", "for a moment", "for a cause", "unprintable", "odd")
ERRORS = {
    "reject": None,
    "retry": "TypeError: delay: 'soon' is not a number of seconds or a timedelta",
    "for a moment": "its function raised Retry, without an error",
    "for a cause": "ConnectionError: the printer is off",
    "unprintable": "Unprintable: (its text cannot be made)",
    "odd": "Retry",
}


@pytest.fixture(autouse=True)
def all_logs(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "simpul")


def test_nothing_that_a_blocking_function_raises_stops_its_worker(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    with Simpul(urls) as sp:
        topic = sp.topic(name())
        topic.configure(max_deliveries=1)

        @topic.worker()
        def handle(message: Message) -> None:
            fail(message)
            message.ack()
            os.kill(os.getpid(), signal.SIGTERM)
            raise RuntimeError("after the acknowledgement")

        for data in (*FAILURES, "last"):
            topic.publish(data)
        sp.run_workers()
        assert {one.data: one.error for one in topic.peek("dead")} == ERRORS
    assert "after the acknowledgement" in caplog.text
    assert f"topic {topic.name}) failed on attempt 1: Retry after 0.5 s\n" in caplog.text
    assert "failed on attempt 1: Retry after 60 s: ConnectionError: the printer is off\n" in caplog.text
    errors = [record for record in caplog.records if record.levelno == logging.ERROR]
    assert len(errors) == len(FAILURES)
    assert all(record.exc_info and "is a dead letter after attempt 1" in record.getMessage() for record in errors)
    assert "and is not retried: no such customer" in caplog.text


def test_nothing_that_an_async_function_raises_stops_its_worker(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    async def run() -> None:
        async with AsyncSimpul(urls) as sp:
            topic = sp.topic(name())
            await topic.configure(max_deliveries=1)

            @topic.worker()
            async def handle(message: AsyncMessage) -> None:
                fail(message)
                await message.ack()
                os.kill(os.getpid(), signal.SIGTERM)
                raise RuntimeError("after the acknowledgement")

            for data in (*FAILURES, "last"):
                await topic.publish(data)
            await sp.run_workers()
            assert {one.data: one.error for one in await topic.peek("dead")} == ERRORS

    asyncio.run(run())
    assert "after the acknowledgement" in caplog.text


async def test_no_task_outlives_a_worker_whose_nodes_hang(
    urls: list[str],
    name: Name,
    hung: Callable[[], None],
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
) -> None:
    monkeypatch.setattr(worker, "LAST_ACK_S", 0.1)
    before = asyncio.all_tasks()
    async with AsyncSimpul(urls) as sp:
        topic = sp.topic(name())

        @topic.worker
        async def handle(message: AsyncMessage) -> None:
            hung()
            os.kill(os.getpid(), signal.SIGTERM)
            raise ValueError("never reaches a node")

        await topic.publish(1)
        await sp.run_workers()
        assert asyncio.all_tasks() == before
        assert f"1 message(s) of {topic.name} will be redelivered when their visibility ends" in caplog.text


@pytest.mark.parametrize(
    ("error", "field"), [(ConnectionError(), "default_delay_ms"), (Retry(count_attempt=False), "delay_ms")]
)
def test_first_failure_asks_for_a_delay_of_about_a_second(sp: Simpul, name: Name, error: Exception, field: str) -> None:
    topic = sp.topic(name())
    topic.publish(1)
    request = next(settling.report_failure(topic.consume()[0], failure_of(error)))
    assert 800 <= json.loads(request.body)[field] <= 1200


def test_a_message_whose_work_was_done_before_is_acknowledged(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    lock, handled = name(), list[str]()

    def note(message: Message | AsyncMessage) -> None:
        handled.append(message.data)
        if message.data == "last":
            os.kill(os.getpid(), signal.SIGTERM)

    with Simpul(urls) as sp:
        topic = sp.topic(name(), max_deliveries=1)

        @topic.worker
        def report(message: Message) -> None:
            note(message)
            with sp.lock(lock, once="2031-05"):
                assert message.data == "first"

        topic.publish_many(["first", "last"])
        sp.run_workers()
        assert (handled, topic.status().inflight, topic.status().dead) == (["first", "last"], 0, 0)

    async def run() -> None:
        async with AsyncSimpul(urls) as sp:
            topic = sp.topic(name(), max_deliveries=1)

            @topic.worker
            async def report(message: AsyncMessage) -> None:
                note(message)
                async with sp.lock(lock, once="2031-05"):
                    pytest.fail("it runs again")

            await topic.publish("last")
            await sp.run_workers()
            status = await topic.status()
            assert (status.inflight, status.dead) == (0, 0)

    asyncio.run(run())
    assert caplog.text.count(f"needs no work: {lock} was done for 2031-05") == 2
    assert "Traceback" not in caplog.text


def test_a_worker_that_cannot_go_on_ends_the_program_with_its_error() -> None:
    with ScriptedServer(lambda _: json_response({"messages": "none"})) as server, Simpul(server.url) as sp:
        sp.topic("reports").worker(fail)
        with pytest.raises(ValueError, match=r"Expected .*array.* at `\$\.messages`"):
            sp.run_workers()


@pytest.mark.parametrize("status", [403, 413])
async def test_result_that_a_proxy_refuses_delays_no_other_acknowledgement(
    asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch, status: int
) -> None:
    async def through_proxy(call: Call, *rest: Any, send: Any = asp._send) -> Any:
        if len(call.body) > 2000:
            raise foreign_error(call, status, b"<html>", "the proxy", has_reached_node=True)
        return await send(call, *rest)

    @asp.task(name(), keep=60, concurrency=2)
    async def render(size: int) -> str:
        return "x" * size

    monkeypatch.setattr(asp, "_send", through_proxy)
    large, small = await render.enqueue(3000), await render.enqueue(1)
    async with asp.running_workers():
        assert await small.result(DEADLINE_S) == "x"
    assert (await large.status()).state == ("dead" if status == 413 else "inflight")
    if status == 413:
        assert len(await asp.topic(name()).publish_many(["x" * 900] * 4)) == 4
