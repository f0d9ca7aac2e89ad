"""The cache for Django in an outage, and when Redis is full."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from simpul import NoAnswer, SimpulError
from simpul.blocking.connections import Connections
from simpul.django.cache import SimpulCache

from tests.django.in_process import django_settings
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, cluster, free_port, redis_server, wait_until


def unreachable_cache(**options: Any) -> SimpulCache:
    return SimpulCache(f"127.0.0.1:{free_port()}", {"OPTIONS": {"timeout": 0.3, **options}})


@pytest.fixture
def attempts(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The path of each attempt to send a request."""
    paths, send = [], Connections.send
    monkeypatch.setattr(Connections, "send", lambda *args: paths.append(args[2].path) or send(*args))
    return paths


def test_reads_try_once_after_an_outage_has_outlasted_the_timeout(attempts: list[str]) -> None:
    cache = unreachable_cache()
    with pytest.raises(NoAnswer):
        cache.get("k")
    attempts.clear()
    reads = [cache.get, cache.get_many, cache.has_key, cache.ttl, cache.keys, lambda key: cache.get_or_set(key, 1)]
    for read in reads:
        with pytest.raises(NoAnswer):
            read("k")
    assert len(attempts) == len(reads)
    assert not cache._writer._fail_fast


def test_ignore_exceptions_turns_an_outage_into_misses(caplog: pytest.LogCaptureFixture) -> None:
    cache = unreachable_cache(IGNORE_EXCEPTIONS=True)
    assert [cache.get("k", 7), cache.get_many("k"), "k" in cache, cache.keys("*")] == [7, {}, False, []]
    assert [cache.set("k", 1, nx=True), cache.add("k", 1), cache.touch("k"), cache.delete("k")] == [False] * 4
    assert [cache.set_many({"k": 1}), cache.incr("k"), cache.clear(), cache.delete_pattern("*")] == [
        ["k"],
        None,
        None,
        0,
    ]
    assert cache.get_or_set("k", lambda: "computed") == "computed"
    assert caplog.text.count("IGNORE_EXCEPTIONS") == 13
    for call in (cache.lock("k").acquire, lambda: cache.add("django.contrib.sessions.cacheabc", {})):
        with pytest.raises(NoAnswer):
            call()


def test_ignore_exceptions_hides_no_mistake(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    def compute() -> None:
        raise NoAnswer("of another cluster")

    cache = SimpulCache(urls, {"OPTIONS": {"IGNORE_EXCEPTIONS": True}})
    with pytest.raises(NoAnswer, match="of another cluster"):
        cache.get_or_set("failing", compute)
    monkeypatch.setenv("SIMPUL_ONLY_WITH_FIXTURE", "1")
    with pytest.raises(SimpulError, match="Nothing was sent"):
        cache.get("k")


@pytest.mark.slow
def test_a_full_cache_evicts_only_values_that_can_be_computed_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(
        sys.modules, "own_sessions", SimpleNamespace(SessionStore=SimpleNamespace(cache_key_prefix="s:"))
    )
    sessions = ["django.contrib.sessions.cacheabc", "django.contrib.sessions.cached_dbabc", "s:abc"]
    with (
        django_settings(SESSION_ENGINE="own_sessions"),
        redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, "--maxmemory", "16mb") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        cache, pinned = (SimpulCache(node.url, {"OPTIONS": {"evictable": flag}}) for flag in (True, False))
        for key in ("set", *sessions):
            cache.set(key, "value")
        cache.set_many({"set_many": "value", "integer": 1})
        cache.get_or_set("get_or_set", "value")
        cache.get_or_set("computed-integer", lambda: 1)
        cache.add("add", "value")
        cache.set("nx", "value", nx=True)
        cache.set("permanent", "value", None)
        pinned.set("pinned", "value")
        kept = {*sessions, "integer", "computed-integer", "add", "nx", "permanent", "pinned"}
        for number in range(2000):
            cache.set(f"page-{number}", os.urandom(100_000))
            # Listing does not count as a use of the values.
            if number % 100 == 99 and {key for key in cache.keys("*") if not key.startswith("page-")} <= kept:
                break
        assert cache.get_many([*kept, "set", "set_many", "get_or_set"]).keys() == kept


@pytest.mark.slow
def test_a_waiting_lock_raises_when_redis_stays_down(tmp_path: Path) -> None:
    with (
        ThreadPoolExecutor() as threads,
        redis_server(tmp_path / "redis") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        (held := SimpulCache(node.url, {}).lock("k", timeout=600)).acquire()
        cache = SimpulCache(node.url, {"OPTIONS": {"timeout": 2}})
        waits = [threads.submit(cache.lock("k", timeout=timeout).acquire) for timeout in (None, 60)]
        wait_until(lambda: b'"waiter_count":2' in node.get(f"/lock/{held.name}").body, "both to wait")
        redis.kill()
        assert all(isinstance(wait.exception(DEADLINE_S), SimpulError) for wait in waits)
