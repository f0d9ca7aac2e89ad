"""`get_or_put` stores no value that it computed from data which was invalidated meanwhile."""

import asyncio

import pytest

from tests.client.either_client import done, for_client
from tests.harness.support import DEADLINE_S, eventually, wait_until


async def remove_in_group(client, key):
    async with client.atomic() as group:
        group.invalidate(key)


async def put_and_remove(client, key):
    await client.put(key, 2)
    await client.invalidate(key)


REMOVALS = {
    "key": lambda client, key: client.invalidate(key),
    "prefix": lambda client, key: client.invalidate(prefix=key),
    "group": remove_in_group,
    "after a put": put_and_remove,
}


@pytest.mark.parametrize("remove", REMOVALS.values(), ids=REMOVALS)
async def test_value_is_returned_but_not_stored_after_a_removal(asp, name, remove):
    key = name() + ":"

    async def make():
        await remove(asp, key)
        return 1

    assert await asp.get_or_put(key, make, ttl=600, compute=60) == 1
    assert await asp.entry(key) is None


@pytest.mark.parametrize("options", [{}, {"ttl": 600, "evictable": True}, {"ttl": lambda _: 600}])
async def test_next_value_is_stored_after_a_removal(client, sp, name, options):
    key, rows = name(), [1]

    def make():
        row = rows[-1]
        if row == 1:
            rows.append(2)
            sp.invalidate(key)
        return row

    results = [await done(client.get_or_put(key, for_client(client, make), compute=60, **options)) for _ in range(2)]
    assert (results, sp.get(key, strong=True)) == ([1, 2], 2)


def test_value_of_a_caller_without_a_lease_is_returned_but_not_stored(sp, nodes, name):
    key = name()
    nodes[0].ok("/cache/put", key=key, negative_ttl_ms=600_000)

    def make():
        sp.invalidate(key)
        nodes[0].ok("/cache/put", key=key, negative_ttl_ms=600_000)
        return 1

    assert (sp.get_or_put(key, make, compute=60, strong=True), sp.entry(key)) == (1, None)


FILLS = {
    "get_or_put": lambda sp, key, make: sp.get_or_put(key, make, compute=0.05),
    "refresh": lambda sp, key, make: sp.get_or_put(key, make, compute=0.05, refresh=True),
    "cached": lambda sp, key, make: sp.cached(key, ttl=600, compute=0.05)(make)(),
}


@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.parametrize("fill", FILLS.values(), ids=FILLS)
def test_value_that_takes_longer_than_compute_is_stored_unless_its_key_was_removed(
    sp, nodes, name, caplog, *, fill, is_removed
):
    key = name()

    def make():
        wait_until(lambda: "filling_ms" not in nodes[0].ok("/cache/get", key=key, stale_ms=1), "the lease to expire")
        sp.invalidate(key if is_removed else name())
        return 1

    assert (fill(sp, key, make), sp.get(key, strong=True), caplog.text) == (1, None if is_removed else 1, "")


@pytest.mark.parametrize("refresh", [False, True])
def test_stored_value_has_no_computing_time_so_hits_get_no_lease(sp, redis, name, refresh):
    key = name()
    if refresh:
        sp.put(key, 0)

    def make():
        with redis.client() as client:
            began = client.time()
            while client.time() < (began[0], began[1] + 2000):
                pass  # a computing time of 0 ms is never stored
        return 1

    sp.get_or_put(key, make, ttl=600, compute=60, refresh=refresh)
    with redis.client() as client:
        (entry,) = client.keys(f"simpul:*:{key}")
        assert client.get(entry) == b"%d 1" % sp.entry(key).version


class Callers:
    """Concurrent callers of one key. Each computation returns its number when the test lets it."""

    def __init__(self, asp, key, monkeypatch):
        self.asp, self.key, self.gates, self.waits = asp, key, [], 0
        read = asp._cache_reader.read

        def counting_read(key, **options):
            self.waits += bool(options.get("wait"))
            return read(key, **options)

        monkeypatch.setattr(asp._cache_reader, "read", counting_read)
        monkeypatch.setattr("simpul.cache.filling.UNSTORED_S", DEADLINE_S)

    async def make(self):
        self.gates.append(gate := asyncio.Event())
        number = len(self.gates)
        await gate.wait()
        return number

    def call(self, **options):
        return asyncio.create_task(self.asp.get_or_put(self.key, self.make, compute=60, **options))

    async def until(self, *, computing, waits):
        async def is_reached():
            return (len(self.gates), self.waits) == (computing, waits)

        await eventually(is_reached, f"{computing} computations and {waits} waits")


async def test_waiters_compute_in_parallel_and_store_nothing_after_two_refused_fills(asp, name, monkeypatch):
    callers = Callers(asp, name(), monkeypatch)
    calls = [callers.call() for _ in range(6)]
    for number in (1, 2):
        await callers.until(computing=number, waits=5)
        await asp.invalidate(callers.key)
    await callers.until(computing=3, waits=5)
    callers.gates[1].set()
    await callers.until(computing=6, waits=5)
    calls.append(callers.call(strong=True))
    await callers.until(computing=7, waits=5)
    for gate in callers.gates:
        gate.set()
    assert sorted(await asyncio.gather(*calls)) == [*range(1, 8)]
    assert await asp.entry(callers.key) is None


async def test_refused_fill_of_a_waiter_does_not_end_the_refresh_that_superseded_it(asp, name, monkeypatch):
    callers = Callers(asp, name(), monkeypatch)
    fills = [callers.call(), callers.call()]
    await callers.until(computing=1, waits=1)
    await asp.invalidate(callers.key)
    await callers.until(computing=2, waits=1)
    refresh = callers.call(refresh=True)
    await callers.until(computing=3, waits=1)
    for gate in callers.gates[:2]:
        gate.set()
    assert sorted(await asyncio.gather(*fills)) == [1, 2]
    callers.gates[2].set()
    assert (await refresh, await asp.get(callers.key, strong=True)) == (3, 3)
