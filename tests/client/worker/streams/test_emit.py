"""What `emit` sends, and what `Job.stream` yields."""

import asyncio
from contextlib import suppress
from contextvars import copy_context
from typing import Any

import pytest
from simpul import AsyncSimpul, Job, JobCancelled, JobFailed, MessageNotKept, Reject, StepFailed, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.running import warnings_of
from tests.harness.clients.stream_text import GAP, Item, begin, texts_of, value
from tests.harness.support import DEADLINE_S

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.fixture(autouse=True)
def _patient_flush(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul.steps.run.BRIEF_WAIT_S", DEADLINE_S)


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
    steps = [begin("outer"), value("outer", "a"), begin("inner"), value("inner", {"b": [1]}), value("outer", "c")]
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
