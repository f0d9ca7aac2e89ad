"""What `sys.exit` and a group of exceptions do to a job and to its worker."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from simpul import AsyncSimpul, JobFailed, Reject, Retry, RunningJob, Simpul
from simpul.queue.failure import decision_of, failure_of
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.asyncio_internals

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp

PROGRAM = """
import asyncio, os, signal, sys
from simpul import AsyncSimpul

sp = AsyncSimpul(timeout=60)
topic = sp.topic(os.environ["TOPIC"], keep=600, max_deliveries=1)

@sp.task(topic, name="leave")
async def leave():
    sys.exit(3)

@sp.task(topic, name="leave_in_gather")
async def leave_in_gather():
    await asyncio.gather(leave(), asyncio.sleep(0))

@sp.task(topic, name="leave_in_group")
async def leave_in_group():
    async with asyncio.TaskGroup() as group:
        group.create_task(leave_in_gather())

@sp.task(topic, name="stop")
async def stop():
    signal.signal(signal.SIGUSR1, lambda *_: sys.exit(7))
    signal.raise_signal(signal.SIGUSR1)

if __name__ == "__main__":
    asyncio.run(sp.run_workers())
"""


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(signal, "SIGUSR1"), reason="needs POSIX signals")
@pytest.mark.parametrize("command", ["shop.py", "-m simpul worker shop", "-m simpul worker shop --processes 1"])
def test_exit_in_an_async_job_ends_only_that_job_unless_a_signal_handler_exits(
    command: str, movable_url: str, name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "shop.py").write_text(PROGRAM)
    env = os.environ | {"TOPIC": (topic := name()), "SIMPUL_URL": movable_url}
    exiting = ["leave"] if command == "shop.py" else ["leave", "leave_in_gather", "leave_in_group"]
    with (
        Simpul(movable_url) as client,
        subprocess.Popen([sys.executable, *command.split()], cwd=tmp_path, env=env) as worker,
    ):
        try:
            for task in exiting:
                with pytest.raises(JobFailed, match="SystemExit: 3"):
                    client.enqueue(topic, task, keep=600).result(DEADLINE_S)
            if "--processes" not in command:
                client.enqueue(topic, "stop")
                assert worker.wait(DEADLINE_S) == 7
        finally:
            worker.kill()


@pytest.mark.slow
def test_drain_raises_the_exit_of_an_async_job(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    start(sp, lambda _: sys.exit(3), asp)
    with pytest.raises(SystemExit):
        sp.drain()


async def raise_in_task_group(*errors: Exception) -> None:
    async def fail(error: Exception) -> None:
        raise error

    async with asyncio.TaskGroup() as group:
        for error in errors:
            group.create_task(fail(error))


@pytest.mark.slow
def test_rejects_in_a_task_group_make_a_dead_letter_and_hooks_see_the_group(
    sp: SimpulFixture, asp: AsyncSimpul
) -> None:
    @asp.around_job
    @contextmanager
    def hook(_: RunningJob) -> Iterator[None]:
        with pytest.raises(ExceptionGroup) as raised:
            yield
        raise raised.value

    job = start(sp, lambda _: raise_in_task_group(Reject("no card"), Reject("no address")), asp)
    sp.drain()
    status = job.status()
    assert (status.state, status.attempts, status.reason) == ("dead", 1, "no card; no address")


@pytest.mark.slow
@pytest.mark.parametrize("is_async", [False, True])
def test_retries_in_a_group_wait_for_the_longest_delay_without_using_an_attempt(
    sp: SimpulFixture, asp: AsyncSimpul, is_async: bool
) -> None:
    attempts = []

    def run(job: RunningJob) -> object:
        attempts.append(job.attempt)
        retrying = raise_in_task_group(Retry(60, count_attempt=False), Retry(6000, count_attempt=False))
        return retrying if is_async else asyncio.run(retrying)

    start(sp, run, asp if is_async else None)
    for seconds, expected in ((0, [1]), (3000, [1]), (3001, [1, 1])):
        sp.advance(seconds)
        sp.drain()
        assert attempts == expected


def test_retries_in_nested_groups_count_the_attempt_if_any_does() -> None:
    inner = ExceptionGroup("inner", [Retry(5, "busy", count_attempt=False)])
    decision = decision_of(ExceptionGroup("outer", [Retry(error="down"), inner]))
    assert isinstance(decision, Retry)
    assert (decision.delay, decision.count_attempt, decision.error) == (5, True, "down; busy")


@pytest.mark.parametrize("other", [Retry(1, "busy"), KeyError(7)])
def test_mixed_group_is_an_ordinary_error_that_names_its_leaves(other: Exception) -> None:
    group = ExceptionGroup("tasks", [Reject("no"), other])
    failure = failure_of(group)
    assert (decision_of(group), failure.is_rejected, failure.delay) == (None, False, None)
    assert failure.error == f"ExceptionGroup: tasks (2 sub-exceptions): Reject: no; {type(other).__name__}: {other}"
