"""Calls a second of one Python program with one caller, on Simpul and on the library that it replaces.

The slower rows do this work:

* `with lock`, `get` and `set`. A lock takes two requests and the others one, each with one script call. A script does
  more than the peer's command: it checks the fence, and a write stores its outcome for retries. `set` also updates the
  eviction index.
* 50 kB. The cached page is compressed, and travels as base64 in JSON. Only the first read decompresses it.
* `strong` off. This is one hop, as for the peer, but Python responds instead of Redis.
* A Celery task takes four requests: publish, consume, store the result and wait for it. Acknowledgements share one
  request every 20 ms.
* A job takes four requests: publish, consume, acknowledge with the result and wait for it. With a backlog, many jobs
  share each request.
"""

from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from time import perf_counter
from typing import Any

from simpul import Simpul

from loadtest.measurements import jobs
from loadtest.programs.concurrent_calls import PAGE
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, require_library

Call = Callable[[], object]
ROUND_S = 0.25
SMALL = {"name": "Ada Lovelace", "text": "x" * 100}
MANY = [f"many:{number}" for number in range(20)]


def calls_per_s(call: Call, seconds: float) -> float:
    began, count = perf_counter(), 0
    while (elapsed_s := perf_counter() - began) < seconds:
        call()
        count += 1
    return count / elapsed_s


def hold(lock_of: Callable[[str], Any]) -> None:
    with lock_of("report"):
        pass


def round_trip(side: jobs.Side) -> None:
    jobs.check(side, [side.enqueue(0)])


def filled(cache: Any) -> Any:
    values = {"small": SMALL, "page": PAGE, **dict.fromkeys(MANY, SMALL)}
    cache.set_many(values, 3600)
    if cache.get_many(values) != values:
        raise BenchError("the cache did not return what was stored")
    return cache


def cache_rows(node_url: str, redis_url: str) -> Iterator[tuple[str, Call, Call]]:
    require_library("django", "django")
    import_module("django.conf").settings.configure()
    backend = import_module("simpul.django.cache").SimpulCache
    ours, theirs = filled(backend(node_url, {})), import_module("django.core.cache.backends.redis").RedisCache
    theirs = filled(theirs(redis_url, {}))
    for title, method, arguments in (
        ("Django `get` · RedisCache", "get", ("small",)),
        ("Django `set`", "set", ("written", SMALL)),
        ("Django `get` of 50 kB", "get", ("page",)),
        ("Django `get_many` of 20", "get_many", (MANY,)),
    ):
        yield title, partial(getattr(ours, method), *arguments), partial(getattr(theirs, method), *arguments)
    for title, options in (("Django `get`, `strong` off", {}), ("the same with `local_cache`", {"local_cache": 1000})):
        cache = backend(node_url, {"OPTIONS": {"strong": False, **options}})
        yield title, partial(cache.get, "small"), partial(theirs.get, "small")


def rows(stage: Stage) -> Iterator[tuple[str, Call, Call]]:
    """The workers start last, so that they take no time from the other rows."""
    redis = stage.redis()
    node, redis_url = stage.node(redis), f"redis://127.0.0.1:{redis.port}/1"
    sp, client = stage.enter_context(Simpul(node.url)), stage.enter_context(redis.client(db=1))
    yield "`with lock` · redis-py", partial(hold, sp.lock), partial(hold, partial(client.lock, timeout=30))
    yield from cache_rows(node.url, redis_url)
    on_redis = partial(round_trip, jobs.celery(stage, redis_url))
    on_simpul = partial(round_trip, jobs.celery(stage, node.url.replace("http", "simpul")))
    yield "Celery task and its result · on Redis", on_simpul, on_redis
    yield "`enqueue` and result · Celery on Redis", partial(round_trip, jobs.simpul_worker(stage, node.url)), on_redis


def measure(stage: Stage) -> Iterator[str]:
    seconds, lines = 0.01 if stage.options.quick else ROUND_S, []
    for title, ours, theirs in rows(stage):
        sides = {"ours": partial(calls_per_s, ours, seconds), "theirs": partial(calls_per_s, theirs, seconds)}
        found = stage.turns(sides, 15)
        lines.append([title, figure(found["ours"]), figure(found["theirs"]), ratio(found["ours"], found["theirs"])])
    yield table(["calls a second", "Simpul", "peer", "ratio"], lines)
