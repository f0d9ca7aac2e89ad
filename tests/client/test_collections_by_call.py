"""Each call that takes several keys, ids or messages, with each kind of collection. An empty one does nothing."""

from itertools import product
from uuid import uuid4

import pytest
from simpul import TaskCall

from tests.client.either_client import done, for_client
from tests.client.own_node import nodes, urls  # noqa: F401

pytestmark = pytest.mark.slow
COLLECTIONS = {
    "list": list,
    "tuple": tuple,
    "set": set,
    "generator": lambda items: (item for item in items),
    "dict keys": lambda items: dict.fromkeys(items).keys(),
}


async def stored(client, keys):
    await done(client.put_many(dict.fromkeys(keys, 1)))
    return keys


async def consumed(topic, ids):
    await done(topic.publish_many(ids, ids=ids))
    return await done(topic.consume(len(ids)))


# Each of these passes `select(...)` of three things to its call, and returns how many the call has affected.
async def get_many(client, topic, names, select):
    return len(await done(client.get_many(select(await stored(client, names)), strong=True)))


async def put_many(client, topic, names, select):
    await done(client.put_many(select([(key, 1) for key in names])))
    return len(await done(client.get_many(names, strong=True)))


async def invalidate(client, topic, names, select):
    return await done(client.invalidate(select(await stored(client, names))))


async def invalidate_unpacked(client, topic, names, select):
    return await done(client.invalidate(*select(await stored(client, names))))


async def count_tags(client, tags, write):
    removed = 0
    for tag in tags:
        await done(write())
        removed += await done(client.invalidate(tag=tag))
    return removed


async def tags_of_put(client, topic, names, select):
    return await count_tags(client, names, lambda: client.put(names[0], 1, tags=select(names)))


async def tags_of_increment(client, topic, names, select):
    return await count_tags(client, names, lambda: client.increment(names[0], tags=select(names)))


async def tags_of_cached(client, topic, names, select):
    function = client.cached(names[0] + ":{id}", ttl=600, tags=select(names))(for_client(client, lambda id: 1))
    return await count_tags(client, names, lambda: function(uuid4()))


async def publish_many(client, topic, names, select):
    return len(await done(topic.publish_many(select(names), ids=select(names))))


async def ack_many(client, topic, names, select):
    await done(topic.ack_many(select(await consumed(topic, names))))
    return len(names) - (await done(topic.status())).inflight


async def give_back(client, topic, names, select):
    await done(topic.give_back(select(await consumed(topic, names))))
    return (await done(topic.status())).ready


async def purge(client, topic, names, select):
    await done(topic.publish_many(names, ids=names))
    return await done(topic.purge(ids=select(names)))


async def redrive(client, topic, names, select):
    for message in await consumed(topic, names):
        await done(message.bury())
    return await done(topic.redrive(ids=select(names)))


async def kick(client, topic, names, select):
    await done(topic.publish_many(names, ids=names, delay=3600))
    return await done(topic.kick(select(names)))


async def batch(client, topic, names, select):
    return len((await done(client.batch(map(TaskCall, select(names)), then=TaskCall("then"), topic=topic))).jobs)


CACHE_CALLS = [get_many, put_many, invalidate, invalidate_unpacked, tags_of_put, tags_of_increment, tags_of_cached]
QUEUE_CALLS = [publish_many, ack_many, give_back, purge, redrive, kick, batch]


@pytest.mark.parametrize("call", CACHE_CALLS + QUEUE_CALLS)
async def test_call_affects_exactly_the_items_of_its_collection(client, name, call, subtests):
    for (label, collect), count in product(COLLECTIONS.items(), (0, 2)):

        def select(items, collect=collect, count=count):
            return collect(items[:count])

        with subtests.test(f"{label} of {count}"):
            assert await call(client, client.topic(name()), [name() for _ in range(3)], select) == count


@pytest.mark.parametrize("collect", COLLECTIONS.values(), ids=COLLECTIONS)
async def test_locks_takes_a_collection_unless_it_is_empty(client, name, collect):
    names = {name(), name()}
    held = await done(client.locks(collect(names)).acquire())
    await done(held.release())
    assert set(held.tokens) == names
    with pytest.raises(TypeError, match="at least one lock"):
        client.locks(collect([]))


@pytest.mark.parametrize("selector", ["tag", "prefix"])
def test_invalidate_refuses_an_empty_list_beside_a_wider_selector(sp, name, selector):
    with pytest.raises(TypeError, match="name keys, or a tag, or a prefix"):
        sp.invalidate([], **{selector: name()})


def test_invalidate_takes_one_key_that_is_no_string(sp):
    key = uuid4()
    sp.put(key, 1)
    assert sp.invalidate(key) == 1


def test_put_many_does_not_split_a_key_of_two_letters(sp):
    with pytest.raises(TypeError, match="pairs"):
        sp.put_many(["ab"])
