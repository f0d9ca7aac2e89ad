"""After a process gets a lock, a delivery or a job's status, its reads accept no copy from before that moment."""

import asyncio
from contextlib import contextmanager

import pytest
from simpul import AsyncSimpul, Simpul


def write_unnoticed(redis, key, value):
    """Gives the key a new value and version, as a write does whose invalidation has not reached the nodes yet."""
    with redis.client() as client:
        (entry,) = client.keys(f"simpul:*:cache:{key}")
        version, _ = client.get(entry).split(b" ")
        client.set(entry, b"%d %d" % (int(version) + 1, value))
        # A node keeps its copies for as long as the partition's counter is unchanged.
        assert client.incr(entry.partition(b"cache:")[0] + b"versions") > 1


@contextmanager
def lock(other, name):
    with other.lock(name):
        yield


@contextmanager
def delivery(other, name):
    other.topic(name).publish("work")
    assert other.topic(name).consume()
    yield


@contextmanager
def job_status(other, name):
    other.topic(name).publish("work", id="job")
    assert other.topic(name).find("job")
    yield


@pytest.mark.parametrize("local_cache", [0, 100])
@pytest.mark.parametrize("handover", [lock, delivery, job_status])
async def test_reads_after_a_handover_see_earlier_writes(sp, urls, redis, name, *, handover, local_cache):
    keys = [name() for _ in range(6)]
    prefix = keys[0].removesuffix(keys[0][-1])
    with Simpul(urls[:1], local_cache=local_cache) as blocking:
        async with AsyncSimpul(urls[:1], local_cache=local_cache) as concurrent:
            cached = blocking.cached(prefix + "{end}", ttl=600)(lambda end: 0)

            async def read_all():
                values = [cached(keys[0][-1]), blocking.get(keys[1]), blocking.get_many([keys[2]])[keys[2]]]
                values.append(blocking.get_or_put(keys[3], lambda: 0))
                return values + await asyncio.gather(*map(concurrent.get, keys[4:]))

            sp.put_many(dict.fromkeys(keys, 1))
            assert await read_all() + await read_all() == [1] * 12
            for key in keys:
                write_unnoticed(redis, key, 2)
            with handover(sp, name()):
                assert await read_all() == [2] * 6


def test_long_lock_reads_from_local_copies(sp, urls, redis, name):
    key = name()
    sp.put(key, 1)
    with Simpul(urls, local_cache=100) as client, client.lock(name()):
        client.get(key)
        assert client._local_cache.get(key) is not None


def test_consume_without_a_message_keeps_local_copies(sp, urls, name):
    key = name()
    sp.put(key, 1)
    with Simpul(urls, local_cache=100) as client:
        client.get(key)
        assert not client.topic(name()).consume()
        assert client._local_cache.get(key) is not None


def test_start_of_a_celery_task_ends_local_copies(sp, urls, name):
    """In a pool's child, no response shows the delivery."""
    celery = pytest.importorskip("celery")
    import simpul.celery  # noqa: F401 - it needs Celery

    key = name()
    sp.put(key, 1)
    with Simpul(urls, local_cache=100) as client:
        client.get(key)

        @celery.Celery(set_as_current=False).task(shared=False)
        def local_copy():
            return client._local_cache.get(key)

        assert local_copy.apply().get() is None
