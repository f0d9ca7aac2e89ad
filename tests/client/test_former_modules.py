"""Pickles of earlier releases name the modules of that time."""

import inspect
import pickle
from importlib import import_module
from typing import get_type_hints

import pytest
import simpul
from simpul.former_modules import _MOVED

PICKLED = [
    "batching.Published",
    "cache_calls.Entry",
    "error.AlreadyDone",
    "errors.LockHeld",
    "message.Reject",
    "message.Retry",
    "queue.batching.Published",
    "queue.jobs.BatchStatus",
    "queue.jobs.JobStatus",
    "queue.journal.Signal",
    "queue.origin.Origin",
    "queue.running_job.BatchEnd",
    "queue.tasks.TaskCall",
    "schedules.Schedule",
    "topic_admin.Found",
    "topic_admin.ListedTopic",
    "topic_admin.Peeked",
    "topic_settings.TopicSettings",
    "topic_status.TopicStatus",
]


@pytest.mark.parametrize("path", PICKLED)
def test_a_class_that_an_earlier_release_pickled_is_found(path: str) -> None:
    module, name = path.rsplit(".", 1)
    kind = pickle.loads(f"csimpul.{module}\n{name}\n.".encode())  # noqa: S301
    assert kind.__name__ == name
    assert pickle.loads(pickle.dumps(kind)) is kind  # noqa: S301


@pytest.mark.parametrize(
    "path", ["jobs.BatchStatus", "jobs.JobStatus", "journal.Signal", "running_job.BatchEnd", "tasks.TaskCall"]
)
def test_new_pickle_of_a_moved_class_names_the_module_of_0_6_0(path: str) -> None:
    module, name = path.split(".")
    assert pickle.dumps(getattr(simpul, name), 0).startswith(f"csimpul.queue.{module}\n{name}\n".encode())
    assert get_type_hints(getattr(simpul, name))
    assert f"class {name}" in inspect.getsource(getattr(simpul, name))


def test_every_former_module_name_imports() -> None:
    assert {name: import_module(name).__name__ for name in _MOVED} == _MOVED
