"""The guides' advice for Sentry, in a project that has its own `sentry_sdk.init`, and sends to a fake of Sentry."""

import gzip
from collections.abc import Iterator
from typing import Any

import pytest
from sentry_sdk.envelope import Envelope

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.manual_pages import page
from tests.harness.network.scripted_server import ScriptedServer, response

pytestmark = pytest.mark.slow

RECIPES = {block.file: block.text for block in page("docs/guide/error-reports.md").blocks}
DJANGO_SETTINGS = page("docs/guide/django.md").blocks[0].text

TASKS = """
import monitoring, error_reports

sp = Simpul(timeout=60)

@sp.task(sp.topic(TOPIC, max_deliveries=1))
def export(how):
    if how == "dies":
        os._exit(1)
    raise OSError(how)
"""

DJANGO_TASKS = """
import importlib
import django, error_reports
from django.core.cache import cache

tasks = importlib.import_module("django.tasks" if django.VERSION >= (6,) else "django_tasks")

@tasks.task(queue_name=TOPIC)
def export(how):
    raise OSError(cache.get_or_set(f"{TOPIC}:{how}", how))
"""

MANAGE = """
import os
import django, django.core.management

django.setup()
import shop

if "SIMPUL_WORKER_CHILD" not in os.environ:
    for how in "abc":
        shop.export.enqueue(how)
django.core.management.execute_from_command_line()
"""


@pytest.fixture
def sentry(shop: Shop) -> Iterator[ScriptedServer]:
    with ScriptedServer(lambda _: response(b"{}")) as server:
        own_options = f'dsn="http://key@127.0.0.1:{server.port}/1", release="shop-1",'
        # The search for integrations imports every library of the tests, which takes seconds.
        own_options += "auto_enabling_integrations=False,"
        # The SDK would use Brotli if that is installed.
        own_options += '_experiments={"transport_compression_algo": "gzip"},'
        monitoring = RECIPES["monitoring.py"].replace("sentry_sdk.init(", f"sentry_sdk.init({own_options}")
        (shop.folder / "monitoring.py").write_text(monitoring)
        (shop.folder / "error_reports.py").write_text(RECIPES["error_reports.py"])
        yield server


def events_of(sentry: ScriptedServer) -> list[Any]:
    envelopes = [Envelope.deserialize(gzip.decompress(request.body)) for request in sentry.requests]
    return [event for envelope in envelopes if (event := envelope.get_event())]


def errors_in(events: list[Any]) -> list[str]:
    return sorted(event["exception"]["values"][-1]["value"] for event in events)


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("options", ["--burst --processes 1", "--burst"])
def test_each_dead_letter_is_one_event_of_the_projects_own_sentry(
    shop: Shop, sentry: ScriptedServer, options: str
) -> None:
    for how in "abc":
        shop.enqueue("export", how)
    log_at_exit(shop.start(TASKS, options))
    events = events_of(sentry)
    assert errors_in(events) == ["a", "b", "c"]
    assert [(event["release"], event["tags"]) for event in events] == [("shop-1", {"task": "export"})] * 3


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("options", ["--burst", "--burst --processes 1"])
def test_django_with_several_urls_uses_its_cache_and_reports_each_failed_task(
    shop: Shop, sentry: ScriptedServer, options: str
) -> None:
    monitoring = shop.folder / "monitoring.py"
    with_django = monitoring.read_text().replace("integrations=[", "integrations=[DjangoIntegration(), ")
    monitoring.write_text(f"from sentry_sdk.integrations.django import DjangoIntegration\n{with_django}")
    settings = DJANGO_SETTINGS
    for port in (8001, 8002, 8003):
        settings = settings.replace(f"http://localhost:{port}", shop.sp._nodes.urls[0])
    assert "localhost:800" not in settings
    settings += f"\nTASKS['default']['QUEUES'] = [{shop.topic.name!r}]"
    (shop.folder / "settings.py").write_text(f"import monitoring\nINSTALLED_APPS = []\n{settings}")
    (shop.folder / "manage.py").write_text(MANAGE)
    words = ["manage.py", "simpul_worker", *options.split()]
    log_at_exit(shop.python(DJANGO_TASKS, *words, DJANGO_SETTINGS_MODULE="settings"))
    events = events_of(sentry)
    assert errors_in(events) == ["a", "b", "c"]
    assert {event["release"] for event in events} == {"shop-1"}


@pytest.mark.release
def test_event_of_a_killed_job_has_no_tags_and_the_breadcrumbs_of_the_parent(
    shop: Shop, sentry: ScriptedServer
) -> None:
    earlier = shop.enqueue("export", "dies")
    killed = shop.enqueue("export", "dies")
    log_at_exit(shop.start(TASKS, "--burst --processes 1"))
    last = events_of(sentry)[-1]
    assert killed.id in str(last["logentry"])
    assert not last.get("tags")
    assert earlier.id in str(last["breadcrumbs"])
