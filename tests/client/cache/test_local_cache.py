"""`local_cache` with real nodes. The clock of the copies moves only when a test moves it."""

import itertools
import math
import os
import pickle
import threading
from collections.abc import Callable, Iterator
from typing import Any
from uuid import uuid4

import msgspec
import pytest
from django.core.exceptions import ImproperlyConfigured
from simpul import AsyncSimpul, NoAnswer, Simpul
from simpul.cache import local_cache, reader
from simpul.common import clock
from simpul.django.cache import SimpulCache
from simpul.testing.namespace import redirected
from simpul.transport import handovers
from simpul.transport.call import Call, Reply

from tests.harness.support import DEADLINE_S, PATIENT

BOUND_S = int(PATIENT["SIMPUL_NEAR_STALE_MS"]) / 1000


class RecordingClient(Simpul):
    def __init__(self, urls: list[str], local_cache: int = 100) -> None:
        super().__init__(urls, local_cache=local_cache)
        self.reads: list[dict[str, Any]] = []
        self.after_next_response: list[Callable[[], object]] = []

    def _send(self, call: Call, *args: Any) -> Reply:
        if call.path in ("/cache/get", "/cache/mget"):
            self.reads.append(msgspec.json.decode(call.body))
        reply = super()._send(call, *args)
        if self.after_next_response:
            self.after_next_response.pop()()
        return reply


@pytest.fixture(autouse=True)
def advance(monkeypatch: pytest.MonkeyPatch) -> Callable[[float], None]:
    monkeypatch.setattr(handovers, "latest_at", -math.inf)
    ticks = itertools.count()
    for module in (local_cache, reader):
        monkeypatch.setattr(module, "steady_s", lambda: clock.moved_s + next(ticks) / 1e6)
    return lambda seconds: monkeypatch.setattr(clock, "moved_s", clock.moved_s + seconds)


@pytest.fixture
def local(urls: list[str]) -> Iterator[RecordingClient]:
    with RecordingClient(urls) as client:
        yield client


@pytest.fixture
def key(sp: Simpul, name: Callable[[], str]) -> str:
    """Has the value 1, and itself as a tag."""
    key = f"{{{name()}}}:value"
    sp.put(key, 1, tags=[key])
    return key


def test_copy_is_served_until_the_bound_and_strong_reads_bypass_it(local, sp, key, advance):
    assert local.get(key) == 1
    sp.put(key, 2)
    assert (local.get(key), local.get_many([key]), local.get_or_put(key, int)) == (1, {key: 1}, 1)
    assert len(local.reads) == 1
    assert (local.get(key, strong=True), local.get_many([key], strong=True)) == (2, {key: 2})
    advance(0.99 * BOUND_S)
    assert local.get(key) == 2


def test_copy_ends_with_the_ttl_of_the_value(local, sp, key, advance):
    sp.put(key, 2, ttl=BOUND_S / 2)
    local.get(key)
    advance(BOUND_S / 2)
    local.get(key)
    assert len(local.reads) == 2


def test_without_the_option_requests_are_unchanged_and_nothing_is_kept(urls, key):
    with RecordingClient(urls, local_cache=0) as client:
        assert (client.get(key), client.get(key)) == (1, 1)
        assert client.reads == [{"key": key}] * 2


def test_get_many_requests_only_missing_keys_and_keeps_their_order(local, sp, key):
    sp.put(other := key + "2", None)
    local.get(key)
    assert [*local.get_many([other, "missing", key]).items()] == [(other, None), (key, 1)]
    assert local.get(other, "default") is None
    assert [read.get("keys") for read in local.reads] == [None, [other, "missing"]]


def _in_group(method: str, *args: Any) -> Callable[[Simpul, str], None]:
    def write(client: Simpul, key: str) -> None:
        with client.atomic() as group:
            getattr(group, method)(key, *args)

    return write


WRITES = {
    "put": (lambda client, key: client.put(key, 2), 2),
    "put_many": (lambda client, key: client.put_many({key: 2}), 2),
    "increment": (lambda client, key: client.increment(key), 2),
    "expire": (lambda client, key: client.expire(key, 600), 1),
    "invalidate": (lambda client, key: client.invalidate(key), None),
    "tag": (lambda client, key: client.invalidate(tag=key), None),
    "prefix": (lambda client, key: client.invalidate(prefix=key[:-1]), None),
    "atomic put": (_in_group("put", 2), 2),
    "atomic increment": (_in_group("increment"), 2),
    "atomic invalidate": (_in_group("invalidate"), None),
    "fail-fast view": (lambda client, key: client.with_fail_fast().put(key, 2), 2),
}


@pytest.mark.parametrize("is_read_in_flight", [False, True])
@pytest.mark.parametrize("kind", WRITES)
def test_own_write_is_seen_and_older_copies_of_nodes_are_refused(local, key, kind, is_read_in_flight):
    write, expected = WRITES[kind]
    if is_read_in_flight:
        local.after_next_response.append(lambda: write(local, key))
    assert local.get(key) == 1
    if not is_read_in_flight:
        write(local, key)
    assert local.get(key) == expected
    assert [read["max_age_ms"] for read in local.reads] == [local_cache.AGE_MS_MAX, 0]


def test_write_without_a_response_drops_the_copy(local, key):
    def lose_response() -> None:
        raise NoAnswer("The response was lost.", "")

    local.get(key)
    local.after_next_response.append(lose_response)
    with pytest.raises(NoAnswer):
        local.put(key, 2)
    assert local.get(key) == 2


def test_forgotten_write_counts_for_all_keys(local, key, monkeypatch):
    monkeypatch.setattr(local_cache, "WRITES_MAX", 1)
    local.after_next_response.append(lambda: local.put_many({key: 2, key + "2": 2}))
    assert (local.get(key), local.get(key)) == (1, 2)


def test_uuid_key_names_the_same_copy_as_its_text(local):
    local.put(key := uuid4(), 1)
    assert (local.get(key), local.get(str(key)), len(local.reads)) == (1, 1, 1)
    local.put(key, 2)
    assert local.get(str(key)) == 2


def test_mutating_a_value_changes_no_other_callers(local, key):
    local.put(key, [1])
    for _ in range(2):
        local.get(key).append(2)
    assert (local.get(key), local.get(key, type=tuple[int]), len(local.reads)) == ([1], (1,), 1)


@pytest.mark.parametrize(("entries_max", "bytes_max"), [(2, 10_000), (100, 2500)])
def test_oldest_copies_are_evicted_at_either_limit(urls, key, monkeypatch, entries_max, bytes_max):
    monkeypatch.setattr(local_cache, "BYTES_MAX", bytes_max)
    values = {f"{key}{number}": "x" * 1000 for number in range(3)}
    with RecordingClient(urls, entries_max) as client:
        client.put_many(values)
        assert client.get_many(values) == client.get_many(values) == values
        assert client.reads[1]["keys"] == [f"{key}0"]


async def test_async_cached_function_is_served_from_a_copy_until_it_is_invalidated(urls, sp, name):
    results, prefix = itertools.count(), name()
    async with AsyncSimpul(urls, local_cache=10) as client:

        @client.cached(prefix + ":{sku}", ttl=600)
        async def price(sku: str) -> int:
            return next(results)

        assert (await price("pen"), await price("pen")) == (0, 0)
        sp.put(f"{prefix}:pen", 99)
        assert await price("pen") == 0
        await price.invalidate("pen")
        assert await price("pen") == 1


def test_copies_do_not_pass_from_one_test_namespace_to_the_next(local, key):
    local.get(key)
    with redirected(lambda: None):
        local.get(key)
    assert len(local.reads) == 2


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_forked_child_starts_empty_although_a_thread_held_the_lock(local, key):
    local.get(key)
    is_held, is_forked = threading.Event(), threading.Event()

    def hold() -> None:
        with local._local_cache._store.get().lock:
            is_held.set()
            is_forked.wait(DEADLINE_S)

    threading.Thread(target=hold).start()
    assert is_held.wait(DEADLINE_S)
    if (child := os.fork()) == 0:
        is_free = local._local_cache._store.get().lock.acquire(blocking=False)
        os._exit(0 if is_free and not local._local_cache.get(key) else 1)
    is_forked.set()
    assert os.waitpid(child, 0)[1] == 0


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
def test_unused_client_can_be_pickled_for_another_process(kind):
    client = pickle.loads(pickle.dumps(kind("localhost:1", local_cache=7)))  # noqa: S301 - its own bytes
    assert client._local_cache.entries_max == 7
    assert client._cache_reader._local is client._cache_writer._local is client._local_cache


@pytest.mark.parametrize("wrong", [True, "100", 1.5, -1])
def test_invalid_size_is_refused(wrong):
    with pytest.raises((TypeError, ValueError), match="local_cache"):
        Simpul("localhost:1", local_cache=wrong)


def test_django_backends_share_copies_and_see_each_others_writes(urls, name):
    prefix = name()
    params = {"KEY_PREFIX": prefix, "OPTIONS": {"strong": False, "local_cache": "100"}}
    first, second, elsewhere = (SimpulCache(urls, given) for given in (params, params, {"KEY_PREFIX": prefix}))
    elsewhere.set("k", [1])
    first.get("k").append(2)
    elsewhere.set("k", [3])
    assert (second.get("k"), second.get_many(["k"])) == ([1], {"k": [1]})
    first.delete("k")
    assert second.get("k") is None


@pytest.mark.parametrize("options", [{"local_cache": 100}, {"strong": False, "local_cache": "many"}])
def test_django_refuses_a_local_cache_that_cannot_work(options):
    with pytest.raises(ImproperlyConfigured, match="local_cache"):
        SimpulCache("localhost:1", {"OPTIONS": options})
