"""Hooks, the context of a job, and what Sentry receives, in threads, async code, child processes and `drain()`."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from simpul import JobFailed, Simpul

from tests.harness.support import DEADLINE_S

WORKER = ["-m", "simpul", "worker", "hooked_program"]
COMMANDS = {"in process": WORKER, "children": [*WORKER, "--processes", "1"], "drain": ["hooked_program.py"]}


@pytest.mark.slow
@pytest.mark.parametrize("mode", COMMANDS)
def test_jobs_run_inside_the_hooks_in_a_fresh_context_and_dead_letters_reach_sentry(
    sp: Simpul, urls: list[str], name, tmp_path: Path, mode: str
) -> None:
    topic, events = name(), tmp_path / "events"
    trails, failing = {}, []
    for own, hooks in ((topic, []), (f"{topic}-async", ["async"])):
        for how, tenant in (("works", "ada"), ("raises", "bob"), ("rejects", "cy"), ("works", "dee")):
            job = sp.enqueue(own, "charge", [how], keep=60, headers={"tenant": tenant})
            if how == "works":
                trails[job] = ["start", "framework charge", tenant, *hooks, "attempt 1"]
            else:
                failing.append(job)
    special = {"children": ("charge", ["dies"]), "drain": ("unknown", [])}.get(mode)
    extra = [sp.enqueue(topic, *special, keep=60, headers={"tenant": "eve"})] if special else []

    env = {**os.environ, "TOPIC": topic, "EVENTS": str(events), "SIMPUL_URL": ",".join(urls)}
    with subprocess.Popen([sys.executable, *COMMANDS[mode]], cwd=Path(__file__).parent, env=env) as worker:
        try:
            assert {job: job.result(DEADLINE_S) for job in trails} == trails
            for job in failing + extra:
                with pytest.raises(JobFailed):
                    job.result(DEADLINE_S)
        finally:
            if mode != "drain":
                worker.terminate()
    assert worker.returncode == 0

    reported = [json.loads(line) for line in events.read_text().splitlines()]
    assert len(reported) == len(failing + extra)
    exceptions_of = {
        job: next(event["exception"]["values"] for event in reported if job.id in event["logentry"]["params"][0])
        for job in failing + extra
    }
    for job in failing:
        cause, error = exceptions_of[job]
        assert (cause["type"], error["type"], error["value"]) == ("KeyError", "CardDeclined", "card 7")
        frame = error["stacktrace"]["frames"][-1]
        assert (frame["function"], frame["context_line"].split()[:2]) == ("charge", ["raise", "CardDeclined(card=7)"])
        records = map(json.loads, events.with_suffix(".log").read_text().splitlines())
        contexts = [request_id for text, request_id in records if f"(id {job.id}," in text]
        assert set(contexts) == {job.id}, "failed attempts and the dead letter are logged in the job's context"
    if mode == "children":
        assert "killed by SIGKILL" in exceptions_of[extra[0]][-1]["value"]
    if mode == "drain":
        assert (exceptions_of[extra[0]][-1]["type"], extra[0].status().attempts) == ("UnknownTask", 1)


THREAD_LOCAL = """
import contextvars, os, signal, sys
from simpul import Simpul

# With asgiref 3.9, every thread that inherits the variable of a `Local` shares its data.
variables = [contextvars.ContextVar(name, default=None) for name in ("tenant", "asgiref.local")]
for variable in variables:
    variable.set("start")
sp = Simpul(sys.argv[1])

@sp.task(sys.argv[2])
def show():
    print(*(variable.get() for variable in variables))
    os.kill(os.getpid(), signal.SIGTERM)

show.enqueue()
sp.run_workers()
"""


def test_threads_of_a_worker_do_not_share_the_thread_locals_of_django(urls: list[str], name) -> None:
    command = [sys.executable, "-c", THREAD_LOCAL, urls[0], name()]
    assert subprocess.check_output(command, text=True, timeout=DEADLINE_S) == "start None\n"
