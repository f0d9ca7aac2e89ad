"""Workers in the background of a program, and the schedules that their tasks declare."""

import asyncio
import logging
import shlex
import signal
import subprocess
import sys
import threading
from collections.abc import Callable
from typing import Any

import pytest
from click.testing import CliRunner
from simpul import AsyncSimpul, NoAnswer, Simpul, TaskCall
from simpul.cli.main import cli
from simpul.common import clock
from simpul.queue.message import Attempt
from simpul.testing import SimpulFixture, draining
from simpul.transport.call import Call
from simpul.transport.flow_driver import Sleep
from simpul.worker import task_schedules
from simpul.worker.pipeline.handler_pool import Threads
from simpul.worker.reporting import heartbeat
from simpul.worker.worker import Worker

from tests.client.api_keys import create_key
from tests.harness.support import DEADLINE_S, NodeProcess, eventually, wait_until

Name = Callable[[], str]
YEARLY = "0 3 1 7 *"


async def test_end_of_the_block_finishes_the_running_job_and_leaves_signals_alone(asp: AsyncSimpul, name: Name) -> None:
    has_begun, may_end = asyncio.Event(), asyncio.Event()
    handlers = [signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)]

    @asp.task(name(), keep=60)
    async def pay() -> None:
        has_begun.set()
        await may_end.wait()

    jobs = [await pay.enqueue(), await pay.enqueue()]
    with pytest.raises(LookupError):
        async with asp.running_workers():
            await has_begun.wait()
            assert [signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)] == handlers
            asyncio.get_running_loop().call_soon(may_end.set)
            raise LookupError
    statuses = [await job.status() for job in jobs]
    assert [(status.state, status.attempts) for status in statuses] == [("done", 1), ("ready", 0)]


@pytest.mark.parametrize(
    ("declare", "warning"),
    [
        pytest.param(lambda sp, old, new: sp.task(new), "do not handle", id="task"),
        pytest.param(lambda sp, old, new: sp.fallback_task(new), "do not handle", id="fallback"),
        pytest.param(lambda sp, old, new: sp.topic(new).worker, "do not handle", id="worker"),
        pytest.param(lambda sp, old, new: sp.topic(new).bulk_worker, "do not handle", id="bulk worker"),
        pytest.param(lambda sp, old, new: sp.task(old, cron=YEARLY), "do not declare its schedule", id="schedule"),
        pytest.param(lambda sp, old, new: sp.task(old), None, id="task of a running topic"),
    ],
)
def test_declaration_that_running_workers_miss_gets_a_warning(sp, name, declare, warning, caplog):
    old = name()

    def late(message=None):
        pass

    @sp.task(old, keep=60)
    def early():
        pass

    with sp.running_workers():
        early.enqueue().result(DEADLINE_S)
        declare(sp, old, name())(late)
    sp.task(name())(late)
    warnings = [message for message in caplog.messages if "running_workers()" in message]
    assert [warning in message for message in warnings] == ([True] if warning else [])


async def test_task_that_is_declared_before_the_workers_have_started_runs_without_a_warning(asp, name, caplog):
    async def noop():
        pass

    asp.task(name())(noop)
    async with asp.running_workers():
        job = await asp.task(name(), keep=60)(noop).enqueue()
        await job.result(DEADLINE_S)
    assert "running_workers()" not in caplog.text


async def test_blocking_workers_run_beside_an_event_loop_and_can_start_again(sp: Simpul, name: Name) -> None:
    task = sp.task(name(), name="where", keep=60)(lambda: threading.current_thread().name)
    for _ in range(2):
        with sp.running_workers():
            assert task.enqueue().result(DEADLINE_S).startswith("simpul-worker")


async def test_program_without_tasks_fails_at_the_start_of_the_block(sp: Simpul, asp: AsyncSimpul) -> None:
    with pytest.raises(RuntimeError, match="No tasks or workers"), sp.running_workers():
        pytest.fail("the block has begun")
    with pytest.raises(RuntimeError, match="No tasks or workers"):
        async with asp.running_workers():
            pytest.fail("the block has begun")


async def test_failure_of_the_workers_is_logged_at_once_and_raised_at_the_end(
    asp: AsyncSimpul, name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail(*_: object) -> None:
        raise MemoryError

    asp.task(name())(fail)
    monkeypatch.setattr(Worker, "run", fail)
    with pytest.raises(MemoryError):
        async with asp.running_workers():
            await eventually(lambda: "The workers have stopped" in caplog.text, "the error in the log")
    assert "The workers have stopped" in caplog.text  # the error at the end would hide a failed wait


def test_workers_declare_the_schedules_of_their_tasks(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), keep=60)
    sp.task(topic, name="report", cron=YEARLY, time_zone="Europe/Berlin")(lambda year=2031: year)
    sp.task(topic, name="pulse", every=86400)(lambda: None)
    sp.task(topic, name="plain")(lambda: None)
    assert topic.schedules() == []
    with sp.running_workers():
        wait_until(lambda: len(topic.schedules()) == 2, "the schedules")
        assert sp.job(topic, topic.run_schedule("report")).result(DEADLINE_S) == 2031
    assert {one.name: (one.cron, one.time_zone, one.every) for one in topic.schedules()} == {
        "pulse": (None, "UTC", 86400),
        "report": (YEARLY, "Europe/Berlin", None),
    }
    assert sp._declared.has_schedule(topic.name, "report")  # so it is restored after Redis was emptied


def test_worker_warns_of_leftover_schedules_with_a_command_that_removes_them(
    sp: Simpul, urls: list[str], name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name())
    with Simpul(urls) as old:
        for task in ("-it's renamed", "unscheduled", "kept"):
            old.task(topic.name, name=task, cron=YEARLY)(lambda: None)
        with old.running_workers():
            wait_until(lambda: len(topic.schedules()) == 3, "the schedules")
    for task in ("unscheduled", "manual"):
        sp.task(topic, name=task)(lambda: None)
    sp.task(topic, name="kept", cron=YEARLY)(lambda: None)
    topic.schedule("manual", TaskCall("manual"), cron=YEARLY)
    topic.schedule("weird", 7, cron=YEARLY)
    with sp.running_workers():
        wait_until(lambda: "'weird'" in caplog.text, "the last warning")
    warnings = [message for message in caplog.messages if "still publishes" in message]
    assert [warning.partition(", but ")[2].partition(". To")[0] for warning in warnings] == [
        'this worker has no task "-it\'s renamed"',
        "its message calls no task",
    ]
    for warning in warnings:
        command = shlex.split(warning.partition("run: simpul ")[2])
        exit_codes = [CliRunner().invoke(cli, command, env={"SIMPUL_URL": urls[0]}).exit_code for _ in range(2)]
        assert exit_codes == [0, 1]
    assert [one.name for one in topic.schedules()] == ["kept", "manual", "unscheduled"]


async def test_declaration_outlasts_an_outage_and_an_invalid_one_is_logged(
    asp: AsyncSimpul, name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work() -> str:
        return "done"

    topic, outage, is_declared = asp.topic(name(), keep=60), [NoAnswer()], asyncio.Event()
    asp.task(topic, name="invalid", cron="61 * * * *")(work)
    task = asp.task(topic, name="valid", cron=YEARLY)(work)

    async def call(call: Call, send: Any = asp._call, **options: Any) -> Any:
        if call.path == "/queue/schedule" and b'"valid"' in call.body and outage:
            raise outage.pop()
        reply = await send(call, **options)
        if call.path == "/queue/schedule":
            is_declared.set()
        return reply

    monkeypatch.setattr(asp, "_call", call)
    monkeypatch.setattr(task_schedules, "_RETRY_S", 0)
    async with asp.running_workers():
        await is_declared.wait()
        assert await (await task.enqueue()).result(DEADLINE_S) == "done"
    assert ([one.name for one in await topic.schedules()], outage) == (["valid"], [])
    (logged,) = (record for record in caplog.records if record.levelno >= logging.WARNING)
    assert (logged.levelname, "'invalid'" in logged.message, "cron" in logged.message) == ("ERROR", True, True)


def test_worker_whose_key_may_only_consume_runs_and_logs_the_missing_scope(
    sp: Simpul, nodes: list[NodeProcess], name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = name()
    caplog.set_level(logging.DEBUG, "simpul")
    with Simpul(nodes[0].url, key=str(create_key(nodes[0], f"queue:consume:{topic}"))) as limited:
        limited.task(topic, name="report", cron=YEARLY)(lambda: "done")
        with limited.running_workers():
            wait_until(lambda: "are not checked" in caplog.text, "the skipped check")
            assert sp.enqueue(topic, "report", keep=60).result(DEADLINE_S) == "done"
    (logged,) = (record for record in caplog.records if record.levelno >= logging.WARNING)
    assert (logged.levelname, "queue:publish" in logged.message) == ("ERROR", True)


@pytest.mark.parametrize(
    ("options", "function", "message"),
    [
        ({"cron": YEARLY, "every": 5}, lambda: None, "not both"),
        ({"every": 5, "time_zone": "UTC"}, lambda: None, "applies only to `cron`"),
        ({"cron": 5}, lambda: None, "is not a string"),
        ({"every": "5m"}, lambda: None, "not a number of seconds"),
        ({"every": 0}, lambda: None, "not above 0"),
        ({"every": 5}, lambda order: None, "without arguments: missing a required argument: 'order'"),
    ],
)
def test_invalid_schedule_is_refused_by_the_decorator(options: dict, function: Any, message: str) -> None:
    with pytest.raises((TypeError, ValueError), match=message):
        Simpul().task("reports", name="report", **options)(function)


def test_worker_warns_when_another_release_has_changed_its_schedule(
    sp: Simpul, urls: list[str], name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(task_schedules, "_COMPARE_EVERY_S", 0.01)
    topic = sp.topic(name())
    sp.task(topic, name="report", cron=YEARLY)(lambda: None)
    sp.task(topic, name="same", cron="@yearly", time_zone="europe/berlin")(lambda: None)
    with sp.running_workers(), Simpul(urls) as old:
        wait_until(lambda: len(topic.schedules()) == 2, "the schedules")
        old.task(topic.name, name="report", every=86400)(lambda: None)
        with old.running_workers():
            wait_until(lambda: caplog.text.count("The schedule 'report'") >= 2, "the warnings of both workers")
    changed, noticed = sorted(message for message in caplog.messages if " times" in message)
    assert f"for all programs: every 86400 s (was '{YEARLY}' in UTC)" in changed
    assert f"every 86400 s, but this worker declares '{YEARLY}' in UTC" in noticed


@pytest.mark.parametrize(("silence_s", "expected"), [(30, []), (600, ["report"])])
def test_worker_restores_a_schedule_that_was_removed_while_it_was_unreachable(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch, silence_s: int, expected: list[str]
) -> None:
    topic = sp.topic(name())
    sp.task(topic, name="report", cron=YEARLY)(lambda: None)
    (worker,) = (worker for worker in sp._workers if worker.topic.name == topic.name)
    watching = task_schedules.maintain(worker)

    def until_next_pause() -> Any:
        reply = None
        while not isinstance(request := watching.send(reply), Sleep):
            reply = yield request

    sp._run(until_next_pause())
    topic.unschedule("report")
    monkeypatch.setattr(clock, "moved_s", clock.moved_s + silence_s)
    sp._run(until_next_pause())
    assert [schedule.name for schedule in topic.schedules()] == expected


@pytest.mark.parametrize(("concurrency", "key"), [(1, None), (2, "customer-7")])
def test_job_that_blocks_the_job_whose_result_it_awaits_warns(
    *,
    sp: Simpul,
    name: Name,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
    concurrency: int,
    key: Any,
) -> None:
    monkeypatch.setattr("simpul.worker.result_wait._UNSTARTED_S", 0.01)
    topic = sp.topic(name(), keep=60, max_deliveries=1)
    inner = sp.task(topic, name="inner", concurrency=concurrency)(lambda: 1).options(key=key, id="inner")
    sp.task(topic, name="outer")(lambda: inner.enqueue().result(DEADLINE_S)).options(key=key).enqueue()
    with sp.running_workers():
        reason = f"both have the ordering key {key!r}" if key else "all slots of the worker wait"
        wait_until(lambda: reason in caplog.text, "the warning")
        topic.cancel("inner")
    assert caplog.text.count("waits for the result of") == 1


@pytest.mark.parametrize("key", [None, "other"])
def test_result_behind_a_backlog_gives_no_warning(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch, key: str | None
) -> None:
    monkeypatch.setattr("simpul.worker.result_wait._UNSTARTED_S", 0.001)
    topic, was_checked, is_stalled = sp.topic(name(), keep=60), threading.Event(), Threads.is_stalled
    reports, report_wait = list[object](), Attempt.report_wait

    def check(pool: Threads) -> bool:
        if len(reports) > 1 and (key or any(delivery.awaits_slot for delivery in pool.running())):
            was_checked.set()
        return is_stalled(pool)

    monkeypatch.setattr(Threads, "is_stalled", check)
    monkeypatch.setattr(Attempt, "report_wait", lambda *given: reports.append(report_wait(*given)))
    slow = sp.task(topic, name="slow", concurrency=2)(lambda: was_checked.wait(DEADLINE_S)).options(key=key)
    slow.enqueue()
    outer = sp.task(topic, name="outer")(lambda: slow.enqueue().result(DEADLINE_S)).options(key="own").enqueue()
    with sp.running_workers():
        assert outer.result(DEADLINE_S)
    assert "waits for the result of" not in caplog.text


@pytest.mark.parametrize("hangs", [False, True])
def test_drain_waits_for_the_jobs_of_running_workers_for_a_bounded_time(
    urls: list[str], name: Name, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch, hangs: bool
) -> None:
    has_begun, may_end, done = threading.Event(), threading.Event(), list[int]()
    with SimpulFixture(urls) as sp:
        monkeypatch.setattr(draining, "clients", [sp])
        monkeypatch.setattr(draining, "async_clients", [])
        monkeypatch.setattr(draining, "_WORKERS_TIMEOUT_S", 0 if hangs else DEADLINE_S)
        follow_up = sp.task(name(), name="follow up")(lambda: done.append(1))

        @sp.task(name())
        def first() -> None:
            has_begun.set()
            assert may_end.wait(DEADLINE_S)
            for _ in range(20):  # more round trips than a drain of empty topics has
                sp.get("nothing")
            follow_up.enqueue()

        with sp.running_workers():
            first.enqueue()
            assert has_begun.wait(DEADLINE_S)
            if not hangs:
                may_end.set()
            sp.drain()
            seen = done.copy()
            may_end.set()
    assert (seen, "drain() returns although" in caplog.text) == ([] if hangs else [1], hangs)


PRELOADED = """
import atexit, os, signal, sys
from simpul import Simpul

sp = Simpul(sys.argv[1])
task = sp.task(sys.argv[2], name="pid", keep=60)(lambda: os.getpid())
sys.workers = sp.running_workers()  # there, the interpreter finalizes it
sys.workers.__enter__()
if sys.argv[3] == "atexit":
    atexit.register(sys.workers.__exit__, None, None, None)
child = os.fork()
signal.alarm(int(sys.argv[4]))
if child:
    assert os.waitpid(child, 0)[1] == 0
    assert task.enqueue().result() == os.getpid()
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="it has no fork")
@pytest.mark.parametrize("ending", ["atexit", "never left"])
def test_forked_child_and_its_parent_exit_after_workers_were_started_at_import(
    urls: list[str], name: Name, ending: str
) -> None:
    subprocess.run([sys.executable, "-c", PRELOADED, urls[0], name(), ending, f"{DEADLINE_S:.0f}"], check=True)


IMPORTS_OF_THREADS = """
import sys, threading
from simpul import Simpul

def on_event(event, arguments):
    if event == "import" and threading.current_thread() is not threading.main_thread():
        print(arguments[0])

sp, has_run = Simpul(sys.argv[1]), threading.Event()
sp.task(sys.argv[2], name="job", cron="@yearly")(lambda: has_run.set())
sys.addaudithook(on_event)
with sp.running_workers():
    has_run.wait()
"""


@pytest.mark.slow
def test_background_workers_import_nothing_that_a_forked_child_would_wait_for(
    sp: Simpul, urls: list[str], name: Name
) -> None:
    sp.enqueue(topic := name(), "job")
    command = [sys.executable, "-c", IMPORTS_OF_THREADS, urls[0], topic]
    assert subprocess.check_output(command, text=True, timeout=DEADLINE_S).split() == []


def test_heartbeat_reports_a_schedule_that_the_program_has_set_for_its_task(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    report = sp.task(topic, name="report")(lambda: None)
    topic.schedule("report", report.call(), cron=YEARLY)
    (worker,) = (worker for worker in sp._workers if worker.topic.name == topic.name)
    assert heartbeat._registered_tasks(worker).scheduled == ["report"]
