"""Tasks and jobs, with workers in threads and in async code."""

import asyncio
import threading
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from simpul import (
    AsyncSimpul,
    JobCancelled,
    JobFailed,
    JobPending,
    MessageNotKept,
    Reject,
    Simpul,
    TaskCall,
    current_job,
)
from simpul.transport.call import read

from tests.client.worker.runtime.long_job_runs_once import working
from tests.harness.support import DEADLINE_S, eventually, wait_until

Name = Callable[[], str]


@dataclass
class Order:
    id: int
    day: date


@pytest.fixture
def start_workers(sp: Simpul):
    """Runs the workers of `sp` in the background until the test ends."""
    with ExitStack() as stack:
        yield lambda: stack.enter_context(sp.running_workers())


def test_arguments_and_results_keep_their_types(sp: Simpul, name: Name, start_workers) -> None:
    topic = name()

    @sp.task(topic, keep=60)
    def postpone(order: "Order", *days: int, note: str = None, **more: date) -> Order:  # noqa: RUF013
        assert (note, more) == (None, {"since": date(2031, 1, 1)})
        current_job().progress({"days": sum(days)})
        return Order(order.id, order.day + timedelta(sum(days)))

    @sp.task(topic, name="shop.nothing", keep=60)
    def nothing() -> None: ...

    job = postpone.options(id="o-7").enqueue(Order(7, date(2031, 5, 1)), 1, 2, note=None, since=date(2031, 1, 1))
    with pytest.raises(JobPending, match="it is ready"):
        job.result(wait=0.01)
    with pytest.raises(MessageNotKept, match=r"sp\.task\(\.\.\., keep=3600\)"):
        nothing.options(keep=None).enqueue().result()
    assert sp.topic(topic).find("o-7").message.data == {
        "task": "postpone",
        "args": [{"id": 7, "day": "2031-05-01"}, 1, 2],
        "kwargs": {"note": None, "since": "2031-01-01"},
    }
    start_workers()
    assert job.result(DEADLINE_S) == sp.job(topic, "o-7", Order).result() == Order(7, date(2031, 5, 4))
    status = job.status()
    assert (status.state, status.task, status.attempts, status.progress) == ("done", "postpone", 1, {"days": 3})
    assert status.enqueued_at - 0.001 <= status.started_at <= status.finished_at
    assert not job.cancel()
    assert sp.enqueue(topic, "postpone", status.args, status.kwargs, id="o-7").is_duplicate
    assert sp.enqueue(topic, "shop.nothing", keep=60, at=datetime.now(UTC) - timedelta(1)).result(DEADLINE_S) is None


def test_a_job_that_cannot_succeed_becomes_a_dead_letter_that_says_why(sp: Simpul, name: Name, start_workers) -> None:
    topic = sp.topic(name(), keep=60, max_deliveries=2, backoff=0.01)

    @sp.task(topic)
    def make(what: str) -> Any:
        deep: Any = []
        for _ in range(200):
            deep = [deep]
        return {"object": object(), "large": "x" * 2**20, "deep": deep, "good": 1}[what]

    reasons = {
        "no job: ": "text",
        "arguments of make do not fit: missing a required argument: 'what'": {"task": "make"},
        "arguments of make do not fit: what: Expected `str`, got `int`": {"task": "make", "args": [7]},
        "result of make cannot be kept: object has no form": make.call("object"),
        "result of make cannot be kept: it has 1048578 bytes": make.call("large"),
        "result of this job cannot be kept: ": make.call("deep"),
    }
    rejected = {reason: sp.job(topic, topic.publish(data).id) for reason, data in reasons.items()}
    good, failing = make.enqueue("good"), make.enqueue("customer")
    start_workers()
    for reason, job in rejected.items():
        with pytest.raises(JobFailed, match="after 1 attempt") as failed:
            job.result(DEADLINE_S)
        assert failed.value.reason.startswith(reason)
    assert (good.result(DEADLINE_S), good.status().attempts) == (1, 1)
    with pytest.raises(JobFailed, match=r"after 2 attempt\(s\): KeyError: 'customer'") as failed:
        failing.result(DEADLINE_S)
    assert failed.value.traceback.splitlines()[1].endswith("in make"), "the worker's own frames are left out"


def test_null_args_and_kwargs_mean_none(sp: Simpul, name: Name, start_workers) -> None:
    topic = sp.topic(name(), keep=60)

    @sp.task(topic)
    def greet(who: str = "all") -> str:
        return who

    calls = [{"args": None, "kwargs": None}, {"args": ["ada"], "kwargs": None}, {"args": None, "kwargs": {"who": "bo"}}]
    jobs = [sp.job(topic, topic.publish({"task": "greet", **call}).id) for call in calls]
    assert (jobs[0].status().task, jobs[0].status().args) == ("greet", [])
    start_workers()
    assert [job.result(DEADLINE_S) for job in jobs] == ["all", "ada", "bo"]


def test_a_consumer_that_makes_a_dead_letter_logs_one_error(sp: Simpul, name: Name, caplog) -> None:
    topic = sp.topic(name(), max_deliveries=2)
    topic.publish_many([1, 2])
    topic.consume()[0].bury("no such customer")
    for _ in range(2):
        try:
            raise KeyError("customer")
        except KeyError:
            topic.consume(wait=DEADLINE_S)[0].nack(0)
    buried, failed = (record for record in caplog.records if record.levelname == "ERROR")
    assert (buried.getMessage().endswith(": no such customer"), failed.exc_info[0]) == (True, KeyError)


@pytest.mark.slow
def test_thread_is_notified_of_a_cancel_and_abandoned_after_its_time_limit(
    sp: Simpul, name: Name, start_workers
) -> None:
    topic, ends = sp.topic(name(), keep=60, max_deliveries=1), threading.Event()

    @sp.task(topic)
    def report() -> None:
        while not ends.wait(0.01):
            current_job().progress("busy")

    @sp.task(topic, time_limit=1)
    def hang() -> None:
        ends.wait()

    @sp.fallback_task(topic)
    def other(call: TaskCall) -> list[Any]:
        return [call.task, call.args, call.kwargs]

    start_workers()
    try:
        job, hanging = report.options(key="a").enqueue(), hang.enqueue()  # with a key, it would outlast its limit
        wait_until(lambda: job.status().progress == "busy", "its progress")
        assert job.cancel()
        with pytest.raises(JobCancelled):
            job.result(DEADLINE_S)
        with pytest.raises(JobFailed, match=r"TimeLimitExceeded: .* 1 s\. Its thread keeps running") as failed:
            hanging.result(DEADLINE_S)
        assert "in hang\n" in failed.value.traceback
        assert sp.enqueue(topic, "a.b", [1], {"c": 2}, key="a").result(DEADLINE_S) == ["a.b", [1], {"c": 2}]
    finally:
        ends.set()


async def test_async_code_is_cancelled_and_its_worker_is_listed(asp: AsyncSimpul, name: Name) -> None:
    topic, plain, begun = asp.topic(name(), keep=60, max_deliveries=1), asp.topic(name(), keep=60), asyncio.Queue()

    @asp.task(topic, time_limit=0.05)
    async def hang() -> None:
        await asyncio.Event().wait()

    @plain.worker
    async def handle(message) -> None:
        if message.data == "long":
            begun.put_nowait(current_job().worker)
            await asyncio.Event().wait()
        async with asyncio.timeout(DEADLINE_S):
            await message.ack({"is_cancelling": asyncio.current_task().cancelling()})

    async def is_listed(worker: str) -> bool:
        return worker.encode() in (await asp._call(read("/workers", topic=plain.name))).body

    async with working(asp):
        with pytest.raises(JobFailed, match="TimeLimitExceeded") as failed:
            await (await hang.enqueue()).result(DEADLINE_S)
        assert "in hang\n" in failed.value.traceback
        await plain.publish("long", id="x")
        worker = await begun.get()
        await eventually(lambda: is_listed(worker), "the worker in the list")
        assert await plain.cancel("x")
        assert (await plain.find("x", wait=DEADLINE_S)).state == "cancelled"
        await plain.purge(ids=["x"])
        await plain.publish("short", id="x")
        found = await plain.find("x", wait=DEADLINE_S)
        assert (found.state, found.message.attempts) == ("done", 1)
        assert await asp.job(plain, "x").result() == {"is_cancelling": 0}
    assert not await is_listed(worker)


def test_consumer_without_a_worker_learns_of_a_cancel_when_it_extends(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), keep=60)
    topic.publish(1, id="x")
    (message,) = topic.consume()
    message.extend(30, progress=0.5)
    assert topic.cancel("x")
    with pytest.raises(JobCancelled):
        message.extend(30)
    message.nack()
    status = sp.job(topic, "x").status()
    assert (status.state, status.progress) == ("cancelled", 0.5)


def test_rates_and_moments_are_given_in_seconds(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), rate=2, per=60, key_rate=1, keep=5)
    job = sp.enqueue(topic, "later", at=datetime.now(UTC) + timedelta(300))
    for key in "aabc":
        topic.publish(key, key=key)
    assert [one.data for one in topic.consume(10)] == ["a", "b"]
    assert job.status().state == "delayed"
    assert topic.status().settings.items() >= {"rate": 2, "per": 60, "key_rate": 1, "keep": 5}.items()


def test_batch_callback_gets_the_number_of_failed_jobs(sp: Simpul, name: Name, start_workers) -> None:
    topic = name()

    @sp.task(topic)
    def scan(photo: int) -> None:
        if photo == 7:
            raise Reject("damaged")

    @sp.task(topic, keep=60)
    def report() -> tuple[int, int]:
        return current_job().batch[1:]

    batch = sp.batch((scan.call(photo) for photo in range(1001)), then=report.call())
    assert batch.jobs[1000].cancel()
    assert batch.status() == (1001, 1000, 1)
    start_workers()
    assert batch.then.result(DEADLINE_S) == (1001, 2)
    assert sp.batch([], then=report.call()).then.result(DEADLINE_S) == (0, 0)


def resize(path: str, width: int) -> None: ...


MISTAKES: list[tuple[Callable[[Simpul, Any], object], str]] = [
    (lambda _, task: task.enqueue("a.png"), r"resize\(\): missing a required argument: 'width'"),
    (lambda _, task: task.enqueue("a.png", "200"), r"resize\(\): width: Expected `int`, got `str`"),
    (lambda _, task: task.options(countdown=5), "countdown is not a job option: use delay"),
    (lambda _, task: task.options(delay=1, at=1).enqueue("a", 1), "`delay` or `at`, not both"),
    (lambda _, task: task.options(at=datetime(2031, 1, 1)).enqueue("a", 1), "has no time zone"),
    (lambda sp, _: sp.task("images")(resize), "has a task resize already"),
    (lambda sp, _: sp.task("images", time_limit=0)(resize), "time_limit: 0 is not above 0"),
    (lambda sp, _: sp.task("images")(asyncio.sleep), "is async: use AsyncSimpul"),
    (lambda sp, _: sp.task("images", max_retries=3), r"max_retries: use max_deliveries\."),
    (lambda sp, _: sp.topic("images").worker(print), "cannot have both tasks and a worker"),
    (lambda sp, _: sp.topic("mails").worker(timeout=3), r"timeout: use time_limit\. "),
    (lambda sp, _: sp.enqueue("images", "resize", "a.png"), r"Pass a single argument as \['a\.png'\]"),
    (lambda sp, task: sp.batch([task.call("a", 1)], then=sp.task(resize).call("a", 1)), "A batch has one topic"),
    (lambda sp, task: sp.batch([], then=task.options(delay=1).call("a", 1)), "neither `delay` nor `at`"),
    (lambda *_: current_job(), "There is no current job"),
]


@pytest.mark.parametrize(("mistake", "expected"), MISTAKES)
def test_a_mistake_is_explained_before_anything_is_sent(mistake, expected: str) -> None:
    sp = Simpul("http://127.0.0.1:1")
    with pytest.raises((TypeError, ValueError, LookupError), match=expected):
        mistake(sp, sp.task("images")(resize))
