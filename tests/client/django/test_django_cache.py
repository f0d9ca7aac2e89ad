"""What the cache for Django does beyond Django's own tests, which `make django-test` runs."""

import asyncio
import fnmatch
import itertools
import os
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any

import pytest
from django.core.exceptions import ImproperlyConfigured
from simpul import Simpul
from simpul.cache.cache_calls import guarded_id
from simpul.django.cache import SimpulCache
from simpul.django.cache_keys import KeyPattern
from simpul.django.checks import check_settings
from simpul.django.connection import options_of

from tests.django.in_process import django_settings
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until


@pytest.fixture
def caches(urls: list[str], name: Callable[[], str]) -> list[SimpulCache]:
    """One cache, as programs at three different nodes see it."""
    params = {"KEY_PREFIX": name(), "OPTIONS": {"COMPUTE": 60}}
    return [SimpulCache(url, params) for url in urls]


def test_concurrent_get_or_set_computes_once_and_loses_no_increment(caches: list[SimpulCache]) -> None:
    computed, together = [], threading.Barrier(9, timeout=DEADLINE_S)

    def count(cache: SimpulCache) -> int:
        together.wait()
        cache.get_or_set("visits", lambda: computed.append(1) or 0, None)
        return asyncio.run(cache.aincr("visits"))

    with ThreadPoolExecutor(9) as threads:
        assert sorted(threads.map(count, caches * 3)) == [*range(1, 10)]
    assert computed == [1]


@pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
def test_clear_stays_within_the_prefix(urls: list[str], sp: Simpul, name: Callable[[], str]) -> None:
    prefix = name()
    own, *others = (
        SimpulCache(";".join(urls), {"KEY_PREFIX": one}) for one in (prefix, f"{prefix}:1", f"{prefix}x", "")
    )
    odd = ["x" * 600, "x" * 601, "a\nb", "\ud800"]
    for cache in (own, *others):
        cache.set(prefix, 1)
    sp.put(prefix, 1)
    own.set_many({key: key for key in odd})
    assert own.get_many(odd) == {key: key for key in odd}
    own.clear()
    assert own.get_many([prefix, *odd]) == {}
    assert [one.get(prefix) for one in (*others, sp)] == [1, 1, 1, 1]


def test_a_value_that_is_too_large_is_logged_and_leaves_no_older_one(
    caches: list[SimpulCache], caplog: pytest.LogCaptureFixture
) -> None:
    cache, large = caches[0], os.urandom(800 * 1024)
    cache.set("page", "old")
    assert cache.set_many({"page": large, "fits": large[: 760 * 1024], "big": 2**64}, timeout=10**10) == ["page"]
    assert (cache.add("page", large), cache.get_or_set("page", large)) == (False, large)
    assert cache.get_many(["page", "fits", "big"]) == {"fits": large[: 760 * 1024], "big": 2**64}
    assert caplog.text.count(":page is not cached") == 3


@pytest.mark.parametrize(
    ("location", "options", "said"),
    [
        ("redis://localhost", {}, "address of Redis.*nodes"),
        ("", {"TSL": "ca.pem"}, "no option TSL"),
        ("", {"SERIALIZER": "django_redis.serializers.json.JSONSerializer"}, "no option SERIALIZER"),
        ("", {"COMPUTE": "long"}, "compute: 'long' is not a number of seconds"),
        ("", {"evictable": False, "evict_without_timeout": True}, "contradicts"),
        ("", {"STRONG": "maybe"}, "strong: 'maybe' is neither True nor False"),
    ],
)
def test_invalid_settings_are_named(location: str, options: dict, said: str) -> None:
    with pytest.raises(ImproperlyConfigured, match=said):
        SimpulCache(location, {"OPTIONS": options})


def test_times_and_switches_may_be_texts_as_they_come_from_the_environment(caches: list[SimpulCache]) -> None:
    given = {"timeout": "2.5", "STRONG": "False", "keep": timedelta(hours=1), "time_limit": "", "prefix": "7"}
    options = options_of(given, {"strong": True, "keep": 1, "time_limit": None, "prefix": ""})
    assert [options[name.lower()] for name in given] == [2.5, False, 3600, None, "7"]
    caches[0].set("page", "new", "3600")
    assert caches[0].get("page") == "new"


def test_ignored_settings_and_options_of_redis_give_a_check_warning(urls: list[str], name: Callable[[], str]) -> None:
    options = {"CLIENT_CLASS": "django_redis.client.DefaultClient", "SOCKET_TIMEOUT": 5, "db": 1, "strong": True}
    params = {"BACKEND": "simpul.django.cache.SimpulCache", "KEY_PREFIX": name(), "TIMOUT": 5, "OPTIONS": options}
    assert SimpulCache(urls, params).add("page", 1)
    with django_settings(CACHES={"default": params}):
        assert [(warning.msg.rpartition("[")[2], warning.hint) for warning in check_settings()] == [
            ("'TIMOUT'].", "Did you mean TIMEOUT?"),
            ("'CLIENT_CLASS'].", "It is an option for Redis. Remove it."),
            ("'SOCKET_TIMEOUT'].", "It is an option for Redis. Use the option `timeout` instead."),
            ("'db'].", "It is an option for Redis. Use KEY_PREFIX instead."),
        ]


@pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
def test_the_original_of_a_hashed_key_outlives_its_value(caches: list[SimpulCache], sp: Simpul) -> None:
    cache, key = caches[0], "x" * 500

    def spare_s() -> float:
        value, original = sp.list_keys(cache._scope)
        return sp.ttl(original) - min(sp.ttl(value), 300 * 24 * 3600)

    cache.add(key, 1, 600)
    for change in (lambda: cache.add(key, 1, 1), lambda: cache.touch(key, 6000), lambda: cache.persist(key)):
        change()
        assert spare_s() > 0


def test_option_makes_values_without_a_timeout_evictable(
    urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    default, evicting = (
        SimpulCache(urls, {"KEY_PREFIX": name(), "OPTIONS": options})
        for options in ({}, {"EVICT_WITHOUT_TIMEOUT": "on"})
    )
    evictable, writer = [], default._client._cache_writer

    def write(request: Any, write: Any = writer.write, **options: Any) -> Any:
        evictable.append(options["evictable"])
        return write(request, **options)

    monkeypatch.setattr(writer, "write", write)
    for cache, is_evicting in ((default, False), (evicting, True)):
        cache.set("query", [1], None)
        cache.set_many({"table": 1.5}, None)
        cache.get_or_set("page", "text", None)
        cache.set("counter", 1, None)
        cache.set("django.contrib.sessions.cache1", {}, None)
        assert evictable == [is_evicting] * 3 + [False] * 2
        assert (cache.touch("query", None), cache.ttl("query") is not None) == (True, is_evicting)
        evictable.clear()


def test_pattern_with_many_stars_does_not_backtrack() -> None:
    assert not KeyPattern("*a" * 40 + "*b").matches("a" * 400)  # with backtracking, this would never end
    keys = ["".join(letters) for length in range(5) for letters in itertools.product("ab", repeat=length)]
    for pattern in map("".join, itertools.product("ab*?", repeat=5)):
        assert list(filter(KeyPattern(pattern).matches, keys)) == fnmatch.filter(keys, pattern)


@pytest.mark.parametrize(
    "leftover", ["uninstalled.util.default_reverse_key", "os.removed", "no_dots", ".relative.key", True]
)
def test_unusable_reverse_key_function_is_ignored_with_one_warning(
    urls: list[str], name: Callable[[], str], caplog: pytest.LogCaptureFixture, leftover: object
) -> None:
    for _ in range(2):  # Django makes a backend for each thread
        cache = SimpulCache(urls, {"KEY_PREFIX": name(), "REVERSE_KEY_FUNCTION": leftover})
        cache.set("a:b", 1)
        assert (cache.get("a:b"), cache.keys("*"), cache.delete_pattern("a*")) == (1, ["a:b"], 1)
    assert caplog.text.count("REVERSE_KEY_FUNCTION") == 1


def test_reverse_key_function_is_imported_only_when_keys_are_listed(
    urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Its module may use the cache while it is imported, or need models that are not loaded yet."""
    prefix = name()
    cache = SimpulCache(urls, {"KEY_PREFIX": prefix, "REVERSE_KEY_FUNCTION": "os.defined_later"})
    cache.set("a", 1)
    monkeypatch.setattr(os, "defined_later", str.upper, raising=False)
    assert cache.keys("*") == [f"{prefix.upper()}:1:A"]


@pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
@pytest.mark.parametrize("value", [1, "text"])
@pytest.mark.parametrize("key", ["row", "row" * 200], ids=["plain", "hashed"])
def test_get_or_set_stores_nothing_after_a_removal(caches: list[SimpulCache], key: str, value: Any) -> None:
    reader, writer, _ = caches
    for remove in (lambda: writer.delete(key), writer.clear, lambda: writer.delete_pattern("r*w")):
        assert reader.get_or_set(key, lambda remove=remove: (remove(), value)[1]) == value
        assert writer.get(key) is None
    assert (reader.get_or_set(key, lambda: value), writer.get(key)) == (value, value)


@pytest.mark.parametrize("is_deleted", [False, True])
def test_slow_get_or_set_is_stored_unless_its_key_was_deleted(
    nodes: list[NodeProcess], name: Callable[[], str], is_deleted: bool
) -> None:
    cache = SimpulCache(nodes[0].url, {"KEY_PREFIX": name(), "OPTIONS": {"COMPUTE": 0.05}})
    read = {"key": cache._name("row", None), "stale_ms": 1}

    def load_slowly() -> str:
        wait_until(lambda: "filling_ms" not in nodes[0].ok("/cache/get", **read), "the lease to expire")
        cache.delete("row" if is_deleted else "other")
        return "old"

    assert (cache.get_or_set("row", load_slowly), cache.get("row")) == ("old", None if is_deleted else "old")


@pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
def test_computed_counter_with_a_hashed_key_survives_another_pattern(caches: list[SimpulCache]) -> None:
    cache, key = caches[0], "visits" * 100
    cache.get_or_set(key, lambda: 1)
    cache.delete_pattern("p*s")
    assert cache.incr(key) == 2


def test_get_or_set_stores_a_constant_while_computed_values_are_not_stored(
    caches: list[SimpulCache], nodes: list[NodeProcess]
) -> None:
    cache = caches[0]
    nodes[0].ok("/cache/put", key=cache._name("visits", None), negative_ttl_ms=600_000, request_id=guarded_id())
    assert (cache.get_or_set("visits", lambda: 5), cache.get_or_set("visits", 0), cache.incr("visits")) == (5, 0, 1)
