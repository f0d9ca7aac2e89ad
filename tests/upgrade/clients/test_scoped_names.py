"""Workers of 0.19.0 and new ones take turns with one job, whose calls they may name differently."""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from tests.harness.nodes.releases import COMMITS, Release, require_commit
from tests.harness.support import PATIENT, NodeProcess, RedisServer, running, wait_until

WORKER = """
import json, sys, time
from decimal import Decimal
from simpul import IdTaken, Simpul, current_job

url, topic, task, signal = sys.argv[1:]
sp, effects = Simpul(url, timeout=60), []

def bill():
    job = current_job()
    job.step("charge", effects.append, "charge")
    job.wait_for("paid")
    job.step("book", effects.append, "book")

@sp.task(topic)
def upper(text):
    return text.upper()

@sp.task(topic, keep=3600)
def nested():
    current_job().step("bill", bill)

@sp.task(topic, keep=3600)
def flat():
    letters = current_job().children("letters", [upper.call("a"), upper.call("b")])
    bill()
    return letters

@sp.task(topic, keep=3600)
def refused_in_new_jobs():
    job = current_job()
    before = job.step("before", lambda: [Decimal("12"), {7: 12}])
    job.wait_for("paid")
    with sp.lock(topic):
        return [before, job.step("after", lambda: Decimal("13")), job.step("second", lambda: "written")]

@sp.task(topic, keep=3600)
def mail(at):
    effects.append("mail")

def enqueue_mail(id):
    try:
        return "duplicate" if mail.options(id=id).enqueue(time.time()).is_duplicate else "enqueued"
    except IdTaken:
        return "taken"

@sp.task(topic, keep=3600)
def stamped():
    job = current_job()
    outside = enqueue_mail("outside")
    return [outside, job.step("inside", lambda: [enqueue_mail("inside"), job.wait_for("paid")][0])]

@sp.task(topic, keep=3600)
def foreign():
    current_job().wait_for("paid")
    return enqueue_mail("foreign")

if task == "foreign":
    mail.options(id="foreign").enqueue(0)
job = globals()[task].options(id="j").enqueue()
if signal:
    job.signal(signal)
sp.run_workers(burst=True)
status = job.status()
print(json.dumps({"effects": effects, "state": status.state, "result": status.result, "steps": list(status.steps)}))
"""
Worker = Callable[..., dict[str, Any]]


@pytest.fixture
def worker(tmp_path: Path, server: RedisServer) -> Iterator[Worker]:
    require_commit(COMMITS["0.19.0"])
    old, topic = Release(COMMITS["0.19.0"], tmp_path), uuid4().hex
    with running([NodeProcess(tmp_path, server.url, **PATIENT)]) as (node,):

        def run(version: str, task: str, signal: str = "", *, until: str = "") -> dict[str, Any]:
            """A burst may end before a postponed job, or one whose children have ended, is ready again."""
            arguments, effects, seen = (node.url, f"{topic}-{task}", task, signal), [], {}

            def has_arrived() -> bool:
                command = [sys.executable, "-P", "-c", WORKER, *arguments]
                seen.update(
                    json.loads(old.run(WORKER, *arguments) if version == "old" else subprocess.check_output(command))
                )
                effects.extend(seen["effects"])
                return not until or until in (seen["state"], *seen["steps"])

            wait_until(has_arrived, f"the job to reach {until}")
            return seen | {"effects": effects}

        yield run


def test_new_worker_finishes_the_jobs_of_0_19_0_with_their_names_and_values(worker: Worker) -> None:
    assert worker("old", "nested")["effects"] == ["charge"]
    finished = worker("new", "nested", "paid", until="done")
    assert (finished["effects"], finished["steps"]) == (["book"], ["charge", "paid", "book", "bill"])

    worker("old", "refused_in_new_jobs")
    assert worker("new", "refused_in_new_jobs", "paid", until="done")["result"] == [["12", {"7": 12}], "13", "written"]

    worker("old", "flat", until="paid")
    assert worker("new", "flat", "paid", until="done")["result"] == ["A", "B"]


def test_worker_of_0_19_0_finishes_a_new_job_unless_it_has_a_call_inside_a_step(worker: Worker) -> None:
    worker("new", "flat", until="paid")
    finished = worker("old", "flat", "paid", until="done")
    assert (finished["effects"], finished["result"]) == (["book"], ["A", "B"])

    assert worker("new", "nested")["effects"] == ["charge"]
    postponed = worker("old", "nested", "paid")
    assert (postponed["effects"], postponed["state"] in ("delayed", "ready")) == ([], True)
    assert worker("new", "nested", until="done")["effects"] == ["book"]


def test_job_of_0_19_0_repeats_its_enqueue_with_a_timestamp_on_a_new_worker(worker: Worker) -> None:
    assert worker("old", "stamped")["effects"] == ["mail", "mail"]
    finished = worker("new", "stamped", "paid", until="done")
    assert (finished["effects"], finished["result"]) == ([], ["duplicate", "duplicate"])

    worker("new", "foreign")
    assert worker("new", "foreign", "paid", until="done")["result"] == "taken"
