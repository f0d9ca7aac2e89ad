"""Caches that Redis kept apart by the number of a database, and that now have one KEY_PREFIX."""

from collections.abc import Callable
from typing import Any

import pytest
from django.core.cache import CacheHandler
from django.core.exceptions import ImproperlyConfigured
from simpul import SimpulError
from simpul.django.cache import SimpulCache

from tests.django.in_process import django_settings


class CustomCache(SimpulCache):
    pass


@pytest.mark.parametrize(
    "difference", [{}, {"VERSION": 2}, {"BACKEND": f"{__name__}.CustomCache"}, {"KEY_PREFIX": "sessions"}]
)
def test_clear_keeps_the_sessions_of_another_alias(
    urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, difference: dict[str, Any]
) -> None:
    own = {"BACKEND": "simpul.django.cache.SimpulCache", "LOCATION": urls, "KEY_PREFIX": name()}
    aliases = {"default": own, "sessions": own | difference}
    engine, session = "django.contrib.sessions.backends.cache", "django.contrib.sessions.cache" + "a" * 32
    with django_settings(CACHES=aliases, SESSION_ENGINE=engine, SESSION_CACHE_ALIAS="sessions"):
        caches = CacheHandler()
        monkeypatch.setattr("django.core.cache.caches", caches)
        caches["sessions"].set(session, "ada")
        values = {"page": 1, "é" * 220: 2}
        caches["default"].set_many(values)
        caches["default"].clear()
        assert (caches["default"].get_many(values), caches["sessions"].get(session)) == ({}, "ada")
        caches["sessions"].clear()
        assert caches["sessions"].get(session) is None


def test_errors_for_a_database_number_in_location_name_key_prefix(urls: list[str]) -> None:
    for location in (urls[0].replace("http", "redis") + "/1", f"{urls[0]}?db=1"):
        with pytest.raises(ImproperlyConfigured, match="KEY_PREFIX"):
            SimpulCache(location, {})
    cache = SimpulCache(f"{urls[0]}/1", {})
    for call in (cache.clear, lambda: cache.get("a"), lambda: cache.add("a", 1), lambda: cache.get_or_set("a", 1)):
        with pytest.raises(SimpulError, match="KEY_PREFIX"):
            call()
