"""Django's settings for tests that run in pytest's own process, which has no project."""

from collections.abc import Iterator
from contextlib import contextmanager

from asgiref.local import Local
from django.conf import settings
from django.core.cache import caches
from django.utils.functional import empty


@contextmanager
def django_settings(**values: object) -> Iterator[None]:
    previous, settings._wrapped = settings._wrapped, empty
    settings.configure(**values)
    _forget_caches()
    try:
        yield
    finally:
        settings._wrapped = previous
        _forget_caches()


def _forget_caches() -> None:
    """Django's handler keeps the first CACHES that it has read, and the backends that it has made."""
    vars(caches).pop("settings", None)
    caches._settings = None
    caches._connections = Local()
