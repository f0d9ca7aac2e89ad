"""A program with tenants and Sentry, which test_job_context.py runs in each kind of worker."""

import json
import logging
import os
import signal
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar
from pathlib import Path

import sentry_sdk
from sentry_sdk.integrations.logging import LoggingIntegration
from simpul import AsyncSimpul, Reject, Simpul, around_every_job, current_job

sp, asp = Simpul(), AsyncSimpul()
trail: ContextVar[tuple[str, ...]] = ContextVar("trail")
trail.set(("start",))
request_id: ContextVar[str] = ContextVar("request_id")


class EventFile(sentry_sdk.Transport):
    def capture_envelope(self, envelope) -> None:
        if event := envelope.get_event():
            with Path(os.environ["EVENTS"]).open("a") as file:
                file.write(json.dumps(event) + "\n")


sentry_sdk.init(
    "http://key@127.0.0.1:1/1",
    transport=EventFile,
    integrations=[LoggingIntegration(event_level=logging.ERROR)],
    auto_enabling_integrations=False,
)


class TrailFile(logging.Handler):
    """Writes the context in which each record of a failure is logged."""

    def emit(self, record: logging.LogRecord) -> None:
        with Path(os.environ["EVENTS"]).with_suffix(".log").open("a") as file:
            file.write(json.dumps([record.getMessage(), request_id.get(None)]) + "\n")


logging.getLogger("simpul").addHandler(TrailFile())
logging.getLogger("simpul").setLevel(logging.INFO)


def note(step: str) -> tuple[str, ...]:
    """Never resets the variable, so it would leak into the next job."""
    trail.set((*trail.get(), step))
    return trail.get()


@sp.around_job
@asp.around_job
@contextmanager
def use_tenant(job):
    note(job.headers["tenant"])
    token = request_id.set(job.id)
    try:
        yield
    finally:
        request_id.reset(token)


@asp.around_job
@asynccontextmanager
async def async_hook(job):
    note("async")
    yield


@around_every_job
@contextmanager
def framework_hook(job):
    note(f"framework {job.task}")
    yield


class CardDeclined(Exception):
    def __init__(self, *, card: int) -> None:  # pickle cannot restore this
        super().__init__(f"card {card}")


def charge(how: str) -> list[str]:
    try:
        if how != "works":
            raise CardDeclined(card=7) from KeyError("limit")
    except CardDeclined as error:
        if how == "dies":
            os.kill(os.getpid(), signal.SIGKILL)
        if how == "rejects":
            raise Reject("no money") from error
        raise
    return list(note(f"attempt {current_job().attempt}"))


async def charge_async(how: str) -> list[str]:
    return charge(how)


topic = os.environ["TOPIC"]
sp.task(sp.topic(topic, max_deliveries=2, backoff=0.01))(charge)
asp.task(asp.topic(f"{topic}-async", max_deliveries=2, backoff=0.01), name="charge")(charge_async)

if __name__ == "__main__":
    from simpul.testing import SimpulFixture

    SimpulFixture().drain(retry=True)
    assert trail.get() == ("start",)
