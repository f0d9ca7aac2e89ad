"""What a job raises reaches the worker unchanged, and Sentry only if it is an error."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass
from typing import Any

import pytest
import sentry_sdk
from opentelemetry.sdk.trace import TracerProvider
from sentry_sdk.integrations.asyncio import AsyncioIntegration, patch_asyncio
from simpul import AsyncSimpul, JobFailed, Reject, Retry, RunningJob, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@dataclass(frozen=True)
class Declined(Exception):
    card: int


def charge() -> Any:
    raise Declined(7)


@contextmanager
def hook(_: RunningJob) -> Iterator[None]:
    yield


@asynccontextmanager
async def async_hook(_: RunningJob) -> AsyncIterator[None]:
    yield


@pytest.mark.parametrize("is_async", [False, True])
def test_frozen_exception_passes_steps_hooks_spans_and_the_job_log_unchanged(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture, is_async: bool
) -> None:
    caplog.set_level(logging.DEBUG, "simpul.jobs")
    sp.around_job(hook)
    asp.around_job(hook)
    asp.around_job(async_hook)
    job = start(sp, lambda job: (job.astep if is_async else job.step)("charge", charge), asp if is_async else None)
    with TracerProvider().get_tracer("test").start_as_current_span("drain"), pytest.raises(Declined):
        sp.drain()
    assert job.status().error == "Declined: 7"


def test_sentry_gets_no_unhandled_event_for_retry_and_reject(urls: list[str], name: Callable[[], str]) -> None:
    events: list[Any] = []

    async def fail() -> None:
        raise [Retry(0), KeyError("bug"), Reject("no")][current_job().attempt - 1]

    async def run_worker() -> None:
        patch_asyncio()
        async with AsyncSimpul(urls, timeout=DEADLINE_S) as client:
            job = await client.task(client.topic(name(), backoff=0.001), keep=600)(fail).enqueue()
            async with client.running_workers():
                with pytest.raises(JobFailed):
                    await job.result(DEADLINE_S)

    sentry = sentry_sdk.Client(
        integrations=[AsyncioIntegration()],
        default_integrations=False,
        dsn="",
        before_send=lambda event, _: events.append(event),
    )
    with sentry_sdk.new_scope() as scope:
        scope.set_client(sentry)
        asyncio.run(run_worker())
    assert [event["exception"]["values"][-1]["type"] for event in events] == ["KeyError"]
