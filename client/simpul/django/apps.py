"""The app `simpul.django`: the command `simpul_worker`, system checks, and database connections for jobs."""

import os
import sys

from django.apps import AppConfig
from django.core import checks

from simpul import around_every_job
from simpul.common import deploy_check_mode
from simpul.django.checks import check_settings
from simpul.django.database import JobConnections

# Django imports this module before it imports any models or calls any `ready`, which may declare schedules.
if sys.argv[1:2] == ["simpul_worker"] and "--check" in sys.argv:
    os.environ[deploy_check_mode.VARIABLE] = "1"


class SimpulConfig(AppConfig):
    name = "simpul.django"
    label = "simpul"

    def ready(self) -> None:
        checks.register(check_settings)
        around_every_job(JobConnections)
