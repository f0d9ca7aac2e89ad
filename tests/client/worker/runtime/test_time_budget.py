"""`stop_after`: no job or step begins after the budget, nothing is interrupted, and every job advances."""

import asyncio
import logging
import signal
import socket
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from datetime import timedelta

import pytest
from simpul import AsyncSimpul, NoAnswer, Reject, Simpul, current_job
from simpul.common import clock
from simpul.steps.lifecycle.run import Run
from simpul.worker import budget
from simpul.worker.worker import running as running_workers

from tests.client.worker.running import until
from tests.harness.network.scripted_server import SILENCE, ScriptedServer, response
from tests.harness.support import DEADLINE_S, free_port, wait_until

pytestmark = pytest.mark.slow

BUDGET_S = 1000
LEASE = timedelta(seconds=40 * BUDGET_S)


@pytest.fixture
def end_budget(monkeypatch: pytest.MonkeyPatch) -> Callable[[], None]:
    monkeypatch.setattr(budget, "_CHECK_EVERY_S", 0.01)
    monkeypatch.setattr("simpul.worker.worker._LAST_RESPONSE_S", 0.01)
    return lambda: monkeypatch.setattr(clock, "moved_s", clock.moved_s + BUDGET_S)


@pytest.fixture
def topic(name: Callable[[], str], request: pytest.FixtureRequest) -> str:
    """Its leases outlast the moves of the clock."""
    client = request.getfixturevalue("asp" if "asp" in request.fixturenames else "sp")
    return client.topic(name(), visibility=LEASE).name


def run(sp: Simpul) -> None:
    sp.run_workers(stop_after=BUDGET_S, burst=True, stop_timeout=0)


async def arun(asp: AsyncSimpul) -> None:
    await asyncio.wait_for(asp.run_workers(stop_after=BUDGET_S, burst=True), DEADLINE_S)


async def let_others_run() -> None:
    for _ in range(200):
        await asyncio.sleep(0)


@pytest.mark.parametrize("burst", [False, True])
def test_running_job_ends_and_no_other_begins_outside_the_main_thread(sp, topic, end_budget, caplog, burst):
    caplog.set_level(logging.INFO, "simpul")
    ended = []

    @sp.task(topic)
    def work(number):
        if number == 20:  # by now, the worker prefetches
            end_budget()
            wait_until(lambda: sp.topic(topic).status().inflight == 1, "the requeue of prefetched messages")
            current_job().check()
        ended.append(number)

    for number in range(60):
        work.enqueue(number)
    with ThreadPoolExecutor(1) as thread:
        thread.submit(sp.run_workers, stop_after=BUDGET_S, burst=burst, stop_timeout=0).result(DEADLINE_S)
    assert ended == list(range(21))
    assert [message.attempt for message in sp.topic(topic).consume(max=100)] == [1] * 39


async def test_no_job_begins_after_one_that_has_blocked_the_event_loop(asp, topic, end_budget):
    begun = []

    @asp.task(topic)
    async def work(number):
        begun.append(number)
        if number == 20:
            end_budget()

    for number in range(60):
        await work.enqueue(number)
    await arun(asp)
    assert begun == list(range(21))


def test_durable_job_advances_by_one_step_in_each_run_and_keeps_its_key(sp, topic, end_budget, caplog):
    caplog.set_level(logging.DEBUG, "simpul")
    sp.topic(topic).configure(max_deliveries=1)
    ledger = []

    @sp.task(topic, keep=600)
    def order(label):
        end_budget()
        job = current_job()
        for step in "abc":
            job.emit(job.step(step, lambda step=step: ledger.append(label + step) or step))
        return job.attempt

    first = order.options(key="customer").enqueue("1")
    order.options(key="customer").enqueue("2")
    for count in range(1, 5):
        run(sp)
        assert ledger == ["1a", "1b", "1c", "2a"][:count]
    assert first.result(DEADLINE_S) == 1
    assert not [record for record in caplog.records if record.levelno > logging.INFO or "fail" in record.getMessage()]


def test_step_whose_error_is_caught_is_no_progress(sp, topic, end_budget):
    ledger = []

    def primary():
        end_budget()
        raise ConnectionError

    @sp.task(topic)
    def order():
        try:
            current_job().step("primary", primary)
        except ConnectionError:
            current_job().step("fallback", ledger.append, "fallback")
        current_job().step("next", ledger.append, "next")

    order.enqueue()
    run(sp)
    assert ledger == ["fallback"]


def test_job_is_not_requeued_inside_a_step_or_under_a_lock(sp, topic, end_budget):
    ledger = []

    def step(name):
        current_job().step(name, ledger.append, name)

    @sp.task(topic)
    def order():
        step("first")
        current_job().step("outer", lambda: (end_budget(), step("inner 1"), step("inner 2")))
        with sp.lock(topic, ttl=LEASE, shared=True):
            step("locked 1")
            step("locked 2")
        step("later")

    order.enqueue()
    run(sp)
    assert ledger == ["first", "inner 1", "inner 2", "locked 1", "locked 2"]


@pytest.mark.parametrize("combine", ["gather", "task group", "lock in step"])
async def test_concurrent_step_ends_before_the_requeue(asp, topic, end_budget, combine):
    ledger, is_running, is_refused = [], asyncio.Event(), asyncio.Event()

    async def slow():
        is_running.set()
        await is_refused.wait()
        await let_others_run()
        ledger.append("slow")

    async def slow_under_lock():
        async with asp.lock(topic, ttl=LEASE):
            await slow()

    async def quick():
        await current_job().astep("1", is_running.wait)
        end_budget()
        is_refused.set()
        await current_job().astep("2", ledger.append, "2")

    @asp.task(topic)
    async def order():
        branches = [current_job().astep("slow", slow_under_lock if combine == "lock in step" else slow), quick()]
        if combine == "task group":
            async with asyncio.TaskGroup() as group:
                for branch in branches:
                    group.create_task(branch)
        else:
            await asyncio.gather(*branches)

    await order.enqueue()
    await arun(asp)
    assert ledger == ["slow"]
    await arun(asp)
    assert ledger == ["slow", "2"]


def test_pool_of_threads_is_requeued_and_repeats_no_step(sp, topic, end_budget):
    ledger, all_are_running = [], threading.Barrier(4, end_budget, DEADLINE_S)

    def work(number):
        if 4 <= number < 8:
            all_are_running.wait()
        ledger.append(number)

    @sp.task(topic)
    def order():
        job = current_job()
        with ThreadPoolExecutor(4) as pool:
            steps = [pool.submit(copy_context().run, job.step, str(number), work, number) for number in range(20)]
        for step in steps:
            step.result()

    order.enqueue()
    run(sp)
    assert sorted(ledger) == list(range(8))
    run(sp)
    assert sorted(ledger) == list(range(20))


async def test_failure_of_a_concurrent_step_counts(asp, topic, end_budget):
    ledger, is_refused = [], asyncio.Event()

    async def charge():
        await is_refused.wait()
        await let_others_run()
        raise Reject("declined")

    async def ship():
        await current_job().astep("reserve", end_budget)
        is_refused.set()
        await current_job().astep("ship", ledger.append, "ship")

    @asp.task(topic)
    async def order():
        await asyncio.gather(current_job().astep("charge", charge), ship())

    await order.enqueue()
    await arun(asp)
    assert (ledger, (await asp.topic(topic).status()).dead) == ([], 1)


async def test_step_that_waits_for_later_steps_does_not_hang(asp, topic, end_budget, monkeypatch, caplog):
    monkeypatch.setattr(Run, "harmless_wait_s", 0.01)
    ledger, is_done = [], asyncio.Event()

    async def work():
        await current_job().astep("1", end_budget)
        await current_job().astep("2", ledger.append, "2")
        await current_job().astep("3", is_done.set)

    @asp.task(topic)
    async def order():
        await asyncio.gather(current_job().astep("watch", is_done.wait), work())
        await current_job().astep("4", ledger.append, "4")

    await order.enqueue()
    await arun(asp)
    assert ledger == ["2"]
    assert "its step 'watch' is still running" in caplog.text


async def test_sleep_beside_a_refused_step_does_not_hold_it_back(asp, topic, end_budget):
    ledger = []

    async def work():
        await current_job().astep("1", end_budget)
        await current_job().astep("2", ledger.append, "2")

    @asp.task(topic)
    async def order():
        await asyncio.gather(current_job().asleep("nap", 3600), work())

    await order.enqueue()
    await arun(asp)
    assert ledger == []
    await arun(asp)
    assert ledger == ["2"]


def test_saga_with_a_child_has_each_effect_once(sp, topic, end_budget):
    ledger = []

    def step(name):
        current_job().step(name, lambda: (ledger.append(name), end_budget()))

    @sp.task(topic)
    def two_steps(label):
        step(f"{label} 1")
        step(f"{label} 2")

    @sp.task(topic)
    def order():
        step("charge")
        current_job().on_failure("refund", two_steps.call("refund"))
        current_job().child("ship", two_steps.call("ship"))
        step("check")
        raise Reject("lost")

    order.enqueue()
    effects = ["charge", "ship 1", "ship 2", "check", "refund 1", "refund 2"]
    for count in range(1, 7):
        run(sp)
        assert ledger == effects[:count]


async def test_bulk_worker_requeues_the_messages_that_linger(asp, topic, end_budget):
    calls = []

    @asp.topic(topic).bulk_worker(max=10, linger=3 * BUDGET_S)
    async def work(messages):
        calls.append(messages)

    await asp.topic(topic).publish_many([1, 2])
    running = asyncio.create_task(arun(asp))
    await until(lambda: any(worker.dispatcher.dispatched == 2 for worker in running_workers), "the linger")
    end_budget()
    await running
    assert (calls, (await asp.topic(topic).status()).ready) == ([], 2)


@pytest.mark.parametrize("node", ["refuses", "hangs"])
def test_burst_raises_at_its_budget_if_no_node_has_responded(node):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        port = silent.getsockname()[1] if node == "hangs" else free_port()
        with Simpul(f"127.0.0.1:{port}") as sp:
            sp.task("topic", name="print")(print)
            with pytest.raises(NoAnswer, match="within its stop_after"):
                sp.run_workers(burst=True, stop_after=0.05)


@pytest.fixture
def quick_stop(monkeypatch: pytest.MonkeyPatch) -> None:
    """A stopping worker soon gives up on a node that does not respond."""
    for setting in ("worker._LAST_RESPONSE_S", "worker.LAST_ACK_S", "reporting.heartbeat.RELEASE_TIMEOUT_S"):
        monkeypatch.setattr(f"simpul.worker.{setting}", 0.01)


async def run_until_first_fetch(asp: AsyncSimpul, server: ScriptedServer) -> asyncio.Task[None]:
    asp.task("topic", name="sleep")(asyncio.sleep)
    running = asyncio.create_task(asp.run_workers(stop_after=BUDGET_S))
    await until(lambda: any(request.path == "/queue/consume" for request in server.requests), "the first fetch")
    return running


@pytest.mark.usefixtures("quick_stop")
@pytest.mark.parametrize(
    "reply",
    [SILENCE, response(b"<html>"), response(b"<html>", status="404 Not Found"), b"SSH-2.0-OpenSSH\r\n\r\n"],
    ids=["hangs", "web site", "proxy without a route", "other protocol"],
)
async def test_worker_raises_at_its_budget_if_no_node_has_responded(reply, end_budget):
    with ScriptedServer(lambda _: reply) as server:
        async with AsyncSimpul(server.url) as asp:
            running = await run_until_first_fetch(asp, server)
            end_budget()
            with pytest.raises(NoAnswer, match=f"{server.url} within its stop_after"):
                await running


@pytest.mark.usefixtures("quick_stop")
async def test_worker_returns_after_its_budget_if_a_node_responded_before_an_outage(end_budget):
    with ScriptedServer(lambda request: response() if request.path == "/cache/put" else SILENCE) as server:
        async with AsyncSimpul(server.url, timeout=DEADLINE_S) as asp:
            await asp.put("key", 1)
            running = await run_until_first_fetch(asp, server)
            end_budget()
            assert await running is None


@pytest.mark.usefixtures("quick_stop")
async def test_worker_without_a_response_returns_if_a_signal_follows_its_budget(end_budget):
    with ScriptedServer(lambda _: SILENCE) as server:
        async with AsyncSimpul(server.url) as asp:
            running = await run_until_first_fetch(asp, server)
            end_budget()
            signal.raise_signal(signal.SIGTERM)
            assert await running is None


@pytest.mark.parametrize("seconds", [1e-6, 0.001])
def test_budget_that_ends_before_the_first_response_is_no_error(nodes, name, seconds):
    with Simpul(nodes[0].url) as sp:
        sp.task(name(), name="print")(print)
        assert sp.run_workers(stop_after=seconds) is None


@pytest.mark.parametrize("seconds", [0, -1, timedelta(0)])
def test_budget_of_zero_or_less_is_refused(seconds):
    with Simpul(f"127.0.0.1:{free_port()}") as sp, pytest.raises(ValueError, match="is not above 0"):
        sp.run_workers(stop_after=seconds)
