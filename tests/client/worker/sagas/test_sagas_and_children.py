"""Step retries, children and cleanups in the Python clients, run by `drain` on a server whose time moves."""

import asyncio
import gc
import io
import pickle
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from simpul import AsyncSimpul, JobFailed, Reject, Retry, RunningJob, StepFailed, TaskCall, current_job
from simpul.api_types import ChildrenRequest
from simpul.errors import NotFound
from simpul.queue.message import cancelled
from simpul.sqlalchemy import Outbox
from simpul.testing import SimpulFixture
from simpul.transport.call import Call, Reply
from sqlalchemy import MetaData, create_engine

from tests.client.worker import drained
from tests.client.worker.sample_jobs import Flaky, Scan, scan, start
from tests.harness.support import DEADLINE_S

Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


# -- retrying


def test_step_retries_use_no_attempts_of_the_job(sp: SimpulFixture) -> None:
    steps = [Flaky(1) for _ in range(6)]
    job = start(sp, lambda job: [job.retrying(2).step(f"{n}", step.run).photo for n, step in enumerate(steps)])
    sp.drain(pauses=True)
    assert (job.result(0), job.status().attempts) == ([2] * 6, 1)


def test_long_backoff_suspends_the_job_and_doubles_up_to_its_limit(sp: SimpulFixture) -> None:
    ship = Flaky(3)
    job = start(sp, lambda job: job.retrying(backoff=1000, max_backoff=2000).step("ship", ship.run))
    sp.drain()
    assert (job.status().state, job.status().steps) == ("delayed", {"ship": "retrying"})
    for seconds, calls in ((500, 1), (500, 2), (1000, 2), (1000, 3), (2000, 4)):
        sp.advance(seconds)
        sp.drain()
        assert ship.calls == calls
    assert job.result(0) == {"photo": 4}


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (lambda: ConnectionError("\udc80" + "é" * 3000), ("ConnectionError", "?" + "é" * 1999, 3)),
        (lambda: Reject("no address"), ("Reject", "no address", 1)),
        (lambda: Retry(5, "busy"), ("Retry", "busy", 3)),
        (StopIteration, ("StopIteration", "", 3)),
    ],
)
def test_every_run_gets_the_same_step_failure(sp: SimpulFixture, caplog: Log, error: Any, expected: Any) -> None:
    ship, caught = Flaky(3, error), []

    def saga(job: RunningJob) -> None:
        try:
            job.retrying(3).step("ship", ship.run)
        except StepFailed as failure:
            copy = pickle.loads(pickle.dumps(failure))  # noqa: S301
            caught.append((copy.error_type, copy.error, copy.attempts))
            job.step("refund", int)
            job.wait_for("go")
            raise

    job = start(sp, saga)
    sp.drain(retry=True)
    job.signal("go")
    with pytest.raises(StepFailed):
        sp.drain()
    status = job.status()
    assert (caught, ship.calls) == ([expected] * 2, expected[2])
    assert (status.state, status.attempts, status.steps["ship"]) == ("dead", 1, "failed")
    assert "Use job.retrying" not in caplog.text


def test_step_failure_in_a_task_group_is_a_dead_letter_that_a_redrive_retries(
    sp: SimpulFixture, asp: AsyncSimpul
) -> None:
    ship = Flaky(3)

    async def body(job: RunningJob) -> None:
        async with asyncio.TaskGroup() as group:
            group.create_task(job.retrying(2, backoff=0).astep("ship", ship.arun))

    job = start(sp, body, asp)
    sp.drain(retry=True)
    assert job.status().reason == "StepFailed: Step 'ship' has failed after 2 attempt(s): ConnectionError: refused"
    sp.topic("jobs").redrive()
    sp.drain()
    assert (job.status().state, ship.calls) == ("done", 4)


@pytest.mark.parametrize("backoff", [0, 1000])
def test_retried_step_replays_the_steps_inside_it(sp: SimpulFixture, backoff: int) -> None:
    pack, ship = Flaky(0), Flaky(6)

    def deliver(job: RunningJob) -> None:
        job.step("pack", pack.run)
        job.step("ship", ship.run)

    job = start(sp, lambda job: job.retrying(7, backoff=backoff).step("deliver", deliver, job))
    sp.drain(pauses=True)
    assert (job.result(0), job.status().attempts, pack.calls, ship.calls) == (None, 1, 1, 7)


def test_backoffs_children_and_a_wait_proceed_concurrently(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log) -> None:
    slow, quick, child, orders = Flaky(1), Flaky(1), sp.task("photos")(scan), list[list[str]]()

    async def body(job: RunningJob) -> None:
        async def note(name: str, branch: Any) -> None:
            await branch
            orders[-1].append(name)

        orders.append([])
        await asyncio.gather(
            note("slow", job.retrying(backoff=3000).astep("slow", slow.arun)),
            note("quick", job.retrying(backoff=1000).astep("quick", quick.arun)),
            note("child", job.achild("child", child.call(1))),
            job.await_signal("go"),
        )

    job = start(sp, body, asp)
    for seconds, order in ((0, ["child"]), (1000, ["child", "quick"]), (2000, ["child", "quick", "slow"])):
        sp.advance(seconds)
        sp.drain()
        assert orders[-1] == order
    job.signal("go")
    sp.drain()
    assert (job.result(0), orders[-1], slow.calls, quick.calls) == (None, order, 2, 2)
    assert "concurrently" not in caplog.text


def test_step_is_retried_while_a_step_beside_it_runs(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    ship = Flaky(1)

    async def body(job: RunningJob) -> None:
        shipping = asyncio.create_task(job.retrying().astep("ship", ship.arun))
        await job.astep("watch", asyncio.wait_for, shipping, DEADLINE_S)

    job = start(sp, body, asp)
    assert (sp.drain(), job.result(0)) == (1, None)


def test_threads_back_off_concurrently(sp: SimpulFixture) -> None:
    steps = {name: Flaky(1) for name in "abcd"}

    def body(job: RunningJob) -> list[int]:
        with ThreadPoolExecutor(4) as pool:
            return list(pool.map(lambda name: job.retrying(backoff=1000).step(name, steps[name].run).photo, steps))

    job = start(sp, body)
    sp.drain(pauses=True)
    assert job.result(0) == [2] * 4


# -- children


@pytest.mark.parametrize("count", [0, 3, 1001])
def test_children_return_typed_results_in_order_with_one_slot(sp: SimpulFixture, count: int) -> None:
    child = sp.task("jobs", concurrency=1)(scan)

    def body(job: RunningJob) -> list[int]:
        scans = job.children("scans", map(child.call, range(count)))
        return [scanned.photo for scanned in (*scans, job.child("cover", child.call(count)))]

    job = start(sp, body)
    with sp.running_workers():
        assert job.result(DEADLINE_S) == list(range(count + 1))


def test_failed_children_are_returned_or_make_a_dead_letter(sp: SimpulFixture) -> None:
    child, seen = sp.task("photos")(scan), list[Any]()

    def body(job: RunningJob) -> None:
        outcomes = job.children("scans", [child.call(1), child.call(-1)], return_failures=True)
        seen.append([(item.topic, item.reason) if isinstance(item, JobFailed) else item for item in outcomes])
        job.child("cover", child.call(-1))

    job = start(sp, body)
    with pytest.raises(JobFailed, match="no such photo") as raised:
        sp.drain()
    assert seen == [[Scan(1), ("photos", "no such photo")]] * 2
    assert [job.status().state, sp.job("photos", raised.value.id).status().state] == ["dead", "dead"]


def test_job_failed_from_result_is_still_retried(sp: SimpulFixture) -> None:
    other = sp.task("photos", keep=60)(scan).enqueue(-1)
    sp.drain()
    job = start(sp, lambda _: other.result(0))
    sp.drain(retry=True)
    assert job.status().attempts == 5


def test_children_get_the_declared_settings_of_their_topic(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    child = asp.task(asp.topic("photos", max_deliveries=2))(Flaky(0).arun)
    asp._workers.clear()
    start(sp, lambda job: job.child("scan", child.call()))
    sp.drain()
    assert sp.topic("photos").status().settings["max_deliveries"] == 2


def test_replay_with_other_calls_warns_and_returns_the_stored_results(sp: SimpulFixture, caplog: Log) -> None:
    child, runs = sp.task("photos")(scan), iter([[1, 2], [3]])
    job = start(sp, lambda job: [item.photo for item in job.children("scans", map(child.call, next(runs)))])
    sp.drain()
    assert job.result(0) == [1, 2]
    assert "has other calls for its children 'scans'" in caplog.text


def test_children_that_do_not_fit_their_topic_are_enqueued_later(sp: SimpulFixture, caplog: Log) -> None:
    child = sp.task(sp.topic("photos", max_length=2))(scan)
    job = start(sp, lambda job: [item.photo for item in job.children("scans", map(child.call, range(3)))])
    for _ in range(3):
        sp.drain()
        sp.advance(3600)
    assert job.result(0) == [0, 1, 2]
    assert "photos takes no more now: topic_full" in caplog.text


@pytest.mark.parametrize(("count", "undoes"), [(2, False), (2, True), (40, False)])
@pytest.mark.parametrize("kind", ["child", "retrying"])
def test_gather_with_failures_is_redriven_unless_a_step_has_handled_them(
    sp: SimpulFixture, asp: AsyncSimpul, kind: str, count: int, undoes: bool
) -> None:
    task = sp.task("photos")(scan)

    async def ascan(photo: int) -> Scan:
        return scan(photo)

    async def body(job: RunningJob) -> None:
        def branch(name: str, photo: int) -> Any:
            return job.achild(name, task.call(photo)) if kind == "child" else job.retrying().astep(name, ascan, photo)

        photos = await job.astep("list", asyncio.sleep, 0, [-1, *range(count - 2), -2])
        try:
            await asyncio.gather(*(branch(f"scan {photo}", photo) for photo in photos))
        except (JobFailed, StepFailed):
            if undoes:
                await job.astep("undo", asyncio.sleep, 0)
            raise

    job = start(sp, body, asp)
    sp.drain(retry=True)
    assert job.status().state == "dead"
    assert sp.topic("jobs").redrive() == (0 if undoes else 1)


def test_gathered_children_that_end_one_by_one_cost_two_requests_each(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch
) -> None:
    @sp.task("photos")
    def approve() -> Any:
        return current_job().wait_for("go")

    monkeypatch.setattr("simpul.steps.calls.children.ChildrenRequest", requests := Mock(wraps=ChildrenRequest))
    job = start(sp, lambda job: asyncio.gather(*(job.achild(name, approve.call()) for name in "abc")), asp)
    sp.drain()
    for child in sp.topic("photos").peek("delayed"):
        sp.job("photos", child.id).signal("go", 1)
        sp.drain()
    assert (job.result(0), requests.call_count) == ([1, 1, 1], 6)


def test_race_of_children_cancels_the_loser_and_logs_nothing(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log) -> None:
    task = sp.task("photos")(scan)

    async def body(job: RunningJob) -> int:
        calls = {"slow": task.options(delay=1000).call(1), "fast": task.call(2)}
        tasks = [asyncio.create_task(job.achild(*call)) for call in calls.items()]
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        return done.pop().result().photo

    job = start(sp, body, asp)
    sp.drain()
    gc.collect()
    assert (job.result(0), sp.topic("photos").peek("delayed"), caplog.text) == (2, [], "")


@pytest.mark.parametrize(("delay", "expected"), [(10, {"photo": 1}), (1000, None)])
def test_sleep_is_the_timeout_of_a_child(sp: SimpulFixture, asp: AsyncSimpul, delay: int, expected: Any) -> None:
    call = sp.task("photos")(scan).options(delay=delay).call(1)
    job = start(sp, lambda job: next(iter(asyncio.as_completed([job.asleep("a", 500), job.achild("b", call)]))), asp)
    sp.drain()
    sp.advance(min(delay, 500))
    sp.drain()
    assert (job.result(0), sp.topic("photos").peek("delayed")) == (expected, [])


@pytest.mark.parametrize(("first", "approvals"), [("sleep", ["boss"]), ("child", ["boss", "legal"])])
def test_branch_continues_after_its_signals_before_another_branch_suspends_the_job(
    sp: SimpulFixture, asp: AsyncSimpul, first: str, approvals: list[str]
) -> None:
    """The case with the child depends on a wait keeping its position in the journal when it ends."""
    call = sp.task("photos")(scan).call(1)

    async def receive(job: RunningJob) -> None:
        await (job.achild("scan", call) if first == "child" else job.asleep("nap", 0))
        await job.await_signal("reply")

    async def ask(job: RunningJob) -> None:
        for approval in approvals:
            await job.await_signal(approval)
        await job.astep("ask", asp.job(job.topic, job.id).signal, "reply", 1)

    job = start(sp, lambda job: asyncio.gather(receive(job), ask(job)), asp)
    sp.drain()
    for approval in approvals:
        job.signal(approval, 1)
        sp.drain()
    assert job.status().state == "done"


def test_drain_without_movable_time_warns_once_and_only_of_its_own_children(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch, caplog: Log
) -> None:
    def call_plain_node(call: Call, *, timeout_s: float | None = None) -> Reply:
        if call.path == "/test/advance":
            raise NotFound
        return SimpulFixture._call(sp, call, timeout_s=timeout_s)

    monkeypatch.setattr(sp, "_call", call_plain_node)
    task = sp.task("photos")(scan)
    start(sp, lambda job: job.child("scan", task.options(delay=1000).call(1)))
    for _ in range(2):
        sp.drain()
        assert caplog.text.count("SIMPUL_MOVABLE_TIME=1") == 1


def test_family_of_one_topic_continues_after_an_import_under_another_name(sp: SimpulFixture) -> None:
    for topic in ("jobs", "renamed"):
        child = sp.task(topic)(scan).options(delay=10)
        sp.task(topic, name="main")(lambda child=child: current_job().child("scan", child.call(7)).photo)
    job = sp.enqueue("jobs", "main", keep=10**6)
    sp.drain()
    sp.topic("jobs").export_to(file := io.BytesIO())
    sp.topic("renamed").import_from(io.BytesIO(file.getvalue()))
    sp.topic("jobs").purge("delayed")
    sp.advance(10)
    sp.drain()
    assert sp.job("renamed", job.id).result(0) == 7


def test_purged_child_has_vanished(sp: SimpulFixture) -> None:
    child = sp.task("photos")(scan).options(delay=10**5)
    job = start(sp, lambda job: job.child("scan", child.call(1)))
    sp.drain()
    sp.topic("photos").purge("delayed")
    sp.advance(3600)
    with pytest.raises(JobFailed, match="has vanished"):
        sp.drain()
    assert job.status().state == "dead"


# -- cleanups


def test_cancel_runs_cleanups_in_reverse_and_cancels_children(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    child, undone = sp.task("photos")(scan).options(delay=1000), []

    @asp.task("jobs")
    async def undo(name: str) -> None:
        undone.append(name)

    async def body(job: RunningJob) -> None:
        await asyncio.gather(*(job.aon_failure(name, undo.call(name)) for name in "abc"))
        await job.achild("scan", child.call(1))

    job = start(sp, body, asp)
    sp.drain()
    assert (undone, len(sp.messages("photos"))) == ([], 1)
    job.cancel()
    sp.drain()
    assert (undone, sp.messages("photos")) == (["c", "b", "a"], [])


@pytest.mark.parametrize("source", ["schedule", "outbox"])
def test_job_of_a_schedule_or_the_outbox_cleans_up_once(sp: SimpulFixture, tmp_path: Path, source: str) -> None:
    undone, child = Flaky(0), sp.task("jobs")(scan)
    undo = sp.task("jobs")(undone.run)

    @sp.task("jobs", every=1000 if source == "schedule" else None)
    def main() -> None:
        current_job().on_failure("undo", undo.call())
        current_job().child("scan", child.call(-1))

    engine, metadata = create_engine(f"sqlite:///{tmp_path}/db"), MetaData()
    if source == "outbox":
        outbox = Outbox(sp, engine, metadata)
        metadata.create_all(engine)
        with engine.begin() as connection:
            outbox.enqueue(connection, main.call())
    sp.drain(retry=True)
    sp.advance(1000)
    sp.drain(retry=True)
    engine.dispose()
    assert (undone.calls, len(sp.messages("jobs", "dead"))) == (1, 2)


# -- errors and warnings


@pytest.mark.parametrize(
    ("body", "error"),
    [
        (lambda job, *_: job.retrying(0), "attempts: 0 is below 1"),
        (lambda job, *_: job.retrying(2.5), "not an integer"),
        (lambda job, *_: job.retrying(backoff=-1), "backoff: -1 is not between"),
        (lambda job, own, _: job.child("a", own), "is not a task call"),
        (lambda job, own, _: job.children("a", own.call(1)), "use job.child"),
        (lambda job, own, other: job.children("a", [own.call(1), other.call(1)]), "one topic"),
        (lambda job, own, _: job.child("a", own.options(key=job.key).call(1)), "wait for the parent forever"),
        (lambda job, own, _: job.child("a", own.options(id="x").call(1)), "id: is not possible for a child"),
        (lambda job, own, _: job.children("a", [own.call(200_000)] * 6), "children a cannot be stored.*references"),
        (lambda job, _, other: job.on_failure("a", other.call(1)), "has the topic of its job"),
        (lambda job, own, _: job.on_failure("a", own.options(delay=5).call(1)), "message.delay_ms"),
        (lambda job, own, _: [job.on_failure("a", own.call(size)) for size in (1, 2)], "used twice"),
    ],
)
def test_misuse_fails_the_job_with_a_clear_error(sp: SimpulFixture, body: Any, error: str) -> None:
    tasks = [sp.task(topic, name="text")(lambda size: "x" * size) for topic in ("jobs", "photos")]
    job = start(sp, lambda job: body(job, *tasks))
    sp.drain(retry=True)
    with pytest.raises(JobFailed, match=error):
        job.result(0)


@pytest.mark.parametrize(
    "feature",
    [
        lambda job: job.retrying().step("a", Flaky(1).run),
        lambda job: job.child("a", TaskCall("scan")),
        lambda job: job.on_failure("a", TaskCall("scan")),
    ],
)
def test_refused_write_gives_an_error_that_no_step_compensates(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch, feature: Any
) -> None:
    def refuse(call: Call, *, timeout_s: float | None = None) -> Reply:
        if "children" in call.path or "fail" in call.path:
            raise NotFound
        return SimpulFixture._call(sp, call, timeout_s=timeout_s)

    def body(job: RunningJob) -> None:
        with suppress(Exception):
            feature(job)
        job.step("refund", pytest.fail)

    monkeypatch.setattr(sp, "_call", refuse)
    start(sp, body)
    with pytest.raises(NotFound):
        sp.drain()


def test_after_a_cancel_a_step_is_skipped_and_a_cleanup_is_stored(sp: SimpulFixture) -> None:
    undone = Flaky(0)
    undo = sp.task("jobs")(undone.run)

    def body(job: RunningJob) -> None:
        try:
            sp.job(job.topic, job.id).cancel()
            raise cancelled(job.message)
        finally:
            job.on_failure("undo", undo.call())
            job.step("release", pytest.fail)

    job = start(sp, body)
    sp.drain()
    assert (job.status().state, undone.calls) == ("cancelled", 1)
