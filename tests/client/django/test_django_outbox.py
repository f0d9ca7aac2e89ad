"""A committed task runs at least once, and an uncommitted one never: with real processes, on both databases."""

import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path

import pytest
from simpul import MessageUnknown, Simpul, SimpulError

from tests.django.guide_project import create_project, environment, manage, run
from tests.harness.databases.postgres import postgres_server
from tests.harness.manual_pages import page
from tests.harness.suite.release_tier import cases
from tests.harness.support import START_MOST_S, RedisServer, cluster, free_port, redis_server, wait_until

(SETTINGS,) = (block.text for block in page("docs/guide/outbox.md").blocks if "INSTALLED_APPS" in block.text)
TWO_DATABASES = """
DATABASES["default"]["TEST"] = {"NAME": "test_default"}
DATABASES["other"] = {"ENGINE": "django.db.backends.sqlite3", "NAME": "other"}
TASKS["other"] = {**TASKS["default"], "OPTIONS": {"outbox": True, "outbox_database": "other", "prefix": "other"}}
TASKS["default"]["OPTIONS"]["timeout"] = os.environ.get("TIMEOUT", "")
"""
CALLER = """
import os, signal
from django.db import transaction
from shop.tasks import send_receipt
from simpul.django.outbox.models import OutboxTask

def die():
    os.kill(os.getpid(), signal.SIGKILL)

def enqueue():
    print(send_receipt.enqueue(17).id, flush=True)
"""
KILLED_BEFORE_COMMIT = "with transaction.atomic(): enqueue(); die()"
KILLED_AT_COMMIT = "with transaction.atomic(): transaction.on_commit(die); enqueue()"
NO_NODE = "enqueue(); enqueue(); assert send_receipt.get_result(OutboxTask.objects.first().id).status == 'READY'"


@pytest.fixture(scope="module")
def redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("redis")) as server:
        yield server


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory, redis: RedisServer) -> Iterator[str]:
    with cluster(tmp_path_factory.mktemp("node"), redis.url, 1) as (node,):
        yield node.url


@pytest.fixture(scope="module", params=cases(["sqlite", "postgresql"], in_ci=["postgresql"]))
def project(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, url: str) -> Iterator[Path]:
    with postgres_server() if request.param == "postgresql" else nullcontext() as port:
        database = {"NAME": "postgres", "USER": "postgres", "HOST": "127.0.0.1", "PORT": port}
        postgres = f"DATABASES['default'] = {database | {'ENGINE': 'django.db.backends.postgresql'}}\n"
        folder = create_project(tmp_path_factory.mktemp("shop"), SETTINGS + (postgres if port else "") + TWO_DATABASES)
        manage(folder, "migrate", "simpul_outbox", SIMPUL_URL=url)
        yield folder


def caller(project: Path, url: str, program: str, **variables: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "manage.py", "shell", "-v0", "-c", CALLER + program]
    env = environment(SIMPUL_URL=url, **variables)
    return subprocess.run(command, cwd=project, env=env, capture_output=True, text=True, check=False)


@contextmanager
def worker(project: Path, url: str, *arguments: str) -> Iterator[None]:
    command = [sys.executable, "manage.py", "simpul_worker", *arguments]
    with subprocess.Popen(command, cwd=project, env=environment(SIMPUL_URL=url)) as process:
        try:
            yield
        finally:
            process.terminate()
    assert process.returncode == 0


def test_transactions_relay_and_settings(project: Path, url: str) -> None:
    assert "Ran 19 tests" in manage(project, "test", "probe.outbox_tests", SIMPUL_URL=url)


def test_tasks_without_the_outbox_are_enqueued_on_commit(project: Path, url: str) -> None:
    assert "Ran 21 tests" in manage(project, "test", "probe.commit_tests", SIMPUL_URL=url, SIMPUL_TEST_URL=url)


@pytest.mark.slow
def test_modules_import_without_django_settings(tmp_path: Path) -> None:
    program = (
        "import importlib, pkgutil, simpul.django as package\n"
        "for module in pkgutil.walk_packages(package.__path__, 'simpul.django.'):\n"
        "    print(importlib.import_module(module.name).__name__)"
    )
    assert "outbox.migrations.0001_initial" in run(tmp_path, sys.executable, "-c", program)


def wait_until_done(sp: Simpul, job_id: str) -> None:
    def is_done() -> bool:
        with suppress(SimpulError):  # not yet published, or the node is recovering from the loss of data
            return sp.job("django:default", job_id).status().state == "done"
        return False

    wait_until(is_done, f"the job {job_id}", START_MOST_S)


@pytest.mark.release
def test_committed_tasks_survive_a_killed_caller_an_outage_and_an_emptied_redis(
    project: Path, url: str, redis: RedisServer
) -> None:
    (emptied,) = caller(project, url, "enqueue()").stdout.split()
    with Simpul(url) as sp:
        assert sp.job("django:default", emptied).status().state == "ready"
        with redis.client() as store:
            store.flushall()
        uncommitted, killed = (caller(project, url, program) for program in (KILLED_BEFORE_COMMIT, KILLED_AT_COMMIT))
        assert uncommitted.returncode == killed.returncode == -signal.SIGKILL
        outage = caller(project, f"127.0.0.1:{free_port()}", NO_NODE, TIMEOUT="0.2")
        assert outage.returncode == 0, outage.stderr
        assert (outage.stderr.count("stays in the outbox"), outage.stderr.count("NoAnswer")) == (2, 1)
        with worker(project, url), worker(project, url, "--processes", "1"):
            for job_id in (emptied, killed.stdout.strip(), *outage.stdout.split()):
                wait_until_done(sp, job_id)
            wait_until_done(sp, caller(project, url, KILLED_AT_COMMIT).stdout.strip())  # needs a later sweep
        with pytest.raises(MessageUnknown):
            sp.job("django:default", uncommitted.stdout.strip()).status()
    assert caller(project, url, "print(OutboxTask.objects.count())").stdout == "0\n"
