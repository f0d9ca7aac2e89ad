"""A job that newer code may have enqueued waits for its deploy. Any other invalid call is a dead letter at once."""

from collections.abc import Callable
from typing import Any

import pytest
from simpul import Job, JobFailed, JobPending
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.harness.support import wait_until

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

NEWER_CALLS = pytest.mark.parametrize(
    ("task", "args", "kwargs", "misfit"),
    [
        ("track", [7], {}, "unknown task track"),
        ("ship", [7], {"express": True}, "unexpected keyword argument 'express'"),
        ("ship", [7, True], {}, "too many positional arguments"),
    ],
)


def deploy(sp: SimpulFixture, name: str, function: Callable[..., Any]) -> None:
    sp._workers.clear()
    sp.task(sp.topic("orders", keep=86_400, max_deliveries=1), name=name)(function)


def ship(order: int) -> str:
    return "old"


def run_once(sp: SimpulFixture, job: Job[Any]) -> None:
    before = job.status().started_at

    def has_run() -> bool:
        status = job.status()
        return status.started_at != before and status.state != "inflight"

    with sp.running_workers():
        wait_until(has_run, "a run of the job")


@NEWER_CALLS
def test_unknown_task_or_argument_waits_visibly_without_an_attempt(
    sp: SimpulFixture, task, args, kwargs, misfit
) -> None:
    deploy(sp, "ship", ship)
    job = sp.enqueue("orders", task, args, kwargs)
    run_once(sp, job)
    with pytest.raises(JobPending, match=misfit) as pending:
        job.result(0)
    assert (job.status().attempts, job.status().error) == (0, pending.value.error)

    deploy(sp, task, lambda order, express=False: "new")
    sp.advance(60)
    sp.drain()
    assert job.result(0) == "new"


@pytest.mark.slow
@NEWER_CALLS
def test_unknown_task_or_argument_is_dead_an_hour_after_its_enqueue(
    sp: SimpulFixture, task, args, kwargs, misfit
) -> None:
    deploy(sp, "ship", ship)
    job = sp.enqueue("orders", task, args, kwargs)
    sp.advance(3600)
    run_once(sp, job)
    with pytest.raises(JobFailed, match=misfit):
        job.result(0)


@NEWER_CALLS
def test_drain_makes_an_unknown_call_a_dead_letter_at_once(sp: SimpulFixture, task, args, kwargs, misfit) -> None:
    deploy(sp, "ship", ship)
    job = sp.enqueue("orders", task, args, kwargs)
    sp.drain()
    with pytest.raises(JobFailed, match=misfit):
        job.result(0)


@pytest.mark.parametrize(("args", "reason"), [([], "missing a required argument"), (["seven"], "Expected `int`")])
def test_missing_or_invalid_argument_is_dead_at_once(sp: SimpulFixture, args: list[Any], reason: str) -> None:
    deploy(sp, "ship", ship)
    job = sp.enqueue("orders", "ship", args)
    run_once(sp, job)
    with pytest.raises(JobFailed, match=reason):
        job.result(0)
