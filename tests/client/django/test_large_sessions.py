"""A session that is too large for the cache raises an error if the cache has its only copy."""

import os
import sys
from collections.abc import Iterator
from types import SimpleNamespace

import pytest
from asgiref.sync import async_to_sync
from django.contrib.sessions.backends import cache, cached_db
from django.contrib.sessions.middleware import SessionMiddleware
from django.core.cache import caches
from django.http import HttpResponse
from django.test import RequestFactory, override_settings
from simpul.errors import BodyTooLarge, PayloadTooLarge

from tests.django.in_process import django_settings

LARGE = os.urandom(900_000)
UUID = "3f2b8c1e-9a4d-4e7f-b6c5-0d1e2f3a4b5c"
URL_SAFE = "Drmhze6EPcv0fN081BjnAxQkLw7TzU5sYy-9_HgCaVo"
STORES = {
    "plain": cache.SessionStore,
    "own_prefix": type("SessionStore", (cache.SessionStore,), {"cache_key_prefix": "s:"}),
    "no_prefix": type("SessionStore", (cache.SessionStore,), {"cache_key_prefix": ""}),
    "database": cached_db.SessionStore,
    "database_with_own_prefix": type("SessionStore", (cached_db.SessionStore,), {"cache_key_prefix": "s:"}),
}
"""The engine of each is the module `<name>_sessions`."""


@pytest.fixture(autouse=True, params=[False, True], ids=["raising", "IGNORE_EXCEPTIONS"])
def project(request, urls, name, monkeypatch) -> Iterator[None]:
    for engine, store in STORES.items():
        monkeypatch.setitem(sys.modules, f"{engine}_sessions", SimpleNamespace(SessionStore=store))
    backend = {
        "BACKEND": "simpul.django.cache.SimpulCache",
        "LOCATION": urls,
        "KEY_PREFIX": name(),
        "OPTIONS": {"IGNORE_EXCEPTIONS": request.param},
    }
    with django_settings(CACHES={"default": backend}, SESSION_ENGINE="plain_sessions"):
        yield


def respond(session_key: str, **changes: object) -> HttpResponse:
    def view(request) -> HttpResponse:
        request.session.update(changes)
        return HttpResponse(request.session.get("user"))

    return SessionMiddleware(view)(RequestFactory().get("/", HTTP_COOKIE=f"sessionid={session_key}"))


@pytest.mark.parametrize("engine", ["plain", "own_prefix"])
def test_request_with_too_large_a_session_fails_and_the_user_stays_logged_in(engine):
    with override_settings(SESSION_ENGINE=f"{engine}_sessions"):
        session_key = respond("", user="ada").cookies["sessionid"].value
        with pytest.raises((PayloadTooLarge, BodyTooLarge)):
            respond(session_key, upload=LARGE)
        assert respond(session_key).content == b"ada"


@pytest.mark.parametrize(
    ("method", "key"),
    [("save", "a" * 32), ("asave", "a" * 32), ("cycle_key", "a" * 32), ("save", UUID), ("save", URL_SAFE)],
)
def test_new_session_that_is_too_large_raises_at_its_first_key(method, key, monkeypatch):
    keys = [key]
    monkeypatch.setattr("django.contrib.sessions.backends.base.get_random_string", lambda *_: keys.pop())
    session = cache.SessionStore()
    session["upload"] = LARGE
    save = async_to_sync(session.asave) if method == "asave" else getattr(session, method)
    with pytest.raises((PayloadTooLarge, BodyTooLarge)):
        save()


@pytest.mark.parametrize("condition", ["nx", "xx"])
def test_conditional_set_of_too_large_a_session_raises_and_keeps_the_old_one(condition):
    key = cache.KEY_PREFIX + "abc"
    caches["default"].set(key, {"user": "ada"})
    with pytest.raises((PayloadTooLarge, BodyTooLarge)):
        caches["default"].set(key, {"upload": LARGE}, **{condition: True})
    assert caches["default"].get(key) == {"user": "ada"}


@pytest.mark.parametrize(
    ("engine", "key"),
    [
        ("plain", "page"),
        ("plain", f"{cache.KEY_PREFIX}{'a' * 32}:preview"),
        ("plain", f"{cache.KEY_PREFIX}{'a' * 32}_preview"),
        ("plain", f"{cache.KEY_PREFIX}{UUID}.preview"),
        ("plain", f"{cache.KEY_PREFIX}{URL_SAFE}:preview"),
        ("plain", cached_db.KEY_PREFIX + "abc"),
        ("own_prefix", "s:stats"),
        ("own_prefix", f"s:{'a' * 32}:report"),
        ("own_prefix", f"s:report:{'a' * 32}"),
        ("no_prefix", "page"),
        ("no_prefix", "a" * 32),
        ("database", cached_db.KEY_PREFIX + "abc"),
        ("database_with_own_prefix", "s:" + "a" * 32),
        ("not_installed", "page"),
    ],
)
def test_large_value_that_is_only_a_copy_removes_the_old_one_with_a_warning(engine, key, caplog):
    with override_settings(SESSION_ENGINE=f"{engine}_sessions"):
        caches["default"].set(key, {})
        caches["default"].set(key, {"upload": LARGE})
        assert (caches["default"].get(key), caches["default"].add(key, LARGE)) == (None, False)
    assert caplog.text.count("is not cached") == 2
