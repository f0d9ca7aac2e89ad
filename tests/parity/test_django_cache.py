"""The same scenarios on Django's RedisCache, on django-redis and on Simpul.

A scenario returns what a program can observe. Either that is equal on all backends, or the scenario is listed in
DIFFERENCES under its row in the reference.
"""

import asyncio
import os
import secrets
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any

import pytest
from django.utils.module_loading import import_string
from simpul.testing.server import server

from tests.django.in_process import django_settings
from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, call, redis_server

pytestmark = pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
BACKENDS = {
    "RedisCache": "django.core.cache.backends.redis.RedisCache",
    "django-redis": "django_redis.cache.RedisCache",
    "Simpul": "simpul.django.cache.SimpulCache",
}
Scenario = Callable[[Any], Any]
EVERYWHERE: list[Scenario] = []
IN_DJANGO_REDIS: list[Scenario] = []
YEAR_S = 365 * 24 * 3600


@pytest.fixture(scope="module")
def observe(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[[Scenario, str], Any]]:
    """Runs a scenario on an empty cache. `cache.another(**settings)` is a cache on the same server, and
    `cache.later(ms)` a block in which that server's time has moved.
    """
    with (
        django_settings(),
        redis_server(tmp_path_factory.mktemp("redis")) as redis,
        server(tmp_path_factory.mktemp("node")) as node,
    ):

        def cache_of(backend: str, **params: Any) -> Any:
            location = node if backend == "Simpul" else redis.url
            cache = import_string(BACKENDS[backend])(location, {"KEY_PREFIX": secrets.token_hex(4), **params})
            cache.another = lambda **params: cache_of(backend, **params)
            cache.later = later_in_simpul if backend == "Simpul" else later_in_redis
            return cache

        @contextmanager
        def later_in_simpul(ms: int) -> Iterator[None]:
            assert call(f"{node}/test/advance", "POST", {"ms": ms}).status == 200
            try:
                yield
            finally:
                assert call(f"{node}/test/advance", "POST", {"ms": -ms}).status == 200

        @contextmanager
        def later_in_redis(ms: int) -> Iterator[None]:
            with redis.client() as client:
                for key in client.scan_iter(count=1000):
                    if (left_ms := client.pttl(key)) > 0:
                        client.pexpire(key, left_ms - ms)
            yield

        yield lambda scenario, backend: scenario(cache_of(backend))


def outcome(call: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    """The result, or the name of the exception."""
    try:
        return call(*args, **kwargs)
    except Exception as error:
        return type(error).__name__


def minutes(seconds: float | None) -> int | None:
    return seconds and round(seconds / 60)


@EVERYWHERE.append
def values_keep_their_types(cache: Any) -> Any:
    values = [None, True, 0, -7, 2**53, 2**70, 1.5, "7", b"7", "", "é\0", Decimal(1), {1: (2,)}, "x" * 100_000]
    cache.set_many(dict(enumerate(values)))
    return [(type(value), value) for value in (cache.get(key, "missing") for key in range(len(values) + 1))]


@EVERYWHERE.append
def unusual_keys(cache: Any) -> Any:
    keys = ["", " ", "a b", "a\nb", "{tag}", "*", "é" * 500, "é" * 501, "a/../b?c#d", 7]
    cache.set_many({key: repr(key) for key in keys})
    return cache.get_many(keys), [cache.delete(key) for key in keys]


@EVERYWHERE.append
def add_delete_and_has_key(cache: Any) -> Any:
    return [cache.add("k", None), cache.add("k", 2), "k" in cache, cache.delete("k"), cache.delete("k"), "k" in cache]


@EVERYWHERE.append
def timeouts_of_zero_and_below(cache: Any) -> Any:
    cache.set_many(dict.fromkeys("abcd", 1))
    cache.set("a", 2, 0)
    cache.set_many({"b": 2}, -1)
    results = [cache.touch("c", 0), cache.add("d", 2, 0), cache.add("e", 2, 0), cache.get_or_set("f", 2, 0)]
    return results, cache.get_many("abcdef")


@EVERYWHERE.append
def counters(cache: Any) -> Any:
    cache.set_many({"n": 1, "large": 2**53 - 1})
    sums = [cache.incr("n"), cache.decr("n", 5), cache.incr("large"), cache.decr("large")]
    return sums, outcome(cache.incr, "missing"), outcome(cache.decr, "missing")


@EVERYWHERE.append
def versions(cache: Any) -> Any:
    cache.set("k", "first")
    cache.set("k", "fifth", version=5)
    return cache.incr_version("k"), [cache.get("k", version=n) for n in (1, 2, 5)], outcome(cache.incr_version, "x")


@EVERYWHERE.append
def get_or_set(cache: Any) -> Any:
    results = [cache.get_or_set("a", None), cache.get_or_set("a", 1), cache.get_or_set("n", lambda: 1), cache.incr("n")]
    return results, outcome(cache.get_or_set, "b", lambda: 1 / 0), cache.get_or_set("b", 2)


@EVERYWHERE.append
def empty_batches_and_async_methods(cache: Any) -> Any:
    async def run() -> Any:
        await cache.aset("k", 1)
        return await cache.aadd("k", 2), await cache.aincr("k"), await cache.aget_many("kx"), await cache.atouch("x")

    return cache.get_many([]), bool(cache.set_many({})), bool(cache.delete_many([])), asyncio.run(run())


@IN_DJANGO_REDIS.append
def conditional_set(cache: Any) -> Any:
    steps = [("xx", 1), ("nx", 2), ("nx", 3), ("xx", 4)]
    results = [(cache.set("k", value, 600, **{flag: True}), cache.get("k")) for flag, value in steps]
    remaining = minutes(cache.ttl("k"))
    cache.set("k", 5)
    return results, remaining, cache.delete_many(["k", "x"])


@IN_DJANGO_REDIS.append
def ttl_expire_and_persist(cache: Any) -> Any:
    cache.set("k", "value", 600)
    now = datetime.now(UTC)
    changes = [
        (cache.expire, 120),
        (cache.expire, timedelta(hours=1)),
        (cache.pexpire, 180_000),
        (cache.pexpire, timedelta(minutes=4)),
        (cache.expire_at, now + timedelta(minutes=5)),
        (cache.expire_at, int(now.timestamp()) + 360),
        (cache.pexpire_at, int(now.timestamp()) * 1000 + 420_000),
    ]
    results = [(change("k", when), change("x", when), minutes(cache.ttl("k"))) for change, when in changes]
    results.append((minutes(cache.pttl("k") / 1000), cache.ttl("x"), cache.pttl("x")))
    results.append((cache.persist("k"), cache.persist("k"), cache.persist("x"), cache.ttl("k"), cache.pttl("k")))
    return results, cache.expire_at("k", now - timedelta(days=1)), cache.get("k")


@IN_DJANGO_REDIS.append
def increments_of_other_values(cache: Any) -> Any:
    cache.set_many({"float": 1.5, "text": "a"}, 600)
    created = cache.incr("new", 3, ignore_key_check=True), cache.ttl("new")
    return created, cache.incr("float"), minutes(cache.ttl("float")), outcome(cache.incr, "text")


KEYS = ["a", "ab", "abc", "a:b", "a*", "a[b]", "a\\", "b", "b-1", "b^", "c]", "é1"]
PATTERNS = [
    "*",
    "a*",
    "a**",
    "*b*",
    "a?",
    "a\\*",
    "a\\**",
    "[ab]",
    "[^a]*",
    "[c-a]*",
    "a[[]*",
    "c[\\]]",
    "é*",
    "ab",
    "[]",
]


@IN_DJANGO_REDIS.append
def patterns(cache: Any) -> Any:
    results = {}
    cache.set_many(dict.fromkeys(KEYS, 1), version=11)
    for pattern in PATTERNS:
        cache.set_many(dict.fromkeys(KEYS, 1))
        listed = sorted(cache.keys(pattern)), sorted(cache.iter_keys(pattern))
        results[pattern] = listed, cache.delete_pattern(pattern), sorted(cache.get_many(KEYS))
    return results, cache.delete_pattern("*b", version=11), len(cache.keys("*", version=11))


@IN_DJANGO_REDIS.append
def patterns_with_other_prefixes_and_key_functions(cache: Any) -> Any:
    special = cache.another(KEY_PREFIX=f"{cache.key_prefix}*")
    custom = cache.another(KEY_FUNCTION=lambda key, prefix, version: f"{prefix}:v{version}:{key}")
    for each in (cache, special, custom):
        each.set_many({"a1": 1, "b1": 1})
    removed = cache.delete_pattern("a*", prefix=special.key_prefix), custom.delete_pattern("b?")
    return removed, [sorted(each.keys("*")) for each in (cache, special, custom)]


@IN_DJANGO_REDIS.append
def keys_that_begin_like_hashed_ones(cache: Any) -> Any:
    mark, long = cache.key_prefix, "x" * 500  # django-redis shares its database with the other scenarios
    bare = cache.another(KEY_FUNCTION=lambda key, *_: key, REVERSE_KEY_FUNCTION=lambda key: key)
    keys = [f"#tag{mark}", f"#a{mark}:key", long, "#" + "f" * 64]
    bare.set_many(dict.fromkeys(keys, "state"), None)
    listed = sorted(key.replace(mark, "") for key in bare.keys(f"*{mark}*"))
    removed = [bare.delete_pattern(pattern) for pattern in ("nothing:*", "#t*", "#*")]
    return listed, removed, list(bare.get_many(keys))


def tenant_key(key: str, prefix: str, version: int) -> str:
    return f"acme:{prefix}:{version}:{key}"


@IN_DJANGO_REDIS.append
def listed_keys_can_be_deleted_with_a_reverse_key_function(cache: Any) -> Any:
    tenant = cache.another(KEY_FUNCTION=tenant_key, REVERSE_KEY_FUNCTION=lambda key: key.split(":", 3)[3])
    plain = cache.another(REVERSE_KEY_FUNCTION=lambda key: key.split(":", 2)[2].upper())
    for each in (tenant, plain):
        each.set_many({"user:1": 1, "cart:1": 1})
    return tenant.delete_many(tenant.keys("user:*")), tenant.keys("*"), plain.keys("user:*")


@IN_DJANGO_REDIS.append
def a_pattern_removes_long_keys(cache: Any) -> Any:
    cache.set("page" * 200, 1)
    cache.delete_pattern("page*")
    return cache.get("page" * 200)


@IN_DJANGO_REDIS.append
def a_pattern_keeps_state_under_other_long_keys(cache: Any) -> Any:
    keys = [f"{kind}{end}" for kind in ("lock", "nx", "count", "sum", "state", "many") for end in ("x" * 400, "\n")]
    for end in ("x" * 400, "\n"):
        cache.add(f"lock{end}", 1, 600)
        cache.set(f"nx{end}", "worker", nx=True)
        cache.set(f"count{end}", 0)
        cache.incr(f"sum{end}", ignore_key_check=True)
        cache.get_or_set(f"state{end}", "on", None)
        cache.set_many({f"many{end}": "on"}, None)
    removed = [cache.delete_pattern(pattern) for pattern in ("other*", "*other*", "lock?", "s*x")]
    return removed, sorted(cache.get_many(keys))


@IN_DJANGO_REDIS.append
def locks_exclude_each_other(cache: Any) -> Any:
    results = []
    for timeout in (None, 60, 10**6):
        first, second = (cache.lock("l", timeout=timeout, blocking_timeout=0.05) for _ in range(2))
        with first:
            results += [first.owned(), second.owned(), second.locked(), second.acquire(), first.acquire(blocking=False)]
            results += [outcome(second.__enter__), outcome(second.release), outcome(second.extend, 1)]
            results += [outcome(first.extend, 1), outcome(first.reacquire)]
        results += [first.locked(), first.owned(), outcome(first.release)]
    return results


@IN_DJANGO_REDIS.append
def a_lock_expires_unless_it_is_extended(cache: Any) -> Any:
    extended, expiring = cache.lock("extended", timeout=600), cache.lock("expiring", timeout=600)
    results = [extended.acquire(), extended.extend(600), expiring.acquire()]
    with cache.later(900_000):
        results.append(cache.lock("expiring", timeout=60, blocking_timeout=DEADLINE_S).acquire())
        return results, extended.owned(), expiring.owned(), outcome(expiring.extend, 1), outcome(expiring.release)


@IN_DJANGO_REDIS.append
def a_lock_is_released_elsewhere(cache: Any) -> Any:
    results = [cache.lock("l", timeout=60).acquire(token="job-7")]
    results += [outcome(cache.lock("l").do_release, token) for token in ("job-8", "job-7", "job-7")]
    for thread_local in (False, True):
        with ThreadPoolExecutor(1) as thread:
            lock = cache.lock("l", timeout=60, thread_local=thread_local)
            lock.acquire()
            thread.submit(outcome, lock.release).result()
            results.append(lock.locked())
    return results


@pytest.mark.parametrize("scenario", EVERYWHERE, ids=lambda scenario: scenario.__name__)
def test_all_three_backends_agree(observe: Callable[[Scenario, str], Any], scenario: Scenario) -> None:
    assert observe(scenario, "Simpul") == observe(scenario, "RedisCache") == observe(scenario, "django-redis")


@pytest.mark.parametrize("scenario", IN_DJANGO_REDIS, ids=lambda scenario: scenario.__name__)
def test_simpul_agrees_with_django_redis(observe: Callable[[Scenario, str], Any], scenario: Scenario) -> None:
    assert observe(scenario, "Simpul") == observe(scenario, "django-redis")


def clear(cache: Any) -> Any:
    (other := cache.another()).set("k", 1)
    cache.clear()
    return other.get("k")


def large_value(cache: Any) -> Any:
    cache.set("k", os.urandom(1 << 20))
    return "k" in cache


def long_timeout(cache: Any) -> Any:
    cache.set("k", 1, 3 * YEAR_S)
    return round(cache.ttl("k") / YEAR_S)


def timeout_of_a_new_version(cache: Any) -> Any:
    cache.set("k", 1, None)
    cache.incr_version("k")
    return cache.persist("k", version=2)


def touch_without_timeout(cache: Any) -> Any:
    cache.set("k", 1, None)
    return cache.touch("k", None)


def large_counter(cache: Any) -> Any:
    cache.set("n", 2**60)
    with ThreadPoolExecutor(4) as threads:
        return len(set(threads.map(cache.incr, ["n"] * 12))), cache.get("n") - 2**60


def incr_of_text(cache: Any) -> Any:
    cache.set("k", "a")
    return cache.incr("k")


def long_key_and_pattern(cache: Any) -> Any:
    cache.set("page" * 200, 0.5)
    return len(cache.keys("page*")), cache.delete_pattern("other*"), cache.get("page" * 200)


def wildcard(cache: Any) -> Any:
    cache.set("é", 1)
    return cache.keys("?")


def lock_as_key(cache: Any) -> Any:
    (lock := cache.lock("l", timeout=60)).acquire()
    return cache.delete("l"), lock.locked()


def shortened_lock(cache: Any) -> Any:
    (lock := cache.lock("l", timeout=60)).acquire()
    lock.extend(0.05, replace_ttl=True)
    return cache.lock("l", timeout=60, blocking_timeout=0.3, sleep=0.01).acquire()


def return_values_of_writes(cache: Any) -> Any:
    return cache.set("k", 1), cache.set_many({"k": 1})


def return_values_of_deletes(cache: Any) -> Any:
    cache.set("k", 1)
    return cache.delete_many(["k"]), cache.clear()


MISSING = "AttributeError"
DIFFERENCES: dict[str, tuple[Scenario, list[Any]]] = {
    "`clear()`": (clear, [None, None, 1]),
    "size of a value": (large_value, [True, True, False]),
    "a timeout above a year": (long_timeout, [MISSING, 3, 1]),
    "`incr_version`": (timeout_of_a_new_version, [MISSING, False, True]),
    "`touch(key, None)` of a key without a timeout": (touch_without_timeout, [False, False, True]),
    "`incr` of a value that is not a number": (incr_of_text, ["ResponseError", "TypeError", "TypeError"]),
    "`incr` above 53 bits": (large_counter, [(12, 12), (1, 12), (12, 12)]),
    "return values of writes": (return_values_of_writes, [(None, []), (True, None), (None, [])]),
    "return values of deletes": (return_values_of_deletes, [(None, True), (1, None), (1, None)]),
    "a key above 400 bytes, or with unprintable characters": (
        long_key_and_pattern,
        [MISSING, (1, 0, 0.5), (0, 0, None)],
    ),
    "`?` in a pattern": (wildcard, [MISSING, [], ["é"]]),
    "a lock": (lock_as_key, [MISSING, (True, False), (False, True)]),
    "`extend(replace_ttl=True)` of a lock": (shortened_lock, [MISSING, True, False]),
    "sets, hashes and sorted sets": (lambda cache: cache.sadd("k", 1), [MISSING, 1, MISSING]),
    "`cache.client`, `get_redis_connection`": (lambda cache: bool(cache.client), [MISSING, True, MISSING]),
}
"""By row of the reference: the scenario, and its result on each of the BACKENDS."""


@pytest.mark.parametrize("row", DIFFERENCES, ids=lambda row: DIFFERENCES[row][0].__name__)
def test_each_difference_is_a_row_of_the_reference(observe: Callable[[Scenario, str], Any], row: str) -> None:
    scenario, expected = DIFFERENCES[row]
    assert [outcome(observe, scenario, backend) for backend in BACKENDS] == expected
    assert f"\n| {row} |" in page("docs/reference/django.md").text
