"""`get_or_put` renews its fill token, so it stores the result of a function of any duration."""

import asyncio
import threading

import pytest
from simpul import Simpul
from simpul.api_types import FILL_TOKEN_S
from simpul.cache import token_renewal

from tests.harness.support import DEADLINE_S, wait_until


@pytest.fixture(autouse=True)
def frequent_renewals(monkeypatch):
    monkeypatch.setattr(token_renewal, "INTERVAL_S", 0.02)


async def get_or_put(client, key, make, **options):
    """`make` blocks, so it runs in a thread."""
    if isinstance(client, Simpul):
        return await asyncio.to_thread(client.get_or_put, key, make, compute=0.05, **options)
    return await client.get_or_put(key, lambda: asyncio.to_thread(make), compute=0.05, **options)


@pytest.mark.parametrize("refresh", [False, True])
async def test_token_is_renewed_while_the_function_runs(client, sp, redis, name, refresh):
    key, half_ms = name(), int(FILL_TOKEN_S * 500)
    if refresh:
        sp.put(key, "old", ttl=DEADLINE_S)

    def make():
        with redis.client() as store:
            (entry,) = store.keys(f"simpul:*:{key}")
            for _ in range(2):
                store.pexpire(entry, half_ms)  # as if five minutes had passed
                wait_until(lambda: store.pttl(entry) > half_ms, "a renewal")
        return "new"

    await get_or_put(client, key, make, refresh=refresh)
    assert sp.get(key, strong=True) == "new"


@pytest.mark.parametrize("refresh", [False, True])
async def test_renewal_does_not_revive_a_token_after_a_removal(client, sp, name, monkeypatch, refresh):
    key, is_removed, is_renewed = name(), threading.Event(), threading.Event()
    renew = token_renewal.TokenRenewal._renew

    def observed(self):
        follows_removal = is_removed.is_set()
        yield from renew(self)
        if follows_removal:
            is_renewed.set()

    def make():
        sp.invalidate(key)
        is_removed.set()
        assert is_renewed.wait(DEADLINE_S)
        return "outdated"

    monkeypatch.setattr(token_renewal.TokenRenewal, "_renew", observed)
    await get_or_put(client, key, make, refresh=refresh)
    assert sp.entry(key) is None
