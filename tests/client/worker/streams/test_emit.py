"""What `emit` sends, and what `Job.stream` yields."""

import asyncio
import multiprocessing
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, nullcontext, suppress
from contextvars import Context, copy_context
from dataclasses import dataclass
from typing import Any

import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from simpul import (
    AsyncSimpul,
    Job,
    JobCancelled,
    JobFailed,
    MessageNotKept,
    Reject,
    Retry,
    RunningJob,
    StepFailed,
    current_job,
)
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.running import warnings_of
from tests.harness.clients.stream_text import GAP, Item, begin, texts_of, value
from tests.harness.support import DEADLINE_S

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.fixture(autouse=True)
def _patient_flush(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul.steps.lifecycle.run.BRIEF_WAIT_S", DEADLINE_S)


def items_of(job: Job[Any], after: str | None = None) -> list[Item]:
    return [item[1:] for item in job.stream(after=after)]


def say(*values: Any) -> None:
    for emitted in values:
        current_job().emit(emitted)


def test_values_belong_to_the_innermost_step_and_a_replayed_step_emits_nothing(sp: SimpulFixture) -> None:
    @sp.task("t", keep=60)
    def talk() -> None:
        def outer() -> None:
            say("a")
            job.step("inner", say, {"b": [1]})
            say("c")

        job = current_job()
        job.step("before the first value", say)
        job.step("outer", outer)
        say("d")
        job.wait_for("go")
        job.step("silent", say)

    job = talk.enqueue()
    sp.drain()
    job.signal("go")
    sp.drain()
    steps = [
        begin("outer"),
        value("outer", "a"),
        begin("outer > inner"),
        value("outer > inner", {"b": [1]}),
        value("outer", "c"),
    ]
    assert items_of(job) == [*steps, *[begin(None), value(None, "d")] * 2, begin("silent")]
    assert items_of(job, list(job.stream())[-2].id) == [begin("silent")]


async def test_async_job_and_async_reader(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    @asp.task("t", keep=60)
    async def talk() -> None:
        async def speak(text: str) -> None:
            for letter in text:
                await asyncio.to_thread(say, letter)

        await asyncio.gather(*(current_job().astep(text, speak, text) for text in ("abc", "xyz")))

    job = await talk.enqueue()
    await sp.adrain()
    assert texts_of([item[1:] async for item in job.stream()]) == {"abc": "abc", "xyz": "xyz"}


def test_each_attempt_of_a_step_begins_anew_and_a_final_failure_voids_it(sp: SimpulFixture) -> None:
    def fail() -> None:
        say("x")
        raise OSError

    @sp.task("t", keep=60)
    def talk() -> None:
        with suppress(StepFailed):
            current_job().retrying(2, backoff=0).step("retried", fail)
        with suppress(OSError):
            current_job().step("plain", fail)

    job = talk.enqueue()
    sp.drain()
    retried, plain = [begin("retried"), value("retried", "x")], [begin("plain"), value("plain", "x")]
    assert items_of(job) == [*retried, *retried, begin("retried"), *plain, begin("plain")]


def test_values_of_an_attempt_that_has_ended_are_dropped(sp: SimpulFixture) -> None:
    contexts = []

    def attempt() -> None:
        contexts.append(copy_context())
        if len(contexts) == 1:
            say("first")
            raise OSError
        contexts[0].run(say, "late")
        say("second")

    @sp.task("t", keep=60)
    def talk() -> None:
        current_job().retrying(backoff=0).step("s", attempt)
        contexts[1].run(say, "after the step")

    job = talk.enqueue()
    sp.drain()
    assert items_of(job) == [begin("s"), value("s", "first"), begin("s"), value("s", "second")]


async def test_step_that_loses_a_race_is_voided(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    @asp.task("t", keep=60)
    async def talk() -> None:
        async def hang() -> None:
            say("lost")
            has_spoken.set()
            await asyncio.Event().wait()

        has_spoken = asyncio.Event()
        loser = asyncio.create_task(current_job().astep("loser", hang))
        await has_spoken.wait()
        loser.cancel()
        await asyncio.wait([loser])

    job = await talk.enqueue()
    await sp.adrain()
    assert [item[1:] async for item in job.stream()] == [begin("loser"), value("loser", "lost"), begin("loser")]


class _Broken:
    def model_dump_json(self, **_: Any) -> str:
        raise KeyError("broken")


@pytest.mark.parametrize(
    "bad",
    ["x" * 16_384, object(), float("nan"), "\ud800", _Broken()],
    ids=["large", "object", "nan", "surrogate", "model"],
)
def test_value_that_cannot_be_stored_is_a_gap_with_one_warning(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, bad: Any
) -> None:
    largest = "x" * 16_382
    job = sp.task("t", keep=60, name="talk")(lambda: say(largest, bad, bad, 1)).enqueue()
    sp.drain()
    assert items_of(job) == [begin(None), value(None, largest), GAP, GAP, value(None, 1)]
    assert len(warnings_of(job, caplog)) == 1


@dataclass
class _Line:
    text: bytes


@pytest.mark.parametrize(
    ("emitted", "read"),
    [
        pytest.param(b"line", "bGluZQ==", id="bytes"),
        pytest.param(memoryview(b"line"), "bGluZQ==", id="memoryview"),
        pytest.param(_Line(b"line"), {"text": "bGluZQ=="}, id="dataclass"),
    ],
)
def test_bytes_arrive_as_base64_without_a_warning(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, emitted: Any, read: Any
) -> None:
    job = sp.task("t", keep=60, name="talk")(lambda: say(emitted)).enqueue()
    sp.drain()
    assert items_of(job) == [begin(None), value(None, read)]
    assert warnings_of(job, caplog) == []


def test_value_that_the_node_refuses_is_a_gap(sp: SimpulFixture) -> None:
    @sp.task("t", keep=60)
    def talk() -> None:
        current_job().step("a", say, 10**400)
        current_job().step("b", say, 1)

    job = talk.enqueue()
    sp.drain()
    assert items_of(job)[-3:] == [GAP, begin("b"), value("b", 1)]


def test_reader_raises_what_result_raises_after_the_last_item(sp: SimpulFixture) -> None:
    @sp.task("t", keep=60)
    def talk(is_cancelled: bool) -> None:
        say("a")
        if is_cancelled:
            current_job().wait_for("never")
        raise Reject("no")

    failed, cancelled = talk.enqueue(False), talk.enqueue(True)
    sp.drain()
    cancelled.cancel()
    for job, error in ((failed, JobFailed), (cancelled, JobCancelled)):
        stream = job.stream()
        assert [next(stream)[1:], next(stream)[1:]] == [begin(None), value(None, "a")]
        with pytest.raises(error):
            next(stream)


def test_job_without_keep_finishes_with_one_warning(sp: SimpulFixture, caplog: pytest.LogCaptureFixture) -> None:
    @sp.task("t")
    def talk() -> None:
        for name in "ab":
            current_job().step(name, say, name)

    job = talk.enqueue()
    with pytest.raises(MessageNotKept):
        items_of(job)
    assert sp.drain() == 1
    (warning,) = warnings_of(job, caplog)
    assert "needs `keep`" in warning


def test_job_whose_sender_cannot_start_finishes_with_a_gap(sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object) -> None:
        raise RuntimeError("can't start new thread")

    monkeypatch.setattr("simpul.steps.streams.sender.start_thread", refuse)
    job = sp.task("t", keep=60, name="talk")(lambda: current_job().step("s", say, "a")).enqueue()
    sp.drain()
    assert (job.status().state, job.status().attempts) == ("done", 1)
    assert items_of(job) == [GAP]


def test_child_has_its_own_stream(sp: SimpulFixture) -> None:
    @sp.task("children", keep=60)
    def child() -> str:
        say("child")
        return current_job().id

    @sp.task("t", keep=60)
    def parent() -> str:
        current_job().step("s", say, "parent")
        return current_job().child("child", child.call())

    job = parent.enqueue()
    sp.drain()
    assert items_of(job) == [begin("s"), value("s", "parent")]
    assert items_of(sp.job("children", job.result())) == [begin(None), value(None, "child")]


@pytest.mark.parametrize("steps", ["ac", "a", ""])
@pytest.mark.parametrize("repair", ["rerun", "restart"])
def test_rerun_and_restart_void_the_steps_that_do_not_run_again(sp: SimpulFixture, repair: str, steps: str) -> None:
    names, topic = ["a", "b", "c"], sp.topic("t", keep=60)

    @sp.task(topic)
    def talk() -> None:
        is_first_run = len(names) == 3
        say("old" if is_first_run else "new")
        for name in names:
            current_job().step(name, say, "old" if is_first_run else "new")
        if is_first_run:
            raise Reject("no")

    job = talk.enqueue()
    sp.drain()
    names[:] = steps or ("a" if repair == "rerun" else "")
    if repair == "rerun":
        topic.rerun([job.id], step="b")
    else:
        topic.redrive(restart=True)
    sp.drain()
    kept = {"a": "old"} if repair == "rerun" else {}
    assert GAP not in items_of(job)
    assert texts_of(items_of(job)) == {None: "new"} | dict.fromkeys(names, "new") | kept


def test_job_that_never_emits_starts_no_sender(sp: SimpulFixture) -> None:
    @sp.task("t", keep=60)
    def quiet() -> bool:
        current_job().step("s", say)
        return current_job()._run.emitter is None

    job = quiet.enqueue()
    sp.drain()
    assert (job.result(), items_of(job)) == (True, [])


def test_step_whose_result_cannot_be_stored_is_voided(sp: SimpulFixture) -> None:
    def answer() -> object:
        say("x")
        return object()

    @sp.task("t", keep=60)
    def talk() -> None:
        with suppress(Reject):
            current_job().step("s", answer)

    job = talk.enqueue()
    sp.drain()
    assert items_of(job) == [begin("s"), value("s", "x"), begin("s")]


@pytest.mark.parametrize("ending", ["ack", "ack_many", "atomic", "bury"])
def test_function_that_settles_its_own_message_keeps_all_values(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch, ending: str
) -> None:
    @sp.task("t", keep=60)
    def talk() -> None:
        message: Any = current_job().message
        current_job().step("s", say, "a")
        say("b")
        if ending == "atomic":
            with sp.atomic() as group:
                group.ack(message)
        elif ending == "ack_many":
            sp.topic("t").ack_many([message])
        else:
            getattr(message, ending)("over")

    monkeypatch.setattr("simpul.steps.streams.sender.INTERVAL_S", 3600)
    job, items = talk.enqueue(), list[Item]()
    sp.drain()
    with pytest.raises(JobFailed) if ending == "bury" else nullcontext():
        items.extend(item[1:] for item in job.stream())
    assert texts_of(items) == {"s": "a", None: "b"}


async def test_task_that_still_emits_when_the_job_returns_causes_no_gap(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    tickers = []

    async def tick() -> None:
        for _ in range(1000):
            say(".")
            await asyncio.sleep(0)

    @asp.task("t", keep=60)
    async def talk() -> None:
        await current_job().astep("s", asyncio.to_thread, say, "a")
        tickers.append(asyncio.create_task(tick()))

    job = await talk.enqueue()
    await sp.adrain()
    await tickers[0]
    assert texts_of([item[1:] async for item in job.stream()]).get("s") == "a"


def test_output_is_cleared_if_a_hook_fails_the_attempt_and_the_next_emits_nothing(sp: SimpulFixture) -> None:
    @sp.around_job
    @contextmanager
    def commit(job: RunningJob) -> Iterator[None]:
        yield
        if job.attempt == 1:
            raise Retry(0)

    @sp.task("t", keep=60)
    def talk() -> None:
        if current_job().attempt == 1:
            say("rolled back")

    job = talk.enqueue()
    sp.drain()
    assert texts_of(items_of(job)) == {}


@pytest.mark.parametrize("has_context", [False, True])
def test_value_of_a_thread_belongs_to_a_step_only_with_its_context(sp: SimpulFixture, has_context: bool) -> None:
    def answer() -> None:
        context = copy_context() if has_context else Context()
        with ThreadPoolExecutor() as pool:
            pool.submit(context.run, current_job().emit, "a").result()

    job = sp.task("t", keep=60, name="talk")(lambda: current_job().step("s", answer)).enqueue()
    sp.drain()
    assert texts_of(items_of(job)) == {"s" if has_context else None: "a"}


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*use of fork.*:DeprecationWarning")
def test_emit_in_a_forked_process_is_refused(sp: SimpulFixture) -> None:
    def in_fork() -> None:
        with pytest.raises(RuntimeError, match="forked process") as refusal:
            say("fork")
        assert is_marked_as_misfit(refusal.value)

    @sp.task("t", keep=60)
    def talk() -> int | None:
        process = multiprocessing.get_context("fork").Process(target=in_fork)
        process.start()
        process.join()
        say("job")
        return process.exitcode

    job = talk.enqueue()
    sp.drain()
    assert (job.result(), texts_of(items_of(job))) == (0, {None: "job"})


async def test_requests_of_emit_belong_to_the_trace_of_their_job(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch
) -> None:
    provider, exporter = TracerProvider(), InMemorySpanExporter()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    monkeypatch.setattr("simpul.transport.tracing.is_on", lambda: True)
    monkeypatch.setattr("simpul.transport.tracing.tracer", lambda: provider.get_tracer("test"))

    @asp.task("async", keep=60)
    async def talk() -> None:
        say("a")

    await talk.enqueue()
    sp.task("blocking", keep=60)(say).enqueue("a")
    await sp.adrain()
    spans = exporter.get_finished_spans()
    of_jobs = {span.context.trace_id for span in spans if span.name.startswith("process ")}
    assert len(of_jobs) == 2
    assert {span.context.trace_id for span in spans if span.name == "POST /queue/emit"} == of_jobs
