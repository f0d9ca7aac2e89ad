"""Registers the outbox's model and its system checks."""

from django.apps import AppConfig
from django.core import checks

from simpul.django.outbox.checks import check_outbox
from simpul.django.outbox.models import APP_LABEL, APP_NAME, outbox_model


class OutboxConfig(AppConfig):
    name = APP_NAME
    label = APP_LABEL
    verbose_name = "Simpul outbox"

    def import_models(self) -> None:
        super().import_models()
        outbox_model()

    def ready(self) -> None:
        checks.register(check_outbox)
