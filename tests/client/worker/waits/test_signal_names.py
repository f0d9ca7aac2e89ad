"""A name that `signal` and `wait_for` accept works in every call of a job."""

from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from typing import Any

import pytest
from simpul import RunningJob
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


class SafeString(str):
    __slots__ = ()


def enum_member(text: str) -> Any:
    """An f-string formats it as "Event.MEMBER"."""
    return Enum("Event", {"MEMBER": text}, type=str)(text)


def longest(text: str) -> str:
    return text.rjust(12) + "ä" * 250


@pytest.mark.parametrize("name", [enum_member, SafeString, longest])
def test_name_works_in_every_call(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, name: Callable[[str], str]
) -> None:
    echo = sp.task("jobs", name="echo")(lambda value: value)

    def call_all(job: RunningJob) -> list[Any]:
        job.on_failure(name("undo"), echo.call(0))
        results = [
            job.step(name("step"), int, 1),
            job.retrying().step(name("retry"), int, 2),
            job.child(name("child"), echo.call(3)),
            job.wait_for(name("paid")),
            job.wait_for_any([name("yes"), name("no")]).data,
            job.wait_for_any([name("again")], name=name("round")).data,
            job.receive(name("item")),
            job.receive(str.__str__(name("item"))),
        ]
        job.sleep(name("sleep"), 60)
        return results

    job = start(sp, call_all)
    for data, signal in enumerate(["paid", "yes", "again"], 4):
        job.signal(name(signal), data)
    for data in (7, 8):
        job.send(name("item"), data)
        sp.drain()
    sp.advance(61)
    sp.drain()
    assert (job.result(0), caplog.messages) == ([1, 2, 3, 4, 5, 6, 7, 8], [])


def test_receive_replays_the_timeout_that_0_11_0_stored_for_an_enum_member(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture
) -> None:
    is_upgraded = False

    def poll(job: RunningJob) -> Any:
        with suppress(TimeoutError):
            return job.receive(enum_member("item") if is_upgraded else "Event.MEMBER", 60)
        job.sleep("pause", 60)
        return ["timed out", job.receive(enum_member("item"))]

    job = start(sp, poll)
    for _ in range(2):
        sp.drain()
        sp.advance(61)
    is_upgraded = True
    job.send("item", "tea")
    sp.drain()
    assert (job.result(0), caplog.messages) == (["timed out", "tea"], [])
