"""Simpul as the broker and the result backend of Celery. Importing this module registers `simpul://` for both."""

try:
    from simpul.celery.registration import register
except ModuleNotFoundError as error:
    raise ModuleNotFoundError(
        f"simpul.celery needs Celery, and {error.name} is not installed. Install the client with its extra `celery`.",
        name=error.name,
    ) from error

register()
