"""Sample operations that run on both the blocking and the async client."""

from contextlib import AsyncExitStack

from tests.client.either_client import done, for_client


async def holding(lock, *changes):
    async with AsyncExitStack() as stack:
        held = await stack.enter_async_context(lock) if hasattr(lock, "__aenter__") else stack.enter_context(lock)
        for change in changes:
            await done(getattr(held, change)())


async def consume(client, name):
    topic = client.topic(name, max_deliveries=3)
    await done(topic.publish(1))
    await done(topic.consume())


def cached(client, name):
    def compute() -> int:
        return 1

    return client.cached(name, ttl=600, compute=60)(for_client(client, compute))()


async def cached_after_a_change_of_type(client, name):
    await done(client.put(name, "no number"))
    await done(cached(client, name))


OPERATIONS = {
    "lock": lambda client, name: holding(client.lock(name)),
    "reentrant": lambda client, name: holding(client.lock(name, reentrant=True)),
    "once": lambda client, name: holding(client.lock(name, once="May")),
    "locks": lambda client, name: holding(client.locks(name, name + "b")),
    "semaphore": lambda client, name: holding(client.semaphore(name, limit=2)),
    "upgrade": lambda client, name: holding(client.lock(name, shared=True), "upgrade", "downgrade"),
    "consume": consume,
    "cached": cached,
    "cached after a change of type": cached_after_a_change_of_type,
    "get_or_put": lambda client, name: client.get_or_put(name, for_client(client, lambda: 1), compute=60),
}
