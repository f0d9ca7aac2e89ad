"""Values that 0.18.0 has pickled into the cluster still open. It named five classes by their former modules."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import old_pickles

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, NodeProcess, redis_server, running

pytestmark = pytest.mark.slow

_VALUES = """
import sys
import simpul

url, prefix = sys.argv[1:]
values = [
    simpul.JobStatus("done", "mail", [1], {}, 1, None, "sent", None, None, None, "w1", False, 0, {}, 1.0, 2.0, 3.0),
    simpul.BatchStatus(*range(len(simpul.BatchStatus._fields))),
    simpul.Signal("approved", {"by": "ops"}),
    simpul.BatchEnd(*range(len(simpul.BatchEnd._fields))),
    simpul.TaskCall("mail", [1], {"to": "ann"}),
]
"""
_DJANGO = """
from django.conf import settings
from simpul.django.cache import SimpulCache

settings.configure()
cache = SimpulCache(url, {"KEY_PREFIX": prefix, "OPTIONS": {"timeout": 60}})
stored = {"plain": values, "compressed": ["x" * 5000, *values]}
"""
_DJANGO_READ = """
assert cache.get("plain") == cache.get_or_set("plain", None) == values
assert cache.get_many(stored) == stored
"""
_CELERY = """
import simpul.celery
from celery import Celery

address = url.replace("http", "simpul") + "/" + prefix
app = Celery(broker=address, backend=address)
app.conf.update(task_serializer="pickle", result_serializer="pickle", accept_content=["pickle"])
"""
_CELERY_WRITE = """
app.backend.store_result("t", values, "SUCCESS")
app.send_task("mail", [values], ignore_result=True)
"""
_CELERY_READ_MESSAGE = """
with app.connection() as connection:
    message = connection.default_channel.basic_get("celery")
    message.accept = {"application/x-python-serialize"}
    assert message.decode()[0] == [values]
    message.ack()
"""
_PROGRAMS = {
    "cache of Django": (_DJANGO, "cache.set_many(stored)", _DJANGO_READ),
    "result of Celery": (_CELERY, _CELERY_WRITE, 'assert app.AsyncResult("t").get(0) == values'),
    "arguments of a Celery task": (_CELERY, _CELERY_WRITE, _CELERY_READ_MESSAGE),
}


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Release:
    return Release(COMMITS["0.18.0"], tmp_path_factory.mktemp("release"))


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("pickles")
    with redis_server(folder / "redis") as redis, running([NodeProcess(folder, redis.url, **PATIENT)]) as (node,):
        yield node.url


@pytest.mark.parametrize("place", _PROGRAMS)
def test_values_that_0_18_0_has_pickled_are_read_whole(release: Release, url: str, tmp_path: Path, place: str) -> None:
    setup, write, read = _PROGRAMS[place]
    arguments = url, tmp_path.name
    is_old = "assert simpul.JobStatus.__module__ == 'simpul.queue.jobs'\n"
    release.run(_VALUES + is_old + setup + write, *arguments)
    subprocess.run([sys.executable, "-P", "-c", _VALUES + setup + read, *arguments], check=True)


@pytest.mark.parametrize(
    "path",
    [
        "batching.Published",
        "cache_calls.Entry",
        "message.Reject",
        "queue.batching.Published",
        "queue.origin.Origin",
        "schedules.Schedule",
        "topic_admin.Found",
        "topic_settings.TopicSettings",
        "topic_status.TopicStatus",
    ],
)
def test_class_that_0_6_0_or_earlier_has_pickled_is_found(path: str) -> None:
    module, name = path.rsplit(".", 1)
    assert old_pickles.loads(f"csimpul.{module}\n{name}\n.".encode()).__name__ == name
