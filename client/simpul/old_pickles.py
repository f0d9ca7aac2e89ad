"""Opens stored pickles of 0.19.0 or earlier, which name some of the client's classes by their former modules."""

import io
import pickle
import sys
from importlib import import_module
from typing import Any

_MODULES = {
    "simpul.batching": "simpul.queue.publishing",
    "simpul.cache_calls": "simpul.cache.cache_calls",
    "simpul.declarations": "simpul.queue.declarations",
    "simpul.message": "simpul.queue.failure",
    "simpul.nodes": "simpul.transport.nodes",
    "simpul.queue.batching": "simpul.queue.publishing",
    "simpul.queue.hooks": "simpul.worker.hooks",
    "simpul.queue.jobs": "simpul.tasks.jobs",
    "simpul.queue.journal": "simpul.steps.storage.journal",
    "simpul.queue.origin": "simpul.tasks.origin",
    "simpul.queue.running_job": "simpul.steps.running_job",
    "simpul.queue.tasks": "simpul.tasks.functions",
    "simpul.schedules": "simpul.queue.schedules",
    "simpul.steps.journal": "simpul.steps.storage.journal",
    "simpul.topic_admin": "simpul.queue.topic_admin",
    "simpul.topic_settings": "simpul.queue.topic_settings",
    "simpul.topic_status": "simpul.queue.topic_status",
}
"""Today's module for each name that a stored pickle may have."""


class _Unpickler(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        return super().find_class(_MODULES.get(module, module), name)


def loads(pickled: bytes) -> Any:
    return _Unpickler(io.BytesIO(pickled)).load()


def register_modules() -> None:
    """Lets the standard unpickler find these modules. Celery calls it directly, also in the processes of its pool."""
    for former, current in _MODULES.items():
        sys.modules[former] = import_module(current)
