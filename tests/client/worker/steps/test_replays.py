"""A replay gets what the first run got, and one that goes another way says so."""

import asyncio
import re
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob, StepFailed, TaskCall
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import Flaky, scan, start

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]
Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
Body = Callable[[Any], Any]
SCANS = [TaskCall("scan", [1]), TaskCall("scan", [-1])]
KINDS: dict[str, Body] = {
    "result": lambda job: job.step("result", scan, 1),
    "untyped": lambda job: job.step("untyped", lambda: {"1": (2.0, {3})}),
    "recovered": lambda job: job.retrying(backoff=0).step("recovered", Flaky(1).run),
    "failure": lambda job: job.retrying(2, backoff=0).step("failure", Flaky(2).run),
    "sleep": lambda job: job.sleep("sleep", 0),
    "signal": lambda job: job.wait_for("signal"),
    "timeout": lambda job: job.wait_for("timeout", 0),
    "any": lambda job: job.wait_for_any(["other", "first"], name="any"),
    "none": lambda job: job.wait_for_any(["other"], 0, name="none"),
    "child": lambda job: job.child("child", SCANS[0]),
    "failed child": lambda job: job.child("failed child", SCANS[1]),
    "children": lambda job: job.children("children", SCANS, return_failures=True),
}


class AsyncMethods:
    """Gives the async methods of a job the names of the blocking ones."""

    def __init__(self, job: Any) -> None:
        self._job = job

    def retrying(self, *args: Any, **kwargs: Any) -> "AsyncMethods":
        return AsyncMethods(self._job.retrying(*args, **kwargs))

    def __getattr__(self, name: str) -> Any:
        return getattr(
            self._job, {"wait_for": "await_signal", "wait_for_any": "await_any_signal"}.get(name, f"a{name}")
        )


def run_twice(sp: SimpulFixture, first: Body, replay: Body, asp: AsyncSimpul | None = None) -> None:
    """Runs `first` until it has returned, and `replay` after a wait."""

    def run(job: RunningJob) -> None:
        body(job)
        job.wait_for("deployed")

    async def run_async(job: RunningJob) -> None:
        await body(job)
        await job.await_signal("deployed")

    async def scan_async(photo: int) -> Any:
        return scan(photo)

    if asp:
        asp.task("jobs", name="scan")(scan_async)
    else:
        sp.task("jobs")(scan)
    body, job = first, start(sp, run_async if asp else run, asp)
    for name in ("signal", "first"):
        job.signal(name, {"by": [1.0, None]})
    sp.drain()
    body = replay
    job.signal("deployed")
    sp.drain()
    job.result(0)


def every_kind(job: RunningJob) -> None:
    for call in KINDS.values():
        with suppress(Exception):
            call(job)


def unasked(caplog: Log) -> list[list[str]]:
    return [re.findall("'(.+?)'", message) for message in caplog.messages if "never asked for" in message]


@pytest.mark.parametrize("is_async", [False, True])
def test_every_kind_of_step_has_the_same_outcome_in_a_replay(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, is_async: bool
) -> None:
    outcomes: dict[str, list[str]] = {name: [] for name in KINDS}

    async def observe(job: RunningJob) -> None:
        for name, call in KINDS.items():
            try:
                outcome = await call(AsyncMethods(job)) if is_async else call(job)
            except Exception as error:
                cause = None if isinstance(error, StepFailed) else error.__cause__
                outcome = error, str(error), sorted(vars(error).items()), cause, error.__context__
            outcomes[name].append(repr(outcome))

    body: Body = observe if is_async else lambda job: asyncio.run(observe(job))
    run_twice(sp, body, body, asp if is_async else None)
    assert {name: seen for name, seen in outcomes.items() if len(seen) < 2 or len(set(seen)) > 1} == {}
    assert not unasked(caplog)


def test_removed_steps_of_every_kind_are_named(sp: SimpulFixture, caplog: Log) -> None:
    run_twice(sp, every_kind, lambda _: None)
    assert unasked(caplog) == [list(KINDS)]


def test_renamed_step_is_named_and_nested_steps_are_not(sp: SimpulFixture, caplog: Log) -> None:
    def order(name: str) -> Body:
        return lambda job: (job.step(name, int), job.step("outer", every_kind, job))

    run_twice(sp, order("charge"), order("pay"))
    assert unasked(caplog) == [["charge"]]


def test_renamed_step_is_named_if_it_was_stored_beside_a_nested_one(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log
) -> None:
    def order(name: str) -> Body:
        return lambda job: asyncio.gather(job.astep("outer", lambda: job.astep("inner", int)), job.astep(name, int))

    run_twice(sp, order("charge"), order("pay"), asp)
    assert unasked(caplog) == [["charge"]]


def test_branch_on_the_cause_of_a_step_failure_is_reported(sp: SimpulFixture, caplog: Log) -> None:
    def ship(job: RunningJob) -> None:
        try:
            KINDS["failure"](job)
        except StepFailed as failure:
            job.step("other carrier" if failure.__cause__ else "refund", int)

    run_twice(sp, ship, ship)
    assert unasked(caplog) == [["other carrier"]]


@pytest.mark.parametrize("cancels", [False, True])
def test_race_loser_that_got_further_in_an_earlier_run_is_not_reported(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, cancels: bool
) -> None:
    async def race(job: Any) -> None:
        async def lose() -> None:
            for number in range(5):
                await job.astep(f"slow {number}", int)

        winner, loser = map(asyncio.create_task, (job.astep("fast", int), lose()))
        await winner
        if job.attempt == 1:
            await loser
            raise ConnectionError
        if cancels:
            loser.cancel()

    job = start(sp, race, asp)
    sp.drain(retry=True)
    assert (job.status().state, unasked(caplog)) == ("done", [])


def test_race_loser_whose_thread_has_not_started_is_not_reported(sp: SimpulFixture, caplog: Log) -> None:
    with ThreadPoolExecutor(1) as pool:

        def in_threads(*names: str) -> Body:
            return lambda job: [pool.submit(job.step, name, int).result() for name in names]

        run_twice(sp, in_threads("a", "b"), in_threads("b"))
    assert not unasked(caplog)


@pytest.mark.parametrize(
    "wait", [lambda job: job.wait_for("approved", 0), lambda job: job.wait_for_any(["approved"], 0)]
)
def test_error_for_a_repeated_wait_shows_how_to_keep_the_name_of_the_signal(sp: SimpulFixture, wait: Body) -> None:
    def remind(job: RunningJob) -> None:
        for _ in range(2):
            with suppress(TimeoutError):
                wait(job)

    start(sp, remind)
    with pytest.raises(ValueError, match=re.escape("wait_for_any(['approved'], timeout, name=")):
        sp.drain()
