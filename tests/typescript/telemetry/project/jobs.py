"""The tasks of jobs.mjs, in Python."""

import os
import signal
import subprocess
import sys
import time

import traced  # noqa: F401
from kinds import IS_ASYNC, TOPIC, as_handler, hang, job_call, sp
from opentelemetry import baggage, trace
from records import record
from simpul import Reject, Retry, current_job

topic = sp.topic(TOPIC, max_deliveries=1)
task = sp.task(topic)


class Declined(Exception):
    pass


def until_interrupted():
    while True:
        current_job().check()
        time.sleep(0.01)


@task
@as_handler
def ends(how):
    message = current_job().message
    errors = {
        "raises": Declined("no money"),
        "rejects": Reject("no money"),
        "retries": Retry(600, "no money"),
        "postpones": Retry(600, count_attempt=False),
        "exits": SystemExit(3),
    }
    if how in errors:
        raise errors[how]
    if how == "nacks":
        yield message.nack(600, error="no money")
    elif how == "nacks uncounted":
        yield message.nack(600, count_attempt=False)
    elif how == "buries":
        yield message.bury("no money")
    elif how == "sleeps":
        yield job_call("step", "outer", job_call, "sleep", "nap", 600)
    elif how == "is cancelled":
        yield job_call("step", "work", hang if IS_ASYNC else until_interrupted)
    elif how == "is stopped":
        yield job_call("step", "work", hang)
    elif how == "is stopped with a command":
        subprocess.Popen(["sleep", "600"])
        yield job_call("step", "work", until_interrupted)
    elif how == "dies":
        os.kill(os.getpid(), signal.SIGKILL)
    elif how == "forks":
        if (pid := os.fork()) == 0:
            sys.exit(0)
        os.waitpid(pid, 0)


@sp.task(sp.topic(f"{TOPIC}-limited", max_deliveries=1), time_limit=1)
@as_handler
def hangs():
    yield job_call("step", "work", hang)


@task
@as_handler
def upsets_tracing():
    return (yield job_call("step", "work", str, "done"))


@task
@as_handler
def has_steps():
    calls = []

    def flaky():
        calls.append(trace.get_tracer("shop").start_span("query").end())
        if len(calls) == 1:
            raise Declined("busy")

    yield job_call("step", "flaky", flaky, job=current_job().retrying(backoff=0))
    yield job_call("on_failure", "undo", reads_baggage.call())
    yield job_call("child", "child", reads_baggage.call())
    yield job_call("step", "last", str)


@task
@as_handler
def reads_baggage():
    yield job_call("step", "read", str)
    return dict(baggage.get_all())


@task
@as_handler
def publishes(role, padding):
    """Returns the names of the headers that a child or a cleanup gets beside `padding`."""
    call = lists_headers.options(headers={"padding": "x" * padding}).call()
    yield job_call("child" if role == "child" else "on_failure", "it", call)
    raise Reject("to start the cleanup")


@task
@as_handler
def lists_headers():
    job = current_job()
    record("note", of=job.headers.get("parent-id") or job.headers["cleanup-of"], headers=list(job.headers))
    yield job_call("step", "note", str)


@sp.topic(f"{TOPIC}-bulk", subscription="audit").bulk_worker(max=150, linger=60)
@as_handler
def audit(messages):
    yield messages[1].nack(600, count_attempt=False)
    yield messages[2].bury("no money")
