"""Pickles of earlier releases name the modules of that time."""

import pickle
from importlib import import_module

import pytest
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


def test_every_former_module_name_imports() -> None:
    assert {name: import_module(name).__name__ for name in _MOVED} == _MOVED
