"""A relay of this checkout runs the rows of earlier releases, and a relay of 0.19.0 leaves those of signals alone."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from simpul import MessageUnknown, Simpul
from sqlalchemy import NullPool, column, create_engine, select, text

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, RedisServer, running, wait_until

pytestmark = pytest.mark.slow

_DJANGO_PROGRAM = """
import json, os, sys
from datetime import UTC, datetime, timedelta
import django, simpul
from django.conf import settings
from django.core.management import call_command
from django.db import transaction

release, url, database, command = sys.argv[1:]
assert (RELEASE_TREE in simpul.__file__) == (release == "old")
backend = {"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": url, "OPTIONS": {"outbox": True, "timeout": 60}}
settings.configure(
    INSTALLED_APPS=["simpul.django", "simpul.django.outbox"],
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": database, "OPTIONS": {"timeout": 60}}},
    TASKS={"default": backend},
)
django.setup()
from simpul.django.task_api import base

@base.task
def echo(value):
    return value

if command == "enqueue":
    call_command("migrate", verbosity=0)
    with transaction.atomic():
        transaction.on_commit(lambda: os._exit(0))  # so only a relay publishes
        tasks = echo, echo.using(priority=50, run_after=datetime.now(UTC) - timedelta(seconds=1))
        print(json.dumps([task.enqueue({"by": release, "é": 2**70}).id for task in tasks]), flush=True)
elif command == "signal":
    call_command("migrate", verbosity=0)
    with transaction.atomic():
        transaction.on_commit(lambda: os._exit(0))
        echo.get_backend().outbox.signal(echo.enqueue(1), "paid", {"task": "__main__.echo", "headers": {}, "key": "a"})
        echo.enqueue(2)
else:
    call_command("simpul_worker", verbosity=0, burst=command == "burst")
"""
_SQLALCHEMY_PROGRAM = """
import sys
import simpul, sqlalchemy
from simpul.sqlalchemy import Outbox

release, url, database, command = sys.argv[1:]
assert (RELEASE_TREE in simpul.__file__) == (release == "old")
sp, engine = simpul.Simpul(url, timeout=60), sqlalchemy.create_engine(f"sqlite:///{database}")
outbox = Outbox(sp, engine, sqlalchemy.MetaData())
echo = sp.task("mails", name="echo")(lambda value: value)
if command == "signal":
    outbox.table.create(engine)
    with engine.begin() as connection:
        job = outbox.enqueue(connection, echo.call(1))
        outbox.signal(connection, job, "paid", {"task": "echo", "headers": {}, "key": "a"})
        outbox.enqueue(connection, echo.options(key="a").call(2))
else:
    sp.run_workers(burst=True)
"""


@pytest.mark.parametrize("version", cases(["0.5.0", "0.18.0"], in_ci=["0.5.0"]))
def test_django_relay_runs_the_rows_of_an_earlier_release(version: str, server: RedisServer, tmp_path: Path) -> None:
    release = Release(COMMITS[version], tmp_path)
    with running([NodeProcess(tmp_path / "node", server.url, **PATIENT)]) as (node,):
        _enqueue_and_relay(release, node.url, tmp_path)


@pytest.mark.parametrize(
    ("source", "table", "topic"),
    [(_DJANGO_PROGRAM, "simpul_outbox_outboxtask", "django:default"), (_SQLALCHEMY_PROGRAM, "simpul_outbox", "mails")],
    ids=["django", "sqlalchemy"],
)
def test_relay_of_0_19_0_runs_the_jobs_around_a_signal_and_leaves_its_row(
    source: str, table: str, topic: str, server: RedisServer, tmp_path: Path
) -> None:
    release = Release(COMMITS["0.19.0"], tmp_path)
    (program := tmp_path / "program.py").write_text(source.replace("RELEASE_TREE", repr(str(release.tree))))
    engine = create_engine(f"sqlite:///{tmp_path}/shop.db", poolclass=NullPool)

    def run(which: str, command: str) -> list[str]:
        """Returns the ids of the remaining rows."""
        env = os.environ | ({"PYTHONPATH": release.python_path} if which == "old" else {})
        subprocess.run([sys.executable, program, which, node.url, engine.url.database, command], env=env, check=True)
        with engine.connect() as connection:
            return list(
                connection.scalars(select(column("id")).select_from(text(table)).order_by(column("enqueued_at")))
            )

    with running([NodeProcess(tmp_path / "node", server.url, **PATIENT)]) as (node,), Simpul(node.url) as sp:
        first, signal, second = run("new", "signal")
        assert run("old", "burst") == [signal]
        assert [sp.job(topic, job_id).result(wait=0) for job_id in (first, second)] == [1, 2]
        with pytest.raises(MessageUnknown):
            sp.job(topic, signal).status()
        assert run("new", "burst") == []


def _enqueue_and_relay(release: Release, url: str, tmp_path: Path) -> None:
    (program := tmp_path / "program.py").write_text(_DJANGO_PROGRAM.replace("RELEASE_TREE", repr(str(release.tree))))
    engine = create_engine(f"sqlite:///{tmp_path}/shop.db", connect_args={"timeout": DEADLINE_S})

    def start(which: str, command: str) -> subprocess.Popen[bytes]:
        env = os.environ | ({"PYTHONPATH": release.python_path} if which == "old" else {})
        words = [sys.executable, str(program), which, url, engine.url.database, command]
        return subprocess.Popen(words, env=env, stdout=subprocess.PIPE)

    def count_rows() -> int:
        with engine.connect() as connection:
            return connection.exec_driver_sql("SELECT count(*) FROM simpul_outbox_outboxtask").scalar_one()

    ids = {which: json.loads(start(which, "enqueue").communicate()[0]) for which in ("old", "new")}
    assert count_rows() == 4
    worker = start("new", "work")
    try:
        with Simpul(url, timeout=DEADLINE_S) as sp:
            wait_until(lambda: count_rows() == 0, "an empty outbox")
            for which, of_release in ids.items():
                for job in (sp.job("django:default", job_id) for job_id in of_release):
                    assert (job.result(wait=DEADLINE_S), job.status().attempts) == ({"by": which, "é": 2**70}, 1)
    finally:
        worker.kill()
        worker.communicate()
        engine.dispose()
