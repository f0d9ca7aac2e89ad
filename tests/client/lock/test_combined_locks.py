"""Concurrent locks of the async client share requests to real nodes, and no caller can tell."""

import asyncio
import json
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from functools import partial
from typing import Any

import pytest
import uvloop
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from simpul import AsyncSimpul, LockHeld, NoAnswer, Simpul
from simpul.aio import combined_locks
from simpul.common import clock
from simpul.errors import FieldInvalid
from simpul.testing.namespace import namespace
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed

from tests.harness.support import DEADLINE_S, eventually, wait_until

Name = Callable[[], str]
Send = Callable[[], Awaitable[Any]]
ACQUIRE, RELEASE = "/lock/acquire", "/lock/release"
IDLE_CONNECTIONS = 8


class Program:
    """A client whose requests are recorded. Of six concurrent calls, the last four share a request."""

    def __init__(self, url: str, name: Name, **options: Any) -> None:
        self.sp = AsyncSimpul(url, timeout=DEADLINE_S, **options)
        self.names = [name() for _ in range(6)]
        self.requests: list[tuple[str, dict[str, Any]]] = []
        self.fault: Callable[[Send], Awaitable[Any]] | None = None
        """What happens to the next combined request."""
        connections = self.sp._loop_state().connections
        self._send, connections.send = connections.send, self._record_and_send

    async def _record_and_send(self, url: str, call: Call, *arguments: Any) -> Any:
        fields = json.loads(call.body or "{}")
        self.requests.append((call.path, fields))
        send = partial(self._send, url, call, *arguments)
        if self.fault is None or "calls" not in fields:
            return await send()
        fault, self.fault = self.fault, None
        return await fault(send)

    async def get_offer(self) -> "Program":
        async def is_offered() -> bool:
            await self.hold_all()
            return self.sp._loop_state().locks._is_offered

        await eventually(is_offered, "the offer")
        await asyncio.gather(*(self.sp.lock(self.names[0]).locked() for _ in range(IDLE_CONNECTIONS)))
        self.requests.clear()
        return self

    async def get_offer_for_puts(self) -> None:
        async def is_offered() -> bool:
            await asyncio.gather(*(self.sp.put(name, 0) for name in self.names))
            return self.sp._loop_state().puts._is_offered

        await eventually(is_offered, "the offer for puts")

    async def hold_all(self, **options: Any) -> list[Any]:
        """Runs a block for each name. Returns the tokens."""

        async def hold(name: str) -> int:
            async with self.sp.lock(name, **{"ttl": 60} | options) as held:
                return held.token

        return await asyncio.gather(*map(hold, self.names))

    def start_acquires(self, **options: Any) -> list[asyncio.Task[Any]]:
        return [asyncio.create_task(self.sp.lock(name, ttl=60, **options).acquire()) for name in self.names]

    def pause_group(self) -> tuple[asyncio.Event, asyncio.Event]:
        """The next combined acquire sets the first event, and reaches the node after the second."""
        paused, resumed = asyncio.Event(), asyncio.Event()

        async def pause(send: Send) -> Any:
            paused.set()
            await resumed.wait()
            return await send()

        self.fault = pause
        return paused, resumed

    def group_sizes(self) -> list[int]:
        return [len(fields["calls"]) for _, fields in self.requests if "calls" in fields]

    def sent_alone(self, name: str) -> list[dict[str, Any]]:
        return [fields for _, fields in self.requests if fields.get("resource") == name]

    def held_names(self, sp: Simpul) -> list[str]:
        return [name for name in self.names if sp.lock(name).locked()]


@pytest.fixture(autouse=True)
def _no_dependence_on_speed(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in ("aio.held", "aio.combined_locks", "transport.flow_driver"):
        monkeypatch.setattr(f"simpul.{module}.RELEASE_TIMEOUT_S", DEADLINE_S)
    monkeypatch.setattr(combined_locks, "CONTENDED_S", 3600)
    monkeypatch.setattr("simpul.aio.connections.IDLE_S", 7200)
    monkeypatch.setattr("simpul.aio.connections.FRESH_S", 3600)
    monkeypatch.setattr("simpul.aio.connections.FIRST_CHECK_S", 3600)
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 100_000)


@pytest.fixture
async def program(urls: list[str], name: Name) -> AsyncIterator[Program]:
    program = Program(urls[0], name)
    async with program.sp:
        yield await program.get_offer()


async def test_concurrent_blocks_share_their_acquires(program: Program, sp: Simpul) -> None:
    await program.hold_all()
    assert program.group_sizes() == [4]
    assert [path for path, _ in program.requests].count(ACQUIRE) == 3
    assert program.held_names(sp) == []


async def test_task_that_blocks_the_loop_gets_the_locks_that_its_group_has_released(program: Program, sp) -> None:
    async def hold(name: str) -> None:
        async with program.sp.lock(name, ttl=60):
            if name == program.names[-1]:
                for released in program.names[2:-1]:
                    sp.lock(released, wait=20).acquire().release()

    await asyncio.gather(*map(hold, program.names))
    assert (program.group_sizes(), program.held_names(sp)) == ([4], [])


@pytest.mark.parametrize("options", [{"shared": True}, {"reentrant": True}, {"metadata": 1}, {"ttl": 61}], ids=str)
async def test_locks_with_options_are_not_combined(program: Program, options: dict[str, Any]) -> None:
    await program.hold_all(**options)
    assert program.group_sizes() == []


async def test_held_lock_is_refused_alone_and_stays_out_of_the_next_group(program: Program, sp: Simpul) -> None:
    with sp.lock(program.names[-1]):
        for _ in range(2):
            *holds, refusal = await asyncio.gather(*program.start_acquires(wait=0), return_exceptions=True)
            assert isinstance(refusal, LockHeld)
            await asyncio.gather(*(held.release() for held in holds))
    assert program.group_sizes() == [4, 3]


async def test_invalid_name_fails_only_its_own_call(program: Program, sp: Simpul) -> None:
    invalid = program.sp.lock("x" * 600).acquire()
    outcomes = await asyncio.gather(*program.start_acquires(), invalid, return_exceptions=True)
    assert isinstance(outcomes[-1], FieldInvalid)
    assert (program.group_sizes(), program.held_names(sp)) == ([5], program.names)


async def test_later_calls_for_a_name_are_sent_behind_its_group_and_its_fallback(program: Program, sp: Simpul) -> None:
    contended = program.names[-1]
    with sp.lock(contended):
        first = program.start_acquires(owner="first", wait=0)
        later = [program.sp.lock(contended, owner=owner, wait=0, shared=owner == "b").acquire() for owner in "abc"]
        probe = program.sp.lock(program.names[-2]).locked()
        *_, is_locked = await asyncio.gather(*first, *later, probe, return_exceptions=True)
    assert [fields["owner"] for fields in program.sent_alone(contended)] == ["first", "a", "b", "c"]
    assert is_locked is True


@pytest.mark.parametrize(("method", "path"), [("_renew", "/lock/renew"), ("release", RELEASE)])
async def test_renewal_or_release_does_not_wait_for_a_stalled_group(program: Program, method: str, path: str) -> None:
    held = await program.sp.lock(program.names[-1]).acquire()
    paused, resumed = program.pause_group()
    tasks = program.start_acquires(wait=0)
    await paused.wait()
    program.requests.clear()
    tasks.append(asyncio.create_task(getattr(held, method)()))
    await asyncio.sleep(0)
    sent = dict(program.requests)
    resumed.set()
    await asyncio.gather(*tasks, return_exceptions=True)
    assert path in sent


async def _lose_response(send: Send) -> Any:
    await send()
    raise ConnectionFailed(ConnectionResetError(), was_reused=False, was_sent=True)


async def _replace_response(status: int, body: bytes, send: Send) -> Any:
    await send()
    return status, None, body


async def _refuse(status: int, body: bytes, _: Send) -> Any:
    return status, None, body


FAULTS = {
    "lost response": _lose_response,
    "gateway timeout": partial(_replace_response, 504, b"Timeout"),
    "response of a mock": partial(_replace_response, 200, b'{"granted":true}'),
    "earlier release": partial(_refuse, 400, b'{"code":"field_unknown","retry":"no"}'),
    "firewall": partial(_refuse, 403, b"Forbidden"),
}


@pytest.mark.parametrize("fault", FAULTS)
async def test_calls_of_a_failed_group_succeed_alone(program: Program, sp: Simpul, fault: str) -> None:
    program.fault = FAULTS[fault]
    await program.hold_all(wait=0)
    assert (program.fault, program.held_names(sp)) == (None, [])


async def test_each_call_keeps_its_own_deadline_when_its_group_times_out(program: Program, name, monkeypatch) -> None:
    async def time_out(_: Send) -> Any:
        await asyncio.gather(*(held.release() for held in await asyncio.gather(*tasks[:2])))
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + DEADLINE_S + 1)
        raise ConnectionFailed(TimeoutError(), was_reused=False, was_sent=True)

    program.fault = time_out
    tasks = program.start_acquires(wait=0)
    patient = program.sp.lock(name(), wait=300).acquire()
    *errors, held = await asyncio.gather(*tasks[2:], patient, return_exceptions=True)
    assert [(type(error), error.retry) for error in errors] == [(NoAnswer, "same-id")] * 4
    assert program.sent_alone(held.names[0])[0]["timeout"] < 300


async def test_loop_that_is_blocked_during_a_group_leaves_time_for_later_requests(program: Program, sp, monkeypatch):
    timeouts_s, send_to_node = [], program._send

    async def note_timeout(url: str, call: Call, *arguments: Any) -> Any:
        timeouts_s.append(arguments[-1])
        return await send_to_node(url, call, *arguments)

    async def block_loop(send: Send) -> Any:
        response = await send()
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + DEADLINE_S + 1)
        return response

    program._send, program.fault = note_timeout, block_loop
    with sp.lock(program.names[-1], ttl=600):
        calls = *program.start_acquires(wait=0), program.sp.lock(program.names[-1]).locked()
        *_, refusal, is_locked = await asyncio.gather(*calls, return_exceptions=True)
    assert (type(refusal), is_locked) == (LockHeld, True)
    assert min(timeouts_s) > 0.5


async def test_shortened_wait_keeps_the_prefix_of_a_test_namespace(urls: list[str], name: Name, monkeypatch) -> None:
    monkeypatch.setattr("simpul.transport.shared_attempt._NEGLIGIBLE_DELAY_S", 0)
    with namespace(urls[0]):
        program = await Program(urls[0], name).get_offer()
        program.fault = FAULTS["firewall"]
        await program.hold_all()
        await program.sp.close()
    assert (program.fault, program.sent_alone(program.names[-1])) == (None, [])


@pytest.mark.parametrize("iterations", range(1, 5))
@pytest.mark.parametrize("kept", [0, 3])
async def test_cancelled_acquires_leave_no_hold(program: Program, sp: Simpul, iterations: int, kept: int) -> None:
    tasks = program.start_acquires()
    for _ in range(iterations):
        await asyncio.sleep(0)
    holders = [name for at, name in enumerate(program.names) if at < kept or not tasks[at].cancel()]
    await asyncio.wait(tasks)
    wait_until(lambda: program.held_names(sp) == holders, "the releases", 20)


async def test_grant_that_follows_the_cleanup_of_its_cancelled_caller_is_released(program: Program, sp: Simpul) -> None:
    paused, resumed = program.pause_group()
    with sp.lock(program.names[-1]):
        *others, cancelled = program.start_acquires()
        await paused.wait()
        cancelled.cancel()
        await asyncio.wait([cancelled])
    resumed.set()
    await asyncio.gather(*others)
    await asyncio.gather(*(task for task in asyncio.all_tasks() if task.get_name() == "simpul locks"))
    assert program.held_names(sp) == program.names[:-1]


async def test_close_waits_for_fallbacks_so_that_they_open_no_new_connections(program: Program) -> None:
    program.fault = FAULTS["earlier release"]
    tasks = program.start_acquires()
    await asyncio.sleep(0)
    await program.sp.close()
    await asyncio.gather(*tasks)
    assert not program.sp._loops


async def test_span_of_a_combined_request_is_linked_to_those_of_its_calls(program: Program, monkeypatch) -> None:
    exporter, provider = InMemorySpanExporter(), TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    monkeypatch.setattr(trace, "_TRACER_PROVIDER", provider)
    with provider.get_tracer("test").start_as_current_span("work"):
        await asyncio.gather(*program.start_acquires())
    links = [len(span.links) for span in exporter.get_finished_spans() if span.name == f"POST {ACQUIRE}"]
    assert sorted(links) == [0] * 6 + [4]


@pytest.mark.parametrize("waves", [[IDLE_CONNECTIONS], [IDLE_CONNECTIONS + 1], [30], [6, 6]], ids=str)
async def test_releases_after_a_burst_need_no_second_iteration(program: Program, sp, name, waves: list[int]) -> None:
    """Nobody may await them, and a stopped loop opens no connection."""
    program.names, acquires = [name() for _ in range(sum(waves))], []
    names = iter(program.names)
    for size in waves:
        acquires += [asyncio.create_task(program.sp.lock(next(names), ttl=60).acquire()) for _ in range(size)]
        await asyncio.sleep(0)
    holds = await asyncio.gather(*acquires)
    assert program.group_sizes()
    tasks = [asyncio.create_task(held.release()) for held in holds]
    await asyncio.sleep(0)
    wait_until(lambda: not program.held_names(sp), "the releases", 20)
    await asyncio.gather(*tasks)


async def test_group_leaves_the_other_idle_connections_to_releases(program: Program, sp: Simpul, name: Name) -> None:
    holds = [await program.sp.lock(name(), ttl=60).acquire() for _ in range(IDLE_CONNECTIONS - len(program.names))]
    tasks = program.start_acquires()
    await asyncio.sleep(0)
    tasks += [asyncio.create_task(held.release()) for held in holds]
    await asyncio.sleep(0)
    wait_until(lambda: not any(sp.lock(*held.names).locked() for held in holds), "the releases", 20)
    await asyncio.gather(*tasks)
    assert program.group_sizes() == [4]


async def test_reserved_connections_get_their_whole_idle_time_again(program: Program, sp, monkeypatch) -> None:
    monkeypatch.setattr("simpul.aio.connections.monotonic", lambda: time.monotonic() + 1000)
    holds = await asyncio.gather(*program.start_acquires())
    monkeypatch.setattr("simpul.aio.connections.monotonic", lambda: time.monotonic() + 7201)
    tasks = [asyncio.create_task(held.release()) for held in holds]
    await asyncio.sleep(0)
    wait_until(lambda: not program.held_names(sp), "the releases", 20)
    await asyncio.gather(*tasks)
    assert program.group_sizes() == [4]


async def test_combined_acquires_stay_within_max_connections(urls: list[str], name: Name) -> None:
    program = await Program(urls[0], name, max_connections=IDLE_CONNECTIONS).get_offer()
    async with program.sp:
        for _ in range(2):
            program.names = [name() for _ in range(40)]
            await asyncio.gather(*program.start_acquires(wait=0))
        assert len(program.sp._loop_state().connections._sockets) == IDLE_CONNECTIONS
    assert program.group_sizes() == [6, 6]


class Burst:
    """Acquires that queue for the slots of a program's six calls, and keep them until `finish`."""

    def __init__(self, program: Program, name: Name) -> None:
        self.program = program
        self.names = [name() for _ in range(12)]
        self._responding = asyncio.Event()
        self._send, program._send = program._send, self._stall_and_send

    async def _stall_and_send(self, url: str, call: Call, *arguments: Any) -> Any:
        if json.loads(call.body or "{}").get("resource") in self.names:
            await self._responding.wait()
        return await self._send(url, call, *arguments)

    def start(self, wait: float) -> None:
        self._tasks = [asyncio.create_task(self.program.sp.lock(name, wait=wait).acquire()) for name in self.names]

    async def until_it_has_slots(self, slots: int) -> None:
        async def has_slots() -> bool:
            return sum(bool(self.program.sent_alone(name)) for name in self.names) >= slots

        await eventually(has_slots, "the slots")

    async def finish(self) -> None:
        self._responding.set()
        await asyncio.gather(*self._tasks)


@pytest.fixture
async def burst(urls: list[str], name: Name, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Burst]:
    monkeypatch.setattr("simpul.aio.lanes._PARKED_AFTER_S", 1000)
    program = await Program(urls[0], name, max_connections=6).get_offer()
    async with program.sp:
        burst = Burst(program, name)
        yield burst
        await burst.finish()


@pytest.mark.parametrize("fault", ["lost response", "firewall"])
async def test_calls_of_a_failed_group_stay_ahead_of_a_burst(burst: Burst, fault: str) -> None:
    """A retry would time out behind it, and leave its lock held."""
    program = burst.program
    program.fault = FAULTS[fault]
    tasks = program.start_acquires(wait=0)
    burst.start(wait=0)
    await burst.until_it_has_slots(6)
    assert (program.group_sizes(), [task.done() for task in tasks]) == ([4], [True] * 6)


async def test_acquire_of_a_held_lock_keeps_its_slot_in_a_burst(burst: Burst, sp: Simpul) -> None:
    program = burst.program
    paused, resumed = program.pause_group()
    with sp.lock(program.names[-1]):
        tasks = program.start_acquires(wait=60)
        burst.start(wait=60)
        await paused.wait()
        await burst.until_it_has_slots(2)
        resumed.set()
        await burst.until_it_has_slots(5)
        assert program.sent_alone(program.names[-1])
    await asyncio.gather(*tasks)


async def test_calls_behind_a_group_stay_ahead_of_a_later_burst(burst: Burst) -> None:
    program, name = burst.program, burst.program.names[-1]
    tasks = program.start_acquires(wait=0)
    tasks += [asyncio.create_task(program.sp.lock(name, owner=owner, wait=0).acquire()) for owner in "ab"]
    burst.start(wait=0)
    await burst.until_it_has_slots(6)
    await asyncio.gather(burst.finish(), *tasks, return_exceptions=True)
    order = [fields["owner"] for _, fields in program.requests if fields.get("resource") in (name, burst.names[-1])]
    assert (program.group_sizes(), order[:2]) == ([4], ["a", "b"])


async def test_slots_of_a_group_do_not_count_as_parked_after_a_long_iteration(program: Program, monkeypatch) -> None:
    """The lane would hand them to queued acquires, which would open more connections."""
    monkeypatch.setattr("simpul.aio.lanes._PARKED_AFTER_S", 1000)
    paused, resumed = program.pause_group()
    tasks = program.start_acquires()
    await asyncio.sleep(0)
    monkeypatch.setattr("simpul.aio.lanes.steady_s", lambda: clock.steady_s() + 1001)
    await paused.wait()
    lane = program.sp._loop_state().lanes._waits
    lane._tick()
    holders = list(lane._holders)
    resumed.set()
    await asyncio.gather(*tasks)
    assert holders == program.names[2:]


async def test_acquires_are_sent_alone_if_idle_connections_may_expire_soon(program: Program, monkeypatch) -> None:
    monkeypatch.setattr("simpul.aio.connections.monotonic", lambda: time.monotonic() + 3601)
    await program.hold_all()
    assert program.group_sizes() == []
    await program.hold_all()
    assert program.group_sizes() == [4]


async def test_close_during_a_group_also_closes_its_reserved_connections(program: Program) -> None:
    connections = program.sp._loop_state().connections
    paused, resumed = program.pause_group()
    tasks = program.start_acquires()
    await paused.wait()
    await connections.close()
    resumed.set()
    await asyncio.gather(*tasks)
    assert [sock for sock in connections._sockets if sock.fileno() != -1] == []


async def _leave_blocks_unawaited(url: str, name: Name, iterations: int) -> Program:
    program = await Program(url, name).get_offer()
    entered, work_done = asyncio.Semaphore(0), asyncio.Event()

    async def hold(name: str) -> None:
        async with program.sp.lock(name, ttl=60):
            entered.release()
            await work_done.wait()

    for _ in [asyncio.create_task(hold(name)) for name in program.names]:
        await entered.acquire()
    if iterations:
        work_done.set()
    for _ in range(1, iterations):
        await asyncio.sleep(0)
    return program


@pytest.mark.parametrize("loop_factory", [asyncio.new_event_loop, uvloop.new_event_loop], ids=["asyncio", "uvloop"])
@pytest.mark.parametrize("iterations", range(4))
def test_unawaited_blocks_release_their_locks_when_main_returns(urls, sp, name, caplog, *, iterations, loop_factory):
    with asyncio.Runner(loop_factory=loop_factory) as runner:
        program = runner.run(_leave_blocks_unawaited(urls[0], name, iterations))
    assert (program.held_names(sp), caplog.messages) == ([], [])


def test_release_that_waits_for_unsent_puts_survives_the_shutdown_of_a_task_group(urls, sp, name, monkeypatch) -> None:
    """The shutdown cancels the release, and the TaskGroup then cancels its retry."""
    monkeypatch.setattr("simpul.aio.shutdown.GRACE_S", DEADLINE_S)

    async def put_and_release(program: Program, holds: list[Any]) -> None:
        async with asyncio.TaskGroup() as tasks:
            for key in program.names:
                tasks.create_task(program.sp.put(key, 1))
            for held in holds:
                tasks.create_task(held.release())

    async def main() -> tuple[Program, asyncio.Task[None]]:
        program = Program(urls[0], name)
        await program.get_offer_for_puts()
        holds = await asyncio.gather(*program.start_acquires())
        unawaited = asyncio.create_task(put_and_release(program, holds))
        await asyncio.sleep(0)
        return program, unawaited

    program, _ = asyncio.run(main())
    assert program.held_names(sp) == []
