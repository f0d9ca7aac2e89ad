"""A refresh of `cached` or `get_or_put` computes a new value, while readers keep the old one."""

import asyncio
import re
from functools import partial
from types import SimpleNamespace

import pytest
from simpul import Simpul
from simpul.errors import PayloadTooLarge

from simpul_server.limits import PAYLOAD_BYTES_MAX
from tests.client.either_client import done, for_client
from tests.harness.support import DEADLINE_S


@pytest.fixture(params=["cached", "get_or_put"])
def caching(request):
    """Gives a function `read` and `refresh` for one key."""

    def wrap(client, key, function, ttl=600):
        function = for_client(client, function)
        if request.param == "cached":
            cached = client.cached(key, ttl=ttl, compute=60)(function)
            return SimpleNamespace(read=cached, refresh=cached.refresh)
        read = partial(client.get_or_put, key, function, ttl=ttl, compute=60)
        return SimpleNamespace(read=read, refresh=partial(read, refresh=True))

    return wrap


async def test_refresh_replaces_the_value_and_readers_keep_the_old_one_meanwhile(client, sp, name, caching):
    key = name()
    reader = caching(sp, key, lambda: pytest.fail("a reader computes"))
    assert await done(caching(client, key, lambda: 1, ttl=60).refresh()) == 1
    assert await done(caching(client, key, lambda: reader.read() + 1).refresh()) == 2
    assert (sp.get(key, strong=True), sp.ttl(key) > 60) == (2, True)


def test_refresh_bypasses_and_drops_the_local_copy(urls, name, caching):
    with Simpul(urls, local_cache=10) as sp:
        numbers = iter(range(5))
        value = caching(sp, name(), lambda: next(numbers))
        assert [value.read(), value.read(), value.refresh(), value.read()] == [0, 0, 1, 1]


FAILURES = {
    "function": (lambda: 1 / 0, 600, ZeroDivisionError),
    "ttl function": (lambda: 2, lambda _: 1 / 0, ZeroDivisionError),
    "cache": (lambda: "x" * PAYLOAD_BYTES_MAX, 600, PayloadTooLarge),
}


@pytest.mark.parametrize(("function", "ttl", "error"), FAILURES.values(), ids=FAILURES)
async def test_failed_refresh_raises_keeps_the_value_and_releases_its_lease(
    client, sp, redis, name, *, caching, function, ttl, error
):
    key = name()
    version = sp.put(key, 1)
    with pytest.raises(error):
        await done(caching(client, key, function, ttl).refresh())
    assert sp.entry(key) == (1, version)
    with redis.client() as direct:
        assert direct.get(*direct.keys(f"simpul:*:{key}")) == b"%d~0.0..0.0 1" % version


def test_refresh_with_a_ttl_of_zero_removes_only_the_value_of_a_cached_function(sp, name, caching, request):
    sp.put(key := name(), 1)
    left = None if request.node.callspec.params["caching"] == "cached" else 1
    assert (caching(sp, key, lambda: 2, lambda _: 0).refresh(), sp.get(key, strong=True)) == (2, left)


CHANGES = {
    "put": (lambda sp, key: sp.put(key, 7), 7),
    "increment": (lambda sp, key: sp.increment(key), 2),
    "removal": (lambda sp, key: sp.invalidate(key), None),
    "removal by prefix": (lambda sp, key: sp.invalidate(prefix=key), None),
    "removal by tag": (lambda sp, key: sp.invalidate(tag=key), None),
}


@pytest.mark.parametrize(("change", "kept"), CHANGES.values(), ids=CHANGES)
def test_write_or_removal_during_a_refresh_wins(sp, name, caching, change, kept):
    key = name() + ":"
    sp.put(key, 1, tags=[key])
    assert caching(sp, key, lambda: change(sp, key) and "new").refresh() == "new"
    assert sp.get(key, strong=True) == kept


def test_refresh_is_stored_if_the_old_value_expires_meanwhile(sp, redis, name, caching):
    key = name()
    version = sp.put(key, 1, ttl=600)

    def outlast():
        with redis.client() as direct:
            (entry,) = direct.keys(f"simpul:*:{key}")
            direct.set(entry, re.sub(rb"^%d~\d+" % version, b"%d~1" % version, direct.get(entry)), keepttl=True)
        assert sp.entry(key, strong=True) is None  # no node knows of that write
        return 2

    assert (caching(sp, key, outlast).refresh(), sp.get(key, strong=True)) == (2, 2)


@pytest.mark.parametrize(("earlier", "kept_first"), [("read", None), ("refresh", "earlier")])
async def test_refresh_supersedes_an_earlier_fill_but_no_earlier_refresh(asp, name, caching, earlier, kept_first):
    key, begun, gates = name(), asyncio.Queue(), {"earlier": asyncio.Event(), "later": asyncio.Event()}

    async def compute(result):
        begun.put_nowait(result)
        await gates[result].wait()
        return result

    calls = {}
    async with asyncio.timeout(DEADLINE_S):
        for result, method in (("earlier", earlier), ("later", "refresh")):
            calls[result] = asyncio.create_task(getattr(caching(asp, key, partial(compute, result)), method)())
            await begun.get()
    for result, kept in (("earlier", kept_first), ("later", "later")):
        gates[result].set()
        assert (await calls[result], await asp.get(key, strong=True)) == (result, kept)


def test_refresh_takes_the_arguments_of_a_method_and_gives_its_tags(sp, name):
    key, numbers = name(), iter(range(9))

    class Shop:
        town = "Rome"

        @sp.cached(key + ":{self.town}:{sku}", ttl=600, tags=[key + ":{sku}"])
        def price(self, sku: str) -> int:
            return next(numbers)

    shop = Shop()
    assert [shop.price("pen"), shop.price.refresh(sku="pen")] == [0, 1]
    assert (sp.get(f"{key}:Rome:pen", strong=True), sp.invalidate(tag=f"{key}:pen")) == (1, 1)


def test_refresh_of_an_unbound_class_method_needs_the_class_only_if_that_is_ambiguous(sp, name):
    class Shop:
        town = "Rome"

        @classmethod
        @sp.cached(name() + ":{cls.town}:{number}", ttl=600)
        def page(cls, number: int) -> str:
            return f"{cls.town} {number}"

    refresh = vars(Shop)["page"].__func__.refresh  # what `Shop.page.refresh` is from Python 3.13 on
    assert refresh(2) == "Rome 2"

    class Branch(Shop):
        town = "Oslo"

    with pytest.raises(TypeError, match="Pass the class"):
        refresh(2)
    assert refresh(Branch, 2) == "Oslo 2"
