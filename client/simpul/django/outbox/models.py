"""The model `OutboxTask`. It is defined on first use, so that this module can be imported before Django is set up."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any

from django.apps.registry import Apps
from django.db import models

APP_NAME, APP_LABEL = "simpul.django.outbox", "simpul_outbox"


@cache
def outbox_model() -> Any:
    class OutboxTask(models.Model):
        """A task that has not ended, or a signal to it.

        Times are in seconds since 1970, which no time zone setting affects.
        """

        id = models.CharField(max_length=128, primary_key=True)
        """Also the id of the job and of the task's result. A signal has an id of its own."""
        backend = models.CharField(max_length=100)
        queue = models.CharField(max_length=100)
        job = models.TextField()
        """A StoredJob or a StoredSignal as JSON. PostgreSQL's jsonb would reorder keys and refuse NUL characters."""
        enqueued_at = models.FloatField()
        check_at = models.FloatField(db_index=True)
        """When a relay next looks the job up."""

        class Meta:
            app_label = APP_LABEL

    return OutboxTask


@cache
def model_at(db_table: str) -> Any:
    """A copy of the model for a table name with a schema. Migrations do not see it."""
    meta = type("Meta", (), {"app_label": APP_LABEL, "apps": Apps(), "db_table": db_table})
    fields = {field.name: field.clone() for field in outbox_model()._meta.fields}
    return type("OutboxTask", (models.Model,), {"__module__": __name__, "Meta": meta, **fields})


if TYPE_CHECKING:  # with `__getattr__`, type checkers would accept every name
    OutboxTask: Any
else:

    def __getattr__(name: str) -> Any:
        if name != "OutboxTask":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return outbox_model()
