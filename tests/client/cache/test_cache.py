"""Functions with `cached` on three nodes, from blocking and from async code."""

import asyncio
import functools
import inspect
import re
import signal
import socket
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.api_types import FILL_S_MAX, FILL_TOKEN_S
from simpul.cache.cache_calls import Read, invalidate, take_over_lease
from simpul.cache.reader import CacheReader
from simpul.transport.call import Flow
from simpul.transport.retry_policy import Exchange

from simpul_server.limits import INVALIDATE_BATCH_MAX, PAYLOAD_BYTES_MAX
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, wait_until

Name = Callable[[], str]
WORKS_S = 30.0
"""For how long a caller may compute: much longer than any test waits."""


Program = Callable[..., Callable[[Callable[..., Any]], Callable[..., Any]]]
"""Decorates a blocking function with `cached` of a client of its own."""


@contextmanager
def blocking(url: str) -> Iterator[Program]:
    with Simpul(url) as sp:
        yield sp.cached


@contextmanager
def in_a_loop(url: str) -> Iterator[Program]:
    """The async client in an event loop of its own. The functions run in threads, so that they may block."""
    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    sp = AsyncSimpul(url)

    def cached(key: str, **options: Any) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
        def decorate(function: Callable[..., Any]) -> Callable[..., Any]:
            @functools.wraps(function)
            async def in_thread(*args: Any) -> Any:
                return await asyncio.to_thread(function, *args)

            decorated = sp.cached(key, **options)(in_thread)
            return lambda *args: asyncio.run_coroutine_threadsafe(decorated(*args), loop).result()

        return decorate

    try:
        yield cached
    finally:
        asyncio.run_coroutine_threadsafe(sp.close(), loop).result()
        asyncio.run_coroutine_threadsafe(loop.shutdown_default_executor(), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()


@pytest.fixture(params=[blocking, in_a_loop], ids=["blocking", "async"])
def begin(request: pytest.FixtureRequest) -> Iterator[Callable[[str], Program]]:
    """Begins a program that knows one node."""
    with ExitStack() as stack:
        yield lambda url: stack.enter_context(request.param(url))


@pytest.fixture
def programs(begin: Callable[[str], Program], urls: list[str]) -> list[Program]:
    return [begin(url) for url in urls]


@pytest.fixture
def threads() -> Iterator[ThreadPoolExecutor]:
    with ThreadPoolExecutor(16) as pool:
        yield pool


class Work:
    """A function that says when it was begun, and ends when it is let."""

    def __init__(self) -> None:
        self.begun = 0
        self.may_end = threading.Event()

    def run(self) -> int:
        self.begun += 1
        number = self.begun
        assert self.may_end.wait(DEADLINE_S)
        return number


def test_one_caller_in_the_cluster_computes_and_the_others_wait(
    programs: list[Program], threads: ThreadPoolExecutor, name: Name
) -> None:
    work, key = Work(), name()
    functions = [cached(key, ttl=60, compute=WORKS_S)(work.run) for cached in programs]
    results = [threads.submit(function) for function in functions * 4]
    wait_until(lambda: work.begun, "the work to begin")
    work.may_end.set()
    assert {result.result() for result in results} == {1}
    assert work.begun == 1


def test_others_get_the_old_value_at_once_while_one_computes(
    programs: list[Program], threads: ThreadPoolExecutor, sp: Simpul, name: Name
) -> None:
    work, key = Work(), name()
    first, second, _ = (cached(key, ttl=0.3, stale=60, compute=WORKS_S)(work.run) for cached in programs)
    work.may_end.set()
    assert first() == 1
    wait_until(lambda: sp.get(key, strong=True) is None, "the value to end")
    work.may_end.clear()
    refreshed = threads.submit(first)
    wait_until(lambda: work.begun == 2, "the refresh to begin")
    assert second() == 1
    work.may_end.set()
    assert refreshed.result() == 2


@pytest.mark.slow
def test_hot_value_is_recomputed_before_it_expires(
    programs: list[Program], sp: Simpul, redis: RedisServer, name: Name
) -> None:
    """The longer the computation took, the sooner it is repeated. So the stored duration is multiplied."""
    key, were_there = name(), list[bool]()

    def slow() -> int:
        were_there.append(sp.get(key, strong=True) is not None)
        time.sleep(0.002)  # so that the duration is not 0 ms
        return len(were_there)

    first, second = (program(key, ttl=3600, compute=WORKS_S)(slow) for program in programs[:2])
    assert first() == 1
    with redis.client() as client:
        (entry,) = client.keys(f"simpul:*:{key}")
        client.set(entry, re.sub(rb"^\d+~\d+\.\d+", rb"\g<0>0000000", client.get(entry)), keepttl=True)
    wait_until(lambda: second() == 2, "another value")
    assert were_there == [False, True]


def test_tagged_values_are_recomputed_after_the_tag_is_invalidated(
    programs: list[Program], sp: Simpul, name: Name
) -> None:
    key, tag, asked = name(), name(), list[str]()

    @programs[0](key + ":{sku}", ttl=60, tags=[tag])
    def price(sku: str) -> int:
        asked.append(sku)
        return len(asked)

    assert [price("a"), price("b"), price("a")] == [1, 2, 1]
    assert sp.invalidate(tag=tag) == 2
    wait_until(lambda: price("a") == 3, "the node to receive the invalidation")


def test_a_tag_may_name_an_argument(programs: list[Program], sp: Simpul, name: Name) -> None:
    key, tag, asked = name(), name(), list[str]()

    @programs[0](key + ":{customer}:{sku}", ttl=60, tags=[tag, tag + ":{sku}", "{{" + tag + "}}"])
    def price(customer: str, sku: str) -> int:
        asked.append(sku)
        return len(asked)

    assert [price("ada", "pen/blue"), price("bob", "pen/blue"), price("ada", "hat")] == [1, 2, 3]
    assert sp.invalidate(tag=f"{tag}:pen/blue") == 2
    wait_until(lambda: price("ada", "pen/blue") == 4, "the node to receive the invalidation")
    assert price("ada", "hat") == 3
    assert sp.invalidate(tag=f"{{{tag}}}") == 2


def test_waiter_takes_over_at_once_when_the_function_fails(
    programs: list[Program], threads: ThreadPoolExecutor, name: Name
) -> None:
    key, begun, may_fail = name(), threading.Event(), threading.Event()

    def fail() -> int:
        begun.set()
        assert may_fail.wait(DEADLINE_S)
        raise ZeroDivisionError

    failing = programs[0](key, ttl=60, compute=WORKS_S)(fail)
    working = programs[1](key, ttl=60, compute=WORKS_S)(lambda: 7)
    failed = threads.submit(failing)
    assert begun.wait(DEADLINE_S)
    others: list[Future[int]] = [threads.submit(working) for _ in range(3)]
    may_fail.set()
    with pytest.raises(ZeroDivisionError):
        failed.result()
    assert [other.result(timeout=WORKS_S / 3) for other in others] == [7, 7, 7]


def test_a_function_that_fails_leaves_the_value_that_another_caller_stored(
    programs: list[Program], threads: ThreadPoolExecutor, sp: Simpul, name: Name
) -> None:
    key, begun, may_fail = name(), threading.Event(), threading.Event()

    def fail() -> int:
        begun.set()
        assert may_fail.wait(DEADLINE_S)
        raise ZeroDivisionError

    failed = threads.submit(programs[0](key, ttl=60, compute=WORKS_S)(fail))
    assert begun.wait(DEADLINE_S)
    sp.invalidate(key)
    assert programs[1](key, ttl=60, compute=WORKS_S)(lambda: 7)() == 7
    may_fail.set()
    with pytest.raises(ZeroDivisionError):
        failed.result()
    assert sp.get(key, strong=True) == 7


def test_a_result_that_cannot_be_stored_keeps_nobody_waiting(
    programs: list[Program], threads: ThreadPoolExecutor, name: Name
) -> None:
    work, key = Work(), name()
    functions = [
        cached(key, ttl=60, compute=WORKS_S)(lambda: str(work.run()).ljust(PAYLOAD_BYTES_MAX)) for cached in programs
    ]
    first = threads.submit(functions[0])
    wait_until(lambda: work.begun, "the work to begin")
    others = [threads.submit(function) for function in functions]
    work.may_end.set()
    assert len(first.result()) == PAYLOAD_BYTES_MAX
    assert [len(other.result(timeout=WORKS_S / 3)) for other in others] == [PAYLOAD_BYTES_MAX] * 3
    work.may_end.clear()
    begun = work.begun
    later = [threads.submit(function) for function in functions * 2]
    wait_until(lambda: work.begun == begun + len(later), "all of them to compute at the same time")
    work.may_end.set()
    for result in later:
        result.result()


def test_cached_value_of_the_wrong_type_is_recomputed_once(
    programs: list[Program], threads: ThreadPoolExecutor, sp: Simpul, name: Name
) -> None:
    work, key = Work(), name()

    def number() -> int:
        return work.run()

    sp.put(key, "a text")
    functions = [cached(key, ttl=60, compute=WORKS_S)(number) for cached in programs]
    results = [threads.submit(function) for function in functions * 4]
    wait_until(lambda: work.begun, "the work to begin")
    work.may_end.set()
    assert {result.result() for result in results} == {1}
    assert sp.get(key, strong=True) == 1


@pytest.mark.parametrize("way", ["key", "tag", "prefix"])
def test_a_result_from_before_a_removal_is_not_stored_in_place_of_a_value_that_does_not_fit(
    programs: list[Program], threads: ThreadPoolExecutor, sp: Simpul, name: Name, way: str
) -> None:
    work, key, tag = Work(), name(), name()

    @programs[0](key, ttl=60, tags=[tag], compute=WORKS_S)
    def number() -> int:
        return work.run()

    sp.put(key, "a text")
    before = threads.submit(number)
    wait_until(lambda: work.begun, "the work to begin")
    if way == "key":
        sp.invalidate(key)
    else:
        sp.invalidate(**{way: tag if way == "tag" else key})
    work.may_end.set()
    assert before.result() == 1
    assert sp.get(key, strong=True) is None
    assert number() == 2


def test_an_old_value_is_returned_when_the_function_fails(programs: list[Program], sp: Simpul, name: Name) -> None:
    key, results = name(), [1]
    function = programs[0](key, ttl=0.3, stale=60)(functools.partial(results.pop, 0))
    assert function() == 1
    wait_until(lambda: sp.get(key, strong=True) is None, "the value to end")
    assert function() == 1


def test_nobody_waits_for_a_failed_function_when_the_old_value_ends(
    programs: list[Program], sp: Simpul, name: Name
) -> None:
    key, results = name(), [1]
    options = {"ttl": 0.3, "stale": WORKS_S / 2, "compute": WORKS_S}
    failing = programs[0](key, **options)(functools.partial(results.pop, 0))
    assert failing() == 1
    wait_until(lambda: sp.get(key, strong=True) is None, "the value to end")
    assert failing() == 1
    assert programs[1](key, **options)(lambda: 7)() == 7


@dataclass
class Price:
    sku: str
    cents: int


def test_a_value_has_the_type_that_the_function_returns(programs: list[Program], sp: Simpul, name: Name) -> None:
    key = name()

    @programs[0](key, ttl=60)
    def price() -> Price:
        return Price("b-7", 1250)

    assert [price(), price()] == [Price("b-7", 1250)] * 2
    sp.put(key, {"sku": "b-7"})

    def is_repaired() -> bool:
        # The copy of a node may be a second old.
        assert price() == Price("b-7", 1250)
        return bool(sp.get(key, strong=True) == {"sku": "b-7", "cents": 1250})

    wait_until(is_repaired, "the value that does not fit to be computed anew")


LONG_WAIT_S = 3600


@pytest.fixture
def contended_key(sp: Simpul, name: Name, client_clock, monkeypatch: pytest.MonkeyPatch) -> str:
    """A key that another caller is computing. A read that waits for it gets the lease, LONG_WAIT_S later."""
    key, real_read = name(), CacheReader.read
    sp._run(take_over_lease(key, FILL_S_MAX))

    def read(reader: CacheReader, key: str, **options: Any) -> Flow[Read]:
        if not options.get("wait"):
            return (yield from real_read(reader, key, **options))
        yield from invalidate([key])  # ends the other caller's lease
        response = yield from real_read(reader, key, **options)
        client_clock.advance(LONG_WAIT_S)
        return response

    monkeypatch.setattr(CacheReader, "read", read)
    return key


@pytest.mark.parametrize(("function_s", "warnings"), [(0, 0), (FILL_TOKEN_S, 1)], ids=["fast", "slow"])
def test_slow_function_warning_does_not_count_the_wait_for_another_caller(
    programs: list[Program], sp: Simpul, contended_key: str, caplog, client_clock, *, function_s: float, warnings: int
) -> None:
    @programs[0](contended_key, ttl=60, compute=FILL_S_MAX)
    def superseded() -> int:
        client_clock.advance(function_s)
        sp.invalidate(contended_key)
        return 1

    assert superseded() == 1
    reported = re.findall(r"its function took (\S+) s", caplog.text)
    assert len(reported) == warnings
    assert all(function_s <= float(seconds) < LONG_WAIT_S for seconds in reported)


def test_failed_function_releases_a_fill_lease_that_it_got_after_a_long_wait(
    programs: list[Program], sp: Simpul, contended_key: str
) -> None:
    @programs[0](contended_key, ttl=60, compute=FILL_S_MAX)
    def failing() -> int:
        raise ConnectionError("no database")

    with pytest.raises(ConnectionError, match="no database"):
        failing()
    next_read = sp._run(sp._cache_reader.read(contended_key, strong=True, fill=1))
    assert next_read.fill_token is not None


def test_fill_lease_grows_if_it_expired_before_its_response_was_handled(
    sp: Simpul, name: Name, client_clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    real_read, leases_s = CacheReader.read, list[float]()

    def read_in_busy_program(reader: CacheReader, key: str, **options: Any) -> Flow[Read]:
        response = yield from real_read(reader, key, **options)
        leases_s.append(options["fill"])
        client_clock.advance(10)
        return response

    monkeypatch.setattr(CacheReader, "read", read_in_busy_program)
    function = sp.cached(name(), ttl=60, compute=10)(lambda: 1)
    assert function() == function() == 1
    assert leases_s[0] == 10
    assert leases_s[1] >= 20


async def test_a_method_is_cached_by_its_object_and_the_result_for_some_arguments_can_be_removed(
    sp: Simpul, asp: AsyncSimpul, name: Name
) -> None:
    key, asked = name(), list[str]()

    class Shop:
        def __init__(self, town: str) -> None:
            self.town = town

        @sp.cached(key + ":{self.town}:{sku}", ttl=60)
        def price(self, sku: str) -> int:
            """What it costs."""
            asked.append(f"{sku} in {self.town}")
            return len(asked)

        @asp.cached(key + ":async:{self.town}:{sku}", ttl=60)
        async def price_in_time(self, sku: str) -> int:
            asked.append(f"{sku} in {self.town}")
            return len(asked)

    rome, oslo = Shop("Rome"), Shop("Oslo")
    assert [rome.price("pen"), oslo.price("pen"), rome.price("hat"), rome.price("pen")] == [1, 2, 3, 1]
    assert [rome.price.invalidate("pen"), rome.price.invalidate("pen")] == [1, 0]
    assert [rome.price("pen"), oslo.price("pen")] == [4, 2]
    assert (Shop.price.__doc__, list(inspect.signature(rome.price).parameters)) == ("What it costs.", ["sku"])

    assert [await rome.price_in_time("pen"), await oslo.price_in_time("pen")] == [5, 6]
    assert await rome.price_in_time.invalidate("pen") == 1
    assert [await rome.price_in_time("pen"), await oslo.price_in_time("pen")] == [7, 6]


def test_a_result_is_never_that_of_other_arguments(programs: list[Program], sp: Simpul, name: Name) -> None:
    key = name()

    @programs[0](key + ":{customer}:{path}", ttl=60)
    def read(customer: str | None, path: object) -> str:
        return f"{path!r} of {customer!r}"

    calls = [("ada", "eu:secret"), ("ada:eu", "secret"), (None, "x"), ("None", "x"), ("ada", True), ("ada", "True")]
    assert [read(*call) for call in calls] == [f"{path!r} of {customer!r}" for customer, path in calls]
    assert sp.get(f"{key}:ada:eu:secret") == "'eu:secret' of 'ada'"


@pytest.mark.slow
@pytest.mark.usefixtures("real_timeouts")
def test_a_function_works_without_the_cluster(begin: Callable[[str], Program], name: Name, monkeypatch) -> None:
    """One node refuses connections. Another takes none, as a host that is switched off."""
    monkeypatch.setattr("simpul.cache.caching.BYPASS_S", DEADLINE_S)
    with socket.socket() as refuses, socket.create_server(("127.0.0.1", 0), backlog=0) as full:
        refuses.bind(("127.0.0.1", 0))
        with socket.create_connection(full.getsockname()):
            urls = ",".join(f"http://127.0.0.1:{one.getsockname()[1]}" for one in (refuses, full))
            function = begin(urls)(name(), ttl=60)(lambda: 7)
            assert function() == 7
            monkeypatch.setattr(Exchange, "begin", lambda _: pytest.fail("the cache is not bypassed"))
            assert function() == 7


def test_values_are_read_from_the_cache_while_redis_refuses_to_store_new_ones(
    programs: list[Program], redis: RedisServer, name: Name
) -> None:
    key, computed = name(), list[int]()

    @programs[0](key + ":{number}", ttl=60)
    def double(number: int) -> int:
        computed.append(number)
        return 2 * number

    assert double(1) == 2
    ask(redis, "CONFIG", "SET", "min-replicas-to-write", "1")
    try:
        assert [double(2), double(2), double(1)] == [4, 4, 2]
    finally:
        ask(redis, "CONFIG", "SET", "min-replicas-to-write", "0")
    assert computed == [1, 2, 2]


@pytest.mark.slow
@pytest.mark.usefixtures("real_timeouts")
def test_late_invalidation_by_a_hung_node_removes_nothing_newer(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    key = name()
    sp.increment(key)
    hung = next(node for node in nodes if node.url == sp._nodes.choose())
    hung.signal(signal.SIGSTOP)
    try:
        assert sp.invalidate(key) == 1
        assert sp.increment(key) == 1
    finally:
        hung.signal(signal.SIGCONT)
    wait_until(lambda: hung.get("/readyz").status == 200, "the node to go on")
    assert sp.get(key, strong=True) == 1


def test_any_number_of_keys_can_be_removed_at_once(sp: Simpul, name: Name) -> None:
    keys = [name() for _ in range(INVALIDATE_BATCH_MAX + 1)]
    sp.put(keys[0], 1)
    sp.put(keys[-1], 1)
    assert sp.invalidate(*keys) == 2


def test_an_integer_is_counted_up_and_down(sp: Simpul, name: Name) -> None:
    key = name()
    assert [sp.increment(key), sp.increment(key, 5, ttl=60), sp.increment(key, -8)] == [1, 6, -2]
    assert sp.get(key, strong=True) == -2


def test_touch_extends_the_lifetime_of_a_value(sp: Simpul, name: Name) -> None:
    key = name()
    assert not sp.touch(key, 3600)
    sp.put(key, "ada", ttl=600)
    assert sp.touch(key, 3600)
    assert sp.ttl(key) > 600
    assert sp.get(key, strong=True) == "ada"


async def test_async_programs_count_and_touch_as_well(asp: AsyncSimpul, name: Name) -> None:
    key = name()
    assert (await asp.increment(key), await asp.touch(key, 60), await asp.touch(f"{key}-none", 60)) == (1, True, False)


@pytest.mark.anyio
async def test_one_caller_makes_a_missing_value_and_none_replaces_one(asp: AsyncSimpul, name: Name) -> None:
    key, other, made = name(), name(), []

    async def make() -> int:
        made.append(1)
        await asp.put(other, "first")
        if len(made) == 1:
            raise ZeroDivisionError
        return len(made)

    callers = (asp.get_or_put(key, make, compute=WORKS_S) for _ in range(5))
    assert sorted(map(str, await asyncio.gather(*callers, return_exceptions=True))) == ["", "2", "2", "2", "2"]
    await asp.invalidate(other)
    assert await asp.get_or_put(other, make) == "first"


@pytest.mark.slow
def test_more_values_than_a_request_holds_are_put_at_once(sp: Simpul, name: Name) -> None:
    values = {name(): "x" * (PAYLOAD_BYTES_MAX - 2) for _ in range(5)} | {name(): 1 for _ in range(1001)}
    sp.put_many(values, ttl=60)
    assert sp.get_many(values, strong=True) == values
    assert sp.invalidate(*values) == len(values)
