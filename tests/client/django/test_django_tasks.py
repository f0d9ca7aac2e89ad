"""The backend for Django's tasks on the shared cluster. tests/docs/test_django.py tests it in a whole project."""

import subprocess
import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest
from django.utils.safestring import SafeString
from django_tasks.utils import normalize_json
from simpul.django.task_api import TaskApi

from tests.django.guide_project import ASYNC_TASK
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, START_MOST_S, redis_server

SETUP = f"""
import sys
import django
from django.conf import settings
from simpul.testing import SimpulFixture

url, prefix = sys.argv[1:]
backend = {{"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": url}}
settings.configure(TASKS={{"default": {{**backend, "OPTIONS": {{"prefix": prefix, "timeout": {DEADLINE_S}}}}}}})
django.setup()
"""
PROGRAM = f"""{SETUP}
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from shop import divide

provider, exporter = TracerProvider(), InMemorySpanExporter()
provider.add_span_processor(SimpleSpanProcessor(exporter))
trace.set_tracer_provider(provider)
good, bad = divide.enqueue(6, by=2), divide.enqueue(1, by=0)
print(divide.get_result(good.id).status)
with SimpulFixture(url, timeout={DEADLINE_S}) as simpul:
    simpul.drain(retry=True)
for result in (good, bad):
    result.refresh()
print(good.status, good.return_value, bad.status, bad.errors[0].exception_class.__name__)
(failed,) = (span.attributes for span in exporter.get_finished_spans() if "error.type" in span.attributes)
print(failed["messaging.simpul.task"], failed["error.type"])
"""


def test_a_task_is_enqueued_and_has_its_result_or_its_error_also_in_its_span(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    """Django keeps its backends for the life of a process, so the program has a process of its own."""
    (tmp_path / "shop.py").write_text("from django_tasks import task\n@task\ndef divide(x, by): return x // by\n")
    command = [sys.executable, "-c", PROGRAM, urls[0], name()]
    output = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=START_MOST_S)
    assert output.splitlines() == ["READY", "SUCCESSFUL 3 FAILED ZeroDivisionError", "shop.divide ZeroDivisionError"]


@pytest.mark.parametrize(
    "value", [[{"a": [1, 2.5, None, True]}], {"pair": (1, 2)}, [b"text"], {1: "a"}, [SafeString("a")], "a", None]
)
def test_arguments_and_results_are_copied_as_by_django(value: object) -> None:
    copy = TaskApi("django_tasks").normalize_json(value)
    assert (copy, repr(copy)) == (normalize_json(value), repr(normalize_json(value)))
    assert isinstance(value, str | None) or copy is not value


@pytest.mark.parametrize("value", [[{"at": date(2031, 5, 1)}], {"ids": {1}}])
def test_argument_that_django_refuses_is_refused(value: object) -> None:
    with pytest.raises(TypeError, match="Unsupported type"):
        TaskApi("django_tasks").normalize_json(value)


ORDERS = """
from django_tasks import task
from simpul import current_job
from simpul.django.tasks import task_call

@task
def refund(): print("refund")

@task
def order():
    current_job().on_failure("refund", task_call(refund))
    current_job().wait_for("approved")

@task
async def new_argument(currency): ...

@task
def own_error(): len(7)
"""
DEPLOYS = f"""{SETUP}
import shop

order = shop.order
with SimpulFixture(url, timeout={DEADLINE_S}) as simpul:
    for deployed in (None, shop.new_argument, shop.own_error):
        shop.order = order
        result = order.enqueue()
        simpul.drain()
        shop.order = deployed
        simpul.job(prefix + ":default", result.id).signal("approved")
        simpul.drain()
        print(order.get_backend().get_result(result.id).status)
        for state in ("delayed", "ready"):
            simpul.topic(prefix + ":default").purge(state)
"""


@pytest.mark.slow
def test_task_with_a_cleanup_waits_if_it_is_removed_or_needs_other_arguments(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "shop.py").write_text(ORDERS)
    command = [sys.executable, "-c", DEPLOYS, urls[0], name()]
    output = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=START_MOST_S)
    assert output.split() == ["READY", "READY", "refund", "FAILED"]


MISFITS = f"""{SETUP}
from django_tasks.signals import task_finished
import shop

finished = []
task_finished.connect(lambda task_result, **_: finished.append(task_result.task.name), weak=False)
results = [shop.new_argument.enqueue("EUR", rate=2), shop.refused.enqueue(), shop.new_argument.enqueue()]
shop.refused.get_backend().client.run_workers(burst=True)
print(*(result.task.get_result(result.id).status for result in results), *finished)
"""
REFUSED = """
@task
def refused():
    current_job().on_failure("refund", task_call(refund))
    refused.get_backend().client.lock("stock", shared="false")
"""


@pytest.mark.slow
def test_task_with_an_unknown_argument_or_a_refused_call_waits_and_does_not_finish(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "shop.py").write_text(ORDERS + REFUSED)
    command = [sys.executable, "-c", MISFITS, urls[0], name()]
    output = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=START_MOST_S)
    assert output.split() == ["READY", "READY", "FAILED", "new_argument"]


WELCOME = """
from django_tasks import task
from simpul import current_job

@task
def mail(to): print("mail", to)

@task
def welcome():
    print(mail.enqueue("ada").id)
    current_job().wait_for("confirmed")
"""
REPLAY = f"""{SETUP}
import shop

with SimpulFixture(url, timeout={DEADLINE_S}) as simpul:
    result = shop.welcome.enqueue()
    simpul.drain()
    simpul.job(prefix + ":default", result.id).signal("confirmed")
    simpul.drain()
"""


@pytest.mark.slow
def test_replay_of_a_task_does_not_enqueue_another_task_again(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "shop.py").write_text(WELCOME)
    command = [sys.executable, "-c", REPLAY, urls[0], name()]
    first_id, *rest = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=START_MOST_S).splitlines()
    assert rest == ["mail ada", first_id]


SHARED_POOL = """
import functools
shared_client = functools.cache(Redis.from_url)

@task
async def with_shared_pool(url, page):
    return await shared_client(url).incr(page)

@task
async def with_another_error(url, page):
    raise RuntimeError("no such page")
"""
ASYNC_JOBS = f"""{SETUP}
import shop

with SimpulFixture(url, timeout={DEADLINE_S}) as simpul:
    for task in [shop.count_visit] * 2 + [shop.with_shared_pool] * 2 + [shop.with_another_error]:
        result = task.enqueue(shop.REDIS_URL, "home")
        simpul.drain(retry=True)
        result.refresh()
        print("new event loop" in result.errors[0].traceback if result.errors else result.return_value)
"""


@pytest.mark.slow
def test_async_task_works_with_its_own_pool_and_the_error_of_a_shared_pool_says_so(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        tasks = ASYNC_TASK.replace("django.tasks", "django_tasks") + SHARED_POOL
        (tmp_path / "shop.py").write_text(f"{tasks}REDIS_URL = {redis.url!r}")
        command = [sys.executable, "-c", ASYNC_JOBS, urls[0], name()]
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=START_MOST_S, check=True)
    assert done.stdout.split() == ["1", "2", "3", "True", "False"]
    assert "Create that inside the task, or define the task with AsyncSimpul" in done.stderr
