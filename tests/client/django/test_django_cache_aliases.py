"""Caches that Redis kept apart by the number of a database are pointed to KEY_PREFIX."""

from collections.abc import Callable
from typing import Any

import pytest
from django.core.exceptions import ImproperlyConfigured
from simpul import SimpulError
from simpul.django.cache import SimpulCache

from tests.django.in_process import django_settings


class CustomCache(SimpulCache):
    pass


@pytest.mark.parametrize(
    ("difference", "warnings"),
    [
        ({}, 1),
        ({"VERSION": 2, "OPTIONS": {"timeout": 99}}, 1),
        ({"BACKEND": f"{__name__}.CustomCache"}, 1),
        ({"KEY_PREFIX": "sessions"}, 0),
        ({"LOCATION": "localhost:1"}, 0),
        ({"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}, 0),
        ({"BACKEND": "not_installed.Cache"}, 0),
        ({"LOCATION": "redis://localhost"}, 0),
    ],
)
def test_clear_warns_once_if_it_reaches_another_alias(
    urls: list[str],
    name: Callable[[], str],
    caplog: pytest.LogCaptureFixture,
    difference: dict[str, Any],
    warnings: int,
) -> None:
    own = {"BACKEND": "simpul.django.cache.SimpulCache", "LOCATION": urls, "KEY_PREFIX": name()}
    alias, other = name(), own | {"LOCATION": urls[-1].removeprefix("http://")} | difference
    with django_settings(CACHES={"default": own, alias: other}):
        for _ in range(2):
            SimpulCache(urls, own).clear()
    assert sum("KEY_PREFIX" in message and alias in message for message in caplog.messages) == warnings


def test_errors_for_a_database_number_in_location_name_key_prefix(urls: list[str]) -> None:
    for location in (urls[0].replace("http", "redis") + "/1", f"{urls[0]}?db=1"):
        with pytest.raises(ImproperlyConfigured, match="KEY_PREFIX"):
            SimpulCache(location, {})
    cache = SimpulCache(f"{urls[0]}/1", {})
    for call in (cache.clear, lambda: cache.get("a"), lambda: cache.add("a", 1), lambda: cache.get_or_set("a", 1)):
        with pytest.raises(SimpulError, match="KEY_PREFIX"):
            call()
