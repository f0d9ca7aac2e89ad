"""What `simpul_worker` runs. A child process that cannot rerun `manage.py` loads this before Django is set up."""

from __future__ import annotations

import django
from django.apps import apps

from simpul import Simpul
from simpul.django.task_api import default_api


def client(alias: str, *queues: str) -> Simpul:
    """The client of a backend in TASKS, with a function for each of the queues."""
    if not apps.ready:
        django.setup()
    backend = default_api().task_backends[alias]
    for queue in queues:
        backend.serve(queue)
    found: Simpul = backend.client
    return found
