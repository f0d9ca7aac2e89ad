"""The page on Django in a project that `startproject` has made, with the app of tests/django/project beside it."""

import select
import socket
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul
from simpul.testing.server import server

from tests.django.guide_project import CACHALOT, CACHE, ENVIRON, SETTINGS, create_project, manage, run


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with server(tmp_path_factory.mktemp("node")) as address:
        yield address


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return create_project(tmp_path_factory.mktemp("project"))


@pytest.fixture
def production() -> Iterator[str]:
    """An address to which nothing may connect."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        yield f"127.0.0.1:{listener.getsockname()[1]}"
        assert not select.select([listener], [], [], 0)[0]


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("probe.unguarded --testrunner django.test.runner.DiscoverRunner --parallel 2", 2),
        ("probe.tests.WithTheRunner shop --parallel 2", 3),
        ("probe.tests", 13),
    ],
)
def test_the_tests_of_a_project_leave_its_cluster_alone(
    project: Path, url: str, production: str, words: str, count: int
) -> None:
    assert f"Ran {count} tests" in manage(project, "test", *words.split(), SIMPUL_URL=production, SIMPUL_TEST_URL=url)


@pytest.mark.parametrize("module", ["simpul.celery", "simpul.django"])
@pytest.mark.slow
def test_programs_that_tests_start_are_guarded_before_any_client_is_used(module: str, tmp_path: Path) -> None:
    (tmp_path / "manage.py").write_text(f"import os, django, {module}\nprint(os.getenv('SIMPUL_ONLY_WITH_FIXTURE'))")
    assert [manage(tmp_path, command).strip() for command in ("test", "shell")] == ["django", "None"]


CLIENT_ONLY = """
import django.conf, simpul
django.conf.settings.configure({})
try:
    for _ in range(2):
        simpul.Simpul().increment("tests")
except simpul.SimpulError as error:
    print(error)
"""


@pytest.mark.slow
def test_a_project_without_an_integration_may_test_against_its_own_node(tmp_path: Path, url: str) -> None:
    (tmp_path / "manage.py").write_text(CLIENT_ONLY.format(""))
    assert manage(tmp_path, "test", SIMPUL_URL=url) == ""
    with Simpul(url) as sp:
        assert sp.get("tests", strong=True) == 2


@pytest.mark.parametrize(
    "setting", ["CACHES={'default': {'BACKEND': 'simpul.django.cache.SimpulCache'}}", "CELERY_BROKER_URL='simpul://'"]
)
@pytest.mark.slow
def test_an_integration_that_only_the_settings_name_keeps_the_guard(
    tmp_path: Path, production: str, setting: str
) -> None:
    (tmp_path / "manage.py").write_text(CLIENT_ONLY.format(setting))
    assert "Nothing was sent" in manage(tmp_path, "test", SIMPUL_URL=production)


WITHOUT_TASK_API = """
import sys
sys.modules["django_tasks"] = sys.modules["django.tasks"] = None
import django, django.conf, django.core.management, celery
django.conf.settings.configure(INSTALLED_APPS=["simpul.django"])
django.setup()
celery.Celery().autodiscover_tasks(["simpul.django"], force=True)
assert "simpul.django.tasks" in sys.modules
try:
    django.core.management.call_command("simpul_worker")
except django.core.management.CommandError as error:
    print(error)
"""


@pytest.mark.slow
def test_celery_can_autodiscover_tasks_without_a_task_api(tmp_path: Path) -> None:
    assert "Install the package django-tasks" in run(tmp_path, sys.executable, "-c", WITHOUT_TASK_API)


@pytest.mark.slow
def test_django_environ_reads_a_cache_url(tmp_path: Path, url: str) -> None:
    program = f"""{ENVIRON}
from django.conf import settings
from django.core.cache import cache
settings.configure(CACHES=CACHES)
cache.set("visits", 7)
"""
    node = url.removeprefix("http://")
    run(tmp_path, sys.executable, "-c", program, CACHE_URL=f"simpul://{node},{node}?key_prefix=shop&strong=False")
    with Simpul(url) as sp:
        assert sp.get("django:shop:1:visits", strong=True) == 7


@pytest.mark.slow
def test_cache_example_computes_its_price_once(project: Path, url: str) -> None:
    manage(project, "shell", "-c", CACHE, SIMPUL_URL=url)
    with Simpul(url) as sp:
        assert sp.get("django:shop:1:price:tea", strong=True) == 12


@pytest.mark.slow
def test_the_cache_for_cachalot_gives_its_values_a_lifetime(tmp_path: Path, url: str) -> None:
    program = f"""INSTALLED_APPS = []
{SETTINGS.replace(SETTINGS.splitlines()[0], f"NODES = [{url!r}]")}
{CACHALOT}
from django.conf import settings
from django.core.cache import caches
settings.configure(CACHES=CACHES)
for alias in ("default", CACHALOT_CACHE):
    caches[alias].set("query", [], None)
    print(caches[alias].ttl("query") is None)
"""
    assert run(tmp_path, sys.executable, "-c", program).split() == ["True", "False"]


WITH_PYTEST = """
import pytest
from django.core.cache import cache
from django.db.models.signals import post_migrate
from simpul import Simpul

migrated, sp = [], Simpul()
post_migrate.connect(lambda **_: migrated.append(cache.clear()), weak=False)

@sp.task
def add(x, y):
    return x + y

@pytest.mark.django_db
def test_migrations_use_the_cache():
    assert migrated

def test_a_job_leaves_the_blocked_database_alone(simpul):
    add.enqueue(1, 2)
    assert simpul.drain() == 1
"""


@pytest.mark.slow
def test_migrations_of_pytest_django_use_the_test_server(project: Path, url: str, production: str) -> None:
    (project / "test_shop.py").write_text(WITH_PYTEST)
    command = [sys.executable, "-m", "pytest", "-p", "pytest_django.plugin", "-p", "simpul.pytest_plugin"]
    variables = {"SIMPUL_URL": production, "SIMPUL_TEST_URL": url, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    assert "2 passed" in run(project, *command, "--ds", "shop.settings", "test_shop.py", **variables)
