"""Workers: what becomes of a message when its function returns, raises or takes long, and when the process ends."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import pytest
from simpul import AsyncSimpul, Reject, Retry, Simpul
from simpul.aio.topic import AsyncMessage, AsyncTopic

from tests.client.worker.runtime import long_job_runs_once
from tests.client.worker.runtime.long_job_runs_once import working
from tests.client.worker.runtime.worker_process import Trial, kill, terminate
from tests.harness.clients.leases import expire_deliveries, renew_early
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, eventually, wait_until

Name = Callable[[], str]


async def has_died(topic: AsyncTopic, count: int) -> bool:
    return len(await topic.peek("dead")) == count


async def test_failed_message_is_retried_as_its_exception_specifies(urls: list[str], name: Name) -> None:
    async with AsyncSimpul(urls) as sp:
        topic, attempts = sp.topic(name()), list[tuple[str, int]]()
        await topic.configure(max_deliveries=2, backoff=0.01)
        done = asyncio.Event()

        @topic.worker(concurrency=2)
        async def handle(message: AsyncMessage) -> None:
            attempts.append((message.data, message.attempt))
            if message.data == "snooze" and attempts.count(("snooze", 1)) < 4:
                raise Retry(0.01, count_attempt=False)
            if message.data == "reject":
                raise Reject("no such customer")
            if message.data == "late":
                try:
                    raise ConnectionError("smtp is down")
                except ConnectionError as error:
                    raise Retry(0.01) from error
            if message.data == "cancelled":
                raise asyncio.CancelledError
            if message.data == "fail":
                raise ValueError("the printer is on fire")
            done.set()

        for data in ("fail", "reject", "late", "cancelled", "snooze"):
            await topic.publish(data)
        async with working(sp):
            await done.wait()
            await eventually(lambda: has_died(topic, 4), "four dead letters")
        dead = await topic.peek("dead")
        assert {one.data: (one.attempts, one.reason, one.error) for one in dead} == {
            "reject": (1, "no such customer", None),
            "late": (2, "max_deliveries", "ConnectionError: smtp is down"),
            "cancelled": (2, "max_deliveries", "CancelledError: "),
            "fail": (2, "max_deliveries", "ValueError: the printer is on fire"),
        }
        assert attempts.count(("snooze", 1)) == 4


@pytest.mark.slow
@pytest.mark.parametrize("takes_s", [DEADLINE_S, 0.5], ids=["one that hangs", "many that are slow"])
async def test_messages_prefetched_behind_slow_ones_are_requeued(urls: list[str], name: Name, takes_s: float) -> None:
    async with AsyncSimpul(urls) as sp:
        topic, ends, has_begun = sp.topic(name()), asyncio.Event(), asyncio.Event()

        @topic.worker
        async def handle(message: AsyncMessage) -> None:
            if message.data == "long":
                has_begun.set()
                with suppress(TimeoutError):
                    await asyncio.wait_for(ends.wait(), takes_s)

        await topic.publish_many(range(200))
        async with working(sp):
            await eventually(lambda: has_handled_all(topic), "an idea of how long a message takes")
            await topic.publish_many(["long"] * 200)
            await has_begun.wait()
            others = list[AsyncMessage]()
            try:
                while len(others) < 150:
                    others += (some := await topic.consume(200, wait=DEADLINE_S))
                    assert some
            finally:
                ends.set()
            assert {message.attempt for message in others} == {1}


async def test_a_cancelled_message_that_waits_to_be_handled_alone_never_begins(urls: list[str], name: Name) -> None:
    async with AsyncSimpul(urls) as sp:
        topic, ends, begun = sp.topic(name(), max_deliveries=2, keep=60), asyncio.Event(), list[str]()
        job = sp.job(topic, "alone")

        @topic.worker(concurrency=2)
        async def handle(message: AsyncMessage) -> None:
            begun.append(message.id)
            await ends.wait()

        async def is_in(state: str) -> bool:
            return (await job.status()).state == state

        await topic.publish(1, id="alone")
        await topic.consume(visibility=0.05)
        await eventually(lambda: is_in("ready"), "its delivery to lapse")
        await topic.publish(1, id="first", priority=9)
        async with working(sp):
            try:
                await eventually(lambda: is_in("inflight"), "its last delivery")
                await job.cancel()
                await eventually(lambda: is_in("cancelled"), "its end")
            finally:
                ends.set()
        assert begun == ["first"]


async def test_stopping_worker_logs_the_message_that_it_waits_for(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.worker.worker._LOG_STOPPING_AFTER_S", 0.1)
    async with AsyncSimpul(urls) as sp:
        topic, ends, has_begun = sp.topic(name()), asyncio.Event(), asyncio.Event()

        @topic.worker
        async def handle(message: AsyncMessage) -> None:
            has_begun.set()
            await ends.wait()

        await topic.publish("long", id="video-7")
        async with working(sp):
            await has_begun.wait()
            os.kill(os.getpid(), signal.SIGTERM)
            line = f"Stopping, but still handling: Message (id video-7, topic {topic.name})"
            await eventually(lambda: is_logged(line, caplog), "the name of the message")
            ends.set()


async def is_logged(text: str, caplog: pytest.LogCaptureFixture) -> bool:
    return text in caplog.messages


async def test_worker_warns_when_a_subscription_takes_its_messages(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.worker.pipeline.fetcher.WAIT_S", 0.1)
    async with AsyncSimpul(urls) as sp:
        topic = sp.topic(name())

        @topic.worker
        async def handle(message: AsyncMessage) -> None:
            await topic.subscribe("audit", force=True)

        async with working(sp):
            await topic.publish(1)
            await eventually(lambda: "has subscriptions" in caplog.text, "a warning")


async def has_handled_all(topic: AsyncTopic) -> bool:
    return sum((await topic.status())[:3]) == 0


@pytest.mark.slow
def test_job_is_extended_and_runs_once_though_redis_fails_over(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    renew_early(monkeypatch.setattr)
    assert long_job_runs_once.run(tmp_path) == [1]


@pytest.mark.slow
def test_a_busy_process_that_is_asked_to_end_loses_and_repeats_nothing(
    nodes: list[NodeProcess], name: Name, tmp_path: Path
) -> None:
    """`python -m tests.client.worker.runtime.worker_process` runs any number of such trials."""
    for seed in range(3):
        assert terminate(Trial(nodes, name(), tmp_path, seed)) == 0, "prefetched messages are requeued"


@pytest.mark.slow
def test_a_killed_process_repeats_only_what_it_had_not_acknowledged(
    nodes: list[NodeProcess], redis: RedisServer, name: Name, tmp_path: Path
) -> None:
    kill(Trial(nodes, name(), tmp_path, seed=0), redis)


BOMBED = """
import os, sys, time
from simpul import Simpul

sp = Simpul(sys.argv[1])

@sp.topic(sys.argv[2], max_deliveries=2).worker(concurrency=4, visibility=600)
def handle(message):
    if message.data == "bomb":
        time.sleep(0.2)  # the work itself, during which others are handled
        os._exit(7)
    time.sleep(int(sys.argv[3]))

sp.run_workers()
"""


@pytest.mark.slow
def test_message_that_kills_its_process_does_not_fail_other_messages(
    sp: Simpul, urls: list[str], redis: RedisServer, name: Name
) -> None:
    topic = sp.topic(name())
    topic.publish("bomb", priority=9)
    topic.publish_many(range(6))
    program = [sys.executable, "-c", BOMBED, ",".join(urls), topic.name]
    for _ in range(2):
        assert subprocess.run([*program, "600"], timeout=DEADLINE_S, check=False).returncode == 7
        expire_deliveries(redis, topic.name, 600)
        wait_until(lambda: not topic.status().inflight, "the deliveries to lapse")
    with subprocess.Popen([*program, "0"]) as worker:
        try:
            wait_until(lambda: topic.status()[:5] == (0, 0, 0, 0, 1), "all others are handled")
        finally:
            worker.terminate()
    (letter,) = topic.peek("dead")
    assert letter.data == "bomb"
    assert "the worker vanished" in (letter.error or "")


def test_running_workers_without_any_worker_is_an_error(urls: list[str]) -> None:
    with pytest.raises(RuntimeError, match=r"topic\.worker"):
        asyncio.run(AsyncSimpul(urls).run_workers())


def test_blocking_worker_in_an_event_loop_is_refused_with_the_alternative() -> None:
    async def run() -> None:
        Simpul().run_workers()

    with pytest.raises(RuntimeError, match=r"AsyncSimpul.*await sp\.run_workers\(\)"):
        asyncio.run(run())
