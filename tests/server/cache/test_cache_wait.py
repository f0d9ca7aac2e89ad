"""/cache/wait: readers wait for a change, and Redis is asked only when there is one."""

import asyncio

import pytest


async def waiting(node, readers=1, **body):
    node.caches.subscribe()
    tasks = [asyncio.create_task(node.ask("/cache/wait", wait_ms=60_000, **body)) for _ in range(readers)]
    while node.caches.filler.parked < readers:  # noqa: ASYNC110
        await asyncio.sleep(0)
    return asyncio.gather(*tasks)


async def test_a_write_wakes_all_readers_and_only_its_key_is_read_again(direct_node):
    answers = await waiting(direct_node, 3, keys=["a", "b", "c"])
    version = (await direct_node.ask_another("/cache/put", key="b", value=[1]))["version"]
    direct_node.scripts.calls.clear()
    direct_node.subscriber.deliver()
    assert await answers == [{"changed": [{"key": "b", "value": [1], "version": version}]}] * 3
    assert len(direct_node.scripts.calls) == 3


async def test_a_put_on_the_same_node_wakes_a_reader_without_a_notification(direct_node):
    answers = await waiting(direct_node, keys=["k"])
    assert (await direct_node.refusal("/cache/put", key="k", value=0, if_version=1)).code == "version_mismatch"
    while direct_node.scripts.calls.count("cache.get") < 2:  # noqa: ASYNC110
        await asyncio.sleep(0)
    version = (await direct_node.ask("/cache/put", key="k", value=1))["version"]
    assert await answers == [{"changed": [{"key": "k", "value": 1, "version": version}]}]


async def test_a_refused_put_causes_one_read_however_many_readers_wait(direct_node):
    answers = await waiting(direct_node, 10, keys=["k"])
    direct_node.scripts.calls.clear()
    assert (await direct_node.refusal("/cache/put", key="k", value=0, if_version=1)).code == "version_mismatch"
    for _ in range(20):
        await asyncio.sleep(0)
    assert direct_node.scripts.calls.count("cache.get") == 1
    await direct_node.ask("/cache/put", key="k", value=1)
    direct_node.subscriber.deliver()
    assert [len(answer["changed"]) for answer in await answers] == [1] * 10


async def test_a_known_version_is_no_change_and_a_removal_is_one(direct_node):
    version = (await direct_node.ask("/cache/put", key="k", value=1))["version"]
    assert await direct_node.ask("/cache/wait", keys=["k"], versions=[version], wait_ms=1) == {"changed": []}
    answers = await waiting(direct_node, keys=["k"], versions=[version])
    await direct_node.ask("/cache/invalidate", key="k")
    direct_node.subscriber.deliver()
    assert await answers == [{"changed": [{"key": "k", "value": None, "version": 0}]}]


@pytest.mark.parametrize(("event", "changes"), [("wake_all", 1), ("close", 0)])
async def test_a_gap_in_the_messages_and_the_end_of_the_node_wake_a_reader(direct_node, event, changes):
    answers = await waiting(direct_node, keys=["k"])
    if changes:
        await direct_node.ask_another("/cache/put", key="k", value=1)
        direct_node.subscriber.skip()
    getattr(direct_node.caches.filler, event)()
    assert [len(one["changed"]) for one in await answers] == [changes]


async def test_too_many_readers_and_too_few_versions_are_refused(direct_node):
    direct_node.caches.filler.waiting.limit = 0
    assert (await direct_node.refusal("/cache/wait", keys=["k"], wait_ms=1_000)).code == "readers_full"
    assert (await direct_node.refusal("/cache/wait", keys=["a", "b"], versions=[0])).fields["field"] == "versions"
