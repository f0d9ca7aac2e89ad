"""The workers of a project that follows the pages on Django and Celery, on three real nodes."""

import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2
import pytest
from simpul import Simpul

from tests.django.guide_project import RESULT, WORKER, create_project, environment, manage
from tests.harness.databases.postgres import postgres_server
from tests.harness.manual_pages import page
from tests.harness.support import START_MOST_S, redis_server, shared_cluster

pytestmark = pytest.mark.slow
DJANGO_WORKER = shlex.split(WORKER)[1:]


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("cluster")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url) as running:
        yield ",".join(node.url.removeprefix("http://") for node in running)


@contextmanager
def worker(project: Path, nodes: str, *arguments: str) -> Iterator[None]:
    with subprocess.Popen([sys.executable, *arguments], cwd=project, env=environment(SIMPUL_URL=nodes)) as process:
        try:
            yield
        finally:
            process.terminate()
    assert process.returncode == 0


def shell(project: Path, nodes: str, program: str) -> list[str]:
    return manage(project, "shell", "-v0", "-c", program, SIMPUL_URL=nodes).split()


def test_result_example_prints_what_its_comment_shows(tmp_path: Path, nodes: str) -> None:
    project = create_project(tmp_path)
    shown = RESULT.rpartition("#")[2].split()
    with worker(project, nodes, *DJANGO_WORKER):
        assert shell(project, nodes, RESULT) == shown


def test_worker_exits_after_its_time_budget(tmp_path: Path, nodes: str) -> None:
    manage(create_project(tmp_path), *DJANGO_WORKER[1:], "--stop-after", "100ms", SIMPUL_URL=nodes)


CELERY_TASK = """
from celery import shared_task
from django.core.cache import cache

@shared_task
def count(key):
    with cache.lock(key, timeout=60):
        return cache.incr(key)
"""
SEND_BOTH = f"""
from django.core.cache import cache
from shop.celery import add
from shop.tasks import count, send_receipt
from shop.views import pay

cache.set("visits", 6)
pay(None, 17)
print((add.s(1, 2) | add.s(4)).delay().get({START_MOST_S}), count.delay("visits").get({START_MOST_S}))
"""


@pytest.mark.release
def test_a_project_that_follows_both_guides_runs_its_django_and_celery_tasks(tmp_path: Path, nodes: str) -> None:
    project = create_project(tmp_path, 'INSTALLED_APPS += ["shop"]\nTASKS["default"]["OPTIONS"] = {"prefix": "shop"}\n')
    app = page("docs/guide/celery.md").blocks[0].text.replace("localhost:8001,localhost:8002,localhost:8003", nodes)
    (project / "shop/celery.py").write_text(
        f'import os\nos.environ.setdefault("DJANGO_SETTINGS_MODULE", "shop.settings")\n{app}app.autodiscover_tasks()\n'
    )
    (project / "shop/__init__.py").write_text("from shop.celery import app\n")
    with (project / "shop/tasks.py").open("a") as tasks:
        tasks.write(CELERY_TASK)
    with worker(project, nodes, "-m", "celery", "-A", "shop", "worker", "--concurrency", "2"):
        assert shell(project, nodes, SEND_BOTH) == ["7", "7"]
    with Simpul(nodes) as sp:
        (receipt,) = sp.topic("shop:default").peek()
        manage(project, *DJANGO_WORKER[1:], "--burst", "--stop-timeout", "25s", SIMPUL_URL=nodes)
        assert sp.job("shop:default", receipt.id).result(wait=0) == "a mail about order 17"


ENQUEUE = """
from probe.tasks import connect, die_once, preparation
print(preparation.enqueue().id, die_once.enqueue("died").id, *(connect.enqueue().id for _ in range(3)))
"""
ONLY_ONCE = 'import os, sys\nif "simpul_worker" in sys.argv: os.mkdir("pid")\n'


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(
    ("preparation", "in_settings", "expected"),
    [('import builtins\nbuiltins.PREPARED = "yes"\n', "PREPARED\n", "yes"), (ONLY_ONCE, "", None)],
    ids=["needed by children", "not repeatable"],
)
def test_children_run_tasks_whatever_manage_py_prepares(
    tmp_path: Path, nodes: str, preparation: str, in_settings: str, expected: str | None
) -> None:
    project = create_project(tmp_path, in_settings)
    (project / "manage.py").write_text(preparation + (project / "manage.py").read_text())
    ids = shell(project, nodes, ENQUEUE)
    with Simpul(nodes) as sp, worker(project, nodes, *DJANGO_WORKER):
        jobs = [sp.job("django:default", job_id) for job_id in ids]
        assert [job.result(START_MOST_S) for job in jobs] == [expected, None, False, False, False]
        assert jobs[1].status().attempts == 2


LAUNCHER = """
import os
from django.core.management import execute_from_command_line

os.environ["DJANGO_SETTINGS_MODULE"] = "shop.settings"
print("started", file=open("starts", "a"), flush=True)
execute_from_command_line(["manage.py", "simpul_worker", "--processes", "1"])
"""


def test_children_do_not_rerun_a_program_that_starts_the_worker_itself(tmp_path: Path, nodes: str) -> None:
    project = create_project(tmp_path)
    (project / "launch.py").write_text(LAUNCHER)
    with Simpul(nodes) as sp, worker(project, nodes, "launch.py"):
        assert sp.enqueue("django:default", "shop.tasks.send_receipt", [1], keep=60).result(START_MOST_S)
    assert (project / "starts").read_text() == "started\n"


@pytest.fixture
def postgres_port() -> Iterator[int]:
    with postgres_server() as port:
        yield port


ORM_JOBS = """
import os
os.environ["DJANGO_SETTINGS_MODULE"] = "shop.settings"
import django
django.setup()
from asgiref.sync import sync_to_async
from django.db import connection
from simpul import AsyncSimpul, Simpul

sp, asp = Simpul(), AsyncSimpul()

@sp.task("blocking")
def query():
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()")
        return cursor.fetchone()[0]

@asp.task("async", name="query")
async def query_async():
    return await sync_to_async(lambda: query())()
"""


def test_jobs_reconnect_after_the_database_has_dropped_their_connection(
    tmp_path: Path, nodes: str, postgres_port: int
) -> None:
    database = {"NAME": "postgres", "USER": "postgres", "HOST": "127.0.0.1", "PORT": postgres_port}
    persistent = {"ENGINE": "django.db.backends.postgresql", "CONN_MAX_AGE": None, **database}
    project = create_project(tmp_path, f"DATABASES = {{'default': {persistent}}}\n")
    (project / "jobs.py").write_text(ORM_JOBS)
    with (
        Simpul(nodes) as sp,
        worker(project, nodes, "-m", "simpul", "worker", "jobs"),
        closing(psycopg2.connect(host="127.0.0.1", port=postgres_port, user="postgres")) as admin,
    ):
        for topic in ("blocking", "async"):
            before = sp.enqueue(topic, "query", keep=60).result(START_MOST_S)
            admin.cursor().execute("SELECT pg_terminate_backend(%s)", [before])
            assert sp.enqueue(topic, "query", keep=60).result(START_MOST_S) != before


SCHEDULING_APP = """
from django.apps import AppConfig
from simpul import Simpul

class Reports(AppConfig):
    name = "shop"

    def ready(self):
        Simpul().topic("reports").schedule("nightly", 0, every=600)
"""


def test_deploy_check_finds_changed_and_removed_tasks_and_declares_nothing(tmp_path: Path, nodes: str) -> None:
    settings = 'TASKS["default"]["OPTIONS"] = {"prefix": "checked"}\nINSTALLED_APPS.append("shop.apps.Reports")\n'
    project = create_project(tmp_path, settings)
    (project / "shop/apps.py").write_text(SCHEDULING_APP)
    command = [sys.executable, *DJANGO_WORKER, "--check"]
    with Simpul(nodes) as sp:
        for task, args in (("send_receipt", [17]), ("send_receipt", []), ("removed", [])):
            sp.enqueue("checked:default", f"shop.tasks.{task}", args)
        done = subprocess.run(
            command, cwd=project, env=environment(SIMPUL_URL=nodes), capture_output=True, text=True, check=False
        )
        assert (sp.topic("checked:default").status().ready, sp.topic("reports").schedules()) == (3, [])
    assert done.returncode == 1, done.stderr
    assert "missing a required argument: 'order'" in done.stdout
    assert "unknown task shop.tasks.removed" in done.stdout
    assert "does not fit 2 jobs" in done.stdout


DECORATED_TASKS = """
from functools import wraps
from django.db import transaction

def with_mailer(function):
    @wraps(function)
    def wrapper(*args, **kwargs):
        return function("mailer", *args, **kwargs)
    return wrapper

def for_tenant(function):
    @wraps(function)
    def wrapper(tenant, *args, **kwargs):
        kwargs["database"] = tenant
        kwargs.pop("locale", None)
        return function(*args, **kwargs)
    return wrapper

@task
@for_tenant
@transaction.atomic
@with_mailer
def remind(mailer, order, *, database): ...

@task
@transaction.atomic
def archive(order, year): ...
"""


def test_deploy_check_follows_the_arguments_through_decorators(tmp_path: Path, nodes: str) -> None:
    project = create_project(tmp_path, 'TASKS["default"]["OPTIONS"] = {"prefix": "decorated"}\n')
    with (project / "shop/tasks.py").open("a") as tasks:
        tasks.write(DECORATED_TASKS)
    with Simpul(nodes) as sp:
        sp.enqueue("decorated:default", "shop.tasks.remind", ["acme", 17], {"locale": "id"})
        for task in ("remind", "archive"):
            sp.enqueue("decorated:default", f"shop.tasks.{task}", ["acme"])
    command = [sys.executable, *DJANGO_WORKER, "--check"]
    variables = environment(SIMPUL_URL=nodes)
    done = subprocess.run(command, cwd=project, env=variables, capture_output=True, text=True, check=False)
    assert "missing a required argument: 'order'" in done.stdout, done.stderr
    assert "missing a required argument: 'year'" in done.stdout
    assert "does not fit 2 jobs" in done.stdout
