"""Celery's programs on Simpul, where Redis offers no comparison. The rest is in tests/parity/test_celery.py."""

import json
import os
import subprocess
import sys

import pytest
from celery import chord, group

from tests.celery.workers import EXTENDS_EARLY, LONG_VISIBILITY, Project, url_of, wait_for_extensions
from tests.harness.nodes.releases import LATEST, Release
from tests.harness.support import ROOT, wait_until

WITHIN_S = 60
LEAN = ("--without-mingle", "-c", "2")
pytestmark = pytest.mark.slow


def python(*arguments, cwd=ROOT, **variables):
    command = [sys.executable, *arguments]
    done = subprocess.run(command, cwd=cwd, env=os.environ | variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_a_gevent_worker_that_blocks_in_c_keeps_its_tasks_also_those_that_arrive_meanwhile(nodes, tmp_path, sp):
    project = Project(tmp_path, url_of(nodes), **LONG_VISIBILITY)
    topic, gate = sp.topic(project.prefix + "celery"), tmp_path / "gate"
    with project.worker("-P", "gevent", *LEAN, **EXTENDS_EARLY) as worker:
        results = [project.task("blocking", "first", str(gate)).delay()]
        wait_until(lambda: project.runs()["first"], "the task to begin")
        results.append(project.task("noted", "second").delay())
        wait_until(lambda: topic.status().inflight == 2, "the blocked worker to fetch the next task")
        wait_for_extensions(nodes[0], topic.name)
        gate.touch()
        assert [result.get(WITHIN_S) for result in results] == ["first", "second"]
        assert project.app.control.ping(timeout=WITHIN_S, limit=1)
        worker.terminate()
        assert worker.wait(WITHIN_S) == 0
    status = topic.status()
    assert project.runs() == {"first": 1, "second": 1}
    assert (status.ready, status.inflight, status.dead) == (0, 0, 0)
    assert "Traceback" not in (tmp_path / "w1.log").read_text()


def test_commands_and_settings_work_without_importing_simpul(nodes, tmp_path):
    url = url_of(nodes)
    project = Project(tmp_path, url)
    settings = {"broker_url": url, "broker_transport": "simpul.celery.transport:Transport", "result_backend": url}
    send = "import celery, json, sys; app = celery.Celery(); app.conf.update(json.loads(sys.argv[1]))\n"
    send += f"print(app.send_task('add', (1, 2), task_id='t').get({WITHIN_S}))"
    read = "import celery, sys; print(celery.Celery(backend=sys.argv[1]).AsyncResult('t').result)"
    with project.worker("-P", "threads", *LEAN):
        assert "pong" in python("-m", "celery", "-b", url, "inspect", "ping", "-d", "w1@test", "-t", str(WITHIN_S))
        assert python("-c", send, json.dumps(settings)) == "3\n"
    assert python("-c", read, url) == "3\n"
    assert f"prefix: {project.prefix}" in python("-m", "celery", "-b", url, "simpul")


@pytest.mark.release
def test_workers_and_senders_of_this_release_and_of_the_last_finish_each_others_work(nodes, tmp_path, sp):
    url, gate = url_of(nodes), tmp_path / "gate"
    project, old = Project(tmp_path, url), {"PYTHONPATH": Release(LATEST, tmp_path).python_path}
    task, app = project.task, project.app

    def old_program(code):
        settings = json.dumps({"broker_url": url, "result_backend": url})
        check = f"import simpul; assert {LATEST!r} in simpul.__file__"
        start = f"{check}\nfrom tests.celery.tasks import app\n{code}"
        return python("-c", start, CELERY_SETTINGS=settings, **old)

    with (
        project.worker("-P", "threads", "-Q", "old", *LEAN, name="old", **old),
        project.worker("-P", "threads", "-Q", "new", *LEAN, name="new"),
    ):
        for last in ("old", "new"):
            other = {"old": "new", "new": "old"}[last]
            header = group(task("add", 1, 2).set(queue=other), task("gated", last, str(gate)).set(queue=last), app=app)
            body = chord(header)(task("collect", "body").set(queue=other))
            assert body.parent[0].get(WITHIN_S) == 3
            gate.touch()
            assert body.get(WITHIN_S) == [3, last]
            gate.unlink()
        compressed = task("count", "x" * 2**21).apply_async(queue="old")
        assert compressed.get(WITHIN_S) == 2**21
        assert task("add", 1, 1).apply_async(exchange="old", routing_key="old").get(WITHIN_S) == 2
        parent = task("fan_out", 12, 100_000).apply_async(queue="new")
        assert parent.get(WITHIN_S) == "sent"
        printed = old_program(
            f"print(app.AsyncResult({parent.id!r}).get(0))\n"
            f"print(app.send_task('add', (2, 2), queue='new').get({WITHIN_S}))\n"
            "app.control.revoke('unwanted')"
        )
        assert printed.split() == ["sent", "4"]
        wait_until(lambda: sp.get(project.prefix + "revoked:task:unwanted"), "the stored revocation")
