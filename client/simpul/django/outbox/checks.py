"""System checks for settings under which a committed task might never run."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.conf import settings
from django.core import checks
from django.db import router

from simpul.django.outbox.models import outbox_model
from simpul.django.outbox.store import Outbox
from simpul.django.task_api import default_api


def check_outbox(**_: Any) -> list[Any]:
    backends = default_api().task_backends.all() if getattr(settings, "TASKS", None) else []
    outboxes = [backend.outbox for backend in backends if isinstance(getattr(backend, "outbox", None), Outbox)]
    return list(_problems(outboxes))


def _problems(outboxes: list[Outbox]) -> Iterator[Any]:
    if not outboxes:
        yield checks.Warning(
            "No backend in TASKS uses the outbox, so tasks do not commit with the database.",
            hint=(
                'Set "outbox": True in the OPTIONS of a SimpulBackend. If you need no outbox, remove '
                '"simpul.django.outbox" from INSTALLED_APPS.'
            ),
            id="simpul.W101",
        )
    elif not apps.is_installed("simpul.django"):
        yield checks.Warning(
            "The command simpul_worker, which publishes the tasks that their callers could not, is not installed.",
            hint='Add "simpul.django" to INSTALLED_APPS.',
            id="simpul.W102",
        )
    for outbox in outboxes:
        if not router.allow_migrate_model(outbox.database, outbox_model()):
            yield checks.Error(
                f"DATABASE_ROUTERS keep the outbox table out of the database {outbox.database!r}.",
                hint="Let allow_migrate accept the app simpul_outbox there, or change the option outbox_database.",
                id="simpul.E101",
            )
