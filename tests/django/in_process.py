"""Django's settings for tests that run in pytest's own process, which has no project."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.conf import settings
from django.utils.functional import empty


@contextmanager
def django_settings(**values: object) -> Iterator[None]:
    previous, settings._wrapped = settings._wrapped, empty
    settings.configure(**values)
    try:
        yield
    finally:
        settings._wrapped = previous
