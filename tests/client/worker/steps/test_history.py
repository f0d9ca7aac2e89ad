"""A job's status lists its failed attempts, those of its steps, and its signals."""

import io
import json

import pytest
from click.testing import CliRunner
from simpul import RunningJob
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import Flaky, start

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def failing(count: int):
    errors = [OSError(f"outage {number}") for number in range(count, 0, -1)]

    def call() -> None:
        if errors:
            raise errors.pop()

    return call


def summary(job) -> list[tuple]:
    return [(event.kind, event.name, event.attempt, event.error, event.is_overcome) for event in job.status().history]


def test_job_without_steps_lists_each_failed_attempt(sp: SimpulFixture) -> None:
    call = failing(2)
    job = start(sp, lambda _: call())
    sp.drain(pauses=True)
    assert summary(job) == [("attempt", None, number, f"OSError: outage {number}", True) for number in (1, 2)]


def test_job_that_never_fails_stores_no_history(sp: SimpulFixture) -> None:
    job = start(sp, lambda _: None)
    sp.drain(pauses=True)
    assert job.status().history == []


def test_history_has_steps_and_signals_and_survives_an_import(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    charge, ship = failing(2), failing(1)

    def fulfil(job: RunningJob) -> None:
        job.retrying(attempts=3, backoff=60).step("charge", charge)
        job.wait_for("packed")
        job.retrying(attempts=3, backoff=60).step("ship", ship)

    job = start(sp, fulfil)
    sp.drain(pauses=True)
    sp.advance(1)
    job.signal("packed", 7)
    sp.advance(1)
    sp.drain()
    expected = [
        ("step", "charge", 1, "OSError: outage 1", True),
        ("step", "charge", 2, "OSError: outage 2", True),
        ("signal", "packed", None, None, False),
        ("step", "ship", 1, "OSError: outage 1", False),
    ]
    assert summary(job) == expected

    file = io.BytesIO()
    sp.topic("jobs").export_to(file)
    sp.topic("copy").import_from(io.BytesIO(file.getvalue()))
    assert summary(sp.job("copy", job.id)) == expected

    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    lines = CliRunner().invoke(cli, ["queue", "find", "jobs", job.id]).stdout.splitlines()
    assert ["(overcome)" in line for line in lines if "OSError" in line] == [True, True, False]
    shown = json.loads(CliRunner().invoke(cli, ["queue", "find", "jobs", job.id, "--json"]).stdout)
    assert [event["kind"] for event in shown["history"]] == ["step", "step", "signal", "step"]


def test_history_keeps_the_last_twenty_failures(sp: SimpulFixture) -> None:
    call = failing(25)
    job = start(sp, lambda job: job.retrying(attempts=30, backoff=0).step("charge", call))
    sp.drain(pauses=True)
    assert [event.attempt for event in job.status().history] == list(range(6, 26))


def test_error_of_a_step_keeps_its_quotes_and_line_breaks(sp: SimpulFixture) -> None:
    flaky = Flaky(1, lambda: OSError('"C:\\new", "é"\nface\0end'))
    job = start(sp, lambda job: job.retrying(attempts=2, backoff=0).step("scan", flaky.run))
    sp.drain(pauses=True)
    assert job.status().history[0].error == 'OSError: "C:\\new", "é"\nface end'
