"""The blocking interpreter as a Django task with the outbox. The arguments of this program are a command of Django, or
`enqueue` with the jobs as JSON. With `crash` after them, the caller exits at the commit, before it has published.
"""

import json
import os
import sys
from typing import Any

import django
from django.conf import settings
from django.core.management import call_command, execute_from_command_line
from django.db import transaction
from simpul import Retry

from tests.job_programs.workers import blocking
from tests.job_programs.workers.reporting import SETTINGS, PlannedFailure, Values, history

if not settings.configured:
    options = {"outbox": True, "prefix": SETTINGS["topic"].removesuffix(":default"), "timeout": SETTINGS["timeout_s"]}
    options["time_limit"] = SETTINGS["time_limit_s"]
    settings.configure(
        INSTALLED_APPS=["simpul.django", "simpul.django.outbox"],
        DATABASES={
            "default": {
                "ENGINE": "django.db.backends.sqlite3",
                "NAME": SETTINGS["database"],
                "OPTIONS": {"timeout": 60},
            }
        },
        TASKS={
            "default": {"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": SETTINGS["url"], "OPTIONS": options}
        },
    )
    django.setup()

from simpul.django.task_api import base, task_backends

task_backends["default"].client.topic(SETTINGS["topic"], visibility=SETTINGS["lease_s"])


@base.task
def interpret(argument: dict[str, Any]) -> Values:
    try:
        return blocking.interpret(argument)
    except PlannedFailure as failure:  # Django's tasks are retried only on request
        raise Retry from failure


def main() -> None:
    if sys.argv[1] != "enqueue":
        execute_from_command_line()
        return
    call_command("migrate", verbosity=0)
    with transaction.atomic():
        if "crash" in sys.argv:
            transaction.on_commit(lambda: os._exit(0))
        for argument in json.loads(sys.argv[2]):
            history.add("enqueued", id=interpret.enqueue(argument).id, job=argument["name"], outbox=True)
