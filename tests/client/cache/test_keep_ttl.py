"""`put(keep_ttl=True)` changes a value and keeps its expiry."""

import asyncio
import math

import pytest
from simpul import Simpul, VersionMismatch
from simpul.errors import FieldInvalid, KeyAbsent

from tests.client.either_client import done


async def test_put_keeps_the_expiry_and_has_only_the_given_tags(client, sp, name):
    key, old_tag, tag = name(), name(), name()
    version = sp.put(key, 1, ttl=600, tags=[old_tag])
    await done(client.put(key, 2, ttl=9000, tags=[tag], if_version=version, keep_ttl=True))
    with pytest.raises(VersionMismatch):
        await done(client.put(key, 3, if_version=version, keep_ttl=True))
    assert (sp.get(key, strong=True), sp.ttl(key) <= 600) == (2, True)
    assert [sp.invalidate(tag=old_tag), sp.invalidate(tag=tag)] == [0, 1]


async def test_missing_value_gets_the_ttl_or_is_refused(client, sp, name):
    key = name()
    with pytest.raises(KeyAbsent):
        await done(client.put(key, 1, keep_ttl=True))
    await done(client.put(key, 1, ttl=600, keep_ttl=True))
    assert sp.ttl(key) <= 600


@pytest.mark.parametrize("ttl", [None, 600])
def test_keep_ttl_is_refused_with_evictable(sp, name, ttl):
    with pytest.raises(FieldInvalid, match="keep_ttl"):
        sp.put(name(), 1, ttl=ttl, evictable=True, keep_ttl=True)


async def test_keep_ttl_holds_among_concurrent_plain_puts(asp, name):
    kept, plain = ([name() for _ in range(8)] for _ in range(2))
    await asp.put_many(dict.fromkeys(kept + plain, 1), ttl=600)
    await asyncio.gather(*(asp.put(key, 2, keep_ttl=key in kept) for key in sorted(kept + plain, reverse=True)))
    assert [await asp.ttl(key) == math.inf for key in kept + plain] == [False] * 8 + [True] * 8


def test_keep_ttl_drops_the_local_copy(urls, name):
    with Simpul(urls, local_cache=10) as sp:
        sp.put(key := name(), 1)
        assert sp.get(key) == 1
        sp.put(key, 2, keep_ttl=True)
        assert sp.get(key) == 2


def test_keep_ttl_is_refused_in_an_atomic_group(sp, nodes, name):
    sp.put(key := name(), 1)
    refusal = nodes[0].post("/atomic", {"operations": [{"op": "cache.put", "key": key, "value": 2, "keep_ttl": True}]})
    assert (refusal.json["code"], "keep_ttl" in refusal.json["detail"]) == ("field_unknown", True)
    with pytest.raises(TypeError, match="keep_ttl"), sp.atomic() as group:
        group.put(key, 2, keep_ttl=True)
    assert sp.get(key, strong=True) == 1
