"""The TypeScript guide's recipes, in projects that set up their SDK in a file which Node loads first."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.support import DEADLINE_S, START_MOST_S
from tests.typescript.dependencies import installed
from tests.typescript.package import built
from tests.typescript.telemetry.collector import Collector
from tests.typescript.telemetry.programs import Programs

pytestmark = pytest.mark.slow

SENTRY_SETUPS = [
    ("--import", "./launched/sentry.mjs"),
    pytest.param("--require", "./launched/sentry.cjs", marks=pytest.mark.release),
]
REGISTER = "@opentelemetry/auto-instrumentations-node/register"


@pytest.fixture
def instrumented(project: Path, url: str, tmp_path: Path) -> Iterator[Programs]:
    """A project with OpenTelemetry's automatic instrumentation, which is too large for CI to install."""
    packages = installed(Path(__file__).with_name("auto-instrumentation")) / "node_modules"
    folder = tmp_path / "project"
    shutil.copytree(project, folder, ignore=shutil.ignore_patterns("node_modules"))
    (folder / "node_modules").mkdir()
    (folder / "node_modules" / "@opentelemetry").symlink_to(packages / "@opentelemetry")
    (folder / "node_modules" / "simpul").symlink_to(built())
    with Simpul(url, timeout=DEADLINE_S) as sp, Programs(sp, folder, tmp_path / "records") as running:
        yield running


def report_dead_letters(programs: Programs, collector: Collector, *options: str, **variables: str) -> dict[str, str]:
    """Runs three failing jobs, and returns the trace id of each one's error, by the job's id."""
    jobs = [programs.enqueue("fails", how) for how in ("raises", "raises", "hangs")]
    worker = programs.start("node", *options, "launched/failing.mjs", **collector.variables, **variables)
    assert worker.wait(START_MOST_S) == 0
    errors = collector.sentry_errors()
    assert sorted(error["user"]["id"] for error in errors) == sorted(job.id for job in jobs)
    return {error["user"]["id"]: error["contexts"]["trace"]["trace_id"] for error in errors}


@pytest.mark.parametrize(("flag", "setup"), SENTRY_SETUPS)
def test_sentry_error_is_in_the_trace_of_its_job(programs: Programs, collector: Collector, flag, setup) -> None:
    traces = report_dead_letters(programs, collector, flag, setup, SETUP="enableOpenTelemetrySetup")
    spans = [span for span in collector.sentry_spans() if span["name"] == f"process {programs.topic}"]
    assert traces == {span["attributes"]["messaging.message.id"]["value"]: span["trace_id"] for span in spans}
    assert len(set(traces.values())) == len(traces)


@pytest.mark.release
def test_sentry_gets_errors_but_no_job_spans_by_default(programs: Programs, collector: Collector) -> None:
    report_dead_letters(programs, collector, "--import", "./launched/sentry.mjs", SETUP="default")
    assert [span for span in collector.sentry_spans() if programs.topic in span["name"]] == []


@pytest.mark.release
def test_sentry_error_is_in_the_trace_of_the_projects_own_provider(programs: Programs, collector: Collector) -> None:
    options = "--import", "./traced.mjs", "--import", "./launched/sentry.mjs"
    traces = report_dead_letters(programs, collector, *options, SETUP="openTelemetryIntegration")
    spans = programs.records("end", name=f"process {programs.topic}")
    assert traces == {span["messaging.message.id"]: span["trace"] for span in spans}


@pytest.mark.release
@pytest.mark.parametrize(
    ("flag", "setup", "advice", "lost"),
    [
        ("--import", "./launched/instrumentation.cjs", "shut down last", None),
        ("--require", "./launched/instrumentation.cjs", "shut down last", None),
        ("--import", "./launched/instrumentation.cjs", "", "job"),
        ("--import", REGISTER, "remove listeners", None),
        ("--require", REGISTER, "remove listeners", None),
        ("--require", REGISTER, "", "span"),
    ],
)
def test_job_that_runs_at_sigterm_finishes_with_its_span_only_with_the_guides_advice(
    instrumented: Programs, collector: Collector, *, flag, setup, advice, lost
) -> None:
    instrumented.enqueue("outlasts_sigterm")
    worker = instrumented.start("node", flag, setup, "launched/stopping.mjs", ADVICE=advice, **collector.variables)
    instrumented.wait_for("note", state="started")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0
    assert bool(instrumented.records("note", state="finished")) == (lost != "job")
    assert (f"process {instrumented.topic}" in [span["name"] for span in collector.otlp_spans()]) == (lost is None)


@pytest.mark.release
def test_worker_exits_with_0_if_the_collector_refuses_the_last_spans(
    instrumented: Programs, collector: Collector
) -> None:
    collector.status = 401
    instrumented.enqueue("outlasts_sigterm")
    command = "node", "--import", "./launched/instrumentation.cjs", "launched/stopping.mjs"
    worker = instrumented.start(*command, ADVICE="shut down last", **collector.variables)
    instrumented.wait_for("note", state="started")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0


@pytest.mark.release
def test_polls_do_not_join_the_span_in_which_a_worker_is_created(instrumented: Programs, collector: Collector) -> None:
    instrumented.enqueue("returns")
    command = "node", "--require", REGISTER, "launched/in-request.mjs"
    assert instrumented.start(*command, **collector.variables).wait(START_MOST_S) == 0
    spans = collector.otlp_spans()
    (request,) = [span for span in spans if span["name"] == "request"]
    polls = [span for span in spans if "/queue/consume" in str(span["attributes"])]
    assert {span["traceId"] == request["traceId"] for span in polls} == {False}
