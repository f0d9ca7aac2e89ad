"""The races that make other near caches serve an overwritten value for ever, played against a real server.

A scenario is a claim: it fails with an AssertionError if the near cache breaks it. The store, the subscription, the
near cache, its reader and its keeper are the real ones, on one loop with the way to Redis that plays the tricks. Time
is waited for only where the bound is claimed; what is asserted then does not depend on how late a busy machine is.

Use `connected_node` when a reply must be in flight while something else happens, which the blocking connection of
`tests/harness/in_process/direct_node.py` cannot show. `simulator.py` tries random interleavings, without a Redis.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager
from typing import Any, NamedTuple
from unittest.mock import patch

import msgspec

from simpul_server.atomic.apply import AtomicContext, apply
from simpul_server.atomic.fields import AtomicRequest, InvalidateKey, PutValue, ValuePut
from simpul_server.cache.context import CacheContext
from simpul_server.cache.filling import WaitingReaders
from simpul_server.cache.get import GetRequest, get
from simpul_server.cache.invalidate import InvalidateRequest, invalidate
from simpul_server.cache.key_names import KeyNames
from simpul_server.cache.near import anti_entropy
from simpul_server.cache.near.audit import Auditor
from simpul_server.cache.near.near_cache import NearCache
from simpul_server.cache.put import PutRequest, put
from simpul_server.cache.value import FoundValue
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.error_registry import OutcomeUnknown
from simpul_server.keys import Keys
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery.waiting_consumers import WaitingConsumers
from simpul_server.queue.listing.measured_rates import Rates
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.link import Link, LinkSettings
from simpul_server.store.connection.subscriber import Subscriber
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import primaries_of
from tests.harness.in_process.lasting_delegation import LastingDelegation
from tests.harness.support import DEADLINE_S, RedisServer, eventually
from tests.lua.runner import GENERATION, Runner
from tests.server.cache.near.redis_proxy import CALLS, MESSAGES, RedisProxy

BOUND_MS = 200
KEYS = Keys("test")


def names() -> list[str]:
    """In the partition that the Runner works on."""
    return [name for name in map("k{}".format, range(1000)) if KEYS.partition_of(name.encode()).number == 7]


K, OTHER, *_ = names()


class _Open:
    """Gate and fence source of a cluster in which nothing is ever decided."""

    def refusal_of(self, partition: int) -> None: ...

    async def admit(self, link: Link) -> None:
        await link.execute("PING")

    async def resolve_mismatch(self, seen: bytes | None, partition: int) -> bool:
        return False


class Node(NamedTuple):
    """The parts of a node that have to do with its cache, and another client that writes by another way."""

    proxy: RedisProxy
    near: Any
    auditor: Auditor
    caches: CacheContext
    atomic: AtomicContext
    subscriber: Subscriber
    elsewhere: Runner
    is_up: Callable[[], bool]

    async def get(self, name: str = K, **more: Any) -> FoundValue:
        found = await get(self.caches, GetRequest(key=name, **more))
        assert isinstance(found, FoundValue)
        return found

    async def local(self, name: str = K) -> FoundValue:
        """Read until a copy answers."""

        async def from_copy() -> FoundValue | None:
            found = await self.get(name)
            return found if found.source == "local" else None

        found = await eventually(from_copy, "a copy to be served")
        assert found
        return found

    def write(self, value: bytes, name: str = K) -> int:
        """Write as another node would."""
        reply = self.elsewhere.put(name, value, channel=KEYS.invalidate_channel)
        assert reply.code == "ok"
        return int(reply.fields[0])

    def subscriptions(self, channel: bytes = KEYS.invalidate_channel) -> int:
        ((_, number),) = self.elsewhere.redis.pubsub_numsub(channel)
        return int(number)

    async def unsubscribed(self) -> None:
        """Wait until nobody has read for long enough."""
        with patch.object(anti_entropy, "SUBSCRIBED_S", BOUND_MS / 1000):
            self.caches.anti_entropy.request_check(7)
            await eventually(lambda: not self.subscriptions(), "the subscription to end")

    async def held(self, kind: str, number: int = 1) -> None:
        await eventually(lambda: len(self.proxy.held[kind]) >= number, f"{number} {kind} on the way")

    async def fresh_within_the_bound(self, version: int, name: str = K) -> None:
        """From now on, reads may give something older than `version` for as long as the bound."""
        written_at = steady_s()
        is_over = False
        while not is_over:
            # Another key's reader gets answers of Redis, which confirm the copies of the partition if they can.
            await get(self.caches, GetRequest(key=OTHER, consistency="strong"))
            asked_at = steady_s()
            found = await self.get(name)
            is_over = asked_at - written_at > 1.6 * BOUND_MS / 1000
            if asked_at - written_at > BOUND_MS / 1000:
                assert found.version >= version, f"overwritten {asked_at - written_at:.3f} s before it was asked for"
            await asyncio.sleep(BOUND_MS / 1000 / 50)


Scenario = Callable[[Node], Coroutine[Any, Any, None]]


@asynccontextmanager
async def connected_node(
    server: RedisServer, bound_ms: int = BOUND_MS, timeout_s: float = DEADLINE_S
) -> AsyncIterator[Node]:
    elsewhere = Runner(server)
    proxy = await RedisProxy(server.port).open()
    gate = _Open()
    primaries = primaries_of(
        f"redis://127.0.0.1:{proxy.port}/0",
        KEYS,
        LinkSettings("races", 1000, 0.5, timeout_s, gate, memory_percent_max=85, lease_memory_percent_max=95),
    )
    scripts = Scripts(primaries, gate, KEYS, outcome_keep_ms=60_000)
    scripts.activate(shipped(), GENERATION, elsewhere.fence.encode())
    near = NearCache(LastingDelegation(), entries_max=100, bytes_max=100_000, bound_ms=bound_ms)
    subscriber = Subscriber(primaries.subscription_server, client_name="races", timeout_s=timeout_s, on_up=lambda: None)
    subscriber.subscribe(KEYS.wake_channel, lambda _: None)
    names, readers = KeyNames(scripts, KEYS, primaries), WaitingReaders(100, lambda: None)
    caches = CacheContext(scripts, KEYS, near, names, subscriber, waiting=readers)
    auditor = Auditor(scripts, KEYS, near, per_s=4)
    waiting = WaitingConsumers(scripts, KEYS, parked_max=100)
    queues = QueueContext(scripts, KEYS, waiting, Rates(scripts, KEYS, "", tuple), lambda _: None)
    atomic = AtomicContext(queues, caches, Leases())
    made = Node(proxy, near, auditor, caches, atomic, subscriber, elsewhere, lambda: primaries.is_up)
    primaries.start()
    subscriber.start()
    caches.anti_entropy.start()
    try:
        await eventually(lambda: primaries.is_up and subscriber.is_up, "the connections")
        made.write(b"1")
        await made.local()
        yield made
    finally:
        await caches.anti_entropy.stop()
        await subscriber.stop()
        await primaries.stop()
        await proxy.close()


# -- the scenarios: K is held in version 1 when they begin


async def a_stale_fill(node: Node) -> None:
    """A read sent before a write and answered after its invalidation is returned, but not cached."""
    node.write(b"2")
    await eventually(lambda: node.near.held(_key()) is None, "the message")
    node.proxy.hold(CALLS)
    reading = asyncio.create_task(node.get())
    await node.held(CALLS)
    version = node.write(b"3")
    await eventually(lambda: node.near.freshness.covers(7, version), "its message")
    node.proxy.let_go(CALLS)
    assert (await reading).version < version, "the scenario is about this answer"
    assert (await node.get()).version == version


async def a_reconnect_gap(node: Node) -> None:
    """What was written while nobody listened is known before a copy is served again."""
    node.write(b"1", OTHER)
    await node.local(OTHER)
    await node.local()
    node.elsewhere.redis.execute_command("ACL", "SETUSER", "default", "-subscribe")
    try:
        node.proxy.kill(MESSAGES)
        await eventually(lambda: not node.subscriber.is_up, "the loss to be noticed")
        version = node.write(b"2", OTHER)
        assert (await node.get()).source == "redis", "local hits stop at once"
    finally:
        node.elsewhere.redis.execute_command("ACL", "SETUSER", "default", "+subscribe")
    await eventually(lambda: node.subscriber.is_up, "the subscription")
    await node.local()
    assert (await node.local(OTHER)).version == version


async def a_pending_subscription(node: Node) -> None:
    """What is read before Redis has confirmed it is compared, unasked, and then served."""
    node.write(b"2")
    await eventually(lambda: node.near.held(_key()) is None, "the message")
    await node.unsubscribed()
    for _ in range(3):
        await node.get(consistency="strong")
    assert not node.subscriptions(), "a strong read needs none"
    node.proxy.hold(MESSAGES)
    await node.get()
    await eventually(node.subscriptions, "the subscription")
    version = node.write(b"3")
    assert (await node.get()).version == version
    node.proxy.let_go(MESSAGES)
    await eventually(lambda: not node.near.freshness.is_suspect(7), "the comparison")
    assert node.near.held(_key()).version == version


async def a_subscription_ended_while_connecting(node: Node) -> None:
    """Redis has already received the SUBSCRIBE, and is sent an UNSUBSCRIBE."""
    node.proxy.kill(MESSAGES)
    node.proxy.hold(MESSAGES)
    await node.held(MESSAGES)
    node.subscriber.unsubscribe(KEYS.wake_channel)
    node.proxy.let_go(MESSAGES)
    await eventually(lambda: not node.subscriptions(KEYS.wake_channel), "the subscription to end")


async def a_wait_across_a_reconnect(node: Node) -> None:
    """A reader waits for a value, and the message that it was made is lost."""
    await node.unsubscribed()
    node.elsewhere.redis.delete(_key())
    asks = GetRequest(key=K, consistency="strong", fill_ms=60_000)
    assert not isinstance(await get(node.caches, asks), FoundValue)
    waiting = asyncio.create_task(get(node.caches, asks))
    await eventually(node.subscriptions, "the subscription")
    node.proxy.deafen(MESSAGES)
    version = node.write(b"2")
    node.proxy.kill(MESSAGES)
    async with asyncio.timeout(20):
        found = await waiting
    assert isinstance(found, FoundValue)
    assert found.version == version


async def a_lost_message(node: Node) -> None:
    """The next message shows it, and copies are compared before one is served again."""
    node.proxy.hold(MESSAGES)
    version = node.write(b"2")
    node.write(b"2", OTHER)
    await node.held(MESSAGES, 2)
    node.proxy.drop(MESSAGES)
    received = node.near.invalidations
    node.proxy.let_go(MESSAGES)
    await eventually(lambda: node.near.invalidations > received, "the message after it")
    assert (await node.get()).version == version
    await node.fresh_within_the_bound(version)


async def a_lost_last_message(node: Node) -> None:
    """No message follows that could show it: the counter does, before the bound is over."""
    node.proxy.hold(MESSAGES)
    version = node.write(b"2")
    await node.held(MESSAGES)
    node.proxy.drop(MESSAGES)
    node.proxy.let_go(MESSAGES)
    await node.fresh_within_the_bound(version)


async def a_deaf_subscription(node: Node) -> None:
    """The connection is there and carries nothing: copies are served for the bound, and no longer."""
    node.proxy.deafen(MESSAGES)
    version = node.write(b"2")
    await node.fresh_within_the_bound(version)


async def a_duplicate_message(node: Node) -> None:
    """A duplicate must not hide the loss of another message."""
    node.proxy.hold(MESSAGES)
    node.write(b"2", OTHER)
    version = node.write(b"2")
    await node.held(MESSAGES, 2)
    node.proxy.double(MESSAGES)
    node.proxy.pass_on(MESSAGES)
    node.proxy.pass_on(MESSAGES)
    node.proxy.drop(MESSAGES)
    node.proxy.let_go(MESSAGES)
    await node.fresh_within_the_bound(version)


async def a_replayed_old_message(node: Node) -> None:
    """It drops no copy that is newer."""
    node.proxy.hold(MESSAGES)
    node.write(b"2")
    await node.held(MESSAGES)
    node.proxy.double(MESSAGES)
    node.proxy.pass_on(MESSAGES)
    version = node.write(b"3")
    await node.held(MESSAGES, 2)
    node.proxy.held[MESSAGES].rotate(1)
    node.proxy.pass_on(MESSAGES)
    await eventually(lambda: node.near.freshness.covers(7, version), "the newer message")
    assert (await node.local()).version == version
    received = node.near.invalidations
    node.proxy.let_go(MESSAGES)
    await eventually(lambda: node.near.invalidations > received, "the old message")
    assert node.near.held(_key()) is not None


async def a_swallowed_echo(node: Node) -> None:
    """A node's own readers see its write with its answer, also when its publication never comes."""
    node.proxy.deafen(MESSAGES)
    done = await put(node.caches, PutRequest(key=K, value=b"2"))  # type: ignore[arg-type]
    assert (await node.get()).version == done.version
    await invalidate(node.caches, InvalidateRequest(key=K))
    assert not isinstance(await get(node.caches, GetRequest(key=K)), FoundValue)


async def a_swallowed_echo_of_a_group(node: Node) -> None:
    """As a_swallowed_echo, of values that a group puts and removes."""
    node.proxy.deafen(MESSAGES)
    put = PutValue(key=K, value=msgspec.Raw(b"2"))
    (done,) = (await apply(node.atomic, AtomicRequest(operations=[put]))).results
    assert isinstance(done, ValuePut)
    assert (await node.get()).version == done.version
    await apply(node.atomic, AtomicRequest(operations=[InvalidateKey(key=K)]))
    assert not isinstance(await get(node.caches, GetRequest(key=K)), FoundValue)


async def a_write_of_unknown_outcome(node: Node) -> None:
    """Neither its answer nor its publication comes."""
    node.proxy.deafen(MESSAGES)
    node.proxy.hold(CALLS)
    putting = asyncio.create_task(put(node.caches, PutRequest(key=K, value=b"2")))  # type: ignore[arg-type]
    await node.held(CALLS)
    version = int(node.elsewhere.redis.get(node.elsewhere.key("versions")))
    node.proxy.kill(CALLS)
    with_outcome = await asyncio.gather(putting, return_exceptions=True)
    assert isinstance(with_outcome[0], OutcomeUnknown)
    await eventually(node.is_up, "the connection for calls")
    await node.fresh_within_the_bound(version)


async def a_rollback(node: Node) -> None:
    """A server has lost writes whose invalidations this node received, and then goes on counting."""
    before = node.elsewhere.snapshot()
    node.write(b"2")
    await eventually(lambda: node.near.held(_key()) is None, "the message")
    node.proxy.deafen(MESSAGES)
    for key, (dumped, _) in before.items():
        node.elsewhere.redis.restore(key, 0, dumped, replace=True)
    await node.get()
    await node.get()
    version = node.write(b"another 2")
    await node.fresh_within_the_bound(version)
    assert node.near.freshness.rollbacks


def _key() -> bytes:
    return KEYS.partition_of(K.encode()).cache + K.encode()


SCENARIOS: dict[str, Scenario] = {
    made.__name__: made
    for made in (
        a_stale_fill,
        a_reconnect_gap,
        a_pending_subscription,
        a_subscription_ended_while_connecting,
        a_wait_across_a_reconnect,
        a_lost_message,
        a_lost_last_message,
        a_deaf_subscription,
        a_duplicate_message,
        a_replayed_old_message,
        a_swallowed_echo,
        a_swallowed_echo_of_a_group,
        a_write_of_unknown_outcome,
        a_rollback,
    )
}


async def play(name: str, server: RedisServer) -> None:
    async with connected_node(server, timeout_s=2.0) as made:
        await SCENARIOS[name](made)
