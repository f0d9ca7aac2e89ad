"""The queue and cache operations of one node on a real Redis, without HTTP, Raft or a fence that moves.

The scripts and their callers are real. The connection blocks, so a test takes milliseconds and decides between which
two calls something happens. Use it first for a rule of queues or caches. For locks use
`tests/server/lock/operations/nodes.py`, and for what HTTP adds `tests/harness/in_process/loop_node.py`.
"""

import asyncio
import itertools
from collections.abc import Callable
from inspect import iscoroutinefunction
from types import SimpleNamespace
from typing import Any, cast

import msgspec
import pytest

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import REFUSED_FROM, STORES_NOTHING
from simpul_server.api.names import NOT_REPEATED
from simpul_server.api.operation import Declared, Perform, operations_in
from simpul_server.api.read import reads_in
from simpul_server.cache.context import CacheContext
from simpul_server.cache.filling import WaitingReaders
from simpul_server.cache.key_names import KeyNames
from simpul_server.cache.near.audit import Auditor
from simpul_server.cache.near.near_cache import NearCache
from simpul_server.errors import SimpulError
from simpul_server.keys import PARTITIONS, Keys
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery.waiting_consumers import WaitingConsumers
from simpul_server.queue.listing.list_topics import TopicListing
from simpul_server.queue.listing.measured_rates import Rates
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.connection.memory_limit import MemoryLimit
from simpul_server.store.connection.server_monitor import ServerMonitor
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts.script_call import Identity, Place, Script
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries
from tests.harness.in_process.blocking_redis import BlockingRedis
from tests.harness.in_process.lasting_delegation import LastingDelegation

_PACKAGES = ("simpul_server.queue", "simpul_server.cache")
_API: dict[str, Declared] = {one.path: one for package in _PACKAGES for one in operations_in(package)}
_API |= {one.path: one for package in _PACKAGES for one in reads_in(package)}
ANSWER_MOST_S = 50.0
"""What is to wait longer than a test waits for ever."""
GENERATION = 1
_INSTALL = Script("fence.install")
_numbers = itertools.count(1)


class DirectLink(BlockingRedis):
    """A stand-in for `Link`."""

    address = "directly"
    is_up, may_evict, barrier, large_writes = True, False, None, None
    incarnation = SimpleNamespace(run_id="1")

    update_memory = ServerMonitor.update_memory

    def __init__(self, port: int) -> None:
        super().__init__(port)
        self.memory = MemoryLimit(85, lambda: None)
        self.lease_memory = MemoryLimit(95, lambda: None)
        self.sent = b""
        """The last call of a script."""

    async def send(self, packed: bytes, *_: Any) -> Any:
        self.sent = packed
        return self.ask_packed(packed)

    def has_room(self, _: CallPriority) -> bool:
        return True

    def flush(self) -> None:
        return

    async def execute(self, *command: Any) -> Any:
        return self.ask(*command)


class DirectSubscriber:
    """A stand-in for `Subscriber` that delivers a message only when the test asks for it."""

    def __init__(self, link: BlockingRedis) -> None:
        self._link = link
        self._handlers: dict[bytes, tuple[Callable[[bytes], None], Callable[[bool], None]]] = {}

    def subscribe(
        self, channel: bytes, handler: Callable[[bytes], None], on_change: Callable[[bool], None] = lambda _: None
    ) -> None:
        assert self._link.ask("SUBSCRIBE", channel)[0] == b"subscribe"
        self._handlers[channel] = handler, on_change
        on_change(True)

    def unsubscribe(self, channel: bytes) -> None:
        self.skip()
        _, on_change = self._handlers.pop(channel)
        assert self._link.ask("UNSUBSCRIBE", channel)[0] == b"unsubscribe"
        on_change(False)

    def deliver(self) -> None:
        """Deliver the next message, waiting for it if necessary."""
        _, channel, message = self._link.read()
        self._handlers[channel][0](message)

    def skip(self) -> None:
        """Drop the messages that have arrived, up to the reply to a PING."""
        reply = self._link.ask("PING")
        while reply != [b"pong", b""]:
            reply = self._link.read()

    def close(self) -> None:
        self._link.close()


class _Scripts(Scripts):
    """Runs a test's hooks before a script call, or after Redis has executed it."""

    def __init__(self, link: DirectLink, keys: Keys) -> None:
        primaries = SimpleNamespace(
            table=[link] * PARTITIONS, links=[link], is_cluster=False, new_redirection=lambda _: None
        )
        self.primaries = cast(Primaries, primaries)
        fences = cast(Any, SimpleNamespace(refusal=None))
        super().__init__(self.primaries, fences, keys, outcome_keep_ms=60_000)
        self.activate(shipped(), GENERATION, b"%d.set" % GENERATION)
        self.before: dict[str, Callable[[], object]] = {}
        """What happens before the next calls of a script, by its name. A coroutine function is called once."""
        self.after: dict[str, Callable[[], object]] = {}
        self.calls: list[str] = []

    async def call(self, script: Script, place: Place, request: Identity = NOT_REPEATED, /, **arguments: Any) -> Any:
        self.calls.append(script.name)
        await _act(self.before, script.name)
        reply = await super().call(script, place, request, **arguments)
        await _act(self.after, script.name)
        return reply


async def _act(acts: dict[str, Callable[[], object]], script_name: str) -> None:
    act = acts.get(script_name)
    if iscoroutinefunction(act):
        del acts[script_name]
        await act()
    elif act:
        act()


class DirectNode:
    """A node whose data starts empty and is isolated from other tests."""

    def __init__(self, link: DirectLink, keys: Keys | None = None) -> None:
        """With the `keys` of another node, it has the same data."""
        self.link = link
        self.keys = keys or Keys(f"direct-{next(_numbers)}")
        self.scripts = _Scripts(link, self.keys)
        self.owner = "n1"
        waiting = WaitingConsumers(self.scripts, self.keys, parked_max=10)
        rates = Rates(self.scripts, self.keys, "n1", lambda: ["n1"])
        self.queues = QueueContext(self.scripts, self.keys, waiting, rates, lambda _: self.owner)
        self.near = NearCache(LastingDelegation(), entries_max=100, bytes_max=100_000, bound_ms=60_000)
        names = KeyNames(self.scripts, self.keys, self.scripts.primaries)
        self.subscriber = DirectSubscriber(BlockingRedis(link.port))
        self.subscriber.subscribe(waiting.channel, waiting.on_message)
        self.turned_away = 0
        """Readers that could not wait for a value, because too many others do."""
        readers = WaitingReaders(10, self._turn_away)
        self.caches = CacheContext(self.scripts, self.keys, self.near, names, self.subscriber, waiting=readers)
        self.topics = TopicListing(self.scripts, self.keys, rates)
        self.auditor = Auditor(self.scripts, self.keys, self.near, per_s=4)
        self._services = {type(one): one for one in (self.queues, self.caches, self.topics, self.auditor)}
        self._performs: dict[str, Perform] = {}

    def _turn_away(self) -> None:
        self.turned_away += 1

    async def begin(self) -> "DirectNode":
        floor = GENERATION << 36
        for partition in self.keys.partitions:
            await self.scripts.call(_INSTALL, partition, floor=floor, cluster_id="c", lost_ms=0)
        self.scripts.calls.clear()
        return self

    async def ask(self, path: str, caller: Caller = PRESENT, /, **body: Any) -> Any:
        """Send a request and return the response. Raises the refusal."""
        declared = _API[path]
        if path not in self._performs:
            self._performs[path] = declared.bind(self._services)
        request = msgspec.json.decode(msgspec.json.encode(body), type=declared.request)
        memory = getattr(declared, "memory", STORES_NOTHING)
        if (case := memory.special_case) and case.applies and case.applies(request):
            memory = case.memory
        before = REFUSED_FROM.set(memory.refused_from)
        try:
            async with asyncio.timeout(ANSWER_MOST_S):
                return msgspec.json.decode(msgspec.json.encode(await self._performs[path](request, caller)))
        finally:
            REFUSED_FROM.reset(before)

    async def ask_another(self, path: str, /, **body: Any) -> Any:
        """Like `ask`, through another node, so that this node learns of a write only by its notification."""
        other = DirectNode(self.link, self.keys)
        try:
            return await other.ask(path, **body)
        finally:
            other.subscriber.close()

    async def refusal(self, path: str, caller: Caller = PRESENT, /, **body: Any) -> SimpulError:
        """Send a request that must be refused, and return the error."""
        with pytest.raises(SimpulError) as refused:
            await self.ask(path, caller, **body)
        return refused.value
