"""The app `simpul.django`: the command `simpul_worker`, system checks, and database connections for jobs."""

from django.apps import AppConfig
from django.core import checks

from simpul import around_every_job
from simpul.django.checks import check_settings
from simpul.django.database import JobConnections


class SimpulConfig(AppConfig):
    name = "simpul.django"
    label = "simpul"

    def ready(self) -> None:
        checks.register(check_settings)
        around_every_job(JobConnections)
