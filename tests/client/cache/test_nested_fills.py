"""A function that reads the key which it is computing does not wait for its own lease."""

import asyncio
import pickle
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

import pytest
from simpul import Simpul
from simpul.cache.reader import CacheReader

from tests.client.either_client import done, for_client
from tests.harness.support import DEADLINE_S

KINDS = ["cached", "get_or_put"]


class WouldWait(Exception):
    pass


@pytest.fixture(autouse=True)
def _waits_raise(monkeypatch):
    read = CacheReader.read

    def read_without_waiting(reader, key, *, wait=0, **options):
        if wait:
            raise WouldWait
        return read(reader, key, **options)

    monkeypatch.setattr(CacheReader, "read", read_without_waiting)


def filler(kind, client, key, function, ttl=600, *, refresh=False):
    """A call without arguments that reads the key, and computes it with `function`."""
    function = for_client(client, function)
    if kind == "get_or_put":
        return partial(client.get_or_put, key, function, ttl=ttl, compute=60, refresh=refresh)
    cached = client.cached(key, ttl=ttl, compute=60)(function)
    return cached.refresh if refresh else cached


@pytest.mark.parametrize("refresh", [False, True], ids=["fill", "refresh"])
@pytest.mark.parametrize("inner_kind", KINDS)
@pytest.mark.parametrize("outer_kind", KINDS)
async def test_nested_calls_run_at_once_and_only_the_outer_value_is_stored(
    client, sp, name, caplog, *, outer_kind, inner_kind, refresh
):
    key = name()
    inner = filler(inner_kind, client.with_fail_fast(), key, lambda: "inner")

    async def compute_async():
        return [await inner(), await inner(), sp.get(key, strong=True)]

    def compute():
        return [inner(), inner(), sp.get(key, strong=True)]

    outer = filler(outer_kind, client, key, compute if client is sp else compute_async, refresh=refresh)
    assert await done(outer()) == sp.get(key, strong=True) == ["inner", "inner", None]
    assert caplog.text == ""


@pytest.mark.parametrize("kind", KINDS)
def test_ttl_function_may_read_the_key(sp, name, kind):
    key = name()
    filler(kind, sp, key, lambda: 1, ttl=lambda _: sp.get_or_put(key, lambda: 600))()
    assert sp.get(key, strong=True) == 1


def test_key_that_is_no_string_is_recognized_by_its_text(sp):
    key = uuid.uuid4()
    assert sp.get_or_put(key, lambda: sp.get_or_put(str(key), lambda: 1) + 1, ttl=600, compute=60) == 2


@pytest.mark.parametrize("kind", KINDS)
def test_other_thread_and_other_client_still_wait(sp, urls, name, kind):
    key = name()

    def compute():
        with ThreadPoolExecutor() as pool, pytest.raises(WouldWait):
            pool.submit(filler(kind, sp, key, lambda: 2)).result(DEADLINE_S)
        with Simpul(urls) as other, pytest.raises(WouldWait):
            filler(kind, other, key, lambda: 2)()
        return 1

    assert filler(kind, sp, key, compute)() == 1


@pytest.mark.parametrize("kind", KINDS)
async def test_task_that_the_function_starts_still_waits(asp, name, kind):
    key = name()

    async def compute():
        with pytest.raises(WouldWait):
            await asyncio.create_task(filler(kind, asp, key, lambda: 2)())
        return 1

    assert await filler(kind, asp, key, compute)() == 1


@dataclass(frozen=True)
class FrozenError(Exception):
    pass


@pytest.mark.parametrize("kind", KINDS)
def test_frozen_error_passes_and_the_caller_waits_for_others_afterwards(sp, urls, name, kind):
    key = name()

    def fail():
        raise FrozenError

    with pytest.raises(FrozenError):
        filler(kind, sp, key, fail)()
    with Simpul(urls) as other, pytest.raises(WouldWait):
        other.get_or_put(key, filler(kind, sp, key, lambda: 2), compute=60)


def test_client_can_be_pickled_during_a_fill(sp, name):
    assert sp.get_or_put(name(), lambda: len(pickle.dumps(sp))) > 0
