"""The outboxes of this checkout work with a node of 0.5.0, and share Django's table with a relay of 0.5.0."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul
from simpul.errors import NotFound
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine, select
from sqlalchemy.orm import Session

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, NodeProcess, redis_server, running, wait_until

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
else:
    call_command("simpul_worker", verbosity=0)
"""


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Release:
    return Release(COMMITS["0.5.0"], tmp_path_factory.mktemp("release"))


@pytest.fixture(scope="module")
def url(release: Release, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("old")
    with redis_server(folder / "redis") as redis:
        node = release.install(NodeProcess(folder / "node", redis.url))
        with running([node]):
            yield node.url


@pytest.mark.parametrize("workers", cases([["old"], ["new"], ["old", "new"]], in_ci=[["new"]]), ids="+".join)
def test_django_relays_run_the_rows_of_both_releases(
    release: Release, url: str, tmp_path: Path, workers: list[str]
) -> None:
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
    processes = [start(which, "work") for which in workers]
    try:
        with Simpul(url, timeout=DEADLINE_S) as sp:
            wait_until(lambda: count_rows() == 0, "an empty outbox")
            for which, of_release in ids.items():
                for job in (sp.job("django:default", job_id) for job_id in of_release):
                    assert (job.result(wait=DEADLINE_S), job.status().attempts) == ({"by": which, "é": 2**70}, 1)
    finally:
        for process in processes:
            process.kill()
            process.communicate()
        engine.dispose()


def test_sqlalchemy_outbox_and_schedules_work_and_rate_limit_asks_for_an_upgrade(url: str, tmp_path: Path) -> None:
    engine, ran = create_engine(f"sqlite:///{tmp_path}/shop.db"), []
    with Simpul(url, timeout=DEADLINE_S) as sp:
        outbox = Outbox(sp, engine, MetaData())
        outbox.table.create(engine)
        note = sp.task("notes", name="note")(ran.append)
        sp.task("reports", name="yearly", cron="0 0 1 1 *")(lambda: None)
        with Session(engine) as session, session.begin():
            outbox.enqueue(session, note.options(id="7", key="k", ttl=3600, priority=3).call("published"))
        with engine.begin() as connection, Session(connection) as session, session.begin():
            outbox.enqueue(session, note.call("relayed"))

        def is_empty() -> bool:
            with engine.connect() as connection:
                return connection.scalar(select(outbox.table.c.id)) is None

        with sp.running_workers():
            wait_until(is_empty, "an empty outbox")
            wait_until(sp.topic("reports").schedules, "the schedule")
        assert sorted(ran) == ["published", "relayed"]
        with pytest.raises(NotFound, match=r"needs release 0\.6\.0"):
            sp.rate_limit("api", limit=1, per=60)
    engine.dispose()
