"""A replay enters the handler of an error whose class exists only once that handler reads it, as with boto3."""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError
from simpul import AsyncSimpul, RunningJob
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import HOUR_S, Ledger, pass_hours, stored_journal
from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import START_MOST_S

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
SECRET = "hunter4242"
Body = Callable[[RunningJob, Any, Ledger], object]


def no_such_key(request: Request) -> bytes:
    echo = f"<CanonicalRequest>{request.headers['X-Amz-Security-Token']}</CanonicalRequest>"
    body = f"<Error><Code>NoSuchKey</Code><Message>No label.</Message>{echo}</Error>"
    return response(body.encode(), status="404 Not Found")


@pytest.fixture(autouse=True)
def s3_server(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    with ScriptedServer(no_such_key) as server:
        monkeypatch.setenv("AWS_ENDPOINT_URL", server.url)
        monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        monkeypatch.setenv("AWS_DEFAULT_REGION", "eu-west-1")
        for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"):
            monkeypatch.setenv(name, SECRET)
        yield


def new_client() -> Any:
    """Each session defines its own error classes, as a new process does."""
    return boto3.Session().client("s3", endpoint_url=os.environ["AWS_ENDPOINT_URL"])


def get_label(job: RunningJob, s3: Any) -> None:
    job.step("label", lambda: s3.get_object(Bucket="labels", Key="7"))


def choose(job: RunningJob, s3: Any, ledger: Ledger) -> str:
    try:
        get_label(job, s3)
    except s3.exceptions.NoSuchKey:
        job.step("refund", ledger.do, "refund")
        return "refund"
    except ClientError:
        return "ship"
    raise AssertionError


def with_general_handler(job: RunningJob, s3: Any, ledger: Ledger) -> None:
    if choose(job, s3, ledger) == "ship":
        job.step("ship", ledger.do, "ship")


def without_general_handler(job: RunningJob, s3: Any, ledger: Ledger) -> None:
    try:
        get_label(job, s3)
    except s3.exceptions.NoSuchKey:
        job.step("refund", ledger.do, "refund")


def after_step_in_finally(job: RunningJob, s3: Any, ledger: Ledger) -> None:
    effect = "ship"
    with suppress(ClientError):
        try:
            try:
                get_label(job, s3)
            finally:
                job.step("audit", int)
        except s3.exceptions.NoSuchKey:
            effect = "refund"
    job.step(effect, ledger.do, effect)


def inside_step(job: RunningJob, s3: Any, ledger: Ledger) -> None:
    def decide() -> str:
        if (choice := choose(job, s3, ledger)) == "refund":
            job.sleep("inner", HOUR_S)
        return choice

    if job.step("decide", decide) == "ship":
        job.step("ship", ledger.do, "ship")


BODIES = [with_general_handler, without_general_handler, after_step_in_finally, inside_step]


@pytest.mark.parametrize("body", BODIES)
def test_new_worker_enters_the_handler_of_a_boto3_error(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, body: Body
) -> None:
    ledger, clients = Ledger(), [new_client()]
    job = start(sp, lambda job: (body(job, clients[-1], ledger), job.sleep("rest", HOUR_S)))
    sp.drain()
    stored = stored_journal(job)
    assert ("NoSuchKey" in stored, SECRET in stored) == (True, False)
    clients.append(new_client())
    pass_hours(sp, 2)
    assert (ledger, job.status().state, caplog.messages) == (["refund"], "done", [])


def test_handler_that_a_new_worker_enters_by_mistake_enqueues_nothing(sp: SimpulFixture) -> None:
    ledger, clients = Ledger(), [new_client()]
    ship = sp.task("jobs", name="ship")(lambda: ledger.do("ship"))

    def body(job: RunningJob) -> None:
        if choose(job, clients[-1], ledger) == "ship":
            ship.enqueue()
        job.sleep("rest", HOUR_S)

    job = start(sp, body)
    sp.drain()
    clients.append(new_client())
    pass_hours(sp)
    assert (ledger, job.status().state) == (["refund"], "done")


def test_new_async_worker_enters_the_handler_of_a_boto3_error(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    ledger, clients = Ledger(), [new_client()]

    async def body(job: RunningJob) -> None:
        s3 = clients[-1]
        try:
            await job.astep("label", lambda: s3.get_object(Bucket="labels", Key="7"))
        except s3.exceptions.NoSuchKey:
            await job.astep("refund", ledger.ado, "refund")
        except ClientError:
            await job.astep("ship", ledger.ado, "ship")
        await job.asleep("rest", HOUR_S)

    job = start(sp, body, asp)
    sp.drain()
    clients.append(new_client())
    pass_hours(sp)
    assert (ledger, job.status().state) == (["refund"], "done")


@pytest.mark.parametrize("body", BODIES)
def test_job_with_a_session_for_each_run_waits_and_ends_with_a_shared_one(sp: SimpulFixture, body: Body) -> None:
    ledger, get_client = Ledger(), [new_client]
    job = start(sp, lambda job: (body(job, get_client[-1](), ledger), job.sleep("rest", HOUR_S)))
    pass_hours(sp)
    status = job.status()
    assert (ledger, status.state) == (["refund"], "delayed")
    assert "one boto3 session" in str(status.error)
    shared = new_client()
    get_client.append(lambda: shared)
    pass_hours(sp, 2)
    assert (ledger, job.status().state) == (["refund"], "done")


def test_job_with_a_session_for_each_run_ends_if_it_catches_the_base_class(sp: SimpulFixture) -> None:
    ledger = Ledger()

    def body(job: RunningJob) -> None:
        s3 = new_client()
        try:
            get_label(job, s3)
        except s3.exceptions.NoSuchBucket:
            job.step("ship", ledger.do, "ship")
        except ClientError as error:
            job.step("refund", ledger.do, error.response["Error"]["Code"])
        job.sleep("rest", HOUR_S)
        job.step("close", ledger.do, "close")

    job = start(sp, body)
    pass_hours(sp)
    assert (ledger, job.status().state) == (["NoSuchKey", "close"], "done")


WORKER = """
import os, sys
import boto3
from simpul import Simpul, current_job

sp, s3 = Simpul(sys.argv[1], timeout=60), boto3.client("s3", endpoint_url=os.environ["AWS_ENDPOINT_URL"])

@sp.task(sys.argv[2], name="order")
def order():
    job = current_job()
    try:
        job.step("label", s3.get_object, Bucket="labels", Key="7")
    except s3.exceptions.NoSuchKey:
        job.step("refund", print, "refund")
    except Exception:
        job.step("ship", print, "ship")
    job.wait_for("closed")
    job.step("close", print, "close")

job = order.options(id="order-7").enqueue()
if sys.argv[3] == "finish":
    job.signal("closed")
sp.run_workers(burst=True)
"""


def test_one_delivery_to_a_new_process_finishes_the_job(movable_url: str) -> None:
    printed = []
    for phase in ("begin", "finish"):
        command = [sys.executable, "-P", "-c", WORKER, movable_url, f"late-classes-{os.getpid()}", phase]
        ended = subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=START_MOST_S * 2, check=True)
        printed.append(ended.stdout.split())
    assert printed == [["refund"], ["close"]]
