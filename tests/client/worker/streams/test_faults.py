"""Streams of real workers, behind a proxy that holds or refuses /queue/emit."""

import asyncio
import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncJob, AsyncSimpul, JobCancelled, Simpul, current_job
from simpul.common.clock import steady_s

from simpul_server.limits import STREAM_BYTES_MAX
from tests.client.worker.running import until, warnings_of, workers_of
from tests.harness.clients.stream_text import GAP, Item, begin, value
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response, response
from tests.harness.support import DEADLINE_S, NodeProcess, call, wait_until

pytestmark = pytest.mark.slow


class Gate(ScriptedServer):
    """Passes requests to a node. Those to /queue/emit wait until `is_open` is set, or get the `refusal`."""

    def __init__(self, node: NodeProcess) -> None:
        super().__init__(self._pass)
        self._node = node
        self.is_open = threading.Event()
        self.refusal = b""

    def emits(self) -> list[dict[str, Any]]:
        return [request.fields for request in self.requests if request.path == "/queue/emit"]

    def _pass(self, request: Request) -> bytes:
        if request.path == "/queue/emit":
            if self.refusal:
                return self.refusal
            self.is_open.wait()
        answer = call(self._node.url + request.path, request.method, request.body or None)
        return response(answer.body, status=f"{answer.status} Passed")


@pytest.fixture
def gate(nodes: list[NodeProcess], monkeypatch: pytest.MonkeyPatch) -> Iterator[Gate]:
    monkeypatch.setattr("simpul.queue.message._warned", set())
    with Gate(nodes[0]) as proxy:
        yield proxy
        proxy.is_open.set()


@pytest.fixture
def patient_flush(monkeypatch: pytest.MonkeyPatch) -> None:
    """Only the node's response, the time limit or an interruption ends a flush."""
    monkeypatch.setattr("simpul.steps.lifecycle.run.BRIEF_WAIT_S", 0)
    monkeypatch.setattr("simpul.steps.lifecycle.run.FLUSH_WAIT_S", 10 * DEADLINE_S)


@pytest.fixture
def short_flush(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul.steps.lifecycle.run.FLUSH_WAIT_S", 1)


@pytest.fixture
def emitting_log_handler(monkeypatch: pytest.MonkeyPatch) -> None:
    class Handler(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            with suppress(Exception):
                current_job().emit(record.getMessage())

    monkeypatch.setattr(logging.getLogger("simpul"), "handlers", [Handler()])


async def say(*values: Any) -> None:
    for emitted in values:
        current_job().emit(emitted)


async def items_of(job: AsyncJob[Any]) -> list[Item]:
    return [item[1:] async for item in job.stream()]


async def run_job(gate: Gate, asp: AsyncSimpul, topic: str, function: Any, **options: Any) -> AsyncJob[Any]:
    """Returns the job when it is done, for a reader that bypasses the gate."""
    worker = AsyncSimpul(gate.url, timeout=DEADLINE_S)
    worker.task(topic, name="talk", **options)(function)
    job = await asp.enqueue(topic, "talk", keep=600)
    async with workers_of(worker):
        await job.result(DEADLINE_S)
    assert (await job.status()).attempts == 1
    return job


@pytest.mark.usefixtures("patient_flush")
@pytest.mark.parametrize("step", ["answer", None])
async def test_stall_beyond_the_brief_wait_causes_no_gap(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, step: str | None
) -> None:
    async def answer() -> None:
        await say("Do not ", "approve this")
        asyncio.get_running_loop().call_later(0.3, gate.is_open.set)

    async def talk() -> None:
        await (current_job().astep(step, answer) if step else answer())

    job = await run_job(gate, asp, name(), talk)
    assert await items_of(job) == [begin(step), value(step, "Do not "), value(step, "approve this")]
    assert warnings_of(job, caplog) == []


@pytest.mark.usefixtures("patient_flush")
async def test_long_flushes_of_a_run_share_a_tenth_of_its_time_limit(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def end_stall() -> None:
        monkeypatch.setattr("simpul.steps.lifecycle.run.steady_s", lambda: steady_s() + 360)
        gate.is_open.set()

    async def stall() -> None:
        await say("a")
        asyncio.get_running_loop().call_later(0.3, end_stall)

    async def talk() -> None:
        await current_job().astep("a", stall)
        gate.is_open.clear()
        await current_job().astep("b", say, "b")

    job = await run_job(gate, asp, name(), talk, time_limit=3600)
    assert await items_of(job) == [begin("a"), value("a", "a"), GAP]


@pytest.mark.usefixtures("patient_flush")
@pytest.mark.parametrize("emitter", ["nested step", "concurrent step"])
async def test_flush_does_not_time_out_an_attempt_with_nested_steps(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], emitter: str
) -> None:
    async def outer() -> None:
        if emitter == "concurrent step":  # its flush begins first, and the nested step is stored after it
            await until(gate.emits, "the first request")
        await current_job().astep("inner", say, "a")

    async def talk() -> None:
        steps = [current_job().retrying(attempts=1, timeout=DEADLINE_S).astep("outer", outer)]
        if emitter == "concurrent step":
            steps.append(current_job().astep("other", say, "b"))
        await asyncio.gather(*steps)

    assert await items_of(await run_job(gate, asp, name(), talk)) == [GAP]


@pytest.mark.usefixtures("patient_flush")
@pytest.mark.parametrize("emitter", ["outer step with a short timeout", "nested step with a long timeout"])
async def test_stall_causes_no_gap_if_it_cannot_time_out_the_attempt(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], emitter: str
) -> None:
    is_nested = emitter.startswith("nested")

    async def answer() -> None:
        await say("a")
        asyncio.get_running_loop().call_later(0.3, gate.is_open.set)

    async def outer() -> None:
        await current_job().astep("inner", answer if is_nested else say)
        if not is_nested:
            await answer()

    async def talk() -> None:
        await current_job().retrying(timeout=1000 * DEADLINE_S if is_nested else DEADLINE_S).astep("outer", outer)

    assert GAP not in await items_of(await run_job(gate, asp, name(), talk))


@pytest.mark.usefixtures("patient_flush", "emitting_log_handler")
@pytest.mark.parametrize("is_async", [False, True], ids=["blocking", "async"])
@pytest.mark.parametrize("cause", ["cancel", "stop timeout"])
def test_interruption_ends_the_flush_and_the_finished_step_is_stored(
    gate: Gate, sp: Simpul, name: Callable[[], str], cause: str, is_async: bool
) -> None:
    def talk() -> None:
        current_job().step("paid", current_job().emit, "a")

    async def talk_async() -> None:
        await current_job().astep("paid", say, "a")

    def wait_until_stored() -> None:
        wait_until(lambda: job.status().steps == {"paid": "done"}, "the stored step")

    def interrupt() -> None:
        wait_until(gate.emits, "the first request")
        if cause == "cancel":
            job.cancel()
            wait_until_stored()

    async def run_async_worker() -> None:
        async with AsyncSimpul(gate.url, timeout=10 * DEADLINE_S) as worker:
            worker.task(job.topic, name="talk")(talk_async)
            async with worker.running_workers(stop_timeout=0):
                await asyncio.to_thread(interrupt)

    job = sp.enqueue(name(), "talk", keep=600)
    if is_async:
        asyncio.run(run_async_worker())
    else:
        with Simpul(gate.url, timeout=10 * DEADLINE_S) as worker:
            worker.task(job.topic, name="talk")(talk)
            with worker.running_workers(stop_timeout=0):
                interrupt()
    wait_until_stored()


@pytest.mark.usefixtures("short_flush")
async def test_stalled_requests_delay_a_job_once_and_show_as_a_gap_with_one_warning(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture
) -> None:
    async def talk() -> None:
        for step in range(100):  # a second for each would exceed the deadline
            await current_job().astep(str(step), say, "x")

    job = await run_job(gate, asp, name(), talk)
    assert await items_of(job) == [GAP]
    (warning,) = warnings_of(job, caplog)
    assert "gap in its stream, because its values were not stored" in warning


@pytest.mark.usefixtures("short_flush")
async def test_job_whose_last_values_are_not_stored_ends_with_a_gap(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str]
) -> None:
    async def talk() -> None:
        await say("first")
        await anext(asp.job(topic, current_job().id).stream())
        gate.is_open.clear()
        await say("last")

    topic = name()
    gate.is_open.set()
    assert await items_of(await run_job(gate, asp, topic, talk)) == [begin(None), value(None, "first"), GAP]


async def test_flush_ends_before_the_time_limit(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def talk() -> None:
        current_job()._run._began_at -= 3599
        await say("late")

    monkeypatch.setattr("simpul.steps.lifecycle.run.BRIEF_WAIT_S", 3600)
    await run_job(gate, asp, name(), talk, time_limit=3600)


@pytest.mark.usefixtures("patient_flush")
async def test_full_buffer_keeps_the_newest_values_after_a_gap(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture
) -> None:
    async def talk() -> None:
        await say("first")
        await until(gate.emits, "the first request")
        await say(*(f"{number:10000}" for number in range(300)))
        gate.is_open.set()

    (warning,) = warnings_of(await run_job(gate, asp, name(), talk), caplog)
    assert "emits faster" in warning
    gap, *kept = [item for request in gate.emits()[1:] for item in request["items"]]
    assert gap == {"kind": "gap"}
    assert [int(item["value"]) for item in kept] == list(range(300 - STREAM_BYTES_MAX // 10_042, 300))


@pytest.mark.usefixtures("patient_flush")
async def test_first_value_goes_at_once_and_later_ones_share_a_request(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def talk() -> None:
        await say(0)
        await until(gate.emits, "the first request")
        for number in range(1, 20):
            await say(number)
            await asp.get("a round trip, in which a request could be sent")

    monkeypatch.setattr("simpul.steps.streams.sender.INTERVAL_S", 3600)
    gate.is_open.set()
    await run_job(gate, asp, name(), talk)
    assert [(len(request["items"]), request.get("more")) for request in gate.emits()] == [(2, True), (19, None)]


@pytest.mark.usefixtures("patient_flush")
async def test_refused_request_is_a_gap_with_one_warning(
    gate: Gate, asp: AsyncSimpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture
) -> None:
    async def talk() -> None:
        for step in "ab":
            await current_job().astep(step, say, step)
        gate.refusal = b""
        await current_job().astep("c", say, "c")

    gate.refusal = json_response({"code": "scope_missing", "detail": "Not allowed.", "retry": "no"}, status=403)
    gate.is_open.set()
    job = await run_job(gate, asp, name(), talk)
    assert await items_of(job) == [GAP, begin("c"), value("c", "c")]
    assert len(warnings_of(job, caplog)) == 1


async def test_emit_raises_after_a_cancel_and_the_text_stays(sp: Simpul, name: Callable[[], str]) -> None:
    raised = []

    def speak() -> None:
        current_job().emit("a")
        wait_until(lambda: current_job()._attempt.interruption, "the cancel")
        with pytest.raises(JobCancelled) as caught:
            current_job().emit("b")
        raised.append(caught.value)
        raise caught.value

    job = sp.task(name(), keep=600, name="talk")(lambda: current_job().step("s", speak)).enqueue()
    async with workers_of(sp):
        stream = job.stream()
        items = [(await asyncio.to_thread(next, stream))[1:] for _ in range(2)]
        job.cancel()
        with pytest.raises(JobCancelled):
            await asyncio.to_thread(items.extend, stream)
    assert (items, len(raised)) == ([begin("s"), value("s", "a")], 1)
